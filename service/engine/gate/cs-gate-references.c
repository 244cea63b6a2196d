/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-checkpoint.h"
#include "cs-engine-state.h"
#include "cs-fence-targets.h"
#include "cs-gate-private.h"
#include "cs-gate.h"
#include "cs-object-keys.h"
#include "cs-phrase.h"
#include "cs-remains.h"
#include "cs-schema.h"
#include "cs-syntax.h"

/* The rules that the methods for single objects enforce, applied to the keys of an import, a restore or an undo. */

#define ID_MAX 64

static gboolean G_GNUC_PRINTF (3, 4) refuse (CsGate *gate, int code, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  gate->error = g_error_new_valist (CLUSTER_ERROR, code, format, arguments);
  va_end (arguments);
  return FALSE;
}

static gboolean
exists (CsGate *gate, CsObjectKind kind, const char *id)
{
  g_autofree char *key = cs_engine_key (kind, id, "Name");

  return cs_overlay_lookup (gate->after, key) != NULL;
}

/* Ids become part of file names and dependency expressions. */
static gboolean
check_id (CsGate *gate, const CsKey *parts)
{
  gsize length = strlen (parts->id);

  if (length <= ID_MAX && strspn (parts->id, G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "_-.") == length
      && parts->id[0] != '.')
    return TRUE;
  return refuse (gate, CLUSTER_ERROR_INVALID_NAME,
                 _ ("“%s” is not a valid ID. Use up to %d letters, digits, “_” and “-”"), parts->id, ID_MAX);
}

static gboolean
check_object (CsGate *gate, const CsKey *parts)
{
  const char *kind = cs_path_kind_to_string (parts->kind);
  gboolean is_known = cs_model_get_name (gate->engine->model, parts->kind, parts->id) != NULL;

  switch (parts->kind)
    {
    case CS_OBJECT_CLUSTER:
      return TRUE;
    case CS_OBJECT_RESOURCE_TYPE:
      return is_known || cs_syntax_check_type_name (parts->id, &gate->error);
    case CS_OBJECT_NETWORK:
    case CS_OBJECT_NETWORK_INTERFACE:
      return is_known || gate->source != CS_GATE_IMPORT
             || refuse (gate, CLUSTER_ERROR_NOT_FOUND, _ ("This cluster has no %s %s"), kind, parts->id);
    default:
      if (!exists (gate, parts->kind, parts->id))
        return refuse (gate, CLUSTER_ERROR_INVALID_ARGUMENT,
                       _ ("There is no %s with the ID %s. Correct the ID, or add a Name to create it"), kind,
                       parts->id);
      return is_known || check_id (gate, parts);
    }
}

/* Whether another object keeps the same name in another Unicode normal form. */
static gboolean
has_look_alike (CsGate *gate, const CsKey *parts, const char *name)
{
  g_autofree char *other = cs_model_find (gate->engine->model, parts->kind, name);
  g_autofree char *object = other != NULL ? cs_engine_key (parts->kind, other, NULL) : NULL;
  const char *kept = other != NULL ? cs_overlay_get_string (gate->after, object, "Name") : NULL;
  g_autofree char *kept_form = kept != NULL ? g_utf8_normalize (kept, -1, G_NORMALIZE_NFC) : NULL;
  g_autofree char *new_form = g_utf8_normalize (name, -1, G_NORMALIZE_NFC);

  return g_strcmp0 (kept_form, new_form) == 0 && !g_str_equal (kept, name);
}

static gboolean
check_name (CsGate *gate, const char *key, const CsKey *parts, const char *name)
{
  const char *required = parts->kind == CS_OBJECT_RESOURCE       ? "Type"
                         : parts->kind == CS_OBJECT_FENCE_DEVICE ? "Agent"
                                                                 : "Name";
  g_autofree char *required_key = cs_key_sibling (key, parts, required);

  if (cs_overlay_lookup (gate->after, required_key) == NULL)
    return refuse (gate, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("“%s” is missing the required property %s"), name,
                   required);
  if (gate->source == CS_GATE_IMPORT && has_look_alike (gate, parts, name))
    return refuse (gate, CLUSTER_ERROR_EXISTS, _ ("The name “%s” is already in use, in another Unicode normal form"),
                   name);
  return cs_syntax_check_name (name, &gate->error);
}

