/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-answers.h"
#include "cluster-template-checks.h"

typedef enum
{
  FIT_NONE,
  FIT_GENERIC, /* the template takes any application */
  FIT_EXACT,
} Fit;

static gboolean
is_check (const char *property)
{
  static const char *const others[] = {
    "OutsideCheck", "ConfigurationPaths", "ConfigurationTest", "Packages", "Users", NULL
  };

  return g_str_has_prefix (property, "HealthCheck") || g_strv_contains (others, property);
}

/* Returns: (transfer full): a{sv}: the checks among @properties, except a @command that the resource already runs */
static GVariant *
select_checks (GVariant *properties, const char *command)
{
  g_auto (GVariantDict) selected = G_VARIANT_DICT_INIT (NULL);
  GVariantIter iter;
  const char *name;
  GVariant *value;

  g_variant_iter_init (&iter, properties);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    if (is_check (name))
      g_variant_dict_insert_value (&selected, name, value);
  if (g_variant_lookup (properties, "HealthCheck", "&s", &name) && g_strcmp0 (name, command) == 0)
    g_variant_dict_remove (&selected, "HealthCheck");
  return g_variant_ref_sink (g_variant_dict_end (&selected));
}

/* Returns: whether @pattern can expand to @value. If so, @answers gets the answers that do that. */
static gboolean
match_pattern (const char *pattern, const char *value, GHashTable *answers)
{
  g_auto (GStrv) pieces = g_strsplit_set (pattern, "{}", -1); /* text and placeholders, in turn */
  g_autoptr (GString) expression = g_string_new ("^");
  g_autoptr (GRegex) regex = NULL;
  g_autoptr (GMatchInfo) match = NULL;
  guint n_pieces = g_strv_length (pieces);

  for (guint i = 0; i < n_pieces; i++)
    {
      g_autofree char *text = g_regex_escape_string (pieces[i], -1);

      g_string_append (expression, i % 2 == 0 ? text : "(.*)");
    }
  regex = g_regex_new (g_string_append_c (expression, '$')->str, 0, 0, NULL);
  if (regex == NULL || !g_regex_match (regex, value, 0, &match))
    return FALSE;
  for (guint i = 1; i < n_pieces; i += 2)
    g_hash_table_insert (answers, g_strndup (pieces[i], strcspn (pieces[i], ":")),
                         g_match_info_fetch (match, (int) (i + 1) / 2));
  return TRUE;
}

/* Returns: whether the resource's @properties have a value that @setting can give */
static gboolean
match_setting (const ClusterTemplateSetting *setting, GVariant *properties, GHashTable *answers)
{
  g_autoptr (GVariant) value = g_variant_lookup_value (properties, setting->name, NULL);
  g_autofree char *number = NULL;

  if (value == NULL || setting->text == NULL)
    return FALSE;
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    return match_pattern (setting->text, g_variant_get_string (value, NULL), answers);
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_UINT32))
    {
      number = g_strdup_printf ("%u", g_variant_get_uint32 (value));
      return match_pattern (setting->text, number, answers);
    }
  for (guint i = 0; g_variant_is_of_type (value, G_VARIANT_TYPE ("a{ss}")) && setting->list[i] != NULL; i++)
    {
      g_auto (GStrv) pair = g_strsplit (setting->list[i], "=", 2);
      const char *text;

      if (pair[0] != NULL && pair[1] != NULL && g_variant_lookup (value, pair[0], "&s", &text))
        match_pattern (pair[1], text, answers);
    }
  return FALSE;
}

/* Whether the answer to @question is one that the template proposes. */
static Fit
rate_answer (const ClusterTemplateQuestion *question, GHashTable *answers)
{
  g_autofree char *answer = g_strdup (g_hash_table_lookup (answers, question->id));
  g_autofree char *unit = g_strconcat (answer, ".service", NULL);

  for (guint i = 0; i < question->choices->len; i++)
    if (g_str_equal (((ClusterTemplateChoice *) question->choices->pdata[i])->value, answer))
      return FIT_EXACT;
  if (*question->fallback == '\0')
    return FIT_GENERIC;
  return g_strv_contains ((const char *const *) question->suggestions, answer)
             || g_strv_contains ((const char *const *) question->suggestions, unit)
             || match_pattern (question->fallback, answer, answers) || match_pattern (question->fallback, unit, answers)
           ? FIT_EXACT
           : FIT_NONE;
}

