/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "name-mdns.h"

#define AVAHI_NAME "org.freedesktop.Avahi"
#define SERVER AVAHI_NAME ".Server"
#define GROUP AVAHI_NAME ".EntryGroup"
#define BUS_NAME "org.freedesktop.DBus"
#define ANY_INTERFACE (-1)
#define ANY_PROTOCOL (-1)
/* avahi-common/defs.h: AVAHI_PUBLISH_NO_REVERSE: the address may have another name, that of the node, to which it leads back. */
#define PUBLISH_FLAGS 16u

/* avahi-common/defs.h: AvahiEntryGroupState */
enum
{
  GROUP_UNCOMMITTED,
  GROUP_REGISTERING,
  GROUP_ESTABLISHED,
  GROUP_COLLISION,
  GROUP_FAILURE,
};

/* Reference-counted: the filter runs in GDBus's own thread, and may run a last time after it was removed. */
struct _NameMdns
{
  ClusterResource *resource;
  char *name;
  GDBusConnection *connection;
  guint filter;

  GMutex lock;
  GCond changed;
  char *group;           /* (nullable): path; guarded by @lock, as are the following */
  char *avahi;           /* (nullable): its unique name on the bus */
  int state;
  gboolean is_published; /* from then on a change is a failure */
};

static void
mdns_clear (gpointer data)
{
  NameMdns *self = data;

  g_clear_object (&self->connection);
  g_free (self->name);
  g_free (self->group);
  g_free (self->avahi);
  g_mutex_clear (&self->lock);
  g_cond_clear (&self->changed);
}

/* Locked */
static void
take_state (NameMdns *self,
            int       state)
{
  self->state = state;
  g_cond_broadcast (&self->changed);
  if (!self->is_published || state == GROUP_ESTABLISHED || state == GROUP_REGISTERING)
    return;
  self->is_published = FALSE;
  if (state == GROUP_COLLISION)
    cluster_resource_signal_failure (self->resource, _("another machine on the local network is using the name '%s'"), self->name);
  else
    cluster_resource_signal_failure (self->resource, _("Avahi is no longer publishing '%s'"), self->name);
}

static GDBusMessage *
filter (GDBusConnection *connection,
        GDBusMessage    *message,
        gboolean         is_incoming,
        gpointer         user_data)
{
  NameMdns *self = user_data;
  const char *member = g_dbus_message_get_member (message);
  GVariant *body = g_dbus_message_get_body (message);
  const char *sender = g_dbus_message_get_sender (message); /* anybody may send a signal to a connection, past its rules */
  const char *owner;
  int state;

  if (!is_incoming || g_dbus_message_get_message_type (message) != G_DBUS_MESSAGE_TYPE_SIGNAL || member == NULL || body == NULL)
    return message;
  g_mutex_lock (&self->lock);
  if (g_str_equal (member, "StateChanged") && g_strcmp0 (g_dbus_message_get_path (message), self->group) == 0
      && g_strcmp0 (sender, self->avahi) == 0 && g_variant_is_of_type (body, G_VARIANT_TYPE ("(is)")))
    {
      g_variant_get (body, "(i&s)", &state, NULL);
      take_state (self, state);
    }
  else if (g_str_equal (member, "NameOwnerChanged") && g_strcmp0 (sender, BUS_NAME) == 0 && g_variant_is_of_type (body, G_VARIANT_TYPE ("(sss)")))
    {
      g_variant_get (body, "(&s&s&s)", NULL, NULL, &owner);
      /* A new one does not know what the old one published. */
      if (*owner == '\0')
        take_state (self, GROUP_FAILURE);
    }
  g_mutex_unlock (&self->lock);
  return message;
}

static GVariant *
call (NameMdns            *self,
      const char          *destination,
      const char          *path,
      const char          *interface,
      const char          *method,
      GVariant            *arguments,
      guint                timeout_ms,
      GCancellable        *cancellable,
      GError             **error)
{
  g_autoptr(GError) problem = NULL;
  GVariant *reply = g_dbus_connection_call_sync (self->connection, destination, path, interface, method, arguments, NULL, G_DBUS_CALL_FLAGS_NONE,
                                                 (int) timeout_ms, cancellable, &problem);

  if (reply != NULL)
    return reply;
  g_dbus_error_strip_remote_error (problem);
  if (g_error_matches (problem, G_DBUS_ERROR, G_DBUS_ERROR_SERVICE_UNKNOWN))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                 _("Avahi is not running on this node, so '%s' cannot be published on the local network; install and start avahi-daemon"), self->name);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("Avahi could not publish '%s': %s"), self->name, problem->message);
  return NULL;
}

