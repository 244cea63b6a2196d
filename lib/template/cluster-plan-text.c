/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-plan-text.h"

/* Each format has a place for the step's name, and then one for its node. */
/* clang-format off */
static const char *const formats[][2] = {
  { "online", N_("bring %s online on %s") },
  { "offline", N_("take %s offline on %s") },
  { "migrate", N_("migrate %s live to %s") },
  { "promote", N_("promote %s on %s") },
  { "demote", N_("demote %s on %s") },
  { "test", N_("test the configuration of %s on %s") },
  { "reload", N_("reload %s on %s") },
  { "hand-back", N_("leave %s running on %s") },
  { "copy", N_("copy %s to %s") },
  { "remove", N_("remove %s from %s") },
  { "create-user", N_("create the user %s on %s") },
  { "create-user-group", N_("create the user group %s on %s") },
  { "add-member", N_("add %s on %s") },
  { "configure", N_("configuration: %s") },

  /* Only an adoption has these. */
  { "create", N_("Create group “%s” on %s") },
  { "leave", N_("Leave the data in %s on %s; each node keeps its own") },
  { "keep-local", N_("Keep the service with the data in %s; if %s is lost, the group waits for it") },
  { "guard", N_("Let %s start on %s only while the group runs there, also at boot") },
  { "resume", N_("Finish the interrupted adoption of “%s” on %s") },
  { "stop", N_("Stop %s on %s") },
  { "start", N_("Start %s on %s") },
  { "adopt", N_("Take over %s on %s without an interruption") },
  { "adopt-offline", N_("Take over %s on %s, and leave it off") },
  { "move", N_("Move group “%s” to %s") },
  { "add-address", N_("Add the address %s on %s") },
  { "create-volume", N_("Create a replicated volume of %s on %s") },
  { "reserve", N_("%s (on %s)") },
  { "open-volume", N_("Use the data of the kept volume “%s” on %s; nothing is copied") },
  { "import", N_("Copy %s from %s to the volume, while the application keeps running") },
  { "last-pass", N_("Stop “%s” on %s for the last pass of the copy, and start it on the volume") },
  { "keep-originals", N_("Keep the original files as %s on %s") },
  { "durability", N_("%s (found on %s)") },
  { "frozen", N_("Let “%s” fail over to %s without fencing. An isolated node freezes its servers first") },
  { "unfenced", N_("Let “%s” fail over to %s without fencing. No synced write is lost, but for some seconds an "
                   "isolated node can serve old data, accept writes that it does not sync, and contact other systems") },
};
/* clang-format on */

static const char *
find_format (const char *action)
{
  for (guint i = 0; i < G_N_ELEMENTS (formats); i++)
    if (g_str_equal (formats[i][0], action))
      return _ (formats[i][1]);
  return NULL;
}

/* Returns a step as a clause. An action of a later release is shown by its name. */
char *
cluster_plan_describe_step (const char *action, const char *name, const char *node)
{
  const char *format = find_format (action);

  return format != NULL ? g_strdup_printf (format, name, node) : g_strjoin (" ", action, name, node, NULL);
}

/* Returns a step with a capital first letter, unless the language begins it with a name. */
char *
cluster_plan_title_step (const char *action, const char *name, const char *node)
{
  const char *format = find_format (action);
  g_autoptr (GString) title = NULL;

  if (format == NULL)
    return cluster_plan_describe_step (action, name, node);
  title = g_string_new (g_utf8_next_char (format));
  g_string_prepend_unichar (title, g_unichar_totitle (g_utf8_get_char (format)));
  return g_strdup_printf (title->str, name, node);
}

/* Whether every step of @group has been timed before. @group is NULL for all groups. */
gboolean
cluster_plan_is_measured (GVariant *plan, const char *group)
{
  g_autofree const char **names = NULL;

  if (!g_variant_lookup (plan, "unmeasured", "^a&s", &names))
    return TRUE;
  return group != NULL ? !g_strv_contains (names, group) : names[0] == NULL;
}
