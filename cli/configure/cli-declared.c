/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-contract.h"
#include "cli-declared.h"
#include "cluster-spelling.h"

/* Returns the declaration of a property as an a{sv}, or NULL. */
GVariant *
cli_declared_find (const CliObject *type, const char *written)
{
  g_autoptr (GVariant) all = type != NULL ? cli_object_get (type, "Properties") : NULL;

  if (all == NULL || !g_variant_is_of_type (all, G_VARIANT_TYPE ("aa{sv}")))
    return NULL;
  for (gsize i = 0; i < g_variant_n_children (all); i++)
    {
      g_autoptr (GVariant) declared = g_variant_get_child_value (all, i);
      const char *name;

      if (g_variant_lookup (declared, "name", "&s", &name) && cli_contract_names_match (name, written))
        return g_steal_pointer (&declared);
    }
  return NULL;
}

gboolean
cli_declared_has_flag (GVariant *declared, const char *flag)
{
  g_autoptr (GVariant) flags = g_variant_lookup_value (declared, "flags", G_VARIANT_TYPE_STRING_ARRAY);
  g_autofree const char **words = flags != NULL ? g_variant_get_strv (flags, NULL) : NULL;

  return words != NULL && g_strv_contains (words, flag);
}

/* For NAME.KEY, returns the declaration of NAME if that is a dictionary. */
GVariant *
cli_declared_find_dictionary (const CliObject *type, const char *written)
{
  g_autofree char *name = g_strndup (written, strcspn (written, "."));
  g_autoptr (GVariant) declared = strlen (name) + 1 < strlen (written) ? cli_declared_find (type, name) : NULL;
  const char *signature = "";

  if (declared != NULL && !cli_declared_has_flag (declared, "secret"))
    g_variant_lookup (declared, "type", "&s", &signature);
  return g_str_equal (signature, "a{ss}") ? g_steal_pointer (&declared) : NULL;
}

/* Blanks at the end of a setting matter, as in PostgreSQL's log_line_prefix. */
static char *
trim_entry (CliContext *context, const char *key, const char *text, gboolean is_setting)
{
  g_autofree char *trimmed = cluster_spelling_trim (text), *warning = NULL;
  int n_blanks = *trimmed != '\0' ? (int) strspn (strstr (text, trimmed) + strlen (trimmed), " ") : 0;

  if (is_setting || n_blanks == 0)
    return g_strdup_printf ("%s%*s", trimmed, n_blanks, "");
  warning = g_strdup_printf (_ ("The blanks at the end of %s were removed."), key);
  cli_context_warn (context, warning);
  return g_steal_pointer (&trimmed);
}

/* Sets or removes one entry of a dictionary in @values. The others come from there, or from @object. */
void
cli_declared_set_entry (CliContext *context,
                        GHashTable *values,
                        const CliObject *object,
                        GVariant *declared,
                        const char *key,
                        const char *text)
{
  g_autoptr (GVariant) known = object != NULL ? cli_object_get (object, "PrivateProperties") : NULL, stored = NULL;
  g_auto (GVariantBuilder) entries = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  gboolean is_setting = cli_declared_has_flag (declared, "settings");
  g_autofree char *trimmed = trim_entry (context, key, text, is_setting);
  const char *name = "", *other, *value;
  GVariant *before;

  g_variant_lookup (declared, "name", "&s", &name);
  before = g_hash_table_lookup (values, name);
  if (before == NULL && known != NULL)
    before = stored = g_variant_lookup_value (known, name, G_VARIANT_TYPE ("a{ss}"));
  for (gsize i = 0; before != NULL && i < g_variant_n_children (before); i++)
    {
      g_variant_get_child (before, i, "{&s&s}", &other, &value);
      if (is_setting ? !cluster_spelling_is_same_setting (other, key) : !g_str_equal (other, key))
        g_variant_builder_add (&entries, "{ss}", other, value);
    }
  if (*trimmed != '\0')
    g_variant_builder_add (&entries, "{ss}", key, trimmed);
  g_hash_table_replace (values, g_strdup (name), g_variant_ref_sink (g_variant_builder_end (&entries)));
}
