/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-migrate-config.h"
#include "cs-migrate.h"

/* Converts a section of an earlier release's file, so that it is compared by the rules of format 3. */

static gboolean
is_text (GVariant *value, const char *text)
{
  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING)
         && g_str_equal (g_variant_get_string (value, NULL), text);
}

static void
keep (CsConfigValues *section, const char *path)
{
  CsConfigValue *value = g_hash_table_lookup (section->values, path);

  if (value == NULL)
    {
      value = g_new0 (CsConfigValue, 1);
      g_hash_table_insert (section->values, g_strdup (path), value);
    }
  value->is_settled = TRUE;
}

static void
warn_of_former (CsConfigValues *section, const CsChangedDefault *changed)
{
  g_autofree char *former = g_strdup_printf ("'%s'", changed->former);
  g_autofree char *warning = g_strdup_printf (
    _ ("In format 2, a section without %s gets %s, while a command gives '%s'. Set the property, or use “format = 3”"),
    changed->property, former, changed->value);

  if (!g_ptr_array_find_with_equal_func (section->warnings, warning, g_str_equal, NULL))
    g_ptr_array_add (section->warnings, g_steal_pointer (&warning));
}

/* Without a line, format 2 keeps either default, and otherwise gives the former; see cs_migrate_complete_change(). */
static void
convert_changed_default (CsConfigValues *section,
                         const CsChangedDefault *changed,
                         guint format,
                         gboolean is_merge,
                         CsTransaction *change)
{
  const CsConfigObject *object = section->object;
  g_autofree char *key = cs_config_kind_build_key (object->kind, object->id, changed->property);
  GVariant *stored = cs_tree_lookup (section->source->tree, key, NULL);
  const CsConfigValue *wanted = g_hash_table_lookup (section->values, changed->property);

  /* An export shows the former default for a missing key, and applying that is no change. */
  if (wanted != NULL && stored == NULL && !object->is_new && is_text (wanted->value, changed->former))
    keep (section, changed->property);
  if (wanted != NULL || format > 2)
    return;
  keep (section, changed->property);
  if (object->is_new)
    warn_of_former (section, changed);
  else if (!is_merge && stored != NULL && !is_text (stored, changed->value) && !is_text (stored, changed->former))
    cs_transaction_delete (change, key);
}

/* Up to release 0.4, an export in format 2 left out all defaults. A missing line therefore keeps a stored one. */
static void
convert_default (CsConfigValues *section, const char *prefix, const ClusterPropertySpec *spec)
{
  g_autofree char *path = g_strconcat (prefix, spec->name, NULL);
  g_autofree char *key = cs_config_kind_build_key (section->object->kind, section->object->id, path);
  GVariant *stored = cs_tree_lookup (section->source->tree, key, NULL);
  CsConfigValue *wanted = g_hash_table_lookup (section->values, path);

  if (wanted == NULL)
    {
      if (stored != NULL && cs_config_is_default (spec, stored))
        keep (section, path);
      return;
    }
  if (wanted->value != NULL && cs_migrate_config_omits (spec, wanted->value))
    g_clear_pointer (&wanted->value, g_variant_unref);
  if (wanted->value == NULL && wanted->members == NULL && stored != NULL && cs_migrate_config_omits (spec, stored))
    keep (section, path);
}

/* Call this after cs_config_values_read(). What format 3 cannot say goes into @change. */
void
cs_migrate_config_section (CsConfigValues *section, guint format, gboolean is_merge, CsTransaction *change)
{
  CsObjectKind kind = section->object->kind->kind;

  for (const ClusterPropertySpec *spec = cs_model_get_table (section->source->model, kind)->specs; spec->name != NULL;
       spec++)
    {
      const CsChangedDefault *changed = cs_migrate_find_default (kind, section->type, spec->name);

      if (changed != NULL)
        convert_changed_default (section, changed, format, is_merge, change);
      else if (format == 2)
        convert_default (section, "", spec);
    }
  for (const ClusterPropertySpec *spec = section->declared; format == 2 && spec != NULL && spec->name != NULL; spec++)
    convert_default (section, "private/", spec);
}

/* Whether format 2 neither exports nor stores @value. Of the defaults, it has only those that recovery tells from an
 * unset property, so that its files do not begin to differ from the cluster. @spec: (nullable) */
gboolean
cs_migrate_config_omits (const ClusterPropertySpec *spec, GVariant *value)
{
  static const char *const kept[] = { "CheckTimeoutMs",       "DiskErrorTimeoutMs",    "HangTimeoutMs",
                                      "HealthCheckAction",    "HealthCheckIntervalMs", "HealthCheckMisses",
                                      "HealthCheckTimeoutMs", "PendingTimeoutMs",      "RestartAfterUpgrade",
                                      "RestartThreshold",     "StopGraceMs",           NULL };

  return cs_config_is_default (spec, value) && !g_strv_contains (kept, spec->name);
}
