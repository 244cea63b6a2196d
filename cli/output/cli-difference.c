/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-difference.h"
#include "cli-value.h"
#include "cluster-database-key.h"

/* `group/SQL Priority` for /groups/ID/Priority; the key itself where it is about no object, or about one that is gone. */
static char *
describe_key (CliModel   *model,
              const char *key)
{
  g_autofree char *id = NULL, *reference = NULL;
  const char *property = NULL;
  const CliKind *kind = cluster_database_key_parse (key, &id, &property);
  const CliObject *object = kind != NULL && !cluster_kind_is_single (kind) ? cli_model_lookup (model, kind, id) : NULL;

  if (object == NULL)
    return g_strdup (key);
  reference = cli_object_get_reference (object);
  return g_strdup_printf ("%s %s", reference, property);
}

/**
 * cli_difference_format:
 * @model: the objects, for their names
 * @change: `key`, `before` and `after`, as revisions and plans have them
 *
 * Returns: (transfer full) (nullable): what changes, for people, not yet clean for a terminal: `group/SQL Priority: 2000 -> 3000`; %NULL for what
 *   the service notes for itself
 */
char *
cli_difference_format (CliModel *model,
                       GVariant *change)
{
  g_autoptr(GVariant) before = g_variant_lookup_value (change, "before", NULL);
  g_autoptr(GVariant) after = g_variant_lookup_value (change, "after", NULL);
  const char *key = "", *property;
  g_autofree char *described = NULL, *old = NULL, *new = NULL;

  g_variant_lookup (change, "key", "&s", &key);
  if (cluster_database_key_is_internal (key))
    return NULL;
  property = strrchr (key, '/') != NULL ? strrchr (key, '/') + 1 : key;
  described = describe_key (model, key);
  if (before == NULL && after == NULL)
    return g_strdup_printf (_("%s: changed (secret)"), described);
  old = before != NULL ? cli_value_format (model, property, before) : g_strdup ("-");
  new = after != NULL ? cli_value_format (model, property, after) : g_strdup ("-");
  if (after == NULL && g_str_equal (property, "Name") && !g_str_has_prefix (key, "/applications/") && strstr (key, "/private/") == NULL)
    return g_strdup_printf (_("%s: %s -> - (deleted)"), described, old);
  return g_strdup_printf ("%s: %s -> %s", described, old, new);
}
