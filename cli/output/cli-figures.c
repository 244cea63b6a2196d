/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-figures.h"
#include "cli-value.h"

static GVariant *
get_entries (const CliObject *resource)
{
  g_autoptr (GVariant) entries = cli_object_get (resource, "Health");

  return entries != NULL && g_variant_is_of_type (entries, G_VARIANT_TYPE ("aa{sv}")) ? g_steal_pointer (&entries)
                                                                                      : NULL;
}

static const char *
get_node_name (CliModel *model, GVariant *entry)
{
  const char *path = "/";
  const CliObject *node;

  g_variant_lookup (entry, "node", "&o", &path);
  node = cli_model_get (model, path);
  return node != NULL ? cli_object_get_name (node) : path;
}

/* Looks a figure up and removes it. */
static gboolean
take (GVariantDict *figures, const char *name, const char *format, gpointer value)
{
  return g_variant_dict_lookup (figures, name, format, value) && g_variant_dict_remove (figures, name);
}

/* Moves the figures with conventional names from @figures to @words. */
static void
add_replication (GPtrArray *words, GVariantDict *figures)
{
  g_autofree char *position = NULL;
  gboolean is_synchronous;
  guint64 bytes;
  double number;
  guint count;
  char *text;

  if (take (figures, "role", "s", &text))
    g_ptr_array_add (words, text);
  if (take (figures, "replication", "s", &text))
    g_ptr_array_add (words, text);
  if (take (figures, "copy-progress", "d", &number))
    g_ptr_array_add (words, g_strdup_printf ("%.0f%%", number * 100));
  if (take (figures, "replicas", "u", &count))
    g_ptr_array_add (
      words, g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u usable replica", "%u usable replicas", count), count));
  if (take (figures, "synchronous", "b", &is_synchronous))
    g_ptr_array_add (words, g_strdup (is_synchronous ? _ ("synchronous") : _ ("not synchronous")));
  g_variant_dict_remove (figures, "guarded");
  g_variant_dict_remove (figures, "restarting"); /* also set for a stop, which the detail says */
  if (take (figures, "lag-bytes", "t", &bytes))
    {
      g_autofree char *size = g_format_size (bytes);

      g_ptr_array_add (words, take (figures, "lag-seconds", "d", &number)
                                ? g_strdup_printf (_ ("lag %s (%.0f s)"), size, number)
                                : g_strdup_printf (_ ("lag %s"), size));
    }
  if (take (figures, "position", "s", &position))
    {
      g_ptr_array_add (words, g_strdup_printf (_ ("position %s"), position));
      g_variant_dict_remove (figures, "position-bytes");
    }
  if (take (figures, "unlogged-tables", "b", NULL))
    g_ptr_array_add (words, g_strdup (_ ("has unlogged tables")));
  if (take (figures, "connection-error", "s", &text))
    g_ptr_array_add (words, text);
}

static void
add_guest (GPtrArray *words, GVariantDict *figures)
{
  guint64 bytes;
  guint count;
  char *name;

  if (!take (figures, "cpus", "u", &count))
    return;
  if (take (figures, "name", "s", &name))
    g_ptr_array_add (words, name);
  g_ptr_array_add (words, g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u CPU", "%u CPUs", count), count));
  if (take (figures, "memory-bytes", "t", &bytes))
    g_ptr_array_add (words, g_format_size_full (bytes, G_FORMAT_SIZE_IEC_UNITS));
  g_variant_dict_remove (figures, "uuid");
  if (take (figures, "addresses", "s", &name))
    g_ptr_array_add (words, name);
}

/* `cluster volume show` has the details. */
static void
add_volume (GPtrArray *words, GVariantDict *figures)
{
  static const char *const details[] = { "has-data", "imported", "out-of-sync-bytes", "resync-percent", "verified-at",
                                         "device",   "port" };
  g_autofree char *disk = NULL;
  guint64 bytes;
  guint percent;

  if (!g_variant_dict_contains (figures, "imported"))
    return;
  if (take (figures, "disk", "s", &disk))
    g_ptr_array_add (words, g_strdup_printf (_ ("disk %s"), disk));
  if (take (figures, "size-bytes", "t", &bytes))
    g_ptr_array_add (words, g_format_size_full (bytes, G_FORMAT_SIZE_IEC_UNITS));
  if (take (figures, "used-percent", "u", &percent))
    g_ptr_array_add (words, g_strdup_printf (_ ("%u%% used"), percent));
  if (take (figures, "import-percent", "u", &percent))
    g_ptr_array_add (words, g_strdup_printf (_ ("%u%% imported"), percent));
  if (take (figures, "verify-percent", "u", &percent))
    g_ptr_array_add (words, g_strdup_printf (_ ("%u%% verified"), percent));
  for (guint i = 0; i < G_N_ELEMENTS (details); i++)
    g_variant_dict_remove (figures, details[i]);
}

/* `cluster backup list` has the details, and a failure is a problem. */
static void
add_backup (GPtrArray *words, GVariantDict *figures)
{
  static const char *const details[] = { "backup-seconds",  "backup-bytes",  "next-backup-at", "last-test-at",
                                         "restore-seconds", "backup-failed", "backup-overdue", "test-failed",
                                         "backup-job",      "test-job" };
  g_autoptr (GDateTime) time = NULL;
  g_autofree char *text = NULL;
  gboolean is_external;
  guint64 seconds;

  if (!take (figures, "backup-external", "b", &is_external))
    return;
  if (take (figures, "last-backup-at", "t", &seconds)
      && (time = g_date_time_new_from_unix_local ((gint64) seconds)) != NULL)
    text = g_date_time_format (time, "%F %R");
  g_ptr_array_add (words, is_external    ? g_strdup (_ ("another tool makes the backups"))
                          : text != NULL ? g_strdup_printf (_ ("last backup %s"), text)
                                         : g_strdup (_ ("no backup yet")));
  for (guint i = 0; i < G_N_ELEMENTS (details); i++)
    g_variant_dict_remove (figures, details[i]);
}

static char *
describe (CliModel *model, GVariant *figures)
{
  g_autoptr (GPtrArray) words = g_ptr_array_new_null_terminated (1, g_free, TRUE);
  g_autoptr (GVariantDict) rest = g_variant_dict_new (figures);
  GVariantIter iter;
  const char *name;
  GVariant *value;

  add_replication (words, rest);
  add_guest (words, rest);
  add_volume (words, rest);
  add_backup (words, rest);
  g_variant_dict_remove (rest, "process-id");
  for (g_variant_iter_init (&iter, figures); g_variant_iter_loop (&iter, "{&sv}", &name, &value);)
    if (g_variant_dict_contains (rest, name))
      {
        g_autofree char *text = cli_value_format (model, "", value);

        g_ptr_array_add (words, g_strconcat (name, " ", text, NULL));
      }
  return g_strjoinv (", ", (char **) words->pdata);
}

static void
expose_figures (CliExposition *out, const char *resource, const char *node, GVariant *figures)
{
  GVariantIter iter;
  const char *name;
  GVariant *value;

  for (g_variant_iter_init (&iter, figures); g_variant_iter_loop (&iter, "{&sv}", &name, &value);)
    if (strchr ("biuxtd", *g_variant_get_type_string (value)) != NULL)
      {
        g_autoptr (JsonNode) number = json_gvariant_serialize (value);

        cli_exposition_add (out, "", json_node_get_double (number), "resource", resource, "node", node, "figure", name,
                            NULL);
      }
}

char **
cli_figures_describe (CliModel *model, const CliObject *resource)
{
  g_autoptr (GVariant) entries = get_entries (resource);
  g_autoptr (GStrvBuilder) lines = g_strv_builder_new ();

  for (gsize i = 0; entries != NULL && i < g_variant_n_children (entries); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (entries, i);
      g_autoptr (GVariant) figures = g_variant_lookup_value (entry, "figures", G_VARIANT_TYPE_VARDICT);
      g_autofree char *text = NULL, *line = NULL;

      if (figures == NULL || g_variant_n_children (figures) == 0)
        continue;
      text = describe (model, figures);
      line = g_strconcat (get_node_name (model, entry), ": ", text, NULL);
      g_strv_builder_add (lines, line);
    }
  return g_strv_builder_end (lines);
}

char **
cli_figures_describe_checks (CliModel *model, const CliObject *resource, gboolean *are_passing)
{
  g_autoptr (GVariant) entries = get_entries (resource);
  g_autoptr (GPtrArray) lines = g_ptr_array_new_null_terminated (1, g_free, TRUE);
  guint n_passing = 0;

  for (gsize i = 0; entries != NULL && i < g_variant_n_children (entries); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (entries, i);
      const char *state, *message = "";

      if (!g_variant_lookup (entry, "check", "&s", &state))
        continue;
      g_variant_lookup (entry, "check-message", "&s", &message);
      n_passing += g_str_equal (state, "passing");
      g_ptr_array_add (lines,
                       *message != '\0'
                         ? g_strdup_printf (_ ("%s: check %s (%s)"), get_node_name (model, entry), state, message)
                         : g_strdup_printf (_ ("%s: check %s"), get_node_name (model, entry), state));
    }
  *are_passing = n_passing > 0 && n_passing == lines->len;
  return (char **) g_ptr_array_free (g_steal_pointer (&lines), FALSE);
}

gboolean
cli_figures_lacks_check (const CliObject *resource)
{
  g_autoptr (GVariant) values = cli_object_get (resource, "PrivateProperties");
  const char *type = cli_object_get_string (resource, "Type"), *command = "", *unit;
  const char *check = cli_object_get_string (resource, "HealthCheck");

  /* The result of each run shows whether a job works. */
  if (values != NULL && g_variant_lookup (values, "ServiceName", "&s", &unit) && g_str_has_suffix (unit, ".timer"))
    return FALSE;
  if (values != NULL)
    g_variant_lookup (values, "CheckCommand", "&s", &command);
  return (g_str_equal (type, "generic-service") || g_str_equal (type, "generic-application"))
         && (*check == '\0' || g_str_equal (check, "none")) && !g_shell_parse_argv (command, NULL, NULL, NULL);
}

void
cli_figures_expose (CliExposition *out, CliModel *model, const CliObject *resource, const char *member)
{
  g_autoptr (GVariant) entries = get_entries (resource);

  for (gsize i = 0; entries != NULL && i < g_variant_n_children (entries); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (entries, i);
      g_autoptr (GVariant) items = g_variant_lookup_value (entry, member, NULL);
      const char *name = cli_object_get_name (resource), *node = get_node_name (model, entry), *key;
      GVariantIter iter;

      if (items != NULL && g_variant_is_of_type (items, G_VARIANT_TYPE_VARDICT))
        expose_figures (out, name, node, items);
      else if (items != NULL && g_variant_is_of_type (items, G_VARIANT_TYPE ("a(sss)")))
        for (g_variant_iter_init (&iter, items); g_variant_iter_next (&iter, "(&s&s&s)", &key, NULL, NULL);)
          cli_exposition_add (out, "", 1, "resource", name, "node", node, "key", key, NULL);
    }
}
