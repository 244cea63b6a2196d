/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gmodule.h>
#include <stdlib.h>
#include <string.h>

#include "cli-metrics.h"
#include "cluster-event-kinds.h"
#include "cluster-plain-value.h"
#include "cluster-setting.h"
#include "cs-problem.h"
#include "cs-traits.h"
#include "cs-type-description.h"

/*
 * Checks that the lists in the manual agree with the tables in the code and the built-in modules. With --write, it
 * updates the pages instead. The text outside BEGIN and END is written by hand.
 *
 * usage: test-generated-pages [--write] FOLDER DESCRIPTOR...
 */

#define BEGIN "<!-- Generated. To update it, run: ./dev docs -->\n"
#define END "\n<!-- End of the generated part. -->\n"
#define USUAL_TIMES                                                                                                    \
  "`LooksAlivePollIntervalMs=5s`, `IsAlivePollIntervalMs=1min`, `PendingTimeoutMs=3min`, `DeadlockTimeoutMs=5min`"
#define HEADINGS "\n| Setting | Default | Values | Meaning |\n|---|---|---|---|\n"

typedef struct
{
  const ClusterResourceTable *table;
  gboolean can_be_safe; /* so that a new resource gets SafeWithoutFencing=auto */
} Type;

static const struct
{
  ClusterKind kind;
  const char *title;
  const char *command;
} sections[] = {
  { CLUSTER_KIND_CLUSTER, "Cluster", "cluster set" },
  { CLUSTER_KIND_NODE, "Nodes", "node set NODE" },
  { CLUSTER_KIND_NETWORK, "Networks", "network set NETWORK" },
  { CLUSTER_KIND_FENCE_DEVICE, "Fence devices", "fence set DEVICE" },
  { CLUSTER_KIND_ALERT, "Alerts", "alert set ALERT" },
  { CLUSTER_KIND_GROUP, "Groups", "group set GROUP" },
  { CLUSTER_KIND_RESOURCE, "Resources", "resource set RESOURCE" },
  { CLUSTER_KIND_RESOURCE_TYPE, "Resource types", "type set TYPE" },
};

static char *
format_value (const ClusterSetting *setting, GVariant *value)
{
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_ARRAY) && g_variant_n_children (value) == 0)
    return g_strdup ("");
  if (setting->unit == NULL && g_str_equal (setting->type, "u") && g_variant_get_uint32 (value) == G_MAXUINT32)
    return g_strdup ("unlimited");
  return cluster_plain_value_format (setting->name, setting->unit, value);
}

static char *
format_bound (const ClusterSetting *setting, gint64 bound)
{
  g_autoptr (GVariant) value = g_variant_ref_sink (g_variant_new_int64 (bound));

  return bound == 0 ? g_strdup ("0") : cluster_plain_value_format (setting->name, setting->unit, value);
}

static char *
describe_values (const ClusterSetting *setting)
{
  gboolean is_time = cluster_plain_value_get_time_unit (setting->name, setting->unit) != 0;
  g_autofree char *minimum = NULL, *maximum = NULL;

  if (setting->choices != NULL)
    {
      g_auto (GStrv) choices = g_strsplit (setting->choices, "|", -1);
      g_autofree char *list = g_strjoinv ("`, `", choices);

      return g_strdup_printf ("`%s`", list);
    }
  if (g_str_equal (setting->type, "b"))
    return g_strdup ("`yes`, `no`");
  if (g_str_equal (setting->type, "s"))
    return g_strdup ("text");
  if (g_str_equal (setting->type, "(ii)"))
    return g_strdup ("hours");
  if (*setting->type == 'a')
    return g_strdup (setting->type[1] == '{' ? "dictionary" : "list");
  minimum = format_bound (setting, setting->minimum);
  maximum = format_bound (setting, setting->maximum);
  if (setting->maximum != 0 && setting->maximum < G_MAXINT32)
    return g_strdup_printf ("%s to %s", minimum, maximum);
  if (setting->minimum != 0)
    return g_strdup_printf ("at least %s", minimum);
  return g_strdup (is_time ? "duration" : "number");
}

static void
add_row (GString *page, const ClusterSetting *setting, guint flags)
{
  g_autoptr (GVariant) value = cluster_setting_get_default (setting);
  g_autofree char *fallback = value != NULL ? format_value (setting, value) : g_strdup ("");
  g_autofree char *values = describe_values (setting);

  g_string_append_printf (page, "| `%s`%s | ", setting->name, flags & CLUSTER_PROPERTY_RESTART ? " (restart)" : "");
  if (flags & CLUSTER_PROPERTY_REQUIRED)
    g_string_append (page, "required ");
  else if (g_str_equal (setting->name, CS_TRAIT_SAFE_WITHOUT_FENCING))
    g_string_append (page, "[by type](#built-in-types) ");
  else if (*fallback != '\0')
    g_string_append_printf (page, "`%s` ", fallback);
  g_string_append_printf (page, "| %s | %s |\n", flags & CLUSTER_PROPERTY_SECRET ? "secret" : values,
                          setting->description);
}