/* The stored private properties must fit the new type too. A backup may be restored before its modules are installed.
 */
static gboolean
check_type (CsGate *gate, const char *key, const CsKey *parts, const char *name)
{
  CsResourceType *type = cs_model_get_type_by_name (gate->engine->model, name);
  CsResource *resource = cs_model_get_resource (gate->engine->model, parts->id);
  g_autofree char *object = g_strndup (key, parts->object_length),
                  *module_key = cs_engine_key (CS_OBJECT_RESOURCE_TYPE, name, "Module");
  g_autoptr (GVariant) values = NULL;

  if (type == NULL && gate->source == CS_GATE_IMPORT && cs_overlay_lookup (gate->after, module_key) == NULL)
    return refuse (gate, CLUSTER_ERROR_NOT_FOUND,
                   _ ("Resource type “%s” does not exist. List the installed types with: cluster type list"), name);
  if (resource == NULL || g_str_equal (cs_resource_get_type_name (resource), name))
    return TRUE;
  if (!cs_remains_are_none (gate->engine, resource))
    return refuse (gate, CLUSTER_ERROR_INVALID_STATE,
                   _ ("The type of “%s” cannot change while it runs. Stop it first: cluster resource offline %s"),
                   cs_resource_get_name (resource), CS_WORD (cs_resource_get_name (resource)));
  values = cs_overlay_get_private (gate->after, object);
  for (gsize i = 0; i < g_variant_n_children (values); i++)
    {
      g_autoptr (GVariant) value = NULL;
      const char *property;

      g_variant_get_child (values, i, "{&sv}", &property, &value);
      if (!cs_schema_check_private (type, property, value, &gate->error))
        return FALSE;
    }
  return TRUE;
}

static gboolean
check_list (CsGate *gate, CsObjectKind kind, GVariant *list)
{
  g_autofree const char **ids = g_variant_get_strv (list, NULL);

  for (guint i = 0; ids[i] != NULL; i++)
    {
      if (!exists (gate, kind, ids[i]))
        return refuse (gate, CLUSTER_ERROR_NOT_FOUND, _ ("There is no %s with the ID “%s”"),
                       cs_path_kind_to_string (kind), ids[i]);
      if (kind == CS_OBJECT_NODE && g_strv_contains (ids + i + 1, ids[i]))
        return refuse (gate, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("Node %s is listed twice"), ids[i]);
    }
  return TRUE;
}

static gboolean
check_fence_levels (CsGate *gate, GVariant *levels)
{
  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_autoptr (GVariant) level = g_variant_get_child_value (levels, i);

      if (g_variant_n_children (level) == 0)
        return refuse (gate, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("A fence level needs at least one device"));
      if (!check_list (gate, CS_OBJECT_FENCE_DEVICE, level))
        return FALSE;
    }
  return TRUE;
}

static gboolean
check_checkpoints (CsGate *gate, GVariant *list)
{
  g_autofree const char **paths = g_variant_get_strv (list, NULL);

  if (g_variant_n_children (list) > CS_CHECKPOINTS_MAX)
    return refuse (gate, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("A resource can have at most %d checkpoints. To include more files, use a directory as a "
                      "checkpoint"),
                   CS_CHECKPOINTS_MAX);
  for (guint i = 0; paths[i] != NULL; i++)
    if (!cs_checkpoint_check_path (paths[i], &gate->error))
      return FALSE;
  return TRUE;
}

/* A restore has adapted its plug maps to this cluster's nodes, and an undo may rename a node together with its plugs.
 */
static gboolean
check_plugs (CsGate *gate, const CsKey *parts, GVariant *plugs)
{
  g_autoptr (GVariant) values = g_variant_ref_sink (g_variant_new_parsed ("{'Plugs': %v}", plugs));

  return gate->source != CS_GATE_IMPORT
         || cs_fence_targets_check_plugs (gate->engine->model, parts->id, values, &gate->error);
}

