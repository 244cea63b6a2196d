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