/* Finds the answers with which @from would have made a resource. Its first private property identifies the application.
 */
static Fit
infer_answers (const ClusterTemplate *template,
               const ClusterTemplateResource *from,
               GVariant *properties,
               GHashTable *answers)
{
  GPtrArray *settings = from->private_properties;
  Fit fit = FIT_EXACT;
  const char *command;

  if (settings->len == 0 || !match_setting (settings->pdata[0], properties, answers))
    return FIT_NONE;
  for (guint i = 0; i < template->questions->len; i++)
    {
      const ClusterTemplateQuestion *question = template->questions->pdata[i];

      if (cluster_answers_use (((ClusterTemplateSetting *) settings->pdata[0])->text, question->id))
        fit = rate_answer (question, answers);
    }
  for (guint i = 1; i < settings->len; i++)
    match_setting (settings->pdata[i], properties, answers);
  if (g_variant_lookup (properties, "CheckCommand", "&s", &command))
    g_hash_table_insert (answers, g_strdup ("check"), g_strdup (command));
  for (guint i = 0; from->when[i] != NULL; i++)
    {
      const char *equals = strchr (from->when[i], '=');

      if (equals != NULL && *from->when[i] != '!')
        g_hash_table_insert (answers, g_strndup (from->when[i], equals - from->when[i]), g_strdup (equals + 1));
    }
  return fit;
}

static GVariant *
make_checks (const ClusterTemplate *template, const ClusterTemplateResource *from, GHashTable *answers, GVariant *table)
{
  g_autoptr (GHashTable) types = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (ClusterBlueprint) blueprint = NULL;

  g_hash_table_insert (types, from->type, table);
  blueprint = cluster_blueprint_new_so_far (template, answers, types);
  for (guint i = 0; i < blueprint->resources->len; i++)
    {
      const ClusterBlueprintResource *resource = blueprint->resources->pdata[i];

      if (resource->from == from)
        return select_checks (resource->properties, g_hash_table_lookup (answers, "check"));
    }
  return NULL;
}

/* Watching the gateway says nothing about an application, and any other check of the group includes it. */
static gboolean
checks_application (GVariant *checks)
{
  const char *outside = "";

  g_variant_lookup (checks, "OutsideCheck", "&s", &outside);
  return g_variant_n_children (checks) > (g_str_equal (outside, "gateway") ? 1U : 0U);
}

/**
 * cluster_template_checks_find:
 * @templates: (element-type ClusterTemplate): the installed templates
 * @type: the type of an existing resource
 * @table: the `Properties` of that type
 * @properties: a{sv}: the resource's private properties
 *
 * A group does not record its template, so this looks for one that could have made the resource. The template of a
 * plain group is preferred to that of a clone, whose checks may be more eager.
 *
 * Returns: (transfer full) (nullable): a{sv}: the checks that the template would give it
 */
GVariant *
cluster_template_checks_find (GPtrArray *templates, const char *type, GVariant *table, GVariant *properties)
{
  g_autoptr (GVariant) best = NULL;
  guint best_rank = 0;

  for (guint i = 0; i < templates->len; i++)
    {
      const ClusterTemplate *template = templates->pdata[i];

      for (guint j = 0; j < template->resources->len; j++)
        {
          const ClusterTemplateResource *from = template->resources->pdata[j];
          g_autoptr (GHashTable) answers = cluster_answers_new ();
          Fit fit = g_str_equal (from->type, type) && from->properties->len > 0
                      ? infer_answers (template, from, properties, answers)
                      : FIT_NONE;
          guint rank = fit == FIT_NONE ? 0 : 2 * fit + (template->dependents->len == 0);
          g_autoptr (GVariant) checks = rank > best_rank ? make_checks (template, from, answers, table) : NULL;

          if (checks != NULL && checks_application (checks))
            {
              g_clear_pointer (&best, g_variant_unref);
              best = g_steal_pointer (&checks);
              best_rank = rank;
            }
        }
    }
  return g_steal_pointer (&best);
}
