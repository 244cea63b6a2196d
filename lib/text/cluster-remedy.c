/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-remedy.h"
#include "cluster-shell.h"

/* The actions that a module can offer. See cluster_resource_set_degraded_with_remedy(). */
typedef struct
{
  const char *action;
  const char *description; /* may have a place for the argument */
  const char *noun;        /* "resource", or "volume", which has the name of its group */
  const char *verb;
  const char *argument;    /* (nullable): the field that follows the name, and is required */
  const char *placeholder; /* (nullable): stands in the command if the remedy names no node */
} Offer;

/* clang-format off */
static const Offer offers[] = {
  { "properties", N_("Change the settings"), "resource", "set" },
  { "accept", N_("If the differences are intended, accept them"), "resource", "accept", "path" },
  { "control", N_("Run the control “%s”"), "resource", "control", "control" },
  { "add-directory", N_("Put the directory on a replicated volume"), "volume", "add", "path" },
  { "grow-volume", N_("Grow the volume"), "volume", "grow", NULL, "SIZE" },
  { "replace-copy", N_("Give up the copy, and make a new one"), "volume", "replace", NULL, "NODE" },
  { "use-copy", N_("Continue with one copy, and overwrite the other"), "volume", "use", NULL, "NODE" },
};
/* clang-format on */

static const Offer *
find_offer (const char *action)
{
  for (guint i = 0; i < G_N_ELEMENTS (offers); i++)
    if (g_strcmp0 (offers[i].action, action) == 0)
      return &offers[i];
  return NULL;
}

static gboolean
are_settings (const char *const *settings)
{
  for (guint i = 0; settings[i] != NULL; i++)
    if (!g_ascii_isalpha (*settings[i]) || strchr (settings[i], '=') == NULL)
      return FALSE;
  return settings[0] != NULL;
}

static char *
make_command (const Offer *offer, const ClusterRemedy *remedy, const char *name, const char *argument)
{
  GString *command = g_string_new ("cluster");

  cluster_shell_append (command, offer->noun);
  cluster_shell_append (command, offer->verb);
  cluster_shell_append (command, name);
  if (argument != NULL)
    cluster_shell_append (command, argument);
  if (offer->placeholder != NULL)
    cluster_shell_append (command, *remedy->node != '\0' ? remedy->node : offer->placeholder);
  else if (*remedy->node != '\0')
    {
      g_autofree char *node = cluster_shell_quote (remedy->node);

      g_string_append_printf (command, " --node=%s", node);
    }
  for (guint i = 0; remedy->settings != NULL && remedy->settings[i] != NULL; i++)
    cluster_shell_append (command, remedy->settings[i]);
  return g_string_free (command, FALSE);
}

/* Returns a floating a{sv}. */
GVariant *
cluster_remedy_to_variant (const ClusterRemedy *remedy)
{
  const char *const texts[][2] = { { "node", remedy->node },
                                   { "description", remedy->description },
                                   { "command", remedy->command } };
  GVariantBuilder fields = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);

  g_variant_builder_add (&fields, "{sv}", "action",
                         g_variant_new_string (remedy->action != NULL ? remedy->action : ""));
  g_variant_builder_add (&fields, "{sv}", "object",
                         g_variant_new_object_path (remedy->object != NULL ? remedy->object : "/"));
  for (guint i = 0; i < G_N_ELEMENTS (texts); i++)
    g_variant_builder_add (&fields, "{sv}", texts[i][0], g_variant_new_string (texts[i][1] != NULL ? texts[i][1] : ""));
  if (remedy->control != NULL)
    g_variant_builder_add (&fields, "{sv}", "control", g_variant_new_string (remedy->control));
  if (remedy->path != NULL)
    g_variant_builder_add (&fields, "{sv}", "path", g_variant_new_string (remedy->path));
  if (remedy->settings != NULL)
    g_variant_builder_add (&fields, "{sv}", "settings", g_variant_new_strv (remedy->settings, -1));
  return g_variant_builder_end (&fields);
}

/* Adds the object, a description and the command to the @fields that a module has given for @resource.
 * Returns: (transfer full) (nullable): the remedy, or NULL if the fields are invalid or their action is unknown */
GVariant *
cluster_remedy_complete (GVariant *fields, const char *object, const char *resource, const char *group)
{
  ClusterRemedy remedy = { .object = object, .node = "" };
  g_autofree const char **settings = NULL;
  g_autofree char *command = NULL, *description = NULL;
  const char *argument = NULL;
  const Offer *offer;

  g_variant_lookup (fields, "action", "&s", &remedy.action);
  offer = find_offer (remedy.action);
  if (offer == NULL)
    return NULL;
  if (g_str_equal (offer->verb, "set")
      && (!g_variant_lookup (fields, "settings", "^a&s", &settings) || !are_settings (settings)))
    return NULL;
  if (offer->argument != NULL
      && (!g_variant_lookup (fields, offer->argument, "&s", &argument) || *argument == '\0' || *argument == '-'))
    return NULL;
  if (g_strcmp0 (offer->placeholder, "NODE") == 0 || g_str_equal (offer->verb, "control"))
    g_variant_lookup (fields, "node", "&s", &remedy.node);
  remedy.settings = settings;
  *(g_str_equal (offer->verb, "control") ? &remedy.control : &remedy.path) = argument;
  remedy.description = description = g_strdup_printf (_ (offer->description), argument);
  remedy.command = command =
    make_command (offer, &remedy, g_str_equal (offer->noun, "volume") ? group : resource, argument);
  return g_variant_ref_sink (cluster_remedy_to_variant (&remedy));
}

/* @health is an `(a(sss)a{sv})`. @remedies (optional) gets its CLUSTER_REMEDIES_ENTRY, or NULL.
 * Returns: (transfer full): @health without that entry */
GVariant *
cluster_remedy_split_health (GVariant *health, GVariant **remedies)
{
  g_autoptr (GVariant) figures = g_variant_get_child_value (health, 1), degradations = NULL;
  GVariantDict rest;

  if (remedies != NULL)
    *remedies = g_variant_lookup_value (figures, CLUSTER_REMEDIES_ENTRY, CLUSTER_REMEDIES_TYPE);
  if (!g_variant_lookup (figures, CLUSTER_REMEDIES_ENTRY, "*", NULL))
    return g_variant_ref (health);
  degradations = g_variant_get_child_value (health, 0);
  g_variant_dict_init (&rest, figures);
  g_variant_dict_remove (&rest, CLUSTER_REMEDIES_ENTRY);
  return g_variant_ref_sink (g_variant_new ("(@a(sss)@a{sv})", degradations, g_variant_dict_end (&rest)));
}
