/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "cluster-resource-private.h"
#include "cluster-resource-state.h"
#include "vm-private.h"
#include "vm-xml.h"

/* Which guest a resource stands for. The properties select it once; from then on, the saved UUID does. */

/* Returns: (nullable): the name or UUID that the properties select */
static char *
dup_selector (VmGuest *self, GError **error)
{
  g_autofree char *domain = cluster_resource_dup_string (self->resource, "Domain"),
                  *path = cluster_resource_dup_string (self->resource, "ConfigFile"), *definition = NULL;
  g_autoptr (GError) problem = NULL;

  if (*domain != '\0')
    return g_steal_pointer (&domain);
  definition = *path != '\0' ? vm_xml_read_definition (path, &problem) : NULL;
  if (definition != NULL)
    return vm_xml_get (definition, "/domain/uuid | /domain[not(uuid)]/name");
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                       problem != NULL ? problem->message : _ ("set Domain to the name or UUID of a guest"));
  return NULL;
}

static char *
resolve_selector (VmGuest *self, GError **error)
{
  g_autofree char *selector = dup_selector (self, error);
  g_autoptr (virConnect) connection = NULL;
  g_autoptr (virDomain) domain = NULL;
  char uuid[VIR_UUID_STRING_BUFLEN];

  if (selector != NULL && g_uuid_string_is_valid (selector))
    return g_ascii_strdown (selector, -1);
  connection = selector != NULL ? vm_guest_connect (self, error) : NULL;
  domain = connection != NULL ? vm_libvirt_look_up (connection, selector, error) : NULL;
  if (domain == NULL)
    return NULL;
  virDomainGetUUIDString (domain, uuid);
  return g_strdup (uuid);
}

/* @value is floating. Returns: FALSE if another resource has the "guest", or if this one is not "stopped" */
gboolean
vm_guest_check_unclaimed (VmGuest *self, const char *kind, GVariant *value, GError **error)
{
  ClusterResource *resource = self->resource;
  g_autoptr (GVariant) arguments = g_variant_ref_sink (g_variant_new ("(s)", resource->id));
  g_autoptr (GVariant) options =
    g_variant_ref_sink (g_variant_new_parsed ("{'type': <%s>, %s: %v}", resource->type_name, kind, value));
  g_autoptr (GError) problem = NULL;
  g_autoptr (GVariant) reply = resource->ask (resource->ask_data, "LoadState", arguments, options, NULL, &problem);

  if (reply != NULL || !g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS))
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}

VmGuest *
vm_guest_new (ClusterResource *resource)
{
  VmGuest *self = g_new0 (VmGuest, 1);

  self->resource = resource;
  self->pidfd = -1;
  self->ping = vm_ping_new ();
  g_mutex_init (&self->lock);
  return self;
}

void
vm_guest_free (VmGuest *self)
{
  g_clear_pointer (&self->agent_ping, g_atomic_rc_box_release);
  vm_guest_pin (self, NULL);
  vm_ping_unref (self->ping);
  g_clear_pointer (&self->figures, g_variant_unref);
  g_free (self->move_to);
  g_mutex_clear (&self->lock);
  g_free (self);
}

virConnect *
vm_guest_connect (VmGuest *self, GError **error)
{
  g_autofree char *uri = cluster_resource_dup_string (self->resource, "Hypervisor");

  return vm_libvirt_is_installed (uri, error) ? vm_libvirt_connect (uri, error) : NULL;
}

virDomain *
vm_guest_look_up (VmGuest *self, GError **error)
{
  g_autofree char *uuid = vm_guest_dup_uuid (self, error);
  g_autoptr (virConnect) connection = uuid != NULL ? vm_guest_connect (self, error) : NULL;

  return connection != NULL ? vm_libvirt_look_up (connection, uuid, error) : NULL;
}