static gboolean
run (NameMdns            *self,
     const char          *destination,
     const char          *path,
     const char          *interface,
     const char          *method,
     GVariant            *arguments,
     guint                timeout_ms,
     GCancellable        *cancellable,
     GError             **error)
{
  g_autoptr(GVariant) reply = call (self, destination, path, interface, method, arguments, timeout_ms, cancellable, error);

  return reply != NULL;
}

/* A connection of its own, whose end is the end of the name */
static gboolean
open_connection (NameMdns      *self,
                 guint          timeout_ms,
                 GCancellable  *cancellable,
                 GError       **error)
{
  static const char *const rules[] = {
    "type='signal',sender='" AVAHI_NAME "',interface='" GROUP "',member='StateChanged'",
    "type='signal',sender='" BUS_NAME "',member='NameOwnerChanged',arg0='" AVAHI_NAME "'",
  };
  g_autofree char *address = g_dbus_address_get_for_bus_sync (G_BUS_TYPE_SYSTEM, cancellable, error);

  if (address != NULL)
    self->connection = g_dbus_connection_new_for_address_sync (address,
                                                               G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT
                                                               | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION,
                                                               NULL, cancellable, error);
  if (self->connection == NULL)
    return FALSE;
  g_dbus_connection_set_exit_on_close (self->connection, FALSE);
  self->filter = g_dbus_connection_add_filter (self->connection, filter, name_mdns_ref (self), (GDestroyNotify) name_mdns_unref);
  for (gsize i = 0; i < G_N_ELEMENTS (rules); i++)
    if (!run (self, BUS_NAME, "/org/freedesktop/DBus", BUS_NAME, "AddMatch", g_variant_new ("(s)", rules[i]), timeout_ms, cancellable, error))
      return FALSE;
  return TRUE;
}

static gboolean
commit (NameMdns            *self,
        const NameOptions   *options,
        GCancellable        *cancellable,
        GError             **error)
{
  g_autoptr(GVariant) reply = call (self, AVAHI_NAME, "/", SERVER, "EntryGroupNew", NULL, options->timeout_ms, cancellable, error);
  g_autoptr(GVariant) owner = NULL;
  const char *group;

  if (reply == NULL || !g_variant_is_of_type (reply, G_VARIANT_TYPE ("(o)")))
    return FALSE;
  owner = call (self, BUS_NAME, "/org/freedesktop/DBus", BUS_NAME, "GetNameOwner", g_variant_new ("(s)", AVAHI_NAME), options->timeout_ms, cancellable, error);
  if (owner == NULL)
    return FALSE;
  g_variant_get (reply, "(&o)", &group);
  g_mutex_lock (&self->lock);
  g_variant_get (owner, "(s)", &self->avahi);
  self->group = g_strdup (group);
  g_mutex_unlock (&self->lock);
  for (guint i = 0; options->addresses[i] != NULL; i++)
    if (!run (self, AVAHI_NAME, group, GROUP, "AddAddress",
              g_variant_new ("(iiuss)", ANY_INTERFACE, ANY_PROTOCOL, PUBLISH_FLAGS, self->name, options->addresses[i]), options->timeout_ms, cancellable,
              error))
      return FALSE;
  return run (self, AVAHI_NAME, group, GROUP, "Commit", NULL, options->timeout_ms, cancellable, error);
}

static void
cancelled_cb (GCancellable *cancellable,
              gpointer      user_data)
{
  NameMdns *self = user_data;

  g_mutex_lock (&self->lock);
  g_cond_broadcast (&self->changed);
  g_mutex_unlock (&self->lock);
}

