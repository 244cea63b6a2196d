/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-secret.h"
#include "cs-entries.h"
#include "cs-hosted-secrets.h"
#include "cs-secret.h"

struct _CsHostedSecrets
{
  GHashTable
    *files; /* NAME -> secret. Kept while the resource runs, so that it can be stopped after the file has changed. */
  char *problem; /* (nullable): why the resource cannot start */
  CsVerdict verdict;
  const char *property; /* the one being resolved */

  GMutex lock;      /* guards @texts, which the module's threads read when they log */
  GPtrArray *texts; /* every secret that the resource was ever given */
};

CsHostedSecrets *
cs_hosted_secrets_new (void)
{
  CsHostedSecrets *self = g_new0 (CsHostedSecrets, 1);

  self->files = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->texts = g_ptr_array_new_with_free_func (g_free);
  g_mutex_init (&self->lock);
  return self;
}

void
cs_hosted_secrets_free (CsHostedSecrets *self)
{
  g_hash_table_unref (self->files);
  g_ptr_array_unref (self->texts);
  g_mutex_clear (&self->lock);
  g_free (self->problem);
  g_free (self);
}

static void
remember (CsHostedSecrets *self, const char *text)
{
  g_mutex_lock (&self->lock);
  if (!g_ptr_array_find_with_equal_func (self->texts, text, g_str_equal, NULL))
    g_ptr_array_add (self->texts, g_strdup (text));
  g_mutex_unlock (&self->lock);
}

/* @config (nullable) lists the secrets that are stored in the database under `Secrets`. */
void
cs_hosted_secrets_take_config (CsHostedSecrets *self, GVariant *config, gboolean is_stopped)
{
  g_autofree const char **texts = NULL;

  if (config != NULL)
    g_variant_lookup (config, "Secrets", "^a&s", &texts);
  for (guint i = 0; texts != NULL && texts[i] != NULL; i++)
    remember (self, texts[i]);
  if (is_stopped)
    g_hash_table_remove_all (self->files);
}

static void
set_problem (CsHostedSecrets *self, CsVerdict verdict, char *message)
{
  g_free (self->problem);
  self->problem = message;
  self->verdict = verdict;
}

static const char *
read_file (CsHostedSecrets *self, const char *name)
{
  const char *folder = g_getenv ("CLUSTER_SECRETS_DIR");
  g_autoptr (GError) error = NULL;
  char *secret = g_hash_table_lookup (self->files, name);

  if (secret != NULL)
    return secret;
  secret = cluster_secret_read (folder != NULL ? folder : CLUSTER_SECRET_FOLDER, name, &error);
  if (secret == NULL || !g_utf8_validate (secret, -1, NULL))
    {
      set_problem (self, CS_VERDICT_NOT_ON_THIS_NODE,
                   error != NULL ? g_strdup (error->message)
                                 : g_strdup_printf (_ ("The secret %s is not valid UTF-8 text"), name));
      g_free (secret);
      return NULL;
    }
  remember (self, secret);
  g_hash_table_insert (self->files, g_strdup (name), secret);
  return secret;
}

static const char *
resolve_cb (const char *name, const char *text, gpointer user_data)
{
  CsHostedSecrets *self = user_data;

  if (g_str_equal (text, CS_SECRET_PLACEHOLDER))
    set_problem (
      self, CS_VERDICT_NOT_ON_ANY_NODE,
      g_strdup_printf (
        _ ("The secret %s is not set, because exports do not contain secrets. Set it with “cluster resource set”"),
        name != NULL ? name : self->property));
  return g_str_has_prefix (text, CS_SECRET_FILE_PREFIX) ? read_file (self, text + strlen (CS_SECRET_FILE_PREFIX))
                                                        : NULL;
}

/* Returns: (transfer full): @values (`a{sv}`) with the content of the file in place of each `secret:NAME` that can be
 * read */
GVariant *
cs_hosted_secrets_resolve (CsHostedSecrets *self, GVariant *values)
{
  g_autoptr (GVariantDict) resolved = NULL;

  g_clear_pointer (&self->problem, g_free);
  for (gsize i = 0; i < g_variant_n_children (values); i++)
    {
      g_autoptr (GVariant) value = NULL, plain = NULL;

      g_variant_get_child (values, i, "{&sv}", &self->property, &value);
      plain = cs_entries_map (value, resolve_cb, self);
      if (plain == value)
        continue;
      if (resolved == NULL)
        resolved = g_variant_dict_new (values);
      g_variant_dict_insert_value (resolved, self->property, plain);
    }
  return resolved != NULL ? g_variant_ref_sink (g_variant_dict_end (resolved)) : g_variant_ref (values);
}

/* Returns: (transfer none) (nullable): why the last cs_hosted_secrets_resolve() was incomplete; @verdict is set only
 * then */
const char *
cs_hosted_secrets_get_problem (CsHostedSecrets *self, CsVerdict *verdict)
{
  if (self->problem != NULL)
    *verdict = self->verdict;
  return self->problem;
}

/* Returns: (transfer full) (nullable): @message (nullable) without secrets. Safe from any thread. */
char *
cs_hosted_secrets_scrub (CsHostedSecrets *self, const char *message)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&self->lock);

  return cs_secret_scrub (message, self->texts);
}

/* For a @text (nullable) that is of no use unless it is shown whole, such as the URL in a remedy. */
gboolean
cs_hosted_secrets_are_in (CsHostedSecrets *self, const char *text)
{
  g_autofree char *scrubbed = cs_hosted_secrets_scrub (self, text);

  return g_strcmp0 (scrubbed, text) != 0;
}

/* Returns: (transfer full): @value, without secrets if it is a string. Safe from any thread. */
GVariant *
cs_hosted_secrets_scrub_string (CsHostedSecrets *self, GVariant *value)
{
  if (!g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    return g_variant_ref (value);
  return g_variant_ref_sink (
    g_variant_new_take_string (cs_hosted_secrets_scrub (self, g_variant_get_string (value, NULL))));
}

/* Returns: (transfer full): @reply (`a{sv}` or `aa{sv}`) of a control command, without secrets in the entries that
 * quote a program: `message` and `output`, also in nested dictionaries. Other entries are data, and stay as they are.
 */
GVariant *
cs_hosted_secrets_scrub_reply (CsHostedSecrets *self, GVariant *reply)
{
  gboolean is_list = g_variant_is_of_type (reply, G_VARIANT_TYPE ("aa{sv}"));
  GVariantBuilder shown;

  if (!is_list && !g_variant_is_of_type (reply, G_VARIANT_TYPE_VARDICT))
    return g_variant_ref (reply);
  g_variant_builder_init (&shown, g_variant_get_type (reply));
  for (gsize i = 0; i < g_variant_n_children (reply); i++)
    {
      g_autoptr (GVariant) value = NULL, scrubbed = NULL;
      const char *key = "";

      if (is_list)
        value = g_variant_get_child_value (reply, i);
      else
        g_variant_get_child (reply, i, "{&sv}", &key, &value);
      scrubbed = g_str_equal (key, "message") || g_str_equal (key, "output")
                   ? cs_hosted_secrets_scrub_string (self, value)
                   : cs_hosted_secrets_scrub_reply (self, value);
      if (is_list)
        g_variant_builder_add_value (&shown, scrubbed);
      else
        g_variant_builder_add (&shown, "{sv}", key, scrubbed);
    }
  return g_variant_ref_sink (g_variant_builder_end (&shown));
}
