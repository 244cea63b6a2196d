/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-contract.h"
#include "cli-declared.h"
#include "cli-secrets.h"
#include "cli-value.h"
#include "cluster-password-name.h"
#include "cluster-plain-value.h"
#include "cluster-setting.h"

#define MARKS "SecretProperties"

struct _CliSecrets
{
  CliContext *context;
  const CliKind *kind;
  GPtrArray *marks; /* (element-type char*): the names of secret properties and entries */
  GPtrArray *read;  /* (element-type char*): the properties that are read as a whole */
};

static gboolean
has_name (GPtrArray *names, const char *name)
{
  for (guint i = 0; i < names->len; i++)
    if (cli_contract_names_match (name, names->pdata[i]) || cli_contract_names_match (names->pdata[i], name))
      return TRUE;
  return FALSE;
}

static gboolean
is_source (const char *text)
{
  return *text == '@' || g_str_equal (text, "-") || g_str_equal (text, "?");
}

static void
add_marks (CliSecrets *self, GVariant *marks)
{
  g_autoptr (GVariant) owned = marks;
  g_autofree const char **names = owned != NULL ? g_variant_get_strv (owned, NULL) : NULL;

  for (guint i = 0; names != NULL && names[i] != NULL; i++)
    g_ptr_array_add (self->marks, g_strdup (names[i]));
}

/* @object (nullable) and @words (nullable), each NAME=VALUE, may both mark properties as secret. */
CliSecrets *
cli_secrets_new (CliContext *context, const CliKind *kind, const CliObject *object, char **words)
{
  g_autoptr (GVariant) settings = object != NULL ? cli_object_get (object, "Settings") : NULL;
  CliSecrets *self = g_new (CliSecrets, 1);

  *self =
    (CliSecrets){ context, kind, g_ptr_array_new_with_free_func (g_free), g_ptr_array_new_with_free_func (g_free) };
  if (object != NULL)
    add_marks (self,
               settings != NULL ? g_variant_lookup_value (settings, MARKS, NULL) : cli_object_get (object, MARKS));
  for (const ClusterSetting *setting = cluster_setting_list (kind->id); setting->name != NULL; setting++)
    if (setting->is_secret)
      g_ptr_array_add (self->marks, g_strdup (setting->name));
  for (guint i = 0; words != NULL && words[i] != NULL; i++)
    {
      g_auto (GStrv) parts = g_strsplit (words[i], "=", 2);

      if (g_strv_length (parts) == 2 && cli_contract_names_match (MARKS, parts[0]))
        add_marks (self, cluster_plain_value_parse (MARKS, "as", NULL, parts[1], NULL));
    }
  return self;
}

void
cli_secrets_free (CliSecrets *self)
{
  g_ptr_array_unref (self->marks);
  g_ptr_array_unref (self->read);
  g_free (self);
}

/* Returns: (nullable): @word with the value of a marked property. Fence devices and declared secrets read their own. */
char *
cli_secrets_read_word (CliSecrets *self, const CliObject *type, const char *word, GError **error)
{
  g_auto (GStrv) parts = g_strsplit (word, "=", 2);
  g_autoptr (GVariant) declared = NULL;
  g_autofree char *secret = NULL;

  if (g_strv_length (parts) < 2 || !is_source (parts[1]))
    return g_strdup (word);
  g_ptr_array_add (self->read, g_strdup (parts[0]));
  declared = cli_declared_find (type, parts[0]);
  if (self->kind->id == CLUSTER_KIND_FENCE_DEVICE || (declared != NULL && cli_declared_has_flag (declared, "secret"))
      || !has_name (self->marks, parts[0]))
    return g_strdup (word);
  secret = cli_value_read_secret (self->context, parts[0], parts[1], error);
  return secret != NULL ? g_strconcat (parts[0], "=", secret, NULL) : NULL;
}

/* Returns: (nullable): the value that @text stands for. A password may itself begin with "@". */
static char *
read_entry (CliSecrets *self, const char *property, const char *name, const char *text, GError **error)
{
  gboolean is_path = g_regex_match_simple ("^@(~|\\.{0,2})/", text, 0, 0);
  gboolean is_password = cluster_password_name_matches (name) || has_name (self->marks, name);
  g_autofree char *warning = NULL;

  if (!is_source (text) || !(is_password || (is_path && has_name (self->marks, property))))
    return g_strdup (text);
  if (*text != '@' || is_path || g_file_test (text + 1, G_FILE_TEST_IS_REGULAR))
    return cli_value_read_secret (self->context, name, text, error);
  warning = g_strdup_printf (_ ("The value of %s begins with “@” but names no file, so it is used as it is."), name);
  cli_context_warn (self->context, warning);
  return g_strdup (text);
}

/* Returns: (transfer full) (nullable): @value with the secrets that its entries name, if it is an `as` or `a{ss}` */
GVariant *
cli_secrets_read_entries_of (CliSecrets *self, const char *property, GVariant *value, GError **error)
{
  gboolean is_list = g_variant_is_of_type (value, G_VARIANT_TYPE_STRING_ARRAY);
  g_autoptr (GVariantBuilder) entries = NULL;

  if ((!is_list && !g_variant_is_of_type (value, G_VARIANT_TYPE ("a{ss}"))) || has_name (self->read, property))
    return g_variant_ref (value);
  entries = g_variant_builder_new (g_variant_get_type (value));
  for (gsize i = 0; i < g_variant_n_children (value); i++)
    {
      g_autofree char *name = NULL, *secret = NULL;
      const char *text;

      if (is_list)
        {
          g_variant_get_child (value, i, "&s", &text);
          if (strchr (text, '=') == NULL)
            {
              g_variant_builder_add (entries, "s", text);
              continue;
            }
          name = g_strndup (text, strcspn (text, "="));
          text += strlen (name) + 1;
        }
      else
        g_variant_get_child (value, i, "{s&s}", &name, &text);
      secret = read_entry (self, property, name, text, error);
      if (secret == NULL)
        return NULL;
      g_variant_builder_add_value (entries, is_list ? g_variant_new_printf ("%s=%s", name, secret)
                                                    : g_variant_new ("{ss}", name, secret));
    }
  return g_variant_ref_sink (g_variant_builder_end (entries));
}

/* Applies cli_secrets_read_entries_of() to @values, which maps the names of properties to their values. */
gboolean
cli_secrets_read_entries (CliSecrets *self, GHashTable *values, GError **error)
{
  GHashTableIter iter;
  gpointer name, value;

  for (g_hash_table_iter_init (&iter, values); g_hash_table_iter_next (&iter, &name, &value);)
    {
      GVariant *complete = cli_secrets_read_entries_of (self, name, value, error);

      if (complete == NULL)
        return FALSE;
      g_hash_table_iter_replace (&iter, complete);
    }
  return TRUE;
}