/* Avahi asks the network first whether anybody else has the name. */
static gboolean
wait_until_established (NameMdns      *self,
                        guint          timeout_ms,
                        GCancellable  *cancellable,
                        GError       **error)
{
  gint64 deadline = g_get_monotonic_time () + timeout_ms * G_TIME_SPAN_MILLISECOND;
  gulong handler = g_cancellable_connect (cancellable, G_CALLBACK (cancelled_cb), self, NULL);
  int state;

  g_mutex_lock (&self->lock);
  while (self->state <= GROUP_REGISTERING && !g_cancellable_is_cancelled (cancellable)
         && g_cond_wait_until (&self->changed, &self->lock, deadline))
    continue;
  state = self->state;
  self->is_published = state == GROUP_ESTABLISHED;
  g_mutex_unlock (&self->lock);
  g_cancellable_disconnect (cancellable, handler);
  if (g_cancellable_set_error_if_cancelled (cancellable, error))
    return FALSE;
  if (state == GROUP_COLLISION)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _("another machine on the local network is using the name '%s'; choose a different name"), self->name);
  else if (state == GROUP_FAILURE)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("Avahi could not publish '%s'; for details, run: journalctl -u avahi-daemon"), self->name);
  else if (state != GROUP_ESTABLISHED)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("Avahi did not publish '%s' within %u ms"), self->name, timeout_ms);
  return state == GROUP_ESTABLISHED;
}

/**
 * name_mdns_new:
 * @resource: a resource that comes online; told of a failure from any thread until name_mdns_free()
 * @options: its properties, with a local name
 * @error: %CLUSTER_ERROR_CONFLICT: another machine has it; %CLUSTER_ERROR_NOT_FOUND: Avahi does not run here; others
 *
 * Publishes the name and waits until Avahi has made sure that nobody else has it, about a second.
 *
 * Returns: (transfer full): what holds it, or %NULL with @error
 */
NameMdns *
name_mdns_new (ClusterResource    *resource,
               const NameOptions  *options,
               GError            **error)
{
  GCancellable *cancellable = cluster_resource_get_cancellable (resource);
  NameMdns *self = g_atomic_rc_box_new0 (NameMdns);

  g_mutex_init (&self->lock);
  g_cond_init (&self->changed);
  self->resource = resource;
  self->name = g_strdup (options->local_name);
  if (open_connection (self, options->timeout_ms, cancellable, error) && commit (self, options, cancellable, error)
      && wait_until_established (self, options->timeout_ms, cancellable, error))
    return self;
  name_mdns_free (self);
  return NULL;
}

/**
 * name_mdns_is_alive:
 * @self: a published name
 * @timeout_ms: how long Avahi may take to answer
 * @error: %CLUSTER_ERROR_FAILED: it is published no longer
 *
 * Returns: whether Avahi says that it is published
 */
gboolean
name_mdns_is_alive (NameMdns  *self,
                    guint      timeout_ms,
                    GError   **error)
{
  g_autoptr(GVariant) reply = call (self, AVAHI_NAME, self->group, GROUP, "GetState", NULL, timeout_ms, NULL, error);
  int state = GROUP_FAILURE;

  if (reply == NULL)
    return FALSE;
  if (g_variant_is_of_type (reply, G_VARIANT_TYPE ("(i)")))
    g_variant_get (reply, "(i)", &state);
  if (state == GROUP_ESTABLISHED || state == GROUP_REGISTERING)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("Avahi is no longer publishing '%s'"), self->name);
  return FALSE;
}

/**
 * name_mdns_free:
 * @self: (transfer full): a published name
 *
 * Takes it back, also from those who have a reference. From then on the resource is not told anything any more.
 */
void
name_mdns_free (NameMdns *self)
{
  g_mutex_lock (&self->lock);
  self->is_published = FALSE;
  g_mutex_unlock (&self->lock);
  if (self->connection != NULL)
    {
      g_dbus_connection_remove_filter (self->connection, self->filter);
      g_dbus_connection_close_sync (self->connection, NULL, NULL);
    }
  name_mdns_unref (self);
}

NameMdns *
name_mdns_ref (NameMdns *self)
{
  return g_atomic_rc_box_acquire (self);
}

/**
 * name_mdns_unref:
 * @self: (transfer full): a reference
 *
 * Does not take the name back, name_mdns_free() does.
 */
void
name_mdns_unref (NameMdns *self)
{
  g_atomic_rc_box_release_full (self, mdns_clear);
}
