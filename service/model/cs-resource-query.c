/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-resource-query.h"

/* Whether any of @resources is in @state. */
gboolean
cs_resources_have_state (const GPtrArray *resources, CsResourceState state)
{
  for (guint i = 0; i < resources->len; i++)
    if (((CsResource *) resources->pdata[i])->state == state)
      return TRUE;
  return FALSE;
}

/* Returns the message of the degradation @key, or NULL if the module does not report it. */
const char *
cs_resource_find_degradation (const CsResource *self, const char *key)
{
  for (gsize i = 0; self->degradations != NULL && i < g_variant_n_children (self->degradations); i++)
    {
      const char *found, *message;

      g_variant_get_child (self->degradations, i, "(&s&s&s)", &found, &message, NULL);
      if (g_str_equal (found, key))
        return message;
    }
  return NULL;
}

/* Likewise, for the first of @resources that has it. */
const char *
cs_resources_find_degradation (const GPtrArray *resources, const char *key)
{
  const char *message = NULL;

  for (guint i = 0; i < resources->len && message == NULL; i++)
    message = cs_resource_find_degradation (resources->pdata[i], key);
  return message;
}
