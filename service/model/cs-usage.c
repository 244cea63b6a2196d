/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-key.h"
#include "cs-limits.h"
#include "cs-usage.h"

static gint64
get_bytes (const char *key, GVariant *value)
{
  return value != NULL ? (gint64) (strlen (key) + g_variant_get_size (value)) : 0;
}

/* Accounts for one changed key. @before and @after are %NULL where the key does not exist. */
void
cs_usage_replace (CsUsage *self, const char *key, GVariant *before, GVariant *after)
{
  int added = (after != NULL) - (before != NULL);
  CsKey parts;

  if (cs_key_is_application (key))
    {
      self->application_bytes += get_bytes (key, after) - get_bytes (key, before);
      self->application_keys += added;
    }
  else if (cs_key_parse (key, &parts))
    {
      self->configuration_bytes += get_bytes (key, after) - get_bytes (key, before);
      if (cs_key_is (&parts, parts.kind, parts.kind == CS_OBJECT_RESOURCE_TYPE ? "Module" : "Name"))
        self->objects[parts.kind] += added;
    }
}

static gint64
get_listing_bytes (const CsUsage *self)
{
  gint64 objects = 0;

  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    objects += self->objects[i];
  return self->configuration_bytes + objects * CS_LIMIT_LISTED_OBJECT_BYTES;
}

/**
 * cs_usage_check:
 * @before: usage now
 * @after: usage after a change
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, naming the limit
 *
 * A figure may stay above its limit as long as it does not grow, so that an oversized database can be reduced.
 *
 * Returns: whether the change is within the limits
 */
gboolean
cs_usage_check (const CsUsage *before, const CsUsage *after, GError **error)
{
  const struct
  {
    const char *what;
    gint64 before, after, limit;
  } rows[] = {
    { N_ ("number of resources"), before->objects[CS_OBJECT_RESOURCE], after->objects[CS_OBJECT_RESOURCE],
      CS_LIMIT_RESOURCES },
    { N_ ("number of groups"), before->objects[CS_OBJECT_GROUP], after->objects[CS_OBJECT_GROUP], CS_LIMIT_GROUPS },
    { N_ ("number of alerts"), before->objects[CS_OBJECT_ALERT], after->objects[CS_OBJECT_ALERT], CS_LIMIT_ALERTS },
    { N_ ("number of fence devices"), before->objects[CS_OBJECT_FENCE_DEVICE], after->objects[CS_OBJECT_FENCE_DEVICE],
      CS_LIMIT_FENCE_DEVICES },
    { N_ ("number of resource types"), before->objects[CS_OBJECT_RESOURCE_TYPE],
      after->objects[CS_OBJECT_RESOURCE_TYPE], CS_LIMIT_RESOURCE_TYPES },
    { N_ ("size of the configuration in bytes"), before->configuration_bytes, after->configuration_bytes,
      CS_LIMIT_CONFIGURATION_BYTES },
    { N_ ("size of the object list in bytes"), get_listing_bytes (before), get_listing_bytes (after),
      CS_LIMIT_LISTING_BYTES },
    { N_ ("size of the application data in bytes"), before->application_bytes, after->application_bytes,
      CS_LIMIT_APPLICATION_BYTES },
    { N_ ("number of application keys"), before->application_keys, after->application_keys, CS_LIMIT_APPLICATION_KEYS },
  };

  for (guint i = 0; i < G_N_ELEMENTS (rows); i++)
    {
      if (rows[i].after <= rows[i].limit || rows[i].after <= rows[i].before)
        continue;
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("The %s would be %" PRId64 ", and the limit is %" PRId64
                      ". Nothing was changed. Delete unused entries first"),
                   _ (rows[i].what), rows[i].after, rows[i].limit);
      return FALSE;
    }
  return TRUE;
}