static void
add_common_settings (GString *page)
{
  static const char *const in_introduction[] = { "Description", "SecretProperties", NULL };

  for (gsize i = 0; i < G_N_ELEMENTS (sections); i++)
    {
      g_string_append_printf (page, "\n## %s\n\n    cluster %s NAME=VALUE\n" HEADINGS, sections[i].title,
                              sections[i].command);
      for (const ClusterSetting *row = cluster_setting_list (sections[i].kind); row->name != NULL; row++)
        if (row->access == CLUSTER_ACCESS_WRITABLE && !g_strv_contains (in_introduction, row->name))
          add_row (page, row, 0);
    }
}

static void
add_unusual_defaults (GString *page, const Type *type)
{
  static const char *const times[] = { "LooksAlivePollIntervalMs", "IsAlivePollIntervalMs", "PendingTimeoutMs",
                                       "DeadlockTimeoutMs" };
  g_autoptr (GVariant) description = g_variant_ref_sink (cs_type_description_from_table (type->table));
  guint count = 0;

  for (gsize i = 0; i < G_N_ELEMENTS (times); i++)
    {
      g_autoptr (GVariant) value = g_variant_lookup_value (description, times[i], NULL);
      g_autofree char *text = cluster_plain_value_format (times[i], "ms", value);
      g_autofree char *setting = g_strdup_printf ("`%s=%s`", times[i], text);

      if (strstr (USUAL_TIMES, setting) == NULL)
        g_string_append_printf (page, "%s %s", count++ == 0 ? ". Defaults:" : ",", setting);
    }
  if (type->can_be_safe)
    g_string_append_printf (page, "%s `SafeWithoutFencing=auto`", count == 0 ? ". Defaults:" : ",");
}

/* A row that the previous type has too is only named. */
static void
add_type (GString *page, const Type *type)
{
  const ClusterResourceTable *table = type->table;
  g_autofree char *previous = g_strdup (g_strrstr (page->str, "\n##"));
  g_autoptr (GString) shared = g_string_new ("");

  g_string_append_printf (page, "\n### %s\n\n%s", table->type_name, table->description);
  add_unusual_defaults (page, type);
  g_string_append (page, ".\n" HEADINGS);
  for (const ClusterPropertySpec *spec = table->properties; spec->name != NULL; spec++)
    {
      const ClusterSetting setting = { spec->name,    spec->type, spec->fallback,          spec->min,        spec->max,
                                       spec->choices, spec->unit, CLUSTER_ACCESS_WRITABLE, spec->description };
      g_autoptr (GString) row = g_string_new ("");

      add_row (row, &setting, spec->flags);
      if (strstr (previous, row->str) != NULL)
        g_string_append_printf (shared, "%s`%s`", shared->len > 0 ? ", " : "", spec->name);
      else
        g_string_append (page, row->str);
    }
  if (shared->len > 0)
    g_string_append_printf (page, "\nIt also has these settings of the previous type: %s.\n", shared->str);
}

static void
load_module (GPtrArray *types, const char *descriptor)
{
  g_autoptr (GKeyFile) keys = g_key_file_new ();
  g_autofree char *directory = g_path_get_dirname (descriptor), *name = NULL, *path = NULL;
  g_auto (GStrv) names = NULL;
  gpointer startup = NULL;
  GModule *module;

  if (!g_key_file_load_from_file (keys, descriptor, G_KEY_FILE_NONE, NULL))
    g_error ("cannot read %s", descriptor);
  name = g_key_file_get_string (keys, "Resource Type", "Module", NULL);
  names = g_key_file_get_string_list (keys, "Resource Type", "Types", NULL, NULL);
  path = g_build_filename (directory, name, NULL);
  module = g_module_open (path, G_MODULE_BIND_LOCAL);
  if (module == NULL || !g_module_symbol (module, CLUSTER_RESOURCE_STARTUP_SYMBOL, &startup))
    g_error ("%s", g_module_error ());
  g_module_make_resident (module);
  for (guint i = 0; names[i] != NULL; i++)
    {
      Type *type = g_new (Type, 1);

      type->table = ((ClusterResourceStartup) startup) (names[i], CLUSTER_RESOURCE_ABI, CLUSTER_RESOURCE_ABI, NULL);
      type->can_be_safe = g_key_file_has_key (keys, "Traits", CS_TRAIT_SAFE_WITHOUT_FENCING, NULL);
      g_ptr_array_add (types, type);
    }
}

