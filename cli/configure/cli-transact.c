/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-change.h"
#include "cli-database.h"
#include "cli-value.h"

/* What a word of a condition is followed by: a value, a revision, or nothing. */
static const struct
{
  const char *kind;
  const char *type; /* (nullable) */
} conditions[] = {
  { "exists", NULL }, { "absent", NULL }, { "equal", "v" }, { "not-equal", "v" }, { "revision",
                                                                                    "t" }, { "unchanged-since", "t" },
};

/* KEY=VALUE: a string; KEY:TYPE=VALUE: GVariant text of that type. */
static gboolean
split (const char  *word,
       char       **key,
       GVariant   **value,
       GError     **error)
{
  const char *equals = strchr (word, '='), *colon;
  g_autofree char *type = g_strdup ("s");

  *value = NULL;
  if (equals == NULL)
    {
      *key = g_strdup (word);
      return TRUE;
    }
  *key = g_strndup (word, equals - word);
  colon = strrchr (*key, ':');
  if (colon != NULL && g_variant_type_string_is_valid (colon + 1))
    {
      g_free (type);
      type = g_strdup (colon + 1);
      (*key)[colon - *key] = '\0';
    }
  *value = cli_value_parse (*key, type, NULL, equals + 1, error);
  return *value != NULL;
}

static gboolean
add_condition (const char       *kind,
               const char       *type,
               const char       *word,
               GVariantBuilder  *builder,
               GError          **error)
{
  g_autofree char *key = NULL;
  g_autoptr(GVariant) value = NULL, number = NULL;
  GVariantDict dict;

  if (!split (word, &key, &value, error))
    return FALSE;
  g_variant_dict_init (&dict, NULL);
  g_variant_dict_insert (&dict, "key", "s", key);
  if (type != NULL && *type == 't' && value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    {
      number = cli_value_parse (kind, "t", NULL, g_variant_get_string (value, NULL), error);
      if (number != NULL)
        g_variant_dict_insert_value (&dict, "revision", number);
    }
  else if (type != NULL && *type == 'v' && value != NULL)
    g_variant_dict_insert_value (&dict, "value", value);
  if ((type != NULL) != (value != NULL) || (type != NULL && *type == 't' && number == NULL))
    {
      g_variant_dict_clear (&dict);
      if (error != NULL && *error == NULL)
        g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, type != NULL
                     ? _("“%s” requires KEY=%s") : _("“%s” takes a key without a value"), kind,
                     type != NULL && *type == 't' ? "REVISION" : "VALUE");
      return FALSE;
    }
  g_variant_builder_add (builder, "(s@a{sv})", kind, g_variant_dict_end (&dict));
  return TRUE;
}

static gboolean
add_change (const char       *kind,
            const char       *word,
            GVariantBuilder  *builder,
            GError          **error)
{
  g_autofree char *key = NULL;
  g_autoptr(GVariant) value = NULL;

  if (!split (word, &key, &value, error))
    return FALSE;
  if (g_str_equal (kind, "set") != (value != NULL))
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, value != NULL
                   ? _("“%s” takes a key without a value") : _("“%s” requires KEY=VALUE"), kind);
      return FALSE;
    }
  g_variant_builder_add (builder, "(ssv)", kind, key, value != NULL ? value : g_variant_new_boolean (FALSE));
  return TRUE;
}

static gboolean
add_pair (const char       *kind,
          const char       *word,
          GVariantBuilder  *conditions_builder,
          GVariantBuilder  *changes,
          GError          **error)
{
  static const char *const change_kinds[] = { "set", "delete", "delete-tree", NULL };

  for (guint i = 0; i < G_N_ELEMENTS (conditions); i++)
    if (g_str_equal (conditions[i].kind, kind))
      return add_condition (kind, conditions[i].type, word, conditions_builder, error);
  if (g_strv_contains (change_kinds, kind))
    return add_change (kind, word, changes, error);
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
               _("“%s” is not a condition (exists, absent, equal, not-equal, revision, unchanged-since) or a change "
                 "(set, delete, delete-tree)"), kind);
  return FALSE;
}

/**
 * cli_transact_run:
 * @command: a command: pairs of words, as `absent /applications/a/x set /applications/a/x=1`
 * @error: %CLI_EXIT_USAGE; %CLI_EXIT_CONFLICT when a condition does not hold; as cli_change_run()
 *
 * Makes all the changes if all the conditions hold, else none.
 *
 * Returns: the exit code
 */
CliExit
cli_transact_run (CliCommand  *command,
                  GError     **error)
{
  g_auto(GVariantBuilder) guards = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(sa{sv})"));
  g_auto(GVariantBuilder) changes = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(ssv)"));
  g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);

  for (guint i = 0; command->words[i] != NULL; i += 2)
    {
      if (command->words[i + 1] == NULL)
        {
          g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("“%s” requires a key"), command->words[i]);
          return CLI_EXIT_USAGE;
        }
      if (!add_pair (command->words[i], command->words[i + 1], &guards, &changes, error))
        return CLI_EXIT_USAGE;
    }
  g_ptr_array_add (calls, cli_call_new (cluster_kind_find ("database"), "/org/cluster/Database", "database", "Transact",
                                        g_variant_new ("(a(sa{sv})a(ssv))", &guards, &changes)));
  return cli_change_run (command, calls, TRUE, error);
}
