/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n.h>

#include "cli-json.h"
#include "cli-pacemaker.h"
#include "cluster-run.h"
#include "pcmk-convert.h"

#define CONVERT_LIMIT_MS (60 * 60 * 1000)
#define CIB_MAX_MIB 64

/* The converter decodes the text, because an XML file can declare its own encoding. */
static GBytes *
read_cib (const char *name, GError **error)
{
  FILE *file = g_str_equal (name, "-") ? stdin : fopen (name, "re");
  g_autoptr (GByteArray) data = g_byte_array_new ();
  guint8 block[65536];
  gsize length;
  int code;

  while (file != NULL && data->len <= CIB_MAX_MIB << 20 && (length = fread (block, 1, sizeof block, file)) > 0)
    g_byte_array_append (data, block, length);
  code = file == NULL || ferror (file) ? errno : 0;
  if (file != NULL && file != stdin)
    fclose (file);
  if (code != 0)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _ ("Cannot read “%1$s”: %2$s"), name, g_strerror (code));
  else if (data->len > CIB_MAX_MIB << 20)
    g_set_error (
      error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
      _ ("“%1$s” is larger than %2$d MiB. Save only the configuration: cibadmin --query --scope configuration"), name,
      CIB_MAX_MIB);
  else
    return g_byte_array_free_to_bytes (g_steal_pointer (&data));
  return NULL;
}

static GVariant *
run_converter (const char *name, GBytes *cib, gboolean is_native, GError **error)
{
  const char *named = g_getenv ("CLUSTER_PACEMAKER_PROGRAM");
  g_autofree char *program =
    g_canonicalize_filename (named != NULL ? named : CLUSTER_LIBEXEC_DIR "/cluster-from-pacemaker", NULL);
  const ClusterRun run = { .argv = CLUSTER_ARGV (program, is_native ? "--native" : NULL),
                           .input = g_bytes_get_size (cib) > 0 ? g_bytes_get_data (cib, NULL) : NULL,
                           .input_size = g_bytes_get_size (cib),
                           .output = CLUSTER_RUN_OUTPUT_BYTES };
  g_auto (ClusterRunResult) result = { 0 };
  g_autoptr (GError) problem = NULL;

  if (cluster_run (&run, CONVERT_LIMIT_MS, &result, &problem))
    {
      g_autoptr (GBytes) output = g_bytes_new_take (g_steal_pointer (&result.output), result.output_size);

      return g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE (PCMK_RESULT_TYPE), output, FALSE));
    }
  if (result.exit_code > 0 && *result.errors != '\0')
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                 _ ("“%1$s” is not a readable CIB: %2$s. Save one with: cibadmin --query"), name, result.errors);
  else
    g_set_error_literal (error, CLI_EXIT_ERROR, CLI_EXIT_GENERAL, problem->message);
  return NULL;
}

static guint
count_losses (GVariant *findings)
{
  gboolean is_loss;
  GVariantIter iter;
  guint count = 0;

  g_variant_iter_init (&iter, findings);
  while (g_variant_iter_next (&iter, "(b&s&s&s)", &is_loss, NULL, NULL, NULL))
    count += is_loss;
  return count;
}

static void
print_json (CliContext *context, GVariant *findings, const char *const *groups)
{
  JsonObject *document = cli_json_document ("conversion");
  JsonArray *items = json_array_new (), *running = json_array_new ();
  const char *id, *element, *message;
  gboolean is_loss;
  GVariantIter iter;

  g_variant_iter_init (&iter, findings);
  while (g_variant_iter_next (&iter, "(b&s&s&s)", &is_loss, &id, &element, &message))
    {
      JsonObject *item = json_object_new ();

      json_object_set_string_member (item, "severity", is_loss ? "loss" : "note");
      json_object_set_string_member (item, "id", id);
      json_object_set_string_member (item, "element", element);
      json_object_set_string_member (item, "message", message);
      json_array_add_object_element (items, item);
    }
  for (guint i = 0; groups[i] != NULL; i++)
    json_array_add_string_element (running, groups[i]);
  json_object_set_boolean_member (document, "same_meaning", count_losses (findings) == 0);
  json_object_set_array_member (document, "running_groups", running);
  json_object_set_array_member (document, "items", items);
  cli_json_print (context, document);
}

static void
print_findings (CliContext *context, GVariant *findings, gboolean losses)
{
  const char *id, *element, *message;
  gboolean is_loss;
  GVariantIter iter;

  g_variant_iter_init (&iter, findings);
  while (g_variant_iter_next (&iter, "(b&s&s&s)", &is_loss, &id, &element, &message))
    if (is_loss == losses)
      {
        g_autofree char *line = g_strdup_printf ("%s (%s): %s", id, element, message),
                        *clean = cli_terminal_clean (&context->err, line);

        cli_terminal_print (&context->err, is_loss ? CLI_COLOUR_ERROR : CLI_COLOUR_DIM, "%s",
                            is_loss ? _ ("loss") : _ ("note"));
        fprintf (context->err.file, ": %s\n", clean);
      }
}

static void
print_report (CliContext *context, GVariant *findings, const char *const *groups)
{
  g_autoptr (GString) command = g_string_new ("cluster group online");
  g_autofree char *clean = NULL;
  guint n_losses = count_losses (findings);

  print_findings (context, findings, FALSE);
  print_findings (context, findings, TRUE);
  if (n_losses == 0)
    fputs (_ ("The configuration was converted with the same meaning."), context->err.file);
  else
    fprintf (context->err.file,
             ngettext ("The configuration was converted with %u loss.",
                       "The configuration was converted with %u losses.", n_losses),
             n_losses);
  fputc ('\n', context->err.file);
  for (guint i = 0; groups[i] != NULL; i++)
    {
      g_autofree char *quoted = g_shell_quote (groups[i]);

      g_string_append_printf (command, " %s",
                              g_regex_match_simple ("^[\\w.][\\w.-]*$", groups[i], 0, 0) ? groups[i] : quoted);
    }
  clean = cli_terminal_clean (&context->err, command->str);
  if (groups[0] != NULL)
    fprintf (context->err.file, _ ("After you apply it, start the groups with: %s\n"), clean);
}

/**
 * cli_pacemaker_run_convert:
 * @command: `config from-pacemaker`
 * @error: the file is not a CIB
 *
 * The JSON document is only the report, because the configuration contains passwords.
 *
 * Returns: the exit code
 */
CliExit
cli_pacemaker_run_convert (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  g_autoptr (GBytes) cib = read_cib (command->words[0], error);
  g_autoptr (GVariant) result =
    cib != NULL ? run_converter (command->words[0], cib, context->options->native, error) : NULL,
                       findings = NULL;
  g_autofree const char **groups = NULL;
  const char *configuration;

  if (result == NULL)
    return CLI_EXIT_GENERAL;
  g_variant_get (result, "(&s^a&s@a(bsss))", &configuration, &groups, &findings);
  if (cli_context_is_json (context))
    print_json (context, findings, groups);
  else
    {
      fputs (configuration, context->out.file);
      fflush (context->out.file);
      print_report (context, findings, groups);
    }
  return count_losses (findings) > 0 ? CLI_EXIT_PARTLY : CLI_EXIT_DONE;
}
