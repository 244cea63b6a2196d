/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-settings.h"

#define SCHEMA "org.cluster.Administrator"

/**
 * admin_settings_get:
 *
 * GSettings ends a program that asks for what is not installed.
 *
 * Returns: (transfer none) (nullable): what the user has set; %NULL: the program is not installed, and everything is as it is at first
 */
GSettings *
admin_settings_get (void)
{
  static GSettings *settings;
  GSettingsSchemaSource *source = settings == NULL ? g_settings_schema_source_get_default () : NULL;
  g_autoptr(GSettingsSchema) schema = source != NULL ? g_settings_schema_source_lookup (source, SCHEMA, TRUE) : NULL;

  if (schema != NULL)
    settings = g_settings_new_full (schema, NULL, NULL);
  return settings;
}

/**
 * admin_settings_get_on:
 * @key: a key that is a switch
 * @otherwise: what counts when the program is not installed
 *
 * Returns: whether it is on
 */
gboolean
admin_settings_get_on (const char *key,
                       gboolean    otherwise)
{
  return admin_settings_get () != NULL ? g_settings_get_boolean (admin_settings_get (), key) : otherwise;
}

/**
 * admin_settings_get_one:
 * @key: a key that is one of several values
 *
 * Returns: which one; 0, the first, when the program is not installed
 */
int
admin_settings_get_one (const char *key)
{
  return admin_settings_get () != NULL ? g_settings_get_enum (admin_settings_get (), key) : 0;
}
