/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-bus-past.h"
#include "cs-exposure.h"
#include "cs-model.h"
#include "cs-secret.h"
#include "cs-sequence.h"

/* Which values of the database leave the service: what is secret never, what is state not in an export. */

/**
 * cs_exposure_is_visible:
 * @key: a key of the database
 * @model: the #CsModel
 *
 * Returns: whether its value may be shown: not that of a secret property, nor the files of a checkpoint
 */
gboolean
cs_exposure_is_visible (const char *key,
                        gpointer    model)
{
  g_auto(GStrv) parts = NULL;
  CsResource *resource;

  if (g_str_has_prefix (key, "/checkpoints/"))
    return FALSE; /* configuration files have passwords in them */
  if (g_str_has_prefix (key, CS_SEQUENCE_FOLDER))
    return FALSE; /* so may the command of an update */
  if (g_str_equal (key, "/witness/Token") || g_str_has_prefix (key, CS_RECEIVERS_FOLDER))
    return FALSE;
  if (!g_str_has_prefix (key, "/resources/") && !g_str_has_prefix (key, "/fence-devices/"))
    return TRUE;
  parts = g_strsplit (key, "/", 5);
  if (g_strv_length (parts) < 5 || !g_str_equal (parts[3], "private"))
    return TRUE;
  if (g_str_equal (parts[1], "fence-devices"))
    return !cs_fence_device_is_secret (parts[4]);
  resource = cs_model_get_resource (model, parts[2]);
  return resource != NULL && !cs_resource_type_is_secret (resource->type, parts[4]);
}

/* Whether the user marked a property that has no room for a placeholder, such as a number. */
static gboolean
is_marked_whole (CsTree     *tree,
                 const char *key)
{
  g_autoptr(GVariant) shown = NULL;
  CsSecretRules rules;
  GVariant *value;
  CsKey parts;

  if (!cs_key_parse (key, &parts) || !parts.is_private || (value = cs_tree_lookup (tree, key, NULL)) == NULL)
    return FALSE;
  rules = cs_secret_rules_of_key (tree, key, &parts, FALSE);
  shown = cs_secret_mask (&rules, parts.property, value);
  return shown == NULL;
}

/**
 * cs_exposure_is_exported:
 * @key: a key of the database
 * @model: the #CsModel
 *
 * Returns: whether it is configuration; what was asked for last and what was measured is state, and not exported
 */
gboolean
cs_exposure_is_exported (const char *key,
                         gpointer    model)
{
  static const char *const state[] = { "Id", "Owner", "PersistentState", "OfflineUntil", "Maintenance", "MaintenanceUntil", "MaintenanceReason", "Hold", "Paused", "PauseReason",
                                       "PauseUntil", "Revised", "Stopped", "Asked", "BootId", "ChosenOwner", "ColdHeld", "Drain", "DrainedFrom", "Ended", "Failback", "Failovers", "Given", "Incarnation",
                                       "LastFenced", "LastNodeId", "LastOwner", "LastTest", "LostAt", "Membership", "MoveReason", "MovingTo", "Phase", "Sbd", "SelfFencing", "StoppedBy",
                                       "Probed", "Strays", "Newcomer", "Resumed", "Waived", "AwaitsRoom", "DetectedCapacity", "ReportedDemands", "ColdDrain", "ColdMove", "Migration", "LeasePromise",
                                       "ChosenCheck", "FreezePromise", NULL };
  static const char *const folders[] = { "/attributes/", "/checks-passed/", "/deliveries/", "/durations/", "/last-ran/", "/local-data/", "/names/", "/problems/", "/structure", "/fencings/", "/witness/" };
  const char *name = strrchr (key, '/');

  for (guint i = 0; i < G_N_ELEMENTS (folders); i++)
    if (g_str_has_prefix (key, folders[i]))
      return FALSE;
  if (!cs_exposure_is_visible (key, model) || is_marked_whole (cs_model_get_tree (model), key))
    return FALSE;
  return g_str_has_prefix (key, "/applications/") || strstr (key, "/private/") != NULL || name == NULL || !g_strv_contains (state, name + 1);
}

/**
 * cs_exposure_render_past:
 * @tree: the tree of another time
 * @object: (nullable): path of the only object asked for
 * @model: the #CsModel of now
 * @error: %CLUSTER_ERROR_NOT_FOUND: there was no such object
 *
 * Returns: (transfer floating): `a{oa{sa{sv}}}`, the objects as that tree makes them; or %NULL
 */
GVariant *
cs_exposure_render_past (CsTree      *tree,
                         const char  *object,
                         gpointer     model,
                         GError     **error)
{
  GVariant *rendered = cs_bus_past_render (model, tree);
  g_autoptr(GVariant) all = NULL, one = NULL;
  GVariantBuilder builder;

  if (object == NULL)
    return rendered;
  all = g_variant_ref_sink (rendered);
  one = g_variant_lookup_value (all, object, G_VARIANT_TYPE ("a{sa{sv}}"));
  if (one == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("Object %s did not exist at that time"), object);
      return NULL;
    }
  g_variant_builder_init (&builder, G_VARIANT_TYPE ("a{oa{sa{sv}}}"));
  g_variant_builder_add (&builder, "{o@a{sa{sv}}}", object, one);
  return g_variant_builder_end (&builder);
}
