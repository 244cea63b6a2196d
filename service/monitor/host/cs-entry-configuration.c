/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-lookup.h"
#include "cluster-resource-private.h"
#include "cluster-review-private.h"
#include "cluster-run.h"
#include "cs-accounts.h"
#include "cs-checkpoint-preview.h"
#include "cs-configuration-copy.h"
#include "cs-configuration-entry.h"
#include "cs-configuration-facts.h"
#include "cs-entry-configuration.h"
#include "cs-file-notes.h"
#include "cs-health-request.h"
#include "cs-hosted-secrets.h"
#include "cs-local-accounts.h"
#include "cs-redaction.h"
#include "cs-review-call.h"

/* The steps of Resource.Reload, Compare and Sync, and of Cluster.Adopt, that need no instance of the resource. See
 * CS_WIRE_CONFIGURATION_VERB.
 */

#define REQUEST_MS 3000
#define CHECK_MS 30000
#define SYSTEMCTL_MS 95000 /* more than systemd's default for a stop */
#define TEXT_MAX ((gsize) 256 * 1024)
#define TEXTS_MAX ((gsize) 2 * 1024 * 1024)

typedef struct
{
  const CsHostedContext *context;
  void (*done) (CsCall *call, gpointer user_data);
  gpointer user_data;
} Job;

typedef struct
{
  const ClusterResourceTable *table;
  ClusterResource *resource;
  GVariant *config;
  GVariant *input;
} Step;

/* A `standby` may lack the program, or the group's address or disk, so only a rejection counts there. */
static GVariant *
run_test (const Step *step, GError **error)
{
  g_autofree char *message = NULL;
  CsConfigurationResult result = cs_configuration_test (step->resource, step->config, NULL, &message);
  gboolean is_standby = FALSE;

  g_variant_lookup (step->input, "standby", "b", &is_standby);
  if (message == NULL || (is_standby && result != CS_CONFIGURATION_REJECTED))
    return g_variant_new ("a{sv}", NULL);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, message);
  return NULL;
}

static GVariant *
list_facts (const Step *step, GError **error)
{
  g_autoptr (CsConfigurationFacts) collector = cs_configuration_facts_new (CS_CONFIGURATION_KEY_FILE);
  g_autofree char *warning = NULL;
  g_autoptr (GVariant) facts = cs_configuration_facts_collect (collector, step->resource, step->config, &warning);
  g_auto (GVariantDict) output = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GVariant) notes = NULL;
  g_auto (GStrv) packaged = NULL;
  gboolean wants_packaged = g_variant_lookup (step->input, "packaged", "b", NULL);
  CsFileNotes noted = { 0 };

  g_variant_dict_insert_value (&output, "facts", facts);
  if (warning != NULL)
    g_variant_dict_insert (&output, "warning", "s", warning);
  if (!wants_packaged && !g_variant_lookup (step->input, "dated", "b", NULL))
    return g_variant_dict_end (&output);
  notes = cs_file_notes_collect (&noted, step->resource, cs_configuration_facts_get_files (collector), facts);
  g_variant_dict_insert_value (&output, "notes", notes);
  packaged = g_steal_pointer (&noted.packaged);
  cs_file_notes_clear (&noted);
  if (!wants_packaged)
    return g_variant_dict_end (&output);
  if (packaged == NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED,
                           _ ("dpkg-query cannot tell which files belong to packages"));
      return NULL;
    }
  g_variant_dict_insert (&output, "packaged", "^as", packaged);
  g_variant_dict_insert_value (
    &output, "accounts", cs_local_accounts_list (step->config, cs_configuration_facts_get_files (collector), facts));
  return g_variant_dict_end (&output);
}

static char *
dup_shown_text (const Step *step, const CsConfigurationFiles *list, const char *path)
{
  g_autoptr (GVariant) entry = cs_configuration_entry_read (path, NULL), data = NULL;
  g_autoptr (GBytes) content = NULL, common = NULL;
  g_autofree char *text = NULL;
  guint mode;

  if (entry == NULL)
    return NULL;
  g_variant_get (entry, "(&su&s&s@ay)", NULL, &mode, NULL, NULL, &data);
  content = g_variant_get_data_as_bytes (data);
  if (S_ISREG (mode) && g_bytes_get_size (content) <= TEXT_MAX && cs_redaction_is_public (path))
    common = cs_configuration_files_dup_common (list, content);
  if (common != NULL)
    text = cs_redaction_dup_text (path, mode, common);
  return text != NULL ? cs_hosted_secrets_scrub (step->resource->host_data, text) : NULL;
}

