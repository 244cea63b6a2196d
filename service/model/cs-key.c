/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-key.h"
#include "cs-kind.h"
#include "cs-runtime.h"

/* Splits database keys into object and property, and classifies them. */

static const char *
find_object_end (const char *key, CsKey *parts)
{
  const char *id = cs_kind_split_key (key, &parts->kind), *end;

  if (id == NULL)
    return NULL;
  parts->id[0] = '\0';
  if (cs_kinds[parts->kind].is_single)
    return id - 1;
  end = strchr (id, '/');
  if (end != NULL)
    g_strlcpy (parts->id, id, MIN ((gsize) (end - id) + 1, sizeof parts->id));
  return end;
}

/**
 * cs_key_parse:
 * @key: a database key
 * @parts: (out): its parts, valid as long as @key
 *
 * Returns: whether @key names a property of a cluster object
 */
gboolean
cs_key_parse (const char *key, CsKey *parts)
{
  const char *end = find_object_end (key, parts);

  if (end == NULL)
    return FALSE;
  parts->object_length = (int) (end - key);
  parts->is_private = g_str_has_prefix (end, "/private/");
  parts->property = end + (parts->is_private ? strlen ("/private/") : 1);
  return TRUE;
}

/* Whether @parts names the common property @property of an object of @kind. */
gboolean
cs_key_is (const CsKey *parts, CsObjectKind kind, const char *property)
{
  return parts->kind == kind && !parts->is_private && g_str_equal (parts->property, property);
}

/* Returns: (transfer full): the key of another property of the same object */
char *
cs_key_sibling (const char *key, const CsKey *parts, const char *property)
{
  return g_strdup_printf ("%.*s/%s", parts->object_length, key, property);
}

gboolean
cs_key_is_application (const char *key)
{
  return g_str_has_prefix (key, "/applications/");
}

/* Whether an operator changes the property in daily work: desired state, maintenance, hold and pause. */
gboolean
cs_key_is_operational (const CsKey *parts)
{
  static const char *const names[] = {
    "Hold",       "Maintenance", "MaintenanceUntil", "OfflineUntil",      "PauseReason",
    "PauseUntil", "Paused",      "PersistentState",  "MaintenanceReason", NULL,
  };

  return !parts->is_private && g_strv_contains (names, parts->property);
}

/* Whether only the service writes @key. */
gboolean
cs_key_is_internal (const char *key)
{
  CsKey parts;

  if (cs_runtime_is_key (key) || g_str_has_prefix (key, "/witness/") || g_str_has_prefix (key, "/checkpoints/"))
    return TRUE;
  if (!cs_key_parse (key, &parts) || parts.is_private)
    return FALSE;
  return g_str_equal (parts.property, "Revised") || cs_key_is (&parts, CS_OBJECT_CLUSTER, "Id");
}
