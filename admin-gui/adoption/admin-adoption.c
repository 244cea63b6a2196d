/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-adoption.h"
#include "cluster-adoption-text.h"

/* The call and the command of an adoption, and its plan in the words of the wizard. */

/* The service names the options of the command. */
static const char *const controls[][2] = {
  { "--harmless-copies", N_ ("Fail over without fencing") },
  { "--copy-configuration", N_ ("Copy the configuration") },
  { "--clone", N_ ("Run on every node") },
  { "--check", N_ ("Health Check") },
  { "--group", N_ ("Application Name") },
  { "--address", N_ ("Virtual IP Addresses") },
  { "--data=none", N_ ("Only these directories") },
  { "--data=local", N_ ("Stay with the data") },
  { "--data=replicated", N_ ("Replicated volume") },
  { "--size", N_ ("Size, such as 20G (Optional)") },
};

/* Returns @text with @label in place of the first mention of @option. Translations keep the names of options. */
char *
admin_adoption_rename_option (const char *text, const char *option, const char *label)
{
  const char *start = strstr (text, option), *end = start != NULL ? start + strlen (option) : NULL;
  int length;

  if (start == NULL)
    return g_strdup (text);
  /* A placeholder can be translated, but Chinese and Japanese have no space after it. */
  for (length = 0; *end == '=' && end[length + 1] != '\0';)
    {
      gunichar letter = g_utf8_get_char (end + length + 1);

      if (g_unichar_iswide (letter) || !(g_unichar_isalnum (letter) || strchr ("_/:-", end[length + 1]) != NULL))
        break;
      length += g_unichar_to_utf8 (letter, NULL);
    }
  return g_strdup_printf ("%.*s“%s%s%.*s”%s", (int) (start - text), text, label, length > 0 ? ": " : "", length,
                          end + (length > 0), end + (length > 0 ? length + 1 : 0));
}

static char *
reword (const char *message)
{
  GString *text = g_string_new (message);

  for (guint i = 0; i < G_N_ELEMENTS (controls); i++)
    {
      g_autofree char *renamed = admin_adoption_rename_option (text->str, controls[i][0], _ (controls[i][1]));

      g_string_assign (text, renamed);
    }
  return g_string_free (text, FALSE);
}

static void
add_option (GPtrArray *words, const char *key, GVariant *value)
{
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN))
    g_ptr_array_add (words, g_strconcat ("--", key, NULL));
  else if (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    g_ptr_array_add (words, g_strconcat ("--", key, "=", g_variant_get_string (value, NULL), NULL));
  else
    {
      g_autofree const char **items = g_variant_get_strv (value, NULL);

      for (guint i = 0; items[i] != NULL; i++)
        g_ptr_array_add (words,
                         g_strconcat ("--", g_str_equal (key, "addresses") ? "address" : key, "=", items[i], NULL));
    }
}

/* @options (nullable) are those of Cluster.Adopt, without the node. A switch in them is on. */
void
admin_adoption_add (AdminProcedure *procedure,
                    const char *node_name,
                    const char *const *units,
                    GVariant *options,
                    gboolean is_plan)
{
  ClusterClient *client = admin_procedure_get_client (procedure);
  ClusterNode *node = client != NULL ? cluster_client_find_node (client, node_name) : NULL;
  g_autoptr (GPtrArray) words = g_ptr_array_new_null_terminated (8, g_free, TRUE);
  g_auto (GVariantDict) all = G_VARIANT_DICT_INIT (options);

  if (node == NULL)
    {
      admin_procedure_refuse (procedure, "%s", _ ("Choose the node that runs the service."));
      return;
    }
  g_ptr_array_add (words, g_strdup ("adopt"));
  for (guint i = 0; units[i] != NULL; i++)
    g_ptr_array_add (words, g_strdup (units[i]));
  g_ptr_array_add (words, g_strconcat ("--node=", node_name, NULL));
  for (gsize i = 0; options != NULL && i < g_variant_n_children (options); i++)
    {
      g_autoptr (GVariant) value = NULL;
      const char *key;

      g_variant_get_child (options, i, "{&sv}", &key, &value);
      add_option (words, key, value);
    }
  admin_procedure_add_command (procedure, (const char *const *) words->pdata);
  g_variant_dict_insert (&all, "node", "o", cluster_object_get_path (CLUSTER_OBJECT (node)));
  g_variant_dict_insert (&all, "plan", "b", is_plan);
  admin_procedure_add (procedure, NULL, "Adopt", g_variant_new ("(^as@a{sv})", units, g_variant_dict_end (&all)),
                       is_plan ? 0 : ADMIN_CALL_IS_LONG);
}

