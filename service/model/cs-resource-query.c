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

static const char *
find_degradation (const CsResource *self, const char *key, const char **control)
{
  for (gsize i = 0; self->degradations != NULL && i < g_variant_n_children (self->degradations); i++)
    {
      const char *found, *message;

      g_variant_get_child (self->degradations, i, "(&s&s&s)", &found, &message, control);
      if (g_str_equal (found, key))
        return message;
    }
  return NULL;
}

/* Returns: (nullable): the message with which @self waits to be started, after a stop outside the cluster */
const char *
cs_resource_get_outside_stop (const CsResource *self)
{
  const char *control = NULL, *message = find_degradation (self, "outage", &control);

  return message != NULL && g_str_equal (control, "start") && self->figures != NULL
             && g_variant_lookup (self->figures, "restarting", "b", NULL)
           ? message
           : NULL;
}

/* Returns the message of the degradation @key, or NULL if the module does not report it. */
const char *
cs_resource_find_degradation (const CsResource *self, const char *key)
{
  return find_degradation (self, key, NULL);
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
