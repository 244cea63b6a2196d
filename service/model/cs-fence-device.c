/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-fence-device.h"
#include "cs-path.h"

#define AGENT_PREFIX "fence_"
#define AGENT_NAME_MAX 64

/**
 * cs_fence_device_new:
 * @id: its id
 * @table: made from cs_fence_device_specs
 *
 * Returns: (transfer full): a fence device
 */
CsFenceDevice *
cs_fence_device_new (const char            *id,
                     const CsPropertyTable *table)
{
  CsFenceDevice *self = g_new0 (CsFenceDevice, 1);

  self->id = g_strdup (id);
  self->path = cs_path_build (CS_OBJECT_FENCE_DEVICE, id);
  self->private_properties = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  self->targets = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_strfreev);
  cs_properties_init (&self->properties, table);
  return self;
}

/**
 * cs_fence_device_free:
 * @self: (transfer full): a fence device
 *
 * Frees @self.
 */
void
cs_fence_device_free (CsFenceDevice *self)
{
  cs_properties_clear (&self->properties);
  g_hash_table_unref (self->private_properties);
  g_hash_table_unref (self->targets);
  g_free (self->id);
  g_free (self->path);
  g_free (self);
}

/**
 * cs_fence_device_get_name:
 * @self: a fence device
 *
 * Returns: (transfer none): its name
 */
const char *
cs_fence_device_get_name (CsFenceDevice *self)
{
  return cs_properties_get_string (&self->properties, CS_FENCE_DEVICE_NAME);
}

/**
 * cs_fence_device_get_state:
 * @self: a fence device
 *
 * Returns: (transfer none): `unknown`, `ready` or `failed`, by the last test
 */
const char *
cs_fence_device_get_state (CsFenceDevice *self)
{
  GVariant *test = cs_properties_get (&self->properties, CS_FENCE_DEVICE_LAST_TEST);
  gboolean is_ok;

  if (!g_variant_lookup (test, "ok", "b", &is_ok))
    return "unknown";
  return is_ok ? "ready" : "failed";
}

/**
 * cs_fence_device_get_plug:
 * @self: a fence device
 * @node_name: name of a node
 *
 * Returns: (transfer none): what the device calls that node
 */
const char *
cs_fence_device_get_plug (CsFenceDevice *self,
                          const char    *node_name)
{
  const char *plug = node_name;

  g_variant_lookup (cs_properties_get (&self->properties, CS_FENCE_DEVICE_PLUGS), node_name, "&s", &plug);
  return plug;
}

/**
 * cs_fence_device_is_secret:
 * @parameter: name of a parameter of a fence agent
 *
 * Metadata of fence agents does not say which values are secret; their names do.
 *
 * Returns: whether its value is never to be shown
 */
gboolean
cs_fence_device_is_secret (const char *parameter)
{
  static const char *const parts[] = { "passwd", "password", "passphrase", "secret", "token", "community", "apikey", "api_key", "access_key", "hexadecimal_kg" };
  g_autofree char *lower = g_ascii_strdown (parameter, -1);

  if (g_str_has_suffix (lower, "_script"))
    return FALSE; /* names a program that prints it */
  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    if (strstr (lower, parts[i]) != NULL)
      return TRUE;
  return FALSE;
}

/**
 * cs_fence_device_is_agent_name:
 * @name: what somebody wrote
 *
 * Returns: whether it can be the name of a fence agent: `fence_`, then letters, digits, `_` and `-`
 */
gboolean
cs_fence_device_is_agent_name (const char *name)
{
  gsize length = strlen (name);

  if (!g_str_has_prefix (name, AGENT_PREFIX) || length == strlen (AGENT_PREFIX) || length > AGENT_NAME_MAX)
    return FALSE;
  for (; *name != '\0'; name++)
    if (!g_ascii_isalnum (*name) && *name != '_' && *name != '-')
      return FALSE;
  return TRUE;
}

/**
 * cs_fence_device_to_parameter:
 * @value: of a private property
 *
 * Returns: (transfer full) (nullable): as fence agents take it; %NULL: it cannot be given to one
 */
char *
cs_fence_device_to_parameter (GVariant *value)
{
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN))
    return g_strdup (g_variant_get_boolean (value) ? "1" : "0");
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    return strpbrk (g_variant_get_string (value, NULL), "\n\r") == NULL ? g_variant_dup_string (value, NULL) : NULL;
  if (!g_variant_type_is_basic (g_variant_get_type (value)))
    return NULL;
  return g_variant_print (value, FALSE);
}
