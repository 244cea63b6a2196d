/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <grp.h>
#include <pwd.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cs-bus-callers.h"

#define BUS_TIMEOUT_MS 10000
/* A directory server that does not answer costs a name in the log, nothing else. */
#define ACCOUNT_TIMEOUT_S 1

/**
 * CsBusCallers:
 *
 * Who calls us: asks the bus once for each caller, and forgets it when it leaves.
 */
struct _CsBusCallers
{
  GObject parent_instance;

  GDBusConnection *connection;
  GHashTable *callers; /* unique name → CsBusCaller */
  guint subscription;
  GArray *signal_gids; /* guint32: the groups that org.cluster.Service.conf lets receive signals */
};

G_DEFINE_FINAL_TYPE (CsBusCallers, cs_bus_callers, G_TYPE_OBJECT)

typedef struct
{
  CsBusCallers *callers;
  CsBusCaller *caller;
  GCancellable *cancellable;
  guint timeout;
} Lookup;

static void
lookup_free (Lookup *lookup)
{
  g_object_unref (lookup->callers);
  cs_bus_caller_unref (lookup->caller);
  g_object_unref (lookup->cancellable);
  g_clear_handle_id (&lookup->timeout, g_source_remove);
  g_free (lookup);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Lookup, lookup_free)

/* Takes the list first: an answer may start another call of the same caller. */
static void
tell_waiting (CsBusCaller  *caller,
              const GError *error)
{
  g_autoptr(GPtrArray) waiting = g_steal_pointer (&caller->waiting);

  caller->waiting = g_ptr_array_new_with_free_func (g_object_unref);
  for (guint i = 0; i < waiting->len; i++)
    {
      if (error != NULL)
        g_task_return_error (waiting->pdata[i], g_error_copy (error));
      else
        g_task_return_boolean (waiting->pdata[i], TRUE);
    }
}

static void
become_known (CsBusCaller *caller,
              const char  *account)
{
  caller->author = account != NULL ? g_strdup_printf ("uid %u (%s)", caller->uid, account)
                                   : g_strdup_printf ("uid %u", caller->uid);
  caller->is_known = TRUE;
  tell_waiting (caller, NULL);
}

static void
account_thread (GTask        *task,
                gpointer      source,
                gpointer      task_data,
                GCancellable *cancellable)
{
  char buffer[16384];
  struct passwd entry, *found = NULL;

  if (getpwuid_r (GPOINTER_TO_UINT (task_data), &entry, buffer, sizeof buffer, &found) != 0 || found == NULL)
    g_task_return_pointer (task, NULL, NULL);
  else
    g_task_return_pointer (task, g_utf8_make_valid (entry.pw_name, -1), g_free);
}

static gboolean
account_timeout_cb (gpointer user_data)
{
  Lookup *lookup = user_data;

  lookup->timeout = 0;
  g_cancellable_cancel (lookup->cancellable);
  return G_SOURCE_REMOVE;
}

static void
account_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(Lookup) lookup = user_data;
  g_autofree char *account = g_task_propagate_pointer (G_TASK (result), NULL);

  become_known (lookup->caller, account);
}

/* The name service may ask a server: not on the main loop. */
static void
look_up_account (Lookup *owned_lookup)
{
  g_autoptr(Lookup) lookup = owned_lookup;
  g_autoptr(GTask) task = NULL;

  if (lookup->caller->is_trusted)
    {
      become_known (lookup->caller, lookup->caller->uid == 0 ? "root" : g_get_user_name ());
      return;
    }
  lookup->timeout = g_timeout_add_seconds (ACCOUNT_TIMEOUT_S, account_timeout_cb, lookup);
  task = g_task_new (lookup->callers, lookup->cancellable, account_cb, lookup);
  g_task_set_task_data (task, GUINT_TO_POINTER (lookup->caller->uid), NULL);
  g_task_set_return_on_cancel (task, TRUE);
  g_steal_pointer (&lookup);
  g_task_run_in_thread (task, account_thread);
}

static gboolean
is_in_signal_group (CsBusCallers *self,
                    GVariant     *credentials)
{
  g_autoptr(GVariant) groups = g_variant_lookup_value (credentials, "UnixGroupIDs", G_VARIANT_TYPE ("au"));
  gsize n_gids = 0;
  const guint32 *gids = groups != NULL ? g_variant_get_fixed_array (groups, &n_gids, sizeof *gids) : NULL;

  for (gsize i = 0; i < n_gids; i++)
    for (guint j = 0; j < self->signal_gids->len; j++)
      if (gids[i] == g_array_index (self->signal_gids, guint32, j))
        return TRUE;
  return FALSE;
}

static void
add_signal_group (CsBusCallers *self,
                  const char   *name)
{
  char buffer[16384];
  struct group entry, *found = NULL;

  if (getgrnam_r (name, &entry, buffer, sizeof buffer, &found) == 0 && found != NULL)
    g_array_append_val (self->signal_gids, entry.gr_gid);
}

static void
credentials_cb (GObject      *source,
                GAsyncResult *result,
                gpointer      user_data)
{
  g_autoptr(Lookup) lookup = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GError) refusal = NULL;
  g_autoptr(GVariant) credentials = NULL;
  g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, &error);
  CsBusCaller *caller = lookup->caller;

  if (reply != NULL)
    credentials = g_variant_get_child_value (reply, 0);
  if (credentials == NULL || !g_variant_lookup (credentials, "UnixUserID", "u", &caller->uid))
    {
      g_set_error (&refusal, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
                   _("The call is refused because the bus cannot identify the caller %s (%s). Connect again."), caller->name,
                   error != NULL ? error->message : _("no user ID"));
      if (g_hash_table_lookup (lookup->callers->callers, caller->name) == caller)
        g_hash_table_remove (lookup->callers->callers, caller->name);
      tell_waiting (caller, refusal);
      return;
    }
  caller->is_trusted = caller->uid == 0 || caller->uid == geteuid ();
  caller->receives_signals = is_in_signal_group (lookup->callers, credentials);
  look_up_account (g_steal_pointer (&lookup));
}