static GVariant *
show_files (const Step *step, GError **error)
{
  g_autoptr (CsConfigurationFiles) list = cs_configuration_files_list (step->config);
  GVariantBuilder texts = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  g_autofree const char **paths = NULL;
  gsize total = 0;

  g_variant_lookup (step->input, "paths", "^a&s", &paths);
  for (guint i = 0; paths != NULL && paths[i] != NULL && total < TEXTS_MAX; i++)
    {
      g_autofree char *text =
        cs_configuration_files_covers (list, paths[i]) ? dup_shown_text (step, list, paths[i]) : NULL;

      if (text == NULL)
        continue;
      g_variant_builder_add (&texts, "{ss}", paths[i], text);
      total += strlen (text);
    }
  return g_variant_new_parsed ("{'texts': %v}", g_variant_builder_end (&texts));
}

/* This version of the file need not be on the disk. */
static char *
show_entry_cb (const char *path, GVariant *entry, gconstpointer user_data)
{
  const Step *step = user_data;
  g_autoptr (GVariant) data = NULL;
  g_autoptr (GBytes) content = NULL;
  g_autofree char *text = NULL, *directory = g_path_get_dirname (path);
  guint mode;

  g_variant_get (entry, "(suss@ay)", NULL, &mode, NULL, NULL, &data);
  content = g_variant_get_data_as_bytes (data);
  if (g_bytes_get_size (content) <= TEXT_MAX && (mode & S_IROTH) != 0 && cs_redaction_is_public (directory))
    text = cs_redaction_dup_text (path, mode, content);
  return text != NULL ? cs_hosted_secrets_scrub (step->resource->host_data, text) : NULL;
}

static GVariant *
preview_checkpoints (const Step *step, GError **error)
{
  return cs_checkpoint_preview (step->resource, step->input, show_entry_cb, step, error);
}

/* A module that lists its files tests them in its review. */
static gboolean
is_rejected (const Step *step, char **message)
{
  g_autoptr (ClusterReview) review = cluster_review_new (step->config);

  if (step->table->list_configuration != NULL && step->table->review != NULL)
    step->table->review (step->resource, review);
  for (guint i = 0; i < review->items->len; i++)
    if (g_array_index (review->items, ClusterReviewItem, i).kind == CLUSTER_REVIEW_OBSTACLE)
      {
        g_autofree char *text = g_utf8_make_valid (g_array_index (review->items, ClusterReviewItem, i).text, -1);

        *message = cs_hosted_secrets_scrub (step->resource->host_data, text);
        return TRUE;
      }
  return cs_configuration_test (step->resource, step->config, NULL, message) == CS_CONFIGURATION_REJECTED;
}

/* A configuration that the application rejects must not replace the copies that may still be good. */
static GVariant *
read_files (const Step *step, GError **error)
{
  g_autoptr (CsConfigurationFiles) list = cs_configuration_files_list (step->config);
  g_autofree const char **paths = NULL, **users = NULL;
  g_autofree char *message = NULL;
  g_autoptr (GVariant) files = NULL;
  GVariant *passwords;

  if (is_rejected (step, &message))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, _ ("they fail the configuration test: %s"),
                   message);
      return NULL;
    }
  if (!g_variant_lookup (step->input, "paths", "^a&s", &paths))
    paths = g_new0 (const char *, 1);
  if (!g_variant_lookup (step->input, "users", "^a&s", &users))
    users = g_new0 (const char *, 1);
  files = cs_configuration_copy_read (list, paths, error);
  passwords = files != NULL ? cs_local_accounts_read_passwords (users, error) : NULL;
  return passwords != NULL ? g_variant_new_parsed ("{'files': %v, 'passwords': %v}", files, passwords) : NULL;
}

static GVariant *
write_files (const Step *step, GError **error)
{
  g_autoptr (CsConfigurationFiles) list = cs_configuration_files_list (step->config);

  return cs_configuration_copy_write (list, step->input, CS_CONFIGURATION_BACKUPS, error);
}

/* Makes the `changes` of cs-accounts.h, with the `passwords` of the step "read". With `undo`, reverses them. */
static GVariant *
change_accounts (const Step *step, GError **error)
{
  g_autoptr (GVariant) changes =
    g_variant_lookup_value (step->input, "changes", G_VARIANT_TYPE ("a" CS_ACCOUNT_CHANGE_TYPE));
  g_autoptr (GVariant) passwords =
    g_variant_lookup_value (step->input, "passwords", G_VARIANT_TYPE (CS_PASSWORDS_TYPE));
  gboolean is_undo = g_variant_lookup (step->input, "undo", "b", NULL);

  if (changes != NULL
      && !(is_undo ? cs_local_accounts_remove (step->resource, changes, error)
                   : cs_local_accounts_create (step->resource, changes, passwords, error)))
    return NULL;
  return g_variant_new ("a{sv}", NULL);
}