/* @text is a typed list of the directories for the volume of @group. */
void
admin_adoption_add_directories (AdminProcedure *procedure, ClusterObject *group, const char *text, gboolean is_plan)
{
  g_auto (GStrv) directories = admin_adoption_split (text), words = NULL;
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  g_strv_builder_add_many (builder, "volume", "add", cluster_object_get_name (group), NULL);
  g_strv_builder_addv (builder, (const char **) directories);
  words = g_strv_builder_end (builder);
  admin_procedure_add_command (procedure, (const char *const *) words);
  admin_procedure_add (procedure, group, "Replicate",
                       g_variant_new_parsed ("(%^as, {'plan': <%b>})", directories, is_plan),
                       is_plan ? 0 : ADMIN_CALL_IS_LONG);
}

/* @replies are those of a procedure that ends with an adoption. */
GVariant *
admin_adoption_get_plan (GPtrArray *replies)
{
  GVariant *last = replies->pdata[replies->len - 1];
  GVariant *plan = g_variant_lookup_value (last, "plan", G_VARIANT_TYPE_VARDICT);

  return plan != NULL ? plan : g_variant_ref (last);
}

/* With @option, the outlook has only the refusals that are about it. */
AdminOutlook *
admin_adoption_describe (GVariant *plan, const char *option)
{
  g_autoptr (GPtrArray) refusals = cluster_adoption_get_list (plan, "refusals"),
                        lacks = cluster_adoption_get_list (plan, "lacks");
  g_autoptr (GPtrArray) warnings = cluster_adoption_get_list (plan, "warnings");
  AdminOutlook *outlook = admin_outlook_new ();

  for (guint i = 0; i < refusals->len; i++)
    if (option == NULL || g_str_equal (option, cluster_adoption_get_text (refusals->pdata[i], "option")))
      g_ptr_array_add (outlook->refusals, reword (cluster_adoption_get_text (refusals->pdata[i], "message")));
  if (option != NULL)
    return outlook;
  g_ptr_array_extend_and_steal (outlook->steps, cluster_adoption_describe_steps (plan));
  for (guint i = 0; i < warnings->len; i++)
    g_ptr_array_add (outlook->warnings, reword (g_variant_get_string (warnings->pdata[i], NULL)));
  for (guint i = 0; i < lacks->len; i++)
    {
      const char *node = cluster_adoption_get_text (lacks->pdata[i], "node");
      const char *command = cluster_adoption_get_text (lacks->pdata[i], "command");
      GString *line = g_string_new (NULL);

      g_string_printf (line, _ ("Node “%s” is not ready for a failover"), node);
      g_string_append_printf (line, ": %s", cluster_adoption_get_text (lacks->pdata[i], "message"));
      if (g_str_has_prefix (command, "cluster "))
        g_string_append_printf (line, "\n    %s", _ ("Turn on “Copy the configuration”, or copy the files afterward."));
      else if (*command != '\0')
        g_string_append_printf (g_string_append_c (line, '\n'), _ ("    On %s, run: %s"), node, command);
      g_ptr_array_add (outlook->warnings, g_string_free (line, FALSE));
    }
  return outlook;
}

/* Returns the directories with data that the inspection has found, or an empty string. */
char *
admin_adoption_dup_data (GVariant *plan)
{
  g_autoptr (GPtrArray) units = cluster_adoption_get_list (plan, "units");
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < units->len; i++)
    {
      g_autoptr (GPtrArray) data = cluster_adoption_get_list (units->pdata[i], "data");

      for (guint j = 0; j < data->len; j++)
        g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", g_variant_get_string (data->pdata[j], NULL));
    }
  return g_string_free (text, FALSE);
}

/* Splits a typed list at its commas, and at spaces unless it is a list of paths. */
char **
admin_adoption_split (const char *text)
{
  g_auto (GStrv) words = g_strsplit_set (text, text[strspn (text, " ")] == '/' ? "," : ", ", -1);
  g_autoptr (GStrvBuilder) items = g_strv_builder_new ();

  for (guint i = 0; words[i] != NULL; i++)
    if (*g_strstrip (words[i]) != '\0')
      g_strv_builder_add (items, words[i]);
  return g_strv_builder_end (items);
}
