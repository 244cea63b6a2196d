/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-engine-state.h"
#include "cs-gate-private.h"
#include "cs-object-keys.h"

/* Refuses changes that are known to break the resources of particular OCF agents. */

#define EXPORT_AGENT "heartbeat:exportfs"

/* Returns a parameter from @values, the private properties of a resource, or NULL unless it uses the agent @wanted. */
static char *
dup_parameter (GVariant *values, const char *wanted, const char *name)
{
  g_autoptr (GVariant) parameters = g_variant_lookup_value (values, "Parameters", G_VARIANT_TYPE ("a{ss}"));
  const char *agent = "";
  char *value = NULL;

  g_variant_lookup (values, "Agent", "&s", &agent);
  if (parameters != NULL && g_str_has_suffix (agent, wanted))
    g_variant_lookup (parameters, name, "s", &value);
  return value;
}

static gboolean
clashes (GVariant *values, GVariant *other)
{
  g_autofree char *fsid = dup_parameter (values, EXPORT_AGENT, "fsid"),
                  *other_fsid = dup_parameter (other, EXPORT_AGENT, "fsid");
  g_autofree char *path = dup_parameter (values, EXPORT_AGENT, "directory"),
                  *other_path = dup_parameter (other, EXPORT_AGENT, "directory");

  /* Several resources may export one directory to different clients. */
  return fsid != NULL && g_strcmp0 (fsid, other_fsid) == 0 && g_strcmp0 (path, other_path) != 0;
}

/* Refuses an export with the fsid of another directory in its group. Clients of that one would get stale file handles.
 */
gboolean
cs_gate_check_export (CsGate *gate, const CsKey *parts)
{
  g_autofree char *object = cs_engine_key (CS_OBJECT_RESOURCE, parts->id, NULL);
  g_autoptr (GVariant) values = cs_overlay_get_private (gate->after, object);
  g_autofree char *fsid = dup_parameter (values, EXPORT_AGENT, "fsid");
  const char *group_id = cs_overlay_get_string (gate->after, object, "Group");
  CsGroup *group = fsid != NULL && group_id != NULL ? cs_model_get_group (gate->engine->model, group_id) : NULL;

  for (guint i = 0; group != NULL && i < group->resources->len; i++)
    {
      CsResource *other = group->resources->pdata[i];
      g_autofree char *other_object = cs_engine_key (CS_OBJECT_RESOURCE, other->id, NULL);
      g_autoptr (GVariant) other_values = cs_overlay_get_private (gate->after, other_object);

      if (clashes (values, other_values))
        {
          g_set_error (
            &gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
            _ ("“%s” already has the fsid %s, so its NFS clients would get stale file handles. Choose another fsid"),
            cs_resource_get_name (other), fsid);
          return FALSE;
        }
    }
  return TRUE;
}

/* Refuses an undo that brings a converted VirtualDomain resource back next to its successor. Stopping either would
 * shut the guest down. */
gboolean
cs_gate_check_conversion (CsGate *gate, const CsKey *parts)
{
  g_autofree char *object = cs_engine_key (CS_OBJECT_RESOURCE, parts->id, NULL);
  g_autoptr (GVariant) own = cs_overlay_get_private (gate->after, object);
  g_autofree char *file = dup_parameter (own, "heartbeat:VirtualDomain", "config");
  const char *group_id = cs_overlay_get_string (gate->after, object, "Group");
  CsGroup *group = file != NULL && group_id != NULL ? cs_model_get_group (gate->engine->model, group_id) : NULL;

  for (guint i = 0; group != NULL && i < group->resources->len; i++)
    {
      CsResource *other = group->resources->pdata[i];
      g_autofree char *other_object = cs_engine_key (CS_OBJECT_RESOURCE, other->id, NULL);
      g_autoptr (GVariant) values = cs_overlay_get_private (gate->after, other_object);
      const char *other_file;

      if (g_variant_lookup (values, "ConfigFile", "&s", &other_file) && g_str_equal (file, other_file))
        {
          g_set_error (
            &gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
            _ (
              "“%s” controls this guest now. To return to the agent VirtualDomain, first take it offline and delete it"),
            cs_resource_get_name (other));
          return FALSE;
        }
    }
  return TRUE;
}
