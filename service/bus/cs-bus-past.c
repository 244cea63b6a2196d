/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-past.h"
#include "cs-bus-render.h"
#include "cs-kind.h"
#include "cs-secret.h"

/* The cluster as it was: objects made from a tree of another time. What ran then is in the events, not in the tree. */

static const char *const run_time[] = { "Adapter", "CanHost", "CanMigrate", "Migration", "Coordinator", "Dependents", "DetectionTimeMs", "Drain", "Epoch", "FailoverProtection", "Failures", "FencingState", "Health",
                                        "Instances", "InstanceStates", "Primaries", "LastFenced", "LastRan", "LastTest", "LatencyUs", "LeaseMs", "LinkState", "LocalNode", "MonitorProcess", "Peers", "Problems", "ProtocolLevel", "Reason", "ReasonParts",
                                        "Stale", "State", "StateDetail", "StatusInformation", "TakeoverWaitMs", "FenceTimeMs", "Traits", "UnprotectedNodes", "Unreachable", "Version", "Watchdog", NULL };

typedef struct
{
  CsTree *present; /* has the marks, which may be newer than the values */
  CsTree *past;
} Copy;

static gboolean
copy_value (const char *key,
            GVariant   *value,
            guint64     revision,
            gpointer    user_data)
{
  Copy *copy = user_data;
  g_autoptr(GVariant) shown = cs_secret_show (copy->present, key, value, TRUE);

  cs_tree_set (copy->past, key, shown != NULL ? shown : g_variant_new_boolean (TRUE), revision);
  return TRUE;
}

static GVariant *
describe_specs (CsResourceType *type)
{
  GVariantBuilder specs;

  g_variant_builder_init (&specs, G_VARIANT_TYPE (CS_RESOURCE_TYPE_SPECS_TYPE));
  for (const ClusterPropertySpec *spec = type->specs; spec != NULL && spec->name != NULL; spec++)
    {
      g_autoptr(GVariant) fallback = spec->fallback != NULL
                                       ? g_variant_parse (G_VARIANT_TYPE (spec->type), spec->fallback, NULL, NULL, NULL)
                                       : NULL;

      g_variant_builder_add (&specs, "(ssvxxssus)", spec->name, spec->type, fallback != NULL ? fallback : g_variant_new_array (G_VARIANT_TYPE_VARIANT, NULL, 0),
                             spec->min, spec->max, spec->choices != NULL ? spec->choices : "", spec->unit != NULL ? spec->unit : "",
                             spec->flags, spec->description != NULL ? spec->description : "");
    }
  return g_variant_builder_end (&specs);
}

/* Modules are those of today: only they say which values are secret. */
static void
describe_types (CsModel *model,
                CsModel *now)
{
  g_autoptr(GPtrArray) types = cs_model_list (now, CS_OBJECT_RESOURCE_TYPE);

  for (guint i = 0; i < types->len; i++)
    {
      CsResourceType *type = types->pdata[i];
      g_autoptr(GVariant) description = NULL;
      GVariantDict dict;

      if (!type->is_available)
        continue;
      g_variant_dict_init (&dict, NULL);
      g_variant_dict_insert (&dict, "Name", "s", type->name);
      g_variant_dict_insert_value (&dict, "Properties", describe_specs (type));
      description = g_variant_ref_sink (g_variant_dict_end (&dict));
      cs_model_describe_type (model, description);
    }
}

static GVariant *
without_run_time (GVariant *properties)
{
  GVariantBuilder kept;

  g_variant_builder_init (&kept, G_VARIANT_TYPE_VARDICT);
  for (gsize i = 0; i < g_variant_n_children (properties); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (properties, i);
      const char *name;

      g_variant_get_child (entry, 0, "&s", &name);
      if (!g_strv_contains (run_time, name))
        g_variant_builder_add_value (&kept, entry);
    }
  return g_variant_builder_end (&kept);
}

static void
add_object (GVariantBuilder *objects,
            CsModel         *model,
            CsBusFacts      *facts,
            CsObjectKind     kind,
            const char      *id)
{
  g_autoptr(CsBusTable) values = cs_bus_table_new ();
  g_autoptr(GVariant) properties = NULL;
  g_autofree char *path = cs_path_build (kind, id);
  const char *interface;

  cs_bus_render (values, model, facts, kind, id);
  /* the first interface is the object's own; Quorum, the second of the cluster's, is all run-time */
  interface = cs_bus_table_get_interface (values, 0);
  properties = g_variant_ref_sink (cs_bus_table_get_all (values, interface));
  g_variant_builder_open (objects, G_VARIANT_TYPE ("{oa{sa{sv}}}"));
  g_variant_builder_add (objects, "o", path);
  g_variant_builder_open (objects, G_VARIANT_TYPE ("a{sa{sv}}"));
  g_variant_builder_add (objects, "{s@a{sv}}", interface, without_run_time (properties));
  g_variant_builder_close (objects);
  g_variant_builder_close (objects);
}

/**
 * cs_bus_past_render:
 * @now: the model, for what modules say of their types
 * @tree: the tree of another time
 *
 * Returns: (transfer floating): `a{oa{sa{sv}}}`, what GetManagedObjects would have answered, without what was only known while it ran
 */
GVariant *
cs_bus_past_render (CsModel *now,
                    CsTree  *tree)
{
  g_autoptr(CsModel) model = cs_model_new (cs_model_get_local_node_id (now));
  g_autoptr(CsBusFacts) facts = cs_bus_facts_new ();
  Copy copy = { cs_model_get_tree (now), cs_model_get_tree (model) };
  GVariantBuilder objects;

  cs_tree_visit (tree, "", copy_value, &copy);
  cs_model_load (model, 0);
  describe_types (model, now);
  g_variant_builder_init (&objects, G_VARIANT_TYPE ("a{oa{sa{sv}}}"));
  add_object (&objects, model, facts, CS_OBJECT_CLUSTER, "");
  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    {
      g_autoptr(GPtrArray) list = cs_kind_is_collection (i) ? cs_model_list (model, i) : g_ptr_array_new ();

      for (guint j = 0; j < list->len; j++)
        add_object (&objects, model, facts, i, *(const char **) list->pdata[j]);
    }
  return g_variant_builder_end (&objects);
}
