/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glob.h>
#include <string.h>

#include "cluster-udp.h"
#include "service-bus.h"
#include "service-compose.h"
#include "service-cron-clues.h"
#include "service-family.h"
#include "service-inspect-parts.h"
#include "service-inspect.h"
#include "service-unit.h"

/* The verbs `inspect` and `candidates`; docs/resource-api.md describes them. They change nothing. */

static void
read_commands (ServiceSurvey *survey, GVariant *settings)
{
  g_autoptr (GVariant) commands = g_variant_lookup_value (settings, "ExecStart", G_VARIANT_TYPE ("a(sasbttttuii)"));
  static const char *const scripts[] = { "*.jar", "*.js", "*.mjs", "*.php", "*.pl", "*.py", "*.rb", "*.sh", NULL };
  const char *directory = "";

  g_variant_lookup (settings, "WorkingDirectory", "&s", &directory);
  directory += strspn (directory, "-!");
  if (*directory != '/')
    directory = "/";
  service_inspect_start_path (survey, directory, TRUE);
  for (gsize i = 0; commands != NULL && i < g_variant_n_children (commands); i++)
    {
      g_autoptr (GVariant) command = g_variant_get_child_value (commands, i);
      g_autofree const char **words = NULL;
      const char *program;

      g_variant_get_child (command, 0, "&s", &program);
      g_variant_get_child (command, 1, "^a&s", &words);
      service_inspect_package (survey, program, FALSE);
      service_inspect_start_path (survey, program, TRUE);
      for (guint j = 0; words[j] != NULL; j++)
        {
          g_autofree char *path = g_canonicalize_filename (words[j], directory);

          service_survey_add_argument (survey, words[j]);
          service_inspect_start_path (survey, path, service_path_matches (path, scripts));
        }
    }
}

/* A unit often starts only if its configuration exists. */
static void
read_conditions (ServiceSurvey *survey, const ServiceMember *member)
{
  g_autoptr (GVariantIter) conditions = NULL;
  gboolean is_negated;
  const char *path;

  if (g_variant_lookup (member->properties, "Conditions", "a(sbbsi)", &conditions))
    while (g_variant_iter_next (conditions, "(&sbb&si)", NULL, NULL, &is_negated, &path, NULL))
      if (!is_negated && g_str_has_prefix (path, "/etc/"))
        service_survey_add_argument (survey, path);
}

/* The containers of a Compose stack run outside its unit. Returns whether @member starts one. */
static gboolean
read_stack (ServiceSurvey *survey, const ServiceMember *member)
{
  g_autoptr (ServiceCompose) stack = service_compose_read (member);

  if (stack == NULL)
    return FALSE;
  survey->is_stack = TRUE;
  g_array_append_vals (survey->pids, stack->pids->data, stack->pids->len);
  g_array_append_vals (survey->published, stack->ports->data, stack->ports->len);
  for (guint i = 0; i < stack->files->len; i++)
    service_set_add_tree (survey->configuration, stack->files->pdata[i]);
  for (guint i = 0; i < stack->data->len; i++)
    if (!service_set_covers (survey->skipped, stack->data->pdata[i]))
      {
        service_set_add_tree (survey->data, stack->data->pdata[i]);
        service_set_add (survey->written, stack->data->pdata[i]);
      }
  return TRUE;
}

static gboolean
read_settings (ServiceSurvey *survey, const ServiceMember *member, GError **error)
{
  g_autoptr (GVariant) reply =
    service_bus_call (member->path, "org.freedesktop.DBus.Properties", "GetAll",
                      g_variant_new ("(s)", "org.freedesktop.systemd1.Service"), "(a{sv})", error);
  g_autoptr (GVariant) settings = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
  g_autofree const char **states = NULL, **writable = NULL, **variables = NULL;
  const char *user, *directory;

  if (settings == NULL)
    return FALSE;
  read_commands (survey, settings);
  read_conditions (survey, member);
  if (survey->test == NULL)
    survey->test = service_inspect_find_test (member->name, settings);
  if (!read_stack (survey, member) && g_variant_lookup (settings, "WorkingDirectory", "&s", &directory))
    service_survey_add_argument (survey, directory);
  if (g_variant_lookup (settings, "User", "&s", &user) && *user != '\0')
    service_survey_add_user (survey, user, 0);
  g_variant_lookup (settings, "StateDirectory", "^a&s", &states);
  g_variant_lookup (settings, "ReadWritePaths", "^a&s", &writable);
  g_variant_lookup (settings, "Environment", "^a&s", &variables);
  for (guint i = 0; states != NULL && states[i] != NULL; i++)
    {
      g_autofree char *path = g_build_filename ("/var/lib", states[i], NULL);

      service_inspect_add_data (survey, path);
    }
  for (guint i = 0; writable != NULL && writable[i] != NULL; i++)
    service_inspect_add_data (survey, writable[i] + strspn (writable[i], "-+"));
  for (guint i = 0; variables != NULL && variables[i] != NULL; i++)
    service_survey_add_argument (survey, variables[i]);
  return TRUE;
}

