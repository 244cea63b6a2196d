/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-gate-private.h"
#include "cs-object-keys.h"
#include "cs-probe-state.h"
#include "cs-traits.h"

/* Some objects are referred to by name. Renaming or unregistering one must not break the objects that refer to it. */

/* Whether @text is the value of a private property, or an item of its list or dictionary. */
static gboolean
has_value (CsGate *gate, const char *object, const char *text)
{
  g_autoptr (GVariant) values = cs_overlay_get_private (gate->after, object);
  g_autoptr (GVariant) wanted = g_variant_ref_sink (g_variant_new_string (text));
  g_autofree char *printed = g_variant_print (values, FALSE), *quoted = g_variant_print (wanted, FALSE);

  return strstr (printed, quoted) != NULL;
}

/* Whether the same change gives the name of @disk to another disk of its group. */
static gboolean
has_successor (CsGate *gate, CsResource *disk)
{
  for (guint i = 0; disk->group != NULL && i < disk->group->resources->len; i++)
    {
      CsResource *other = disk->group->resources->pdata[i];
      g_autofree char *object = cs_engine_key (CS_OBJECT_RESOURCE, other->id, NULL);

      if (g_strcmp0 (cs_overlay_get_string (gate->after, object, "Name"), cs_resource_get_name (disk)) == 0
          && g_strcmp0 (cs_overlay_get_string (gate->after, object, "Type"), cs_resource_get_type_name (disk)) == 0)
        return TRUE;
    }
  return FALSE;
}

/* The device of a disk is named after its resource (plugins/physical-disk/disk-place.c). A resource that uses the old
 * name would fail only at the next failover. */
static gboolean
check_disk (CsGate *gate, CsResource *disk)
{
  g_autofree char *name = g_strdelimit (g_strdup (cs_resource_get_name (disk)), "/ \t", '_'), *device = NULL;

  if (*name == '.')
    *name = '_';
  device = g_strconcat ("/dev/cluster/", name, NULL);
  for (guint i = 0; disk->group != NULL && i < disk->group->resources->len; i++)
    {
      CsResource *user = disk->group->resources->pdata[i];
      g_autofree char *object = cs_engine_key (CS_OBJECT_RESOURCE, user->id, NULL);

      if (!has_value (gate, object, device))
        continue;
      g_set_error (
        &gate->error, CLUSTER_ERROR, CLUSTER_ERROR_DEPENDENT_EXISTS,
        _ ("“%s” uses this disk as %s. Take the disk offline and change that resource to the new device name "
           "first"),
        cs_resource_get_name (user), device);
      return FALSE;
    }
  return TRUE;
}

/* A node without an entry in Plugs is known to the device by its name. Rename adds the entries, and an undo of it
 * restores them, but not those of devices that were created since. */
static gboolean
check_node (CsGate *gate, const char *old_name, const char *name)
{
  g_autoptr (GPtrArray) devices = cs_model_list (gate->engine->model, CS_OBJECT_FENCE_DEVICE);

  for (guint i = 0; i < devices->len; i++)
    {
      CsFenceDevice *device = devices->pdata[i];
      g_autofree char *key = cs_engine_key (CS_OBJECT_FENCE_DEVICE, device->id, "Plugs");
      g_autofree char *name_key = cs_engine_key (CS_OBJECT_FENCE_DEVICE, device->id, "Name");
      GVariant *plugs = cs_overlay_lookup (gate->after, key);
      const char *plug = name;
      g_autofree char *old_quoted = NULL, *quoted = NULL;

      if (plugs != NULL && g_variant_is_of_type (plugs, G_VARIANT_TYPE ("a{ss}")))
        g_variant_lookup (plugs, name, "&s", &plug);
      if (cs_overlay_lookup (gate->after, name_key) == NULL
          || g_str_equal (plug, cs_fence_device_get_plug (device, old_name)))
        continue;
      old_quoted = g_shell_quote (old_name);
      quoted = g_shell_quote (name);
      g_set_error (
        &gate->error, CLUSTER_ERROR, CLUSTER_ERROR_DEPENDENT_EXISTS,
        _ ("Fence device “%s” would lose the plug of node “%s”. Rename the node instead: cluster node rename %s %s"),
        cs_fence_device_get_name (device), old_name, old_quoted, quoted);
      return FALSE;
    }
  return TRUE;
}

/* Checks that the object of @parts may be called @name from now on. */
gboolean
cs_gate_check_rename (CsGate *gate, const CsKey *parts, const char *name)
{
  const char *old_name = cs_model_get_name (gate->engine->model, parts->kind, parts->id);
  CsResource *resource =
    parts->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (gate->engine->model, parts->id) : NULL;

  if (old_name == NULL || g_str_equal (old_name, name))
    return TRUE;
  if (resource != NULL && cs_resource_get_trait (resource, CS_TRAIT_DISK) != NULL)
    return has_successor (gate, resource) || check_disk (gate, resource);
  if (cs_doubt_may_run_anywhere (gate->engine, resource) && cs_resource_has_trait (resource, CS_TRAIT_FOUND_BY_NAME)
      && cs_probe_was_ever_started (resource))
    {
      g_set_error (
        &gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
        _ (
          "“%s” may have been started by hand, and its agent might not find that copy under a new name. Rename it after maintenance has ended"),
        old_name);
      return FALSE;
    }
  return parts->kind != CS_OBJECT_NODE || gate->source != CS_GATE_UNDO || check_node (gate, old_name, name);
}

/* Checks that the resource type @name may lose its registration. An installed module needs none. */
gboolean
cs_gate_check_unregistration (CsGate *gate, const char *name)
{
  CsResourceType *type = cs_model_get_type_by_name (gate->engine->model, name);

  for (guint i = 0; type != NULL && !type->is_available && i < type->resources->len; i++)
    {
      CsResource *user = type->resources->pdata[i];
      g_autofree char *object = cs_engine_key (CS_OBJECT_RESOURCE, user->id, NULL);

      if (g_strcmp0 (cs_overlay_get_string (gate->after, object, "Type"), name) != 0)
        continue;
      gate->key = cs_engine_key (CS_OBJECT_RESOURCE, user->id, "Type");
      g_set_error (&gate->error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_EMPTY,
                   _ ("Resource type “%s” would be deleted, but resource “%s” uses it"), name,
                   cs_resource_get_name (user));
      return FALSE;
    }
  return TRUE;
}