/* Checks a key that is being set. @value has its declared type. */
gboolean
cs_gate_check_references (CsGate *gate, const char *key, const CsKey *parts, GVariant *value)
{
  if (!cs_key_is_internal (key) && !check_object (gate, parts))
    return FALSE;
  if (cs_key_is (parts, parts->kind, "Name"))
    return check_name (gate, key, parts, g_variant_get_string (value, NULL));
  if (cs_key_is (parts, CS_OBJECT_RESOURCE, "Type"))
    return check_type (gate, key, parts, g_variant_get_string (value, NULL));
  /* A backup may have an agent that its release accepted. Such a device is a problem, and is never used. */
  if (cs_key_is (parts, CS_OBJECT_FENCE_DEVICE, "Agent"))
    return (gate->source == CS_GATE_RESTORE && cs_fence_device_is_agent_name (g_variant_get_string (value, NULL)))
           || cs_syntax_check_agent (g_variant_get_string (value, NULL), &gate->error);
  if (cs_key_is (parts, CS_OBJECT_GROUP, "PreferredOwners") || cs_key_is (parts, CS_OBJECT_RESOURCE, "PossibleOwners"))
    return check_list (gate, CS_OBJECT_NODE, value);
  if (cs_key_is (parts, CS_OBJECT_FENCE_DEVICE, "Plugs"))
    return check_plugs (gate, parts, value);
  if (cs_key_is (parts, CS_OBJECT_NODE, "FenceLevels"))
    return check_fence_levels (gate, value);
  return !cs_key_is (parts, CS_OBJECT_RESOURCE, "Checkpoints") || check_checkpoints (gate, value);
}

static gboolean
check_device_unused (CsGate *gate, const char *id)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (gate->engine->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      g_autofree char *key = cs_engine_key (CS_OBJECT_NODE, node->id, "FenceLevels");
      GVariant *levels = cs_overlay_lookup (gate->after, key);

      for (gsize j = 0;
           levels != NULL && g_variant_is_of_type (levels, G_VARIANT_TYPE ("aas")) && j < g_variant_n_children (levels);
           j++)
        {
          g_autofree const char **devices = NULL;

          g_variant_get_child (levels, j, "^a&s", &devices);
          if (!g_strv_contains (devices, id))
            continue;
          gate->key = g_steal_pointer (&key);
          return refuse (gate, CLUSTER_ERROR_NOT_EMPTY,
                         _ ("Cannot delete fence device “%s”: the fence levels of node “%s” use it"),
                         cs_model_get_name (gate->engine->model, CS_OBJECT_FENCE_DEVICE, id), cs_node_get_name (node));
        }
    }
  return TRUE;
}

/* Checks a key that is being deleted. */
gboolean
cs_gate_check_deletion (CsGate *gate, const char *key, const CsKey *parts)
{
  if (cs_key_is (parts, CS_OBJECT_CLUSTER, "Name"))
    return refuse (
      gate, CLUSTER_ERROR_CORE_OBJECT,
      _ ("The cluster would lose its name. A configuration file needs Name in the section [/cluster], or --merge"));
  if (cs_key_is (parts, CS_OBJECT_FENCE_DEVICE, "Name"))
    return check_device_unused (gate, parts->id);
  if (cs_key_is (parts, CS_OBJECT_RESOURCE_TYPE, "Module") && gate->source != CS_GATE_RESTORE)
    return cs_gate_check_unregistration (gate, parts->id);
  if ((!cs_key_is (parts, CS_OBJECT_RESOURCE, "Type") && !cs_key_is (parts, CS_OBJECT_FENCE_DEVICE, "Agent"))
      || !exists (gate, parts->kind, parts->id))
    return TRUE;
  gate->key = cs_key_sibling (key, parts, "Name");
  return refuse (gate, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("“%s” is missing the required property %s"),
                 cs_model_get_name (gate->engine->model, parts->kind, parts->id), parts->property);
}