static gboolean
read_units (ServiceSurvey *survey, const char *name, GError **error)
{
  g_autofree char *unit = service_unit_parse_name (name, error);

  survey->family = unit != NULL ? service_family_read (NULL, unit, error) : NULL;
  for (guint i = 0; survey->family != NULL && i < survey->family->len; i++)
    {
      const ServiceMember *member = survey->family->pdata[i];
      g_autofree char *stem = g_strndup (member->name, strrchr (member->name, '.') - member->name);

      *strchrnul (stem, '@') = '\0';
      service_set_add (survey->names, stem);
      service_inspect_package (survey, service_member_get_string (member, "FragmentPath"), TRUE);
      service_inspect_package (survey, service_member_get_string (member, "SourcePath"), TRUE);
    }
  return survey->family != NULL;
}

static gboolean
read_files (ServiceSurvey *survey, GError **error)
{
  service_inspect_skip_remote_mounts (survey);
  for (guint i = 0; i < survey->family->len; i++)
    {
      const ServiceMember *member = survey->family->pdata[i];

      if (g_str_has_suffix (member->name, ".service") && !read_settings (survey, member, error))
        return FALSE;
    }
  service_inspect_configuration (survey);
  return TRUE;
}

static gboolean
exists (const char *pattern)
{
  glob_t found = { 0 };
  int code = glob (pattern, GLOB_NOESCAPE, NULL, &found);

  globfree (&found);
  return code == 0;
}

static GVariant *
select_paths (const GPtrArray *paths, gboolean must_exist)
{
  g_autoptr (GPtrArray) selected = service_set_new ();

  for (guint i = 0; i < paths->len; i++)
    if (exists (paths->pdata[i]) == must_exist)
      service_set_add (selected, paths->pdata[i]);
  return service_set_to_variant (selected);
}

static void
add_input (GPtrArray *set, GVariant *input, const char *key)
{
  g_autofree const char **paths = NULL;

  g_variant_lookup (input, key, "^a&s", &paths);
  for (guint i = 0; paths != NULL && paths[i] != NULL; i++)
    service_set_add (set, paths[i]);
}

static void
describe_unit (const ServiceMember *unit, GVariantDict *result)
{
  g_variant_dict_insert (result, "unit", "s", unit->name);
  g_variant_dict_insert (result, "description", "s", service_member_get_string (unit, "Description"));
}

/* The UDP ports that would not reply from the virtual IP addresses in @input. */
static GVariant *
list_misdirected (ServiceSurvey *survey, GVariant *input)
{
  GVariantBuilder all = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr (GPtrArray) addresses = service_set_new ();

  add_input (addresses, input, "addresses");
  for (guint i = 0; i < addresses->len; i++)
    {
      g_autoptr (GArray) ports = cluster_udp_find_misdirected (survey->pids, addresses->pdata[i]);

      for (guint j = 0; j < ports->len; j++)
        {
          g_autofree char *message = cluster_udp_describe (g_array_index (ports, guint16, j), addresses->pdata[i]);

          g_variant_builder_add_parsed (&all, "{'address': <%s>, 'port': <%u>, 'message': <%s>}", addresses->pdata[i],
                                        (guint) g_array_index (ports, guint16, j), message);
        }
    }
  return g_variant_builder_end (&all);
}

static GVariant *
resolve_places (ServiceSurvey *survey, GVariant *input)
{
  g_auto (GVariantDict) resolved = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GPtrArray) places = service_set_new ();

  add_input (places, input, "places");
  for (guint i = 0; i < places->len; i++)
    g_variant_dict_insert_value (&resolved, places->pdata[i],
                                 g_variant_new_take_string (service_inspect_resolve (survey, places->pdata[i])));
  return g_variant_dict_end (&resolved);
}