char *
vm_guest_dup_uuid (VmGuest *self, GError **error)
{
  g_autoptr (GVariant) state = NULL;
  g_autoptr (GError) problem = NULL;
  char *uuid;

  g_mutex_lock (&self->lock);
  uuid = g_strdup (self->uuid);
  g_mutex_unlock (&self->lock);
  if (uuid != NULL)
    return uuid;
  state = cluster_resource_load_state (self->resource, NULL, NULL, &problem);
  if (state != NULL && vm_guest_matches (self, state) && g_variant_lookup (state, "uuid", "s", &uuid)
      && g_variant_lookup (state, "generation", "t", NULL))
    return uuid;
  if (uuid == NULL)
    uuid = resolve_selector (self, state != NULL ? error : NULL);
  if (uuid == NULL && state == NULL)
    g_propagate_error (error, g_steal_pointer (&problem));
  /* A second resource for a guest must neither adopt nor stop it. */
  if (uuid != NULL && state != NULL && !vm_guest_check_unclaimed (self, "guest", g_variant_new_string (uuid), error))
    g_clear_pointer (&uuid, g_free);
  return uuid;
}

/* Remembers @uuid (nullable), so that the guest can be stopped without the cluster service. */
void
vm_guest_pin (VmGuest *self, const char *uuid)
{
  g_mutex_lock (&self->lock);
  g_free (self->uuid);
  self->uuid = g_strdup (uuid);
  if (self->pidfd >= 0)
    close (self->pidfd);
  self->pidfd = -1;
  g_mutex_unlock (&self->lock);
}

/* Call it with the lock held. */
static void
publish_figures (VmGuest *self)
{
  GVariantDict figures = G_VARIANT_DICT_INIT (self->figures);

  if (self->move_to != NULL)
    g_variant_dict_insert (&figures, "move-to", "s", self->move_to);
  cluster_resource_set_figures (self->resource, g_variant_dict_end (&figures));
}

/* @figures is floating. */
void
vm_guest_set_figures (VmGuest *self, GVariant *figures)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  g_clear_pointer (&self->figures, g_variant_unref);
  self->figures = g_variant_ref_sink (figures);
  publish_figures (self);
}

/* Asks the cluster to move the guest to one of @nodes. NULL withdraws the request. */
void
vm_guest_set_move_to (VmGuest *self, char **nodes)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  if (nodes == NULL && self->move_to == NULL)
    return;
  g_free (self->move_to);
  self->move_to = nodes != NULL ? g_strjoinv ("/", nodes) : NULL;
  publish_figures (self);
}

gboolean
vm_guest_is_qemu (VmGuest *self)
{
  g_autofree char *uri = cluster_resource_dup_string (self->resource, "Hypervisor");

  return g_str_has_prefix (uri, "qemu");
}

/* Returns: the value of the property that selects the guest */
char *
vm_guest_dup_source (VmGuest *self)
{
  g_autofree char *domain = cluster_resource_dup_string (self->resource, "Domain");

  return *domain != '\0' ? g_steal_pointer (&domain) : cluster_resource_dup_string (self->resource, "ConfigFile");
}

/* Returns: FALSE if @state is empty, or if the properties were changed to select another guest */
gboolean
vm_guest_matches (VmGuest *self, GVariant *state)
{
  g_autofree char *source = vm_guest_dup_source (self), *selector = NULL;
  const char *saved_source = "", *name = "", *uuid;

  if (!g_variant_lookup (state, "uuid", "&s", &uuid))
    return FALSE;
  g_variant_lookup (state, "source", "&s", &saved_source);
  g_variant_lookup (state, "name", "&s", &name);
  if (g_str_equal (source, saved_source))
    return TRUE;
  selector = dup_selector (self, NULL);
  return selector == NULL || g_str_equal (selector, name) || g_ascii_strcasecmp (selector, uuid) == 0;
}

/* Returns: the path of a file of this resource in @directory, which is created */
char *
vm_guest_build_path (VmGuest *self, const char *directory, const char *suffix)
{
#if CLUSTER_TEST_BUILD
  if (g_getenv ("CLUSTER_GUEST_DIR") != NULL)
    directory = g_getenv ("CLUSTER_GUEST_DIR");
#endif
  g_mkdir_with_parents (directory, 0700);
  return g_strconcat (directory, "/", cluster_resource_get_id (self->resource), suffix, NULL);
}