static void
add_settings (GString *page, const GPtrArray *types)
{
  add_common_settings (page);
  g_string_append (page,
                   "\n## Built-in types\n\n    cluster resource set RESOURCE NAME=VALUE\n\n"
                   "Unless a type names other values, its defaults are " USUAL_TIMES " and `SafeWithoutFencing=no`.\n");
  for (guint i = 0; i < types->len; i++)
    add_type (page, types->pdata[i]);
}

static void
add_type_names (GString *page, const GPtrArray *types)
{
  g_string_append (page, "\n| Type | Purpose |\n|---|---|\n");
  for (guint i = 0; i < types->len; i++)
    {
      const ClusterResourceTable *table = ((const Type *) types->pdata[i])->table;

      g_string_append_printf (page, "| [`%s`](settings.md#%s) | %s |\n", table->type_name, table->type_name,
                              table->description);
    }
}

static void
add_events (GString *page, const GPtrArray *types)
{
  g_string_append (page, "\n| Kind | Severity | Meaning, where the name does not say it |\n|---|---|---|\n");
  for (const ClusterEventKind *kind = cluster_event_kinds; kind->name != NULL; kind++)
    g_string_append_printf (page, "| `%s` | %s | %s |\n", kind->name, kind->severity,
                            kind->meaning != NULL ? kind->meaning : "");
}

static void
add_problems (GString *page, const GPtrArray *types)
{
  g_string_append (page, "\n| Kind | Meaning |\n|---|---|\n");
  for (CsProblemKind kind = 0; kind < CS_N_PROBLEM_KINDS; kind++)
    g_string_append_printf (page, "| `%s` | %s |\n", cs_problem_kind_to_string (kind),
                            cs_problem_kind_get_meaning (kind));
}

static void
add_metrics (GString *page, const GPtrArray *types)
{
  const CliMetricInfo *metric;

  g_string_append (page, "\n| Metric | Type | Labels | Meaning |\n|---|---|---|---|\n");
  for (gsize i = 0; (metric = cli_metrics_get_info (i)) != NULL; i++)
    {
      g_autoptr (GString) labels = g_string_new (metric->labels);

      g_string_replace (labels, " ", ", ", 0);
      g_string_append_printf (page, "| `%s` | %s | %s | %s |\n", metric->name, metric->type, labels->str, metric->help);
    }
}

static const struct
{
  const char *name;
  void (*add) (GString *page, const GPtrArray *types);
} pages[] = {
  { "events.md", add_events },     { "metrics.md", add_metrics },           { "problems.md", add_problems },
  { "settings.md", add_settings }, { "resource-types.md", add_type_names },
};

static gboolean
check_page (const char *folder, gsize index, const GPtrArray *types, gboolean write)
{
  g_autofree char *path = g_build_filename (folder, pages[index].name, NULL), *old = NULL;
  g_autoptr (GString) page = NULL;
  g_autoptr (GError) error = NULL;
  const char *begin = g_file_get_contents (path, &old, NULL, NULL) ? strstr (old, BEGIN) : NULL;
  const char *end = begin != NULL ? strstr (begin, END) : NULL;

  if (end == NULL)
    {
      g_printerr ("%s must have these lines:\n" BEGIN END, path);
      return FALSE;
    }
  page = g_string_new_len (old, begin - old + (gssize) strlen (BEGIN));
  pages[index].add (page, types);
  g_string_append (page, end);
  if (g_str_equal (page->str, old) || (write && g_file_set_contents (path, page->str, -1, &error)))
    return TRUE;
  if (error != NULL)
    g_printerr ("%s\n", error->message);
  else
    g_printerr ("%s is out of date. To update it, run: ./dev docs\n", path);
  return FALSE;
}

int
main (int argc, char **argv)
{
  gboolean write = argc > 1 && g_str_equal (argv[1], "--write"), is_current = TRUE;
  g_autoptr (GPtrArray) types = g_ptr_array_new_with_free_func (g_free);
  char **arguments = argv + 1 + write;

  if (g_strv_length (arguments) < 2)
    {
      g_printerr ("usage: test-generated-pages [--write] FOLDER DESCRIPTOR...\n");
      return EXIT_FAILURE;
    }
  for (guint i = 1; arguments[i] != NULL; i++)
    load_module (types, arguments[i]);
  for (gsize i = 0; i < G_N_ELEMENTS (pages); i++)
    is_current &= check_page (arguments[0], i, types, write);
  return is_current ? EXIT_SUCCESS : EXIT_FAILURE;
}