static GVariant *
list_data_files (ServiceSurvey *survey)
{
  g_autoptr (GPtrArray) files = service_set_new ();

  for (guint i = 0; i < survey->data->len; i++)
    if (g_file_test (survey->data->pdata[i], G_FILE_TEST_IS_REGULAR))
      service_set_add (files, survey->data->pdata[i]);
  return service_set_to_variant (files);
}

static void
add_details (ServiceSurvey *survey, GVariant *input, GVariantDict *result)
{
  const ServiceMember *unit = survey->family->pdata[0];
  g_autoptr (GPtrArray) expected = service_set_new (), family = service_set_new ();

  add_input (expected, input, "expected");
  for (guint i = 0; i < survey->family->len; i++)
    service_set_add (family, ((const ServiceMember *) survey->family->pdata[i])->name);
  g_variant_dict_insert_value (result, "family", service_set_to_variant (family));
  describe_unit (unit, result);
  g_variant_dict_insert (result, "load-state", "s", service_member_get_string (unit, "LoadState"));
  g_variant_dict_insert (result, "file-state", "s", service_member_get_string (unit, "UnitFileState"));
  if (survey->test != NULL)
    g_variant_dict_insert (result, "test", "s", survey->test);
  g_variant_dict_insert (result, "running", "b", service_member_is_active (unit));
  g_variant_dict_insert_value (result, "configuration", select_paths (survey->configuration, TRUE));
  g_variant_dict_insert_value (result, "absent", select_paths (expected, FALSE));
  g_variant_dict_insert_value (result, "content", service_inspect_list_content (survey));
  g_variant_dict_insert_value (result, "data-files", list_data_files (survey));
  g_variant_dict_insert_value (result, "mounts", service_inspect_list_mounts (survey));
  g_variant_dict_insert_value (result, "places", resolve_places (survey, input));
  g_variant_dict_insert_value (result, "misdirected", list_misdirected (survey, input));
  service_inspect_sockets (survey, result);
  service_inspect_relations (survey, result);
  service_cron_clues_add_to_plan (unit->name, result);
}

static void
add_trees (GPtrArray *set, const GPtrArray *paths)
{
  for (guint i = 0; i < paths->len; i++)
    service_set_add_tree (set, paths->pdata[i]);
}

/* Adds what the cluster has learned, and the news. A review has the input `observe`, which is the resource's ID. */
static void
add_lessons (ServiceSurvey *survey, GVariant *input, gboolean is_brief, GVariantDict *result)
{
  g_autoptr (GVariant) lessons = g_variant_lookup_value (input, "learned", G_VARIANT_TYPE ("a{ss}")), record = NULL;
  g_autoptr (GPtrArray) files = NULL;
  g_autofree char *path = NULL;
  const char *id;

  if (lessons == NULL)
    lessons = g_variant_ref_sink (g_variant_new ("a{ss}", NULL));
  if (!survey->is_stack && g_variant_lookup (input, "observe", "&s", &id))
    record = service_inspect_ask_observer (survey, id, &path);
  if (path != NULL)
    g_variant_dict_insert (result, "watch", "s", path);
  service_inspect_recall_data (survey, lessons, record);
  if (!survey->is_stack) /* its links lead to the containers' paths */
    service_inspect_links (survey);
  g_variant_dict_insert_value (result, "news", service_inspect_list_news (survey, lessons, record));
  g_variant_dict_insert_value (result, "sizes", service_inspect_measure_bulk (survey, lessons));
  files = service_inspect_recall_files (survey, lessons);
  add_trees (survey->configuration, files);
  if (!is_brief) /* an adoption gives its node's paths to all nodes */
    add_trees (survey->configuration, survey->linked);
}