static void
name_owner_changed_cb (GDBusConnection *connection,
                       const char      *sender,
                       const char      *path,
                       const char      *interface,
                       const char      *signal,
                       GVariant        *parameters,
                       gpointer         user_data)
{
  CsBusCallers *self = CS_BUS_CALLERS (user_data);
  g_autoptr(CsBusCaller) caller = NULL;
  const char *name, *new_owner;

  g_variant_get (parameters, "(&s&s&s)", &name, NULL, &new_owner);
  if (new_owner[0] != '\0')
    return;
  caller = g_hash_table_lookup (self->callers, name);
  if (caller == NULL)
    return;
  cs_bus_caller_ref (caller);
  g_hash_table_remove (self->callers, name);
  g_cancellable_cancel (caller->gone);
}

static void
cs_bus_callers_dispose (GObject *object)
{
  CsBusCallers *self = CS_BUS_CALLERS (object);

  if (self->subscription != 0)
    g_dbus_connection_signal_unsubscribe (self->connection, self->subscription);
  self->subscription = 0;
  g_hash_table_remove_all (self->callers);
  g_clear_object (&self->connection);
  G_OBJECT_CLASS (cs_bus_callers_parent_class)->dispose (object);
}

static void
cs_bus_callers_finalize (GObject *object)
{
  CsBusCallers *self = CS_BUS_CALLERS (object);

  g_hash_table_unref (self->callers);
  g_array_unref (self->signal_gids);
  G_OBJECT_CLASS (cs_bus_callers_parent_class)->finalize (object);
}

static void
cs_bus_callers_class_init (CsBusCallersClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = cs_bus_callers_finalize;
  G_OBJECT_CLASS (klass)->dispose = cs_bus_callers_dispose;
}

static void
cs_bus_callers_init (CsBusCallers *self)
{
  self->callers = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_bus_caller_unref);
  self->signal_gids = g_array_new (FALSE, FALSE, sizeof (guint32));
  add_signal_group (self, "cluster-admin");
  add_signal_group (self, "cluster-monitor");
}

/**
 * cs_bus_callers_new:
 * @connection: a connection to a message bus
 *
 * Returns: (transfer full): the list of callers, empty
 */
CsBusCallers *
cs_bus_callers_new (GDBusConnection *connection)
{
  CsBusCallers *self = g_object_new (CS_TYPE_BUS_CALLERS, NULL);

  self->connection = g_object_ref (connection);
  /* One match rule for all: a connection may have 512, and callers are more. */
  self->subscription
    = g_dbus_connection_signal_subscribe (connection, "org.freedesktop.DBus", "org.freedesktop.DBus", "NameOwnerChanged",
                                          "/org/freedesktop/DBus", NULL, G_DBUS_SIGNAL_FLAGS_NONE, name_owner_changed_cb,
                                          self, NULL);
  return self;
}

/**
 * cs_bus_callers_get:
 * @self: the list
 * @name: unique name of a caller
 *
 * Returns: (transfer none): the caller, new when it was not there
 */
CsBusCaller *
cs_bus_callers_get (CsBusCallers *self,
                    const char   *name)
{
  CsBusCaller *caller = g_hash_table_lookup (self->callers, name);

  if (caller == NULL)
    {
      caller = cs_bus_caller_new (name);
      g_hash_table_insert (self->callers, caller->name, caller);
    }
  return caller;
}

/**
 * cs_bus_callers_identify_async:
 * @self: the list
 * @caller: one of it
 * @callback: called when @caller is known
 * @user_data: for @callback
 *
 * Asks the bus who @caller is; those who ask meanwhile share the answer, in the order in which they asked.
 */
void
cs_bus_callers_identify_async (CsBusCallers        *self,
                               CsBusCaller         *caller,
                               GAsyncReadyCallback  callback,
                               gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (self, NULL, callback, user_data);
  Lookup *lookup;

  g_task_set_source_tag (task, cs_bus_callers_identify_async);
  if (caller->is_known)
    {
      g_task_return_boolean (task, TRUE);
      return;
    }
  g_ptr_array_add (caller->waiting, g_steal_pointer (&task));
  if (caller->waiting->len > 1)
    return;
  lookup = g_new0 (Lookup, 1);
  lookup->callers = g_object_ref (self);
  lookup->caller = cs_bus_caller_ref (caller);
  lookup->cancellable = g_cancellable_new ();
  g_dbus_connection_call (self->connection, "org.freedesktop.DBus", "/org/freedesktop/DBus", "org.freedesktop.DBus",
                          "GetConnectionCredentials", g_variant_new ("(s)", caller->name), G_VARIANT_TYPE ("(a{sv})"),
                          G_DBUS_CALL_FLAGS_NO_AUTO_START, BUS_TIMEOUT_MS, NULL, credentials_cb, lookup);
}

/**
 * cs_bus_callers_identify_finish:
 * @self: the list
 * @result: what the callback got
 * @error: %CLUSTER_ERROR_NOT_AUTHORIZED when the bus does not say who it is
 *
 * Returns: whether the caller is known
 */
gboolean
cs_bus_callers_identify_finish (CsBusCallers *self,
                                GAsyncResult *result,
                                GError      **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}