/* Makes the request of a health check whose default host is `address`. */
static GVariant *
make_request (const Step *step, GError **error)
{
  g_autoptr (CsHealthUrl) url = cs_health_url_parse (cluster_lookup_text (step->input, "check"),
                                                     cluster_lookup_text (step->input, "address"), error);
  g_autofree char *message = NULL, *valid = NULL;

  if (url == NULL)
    return NULL;
  if (cs_health_request_run (url, REQUEST_MS, &message) == CS_ANSWER_PASSED)
    return g_variant_new ("a{sv}", NULL);
  valid = g_utf8_make_valid (message != NULL ? message : url->shown, -1);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, valid);
  return NULL;
}

/* Returns whether the command ended, with any status. */
static gboolean
run_beside (const Step *step, char **argv, guint limit_ms, ClusterRunResult *result, GError **error)
{
  const ClusterRun run = { .argv = (const char *const *) argv,
                           .resource = step->resource,
                           .has_own_tree = TRUE,
                           .output = CLUSTER_RUN_OUTPUT_NONE,
                           .accepts_any_status = TRUE };

  return cluster_run (&run, limit_ms, result, error);
}

/* Runs a health check that is a command. */
static GVariant *
run_check (const Step *step, GError **error)
{
  g_auto (ClusterRunResult) result = { 0 };
  g_auto (GStrv) argv = NULL;

  if (!g_shell_parse_argv (cluster_lookup_text (step->input, "check"), NULL, &argv, error)
      || !run_beside (step, argv, CHECK_MS, &result, error))
    return NULL;
  if (result.status == 0)
    return g_variant_new ("a{sv}", NULL);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, "%s: %s", argv[0],
               *g_strstrip (result.errors) != '\0' ? result.errors : _ ("the check failed"));
  return NULL;
}

/* Unlike systemd's methods, systemctl also enables and disables init scripts. */
static GVariant *
run_systemctl (const Step *step, GError **error)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (ClusterRunResult) result = { 0 };
  g_autofree const char **units = NULL;
  g_auto (GStrv) argv = NULL;

  g_strv_builder_add_many (builder, "systemctl", "--quiet", "--", cluster_lookup_text (step->input, "verb"), NULL);
  if (g_variant_lookup (step->input, "units", "^a&s", &units))
    g_strv_builder_addv (builder, units);
  argv = g_strv_builder_end (builder);
  if (!run_beside (step, argv, SYSTEMCTL_MS, &result, error))
    return NULL;
  if (result.status == 0)
    return g_variant_new ("a{sv}", NULL);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED, "systemctl %s: %s",
               cluster_lookup_text (step->input, "verb"), g_strstrip (result.errors));
  return NULL;
}

static const struct
{
  const char *name;
  GVariant *(*take) (const Step *step, GError **error);
} steps[] = {
  { "test", run_test },
  { "list", list_facts },
  { "show", show_files },
  { "read", read_files },
  { "write", write_files },
  { "request", make_request },
  { "systemctl", run_systemctl },
  { "command", run_check },
  { "preview", preview_checkpoints },
  { "accounts", change_accounts },
};

static void
take_step (CsCall *call)
{
  g_autoptr (GVariant) config = g_variant_lookup_value (call->input, "config", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) input = g_variant_lookup_value (call->input, "input", G_VARIANT_TYPE_VARDICT);
  g_autoptr (CsHostedSecrets) secrets = cs_hosted_secrets_new ();
  const char *name = cluster_lookup_text (call->input, "step");

  for (guint i = 0; config != NULL && input != NULL && i < G_N_ELEMENTS (steps); i++)
    if (g_str_equal (steps[i].name, name))
      {
        ClusterResource *resource =
          cs_review_call_new_handle (((Job *) call->user_data)->context, call->table, config, secrets);
        g_autoptr (GVariant) complete = cs_configuration_files_ask_module (call->table, resource, config);
        Step step = { call->table, resource, complete, input };

        call->output = steps[i].take (&step, &call->error);
        if (call->output != NULL)
          g_variant_take_ref (call->output);
        cs_review_call_free_handle (resource);
        return;
      }
  g_set_error (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _ ("unknown step '%.32s'"), name);
}

static void
done_cb (CsCall *call, gpointer user_data)
{
  g_autofree Job *job = user_data;

  job->done (call, job->user_data);
}

/* Returns a call that belongs to no resource, so that no order waits for it. */
CsCall *
cs_entry_configuration_new (const CsHostedContext *context,
                            const ClusterResourceTable *table,
                            GVariant *input,
                            void (*done) (CsCall *call, gpointer user_data),
                            gpointer user_data)
{
  Job job = { context, done, user_data };
  CsCall *call = cs_call_new (take_step, done_cb, g_memdup2 (&job, sizeof job));

  call->table = table;
  call->input = g_variant_ref (input);
  return call;
}