static GVariant *
inspect (GVariant *input, GError **error)
{
  g_auto (GVariantDict) result = G_VARIANT_DICT_INIT (NULL);
  g_auto (ServiceSurvey) survey = { 0 };
  const char *name = NULL, *essential;
  gboolean is_brief = FALSE;

  g_variant_lookup (input, "ServiceName", "&s", &name);
  g_variant_lookup (input, "brief", "b", &is_brief);
  service_survey_init (&survey);
  add_input (survey.skipped, input, "skip");
  if (!read_units (&survey, name, error) || !read_files (&survey, error))
    return NULL;
  service_inspect_processes (&survey);
  if (!survey.is_stack || !service_member_is_running (survey.family->pdata[0]))
    service_inspect_data (&survey);
  add_lessons (&survey, input, is_brief, &result);
  essential = service_inspect_why_essential (&survey);
  g_variant_dict_insert (&result, "essential", "s", essential != NULL ? essential : "");
  g_variant_dict_insert_value (&result, "packages", service_set_to_variant (survey.packages));
  g_variant_dict_insert_value (&result, "paths", service_set_to_variant (survey.configuration));
  g_variant_dict_insert_value (&result, "users", service_set_to_variant (survey.users));
  g_variant_dict_insert_value (&result, "data", service_set_to_variant (survey.data));
  g_variant_dict_insert_value (&result, "filled", service_inspect_rate_data (&survey));
  if (!is_brief)
    add_details (&survey, input, &result);
  return g_variant_dict_end (&result);
}

/* Returns NULL unless @name serves a socket or was written for this site. Adds its other members to @parts. */
static GVariant *
describe_candidate (const char *name, GPtrArray *parts)
{
  g_auto (GVariantDict) result = G_VARIANT_DICT_INIT (NULL);
  g_auto (ServiceSurvey) survey = { 0 };
  g_autoptr (GVariant) listeners = NULL;
  g_autoptr (GPtrArray) members = service_set_new ();
  const ServiceMember *unit;

  service_survey_init (&survey);
  if (!read_units (&survey, name, NULL) || service_inspect_why_essential (&survey) != NULL
      || !read_files (&survey, NULL))
    return NULL;
  unit = survey.family->pdata[0];
  service_inspect_processes (&survey);
  service_inspect_sockets (&survey, &result);
  listeners = g_variant_dict_lookup_value (&result, "listeners", NULL);
  if (g_variant_n_children (listeners) == 0
      && !g_str_has_prefix (service_member_get_string (unit, "FragmentPath"), "/etc/"))
    return NULL;
  for (guint i = 0; i < survey.family->len; i++)
    {
      service_set_add (members, ((ServiceMember *) survey.family->pdata[i])->name);
      service_set_add (parts, ((ServiceMember *) survey.family->pdata[i])->name);
    }
  describe_unit (unit, &result);
  g_variant_dict_insert_value (&result, "members", service_set_to_variant (members));
  return g_variant_dict_end (&result);
}

/* In alphabetical order, NAME.service comes before its instances and its socket. */
static GVariant *
list_candidates (GError **error)
{
  GVariant *filter = g_variant_new_parsed ("(['active'], ['*.service', '*.socket', '*.timer'])");
  g_autoptr (GVariant) reply = service_bus_call (NULL, NULL, "ListUnitsByPatterns", filter, "(a(ssssssouso))", error);
  g_auto (GVariantBuilder) candidates = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr (GPtrArray) names = service_set_new (), parts = service_set_new ();
  g_autoptr (GVariantIter) iter = NULL;
  g_autoptr (GVariant) sorted = NULL;
  const char *name;

  if (reply == NULL)
    return NULL;
  g_variant_get (reply, "(a(ssssssouso))", &iter);
  while (
    g_variant_iter_next (iter, "(&s&s&s&s&s&s&ou&s&o)", &name, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL))
    service_set_add (names, name);
  sorted = g_variant_ref_sink (service_set_to_variant (names));
  for (gsize i = 0; i < g_variant_n_children (sorted); i++)
    {
      GVariant *candidate;

      g_variant_get_child (sorted, i, "&s", &name);
      candidate = service_set_covers (parts, name) ? NULL : describe_candidate (name, parts);
      if (candidate != NULL)
        g_variant_builder_add_value (&candidates, candidate);
    }
  return g_variant_new_parsed ("{'candidates': %v}", g_variant_builder_end (&candidates));
}

ClusterResourceResult
service_inspect_run (const char *verb, GVariant *input, GVariant **output, GError **error)
{
  if (g_str_equal (verb, "inspect"))
    *output = inspect (input, error);
  else if (g_str_equal (verb, "candidates"))
    *output = list_candidates (error);
  else
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  if (*output == NULL)
    return CLUSTER_RESOURCE_FAILED;
  g_variant_ref_sink (*output);
  return CLUSTER_RESOURCE_DONE;
}
