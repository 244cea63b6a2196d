/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-error.h"
#include "cs-adoption-private.h"

/* Collects the plan, and answers the request. */

static void
add (CsAdoption *self, GPtrArray *list, GVariant *item)
{
  if (!g_ptr_array_find_with_equal_func (list, cs_adoption_hold (self, item), g_variant_equal, NULL))
    g_ptr_array_add (list, item);
}

void
cs_adoption_add_step (CsAdoption *self, const char *verb, const char *name, guint node)
{
  add (self, self->steps, g_variant_new ("(sossu)", verb, "/", name, self->nodes[node].name, 0));
}

void
cs_adoption_warn (CsAdoption *self, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  add (self, self->warnings, g_variant_new_take_string (g_strdup_vprintf (format, arguments)));
  va_end (arguments);
}

/* @option is the argument or option that a wizard should show the message beside. */
void
cs_adoption_refuse (CsAdoption *self, const char *option, const char *format, ...)
{
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  add (self, self->refusals, g_variant_new_parsed ("{'option': <%s>, 'message': <%s>}", option, message));
}

/* @command supplies what is missing when it is run on @node. It may be empty. */
void
cs_adoption_add_lack (CsAdoption *self, guint node, const char *message, const char *command)
{
  add (self, self->lacks,
       g_variant_new_parsed ("{'node': <%s>, 'message': <%s>, 'command': <%s>}", self->nodes[node].name, message,
                             command));
}

static GVariant *
to_array (const char *type, const GPtrArray *list)
{
  return g_variant_new_array (G_VARIANT_TYPE (type), (GVariant **) list->pdata, list->len);
}

static GVariant *
build_plan (CsAdoption *self)
{
  g_auto (GVariantDict) plan = G_VARIANT_DICT_INIT (self->findings);

  g_variant_dict_insert_value (&plan, "steps", to_array ("(sossu)", self->steps));
  g_variant_dict_insert_value (&plan, "warnings", to_array ("s", self->warnings));
  g_variant_dict_insert_value (&plan, "lacks", to_array ("a{sv}", self->lacks));
  g_variant_dict_insert_value (&plan, "refusals", to_array ("a{sv}", self->refusals));
  return g_variant_dict_end (&plan);
}

/* Answers a request that only wants the plan or is refused. Returns whether it did. */
gboolean
cs_adoption_end_with_plan (CsAdoption *self)
{
  if (self->request->plan)
    cs_request_return (self->request, g_variant_new_parsed ("(objectpath '/', {'plan': %v})", build_plan (self)));
  else if (self->refusals->len > 0)
    cs_request_return_new_error (self->request, CLUSTER_ERROR_INVALID_STATE, "%s",
                                 cs_adoption_get_text (self->refusals->pdata[0], "message"));
  return self->request->plan || self->refusals->len > 0;
}

void
cs_adoption_succeed (CsAdoption *self)
{
  g_autofree char *id = self->group != NULL ? cs_model_find (self->model, CS_OBJECT_GROUP, self->group) : NULL;

  cs_request_add_result (self->request, "plan", build_plan (self));
  cs_request_return_changed (self->request, NULL, cs_model_get_revision (self->model),
                             id != NULL ? cs_model_get_group (self->model, id)->path : NULL);
}
