/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-calls-values.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-fence-targets.h"
#include "cs-limits.h"
#include "cs-migrate.h"
#include "cs-object-keys.h"
#include "cs-schema.h"
#include "cs-syntax.h"
#include "cs-traits.h"

/* Names and values that calls bring: checked here, then put into the change. */

gboolean
cs_calls_check_name (CsEngine      *self,
                     CsObjectKind   kind,
                     const char    *name,
                     GError       **error)
{
  g_autofree char *taken = cs_model_find (self->model, kind, name);
  g_autofree char *key = g_strdup_printf ("%u/%s", kind, name);

  if (!cs_syntax_check_name (name, error))
    return FALSE;
  if (taken != NULL || g_hash_table_contains (self->commits->names, key))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("A %s named “%s” already exists"), cs_path_kind_to_string (kind), name);
      return FALSE;
    }
  return TRUE;
}

/* Common properties, for SetProperties and the creating calls. */
gboolean
cs_calls_add_properties (CsEngine       *self,
                         CsTransaction  *change,
                         CsObjectKind    kind,
                         const char     *id,
                         GVariant       *values,
                         GError        **error)
{
  const CsPropertyTable *table = cs_model_get_table (self->model, kind);
  GVariantIter iter;
  const char *name;
  GVariant *value;

  g_variant_iter_init (&iter, values);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    {
      int at = cs_property_table_find (table, name);
      gboolean is_hidden = at < 0 || (table->specs[at].flags & CS_PROPERTY_HIDDEN) != 0;
      g_autoptr(GVariant) spelled = cs_property_spell (at >= 0 ? &table->specs[at] : NULL, value);

      if (is_hidden)
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("A %s has no writable common property "
                                                                             "“%s”. To set a private property, use "
                                                                             "--private"),
                     cs_path_kind_to_string (kind), name);
      else if (table->specs[at].flags & CS_PROPERTY_READ_ONLY)
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("“%s” is read-only and cannot be set as a "
                                                                             "property"), name);
      else if (cs_property_check (&table->specs[at], spelled, error))
        {
          cs_engine_set (change, kind, id, name, spelled);
          continue;
        }
      g_variant_unref (value);
      return FALSE;
    }
  return kind != CS_OBJECT_FENCE_DEVICE || cs_fence_targets_check_plugs (self->model, id, values, error);
}

/* Private properties; @type: of a resource. */
gboolean
cs_calls_add_private (CsEngine        *self,
                      CsTransaction   *change,
                      CsObjectKind     kind,
                      const char      *id,
                      CsResourceType  *type,
                      GVariant        *values,
                      GError         **error)
{
  GVariantIter iter;
  const char *name;
  GVariant *value;

  g_variant_iter_init (&iter, values);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    {
      g_autofree char *property = g_strconcat ("private/", name, NULL);
      g_autoptr(GVariant) spelled = cs_property_spell (type != NULL ? cs_resource_type_find_spec (type, name) : NULL, value);

      cs_traits_rename_choice (type, name, &spelled);
      if (!cs_schema_check_private (type, name, spelled, error))
        {
          g_variant_unref (value);
          return FALSE;
        }
      cs_engine_set (change, kind, id, property, spelled);
    }
  return TRUE;
}

/* Sets the existing type of a new resource, whose common properties are @values. */
void
cs_calls_add_type (CsEngine *self, CsTransaction *change, const char *id, const char *type_name, GVariant *values)
{
  g_autofree char *object = cs_engine_key (CS_OBJECT_RESOURCE, id, NULL);

  cs_engine_set (change, CS_OBJECT_RESOURCE, id, "Type", g_variant_new_string (type_name));
  cs_migrate_store_defaults (change, object, CS_OBJECT_RESOURCE, cs_model_get_type_by_name (self->model, type_name), values);
}
