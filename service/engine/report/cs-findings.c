/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-findings.h"
#include "cs-protection.h"

void
cs_validate_find (GVariantBuilder *findings,
                  const char *object,
                  const char *severity,
                  const char *advice,
                  const char *format,
                  ...)
{
  GVariantDict finding;
  g_autofree char *what = NULL;
  va_list arguments;

  va_start (arguments, format);
  what = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_variant_dict_init (&finding, NULL);
  g_variant_dict_insert (&finding, "object", "o", object);
  g_variant_dict_insert (&finding, "severity", "s", severity);
  g_variant_dict_insert (&finding, "what", "s", what);
  g_variant_dict_insert (&finding, "advice", "s", advice);
  g_variant_builder_add_value (findings, g_variant_dict_end (&finding));
}

/* The groups or resources that a validation of @only_object (nullable) looks at: all of @kind, that one, or none. */
GPtrArray *
cs_validate_list (CsEngine *self, CsObjectKind kind, const char *only_object)
{
  g_autofree char *id = NULL;
  gpointer object = NULL;
  CsObjectKind only_kind;
  GPtrArray *list;

  if (only_object == NULL)
    return cs_model_list (self->model, kind);
  if (cs_path_parse (only_object, &only_kind, &id) && only_kind == kind)
    object = kind == CS_OBJECT_GROUP ? (gpointer) cs_model_get_group (self->model, id)
                                     : (gpointer) cs_model_get_resource (self->model, id);
  list = g_ptr_array_new ();
  if (object != NULL)
    g_ptr_array_add (list, object);
  return list;
}

/*
 * Begins a check: the findings up to the next one belong to it. @passed is the sentence to report if it finds no
 * warning or error, or %NULL if there is nothing to check.
 */
void
cs_validate_begin (GVariantBuilder *findings, const char *passed)
{
  g_variant_builder_add_parsed (findings, "{'object': <%o>, 'severity': <'passed'>, 'what': <%s>, 'advice': <''>}",
                                CS_PATH_ROOT "/Cluster", passed != NULL ? passed : "");
}

/* Returns: (transfer floating): the findings; with @lists_passed, each check without a warning or error is one too */
GVariant *
cs_validate_end (GVariantBuilder *findings, gboolean lists_passed)
{
  g_autoptr (GVariant) all = g_variant_ref_sink (g_variant_builder_end (findings)), check = NULL;
  GVariantBuilder result;

  g_variant_builder_init (&result, G_VARIANT_TYPE ("aa{sv}"));
  for (gsize i = 0; i < g_variant_n_children (all); i++)
    {
      g_autoptr (GVariant) finding = g_variant_get_child_value (all, i);
      const char *severity = "", *what = "";
      gboolean begins;

      g_variant_lookup (finding, "severity", "&s", &severity);
      g_variant_lookup (finding, "what", "&s", &what);
      begins = g_str_equal (severity, "passed");
      if (!begins || check != NULL)
        g_variant_builder_add_value (&result, begins ? check : finding);
      if (!g_str_equal (severity, "info"))
        g_clear_pointer (&check, g_variant_unref);
      if (begins && lists_passed && *what != '\0')
        check = g_steal_pointer (&finding);
    }
  if (check != NULL)
    g_variant_builder_add_value (&result, check);
  return g_variant_builder_end (&result);
}
