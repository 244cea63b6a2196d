/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-chosen-check.h"
#include "cs-key.h"
#include "cs-level.h"
#include "cs-model-private.h"

/* Features that older nodes would ignore are refused until the cluster has raised its protocol level. */

/* Records the level of the cluster. Until this is called, the model allows every feature. */
void
cs_level_set (CsModel *model, guint level)
{
  model->level = level;
}

gboolean
cs_level_is_reached (CsModel *model, guint level)
{
  return model->level == 0 || model->level >= level;
}

/**
 * cs_level_require:
 * @model: the model
 * @level: the protocol level that the feature needs
 * @feature: its translated name, such as "Clones"
 * @error: %CLUSTER_ERROR_INCOMPATIBLE, with the command that raises the level
 *
 * Returns: whether the cluster may use the feature
 */
gboolean
cs_level_require (CsModel *model, guint level, const char *feature, GError **error)
{
  if (cs_level_is_reached (model, level))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE,
               _ ("%s: this feature requires protocol level %u, and the cluster is at level %u. Upgrade all nodes, "
                  "then run: cluster cluster raise-level"),
               feature, level, model->level);
  return FALSE;
}

/* Like cs_level_require(), for a value that a transaction writes. See CS_PROPERTY_LEVEL_SHIFT. */
gboolean
cs_level_check_key (CsModel *model, const char *key, GVariant *value, GError **error)
{
  const CsPropertyTable *table;
  CsKey parts;
  int at;

  if (!cs_key_parse (key, &parts) || parts.is_private)
    return TRUE;
  table = cs_model_get_table (model, parts.kind);
  at = cs_property_table_find (table, parts.property);
  if (at < 0 || g_variant_equal (value, table->defaults[at]))
    return TRUE;
  if (cs_key_is (&parts, CS_OBJECT_RESOURCE, "HealthCheck") && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING)
      && g_str_equal (g_variant_get_string (value, NULL), CS_HEALTH_CHECK_NONE))
    return cs_level_require (model, CS_LEVEL_7, "HealthCheck=none", error);
  return cs_level_require (model, table->specs[at].flags >> CS_PROPERTY_LEVEL_SHIFT,
                           g_str_equal (parts.property, "Name") ? cs_path_kind_to_string (parts.kind) : parts.property,
                           error);
}
