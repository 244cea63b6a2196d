/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-adoption-actions.h"
#include "admin-adoption-wizard.h"
#include "admin-application-groups.h"
#include "admin-backup-window.h"
#include "admin-backup.h"
#include "admin-standing.h"
#include "admin-upkeep-window.h"
#include "admin-volume.h"

/* The actions `win.adopt`, and those below, which act on the selected group or resource. */

static const char *const upkeep_names[ADMIN_N_UPKEEPS] = { "hand-back", "grow-volume", "replace-copy",
                                                           "add-to-volume" };

static ClusterObject *
find_target (GListModel *selection, AdminUpkeep upkeep)
{
  g_autoptr (ClusterObject) object =
    g_list_model_get_n_items (selection) == 1 ? g_list_model_get_item (selection, 0) : NULL;

  if (upkeep == ADMIN_UPKEEP_ADD)
    return CLUSTER_IS_RESOURCE_OBJECT (object)
             ? CLUSTER_OBJECT (cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (object)))
           : CLUSTER_IS_GROUP (object) ? object
                                       : NULL;
  if (upkeep != ADMIN_UPKEEP_HAND_BACK)
    return admin_volume_find (object);
  return CLUSTER_IS_GROUP (object) ? CLUSTER_OBJECT (admin_application_groups_get_main (CLUSTER_GROUP (object))) : NULL;
}

static void
adopt_cb (AdminContext *context)
{
  if (admin_context_get_connection (context) != NULL)
    admin_adoption_wizard_show (admin_context_get_window (context), admin_context_get_connection (context));
}

static void
upkeep_cb (GAction *action, GVariant *parameter, AdminContext *context)
{
  for (AdminUpkeep i = 0; i < ADMIN_N_UPKEEPS; i++)
    {
      ClusterObject *target = find_target (admin_context_get_selection (context), i);

      if (target != NULL && g_str_equal (g_action_get_name (action), upkeep_names[i]))
        admin_upkeep_window_show (admin_context_get_window (context), admin_context_get_connection (context), i, target,
                                  NULL);
    }
}

/* Like a hand-back, backups are about the main group of the application. */
static void
backups_cb (AdminContext *context)
{
  ClusterObject *group = find_target (admin_context_get_selection (context), ADMIN_UPKEEP_HAND_BACK);

  if (group != NULL)
    admin_backup_window_show (admin_context_get_window (context), admin_context_get_connection (context), group);
}

/* For a remedy, which names the directory. */
static void
add_directory_cb (GAction *action, GVariant *directory, AdminContext *context)
{
  ClusterObject *group = find_target (admin_context_get_selection (context), ADMIN_UPKEEP_ADD);

  if (group != NULL)
    admin_upkeep_window_show (admin_context_get_window (context), admin_context_get_connection (context),
                              ADMIN_UPKEEP_ADD, group, g_variant_get_string (directory, NULL));
}

void
admin_adoption_actions_add (AdminContext *context)
{
  g_autoptr (GSimpleAction) adopt = g_simple_action_new ("adopt", NULL);
  g_autoptr (GSimpleAction) add = g_simple_action_new ("add-directory", G_VARIANT_TYPE_STRING);
  g_autoptr (GSimpleAction) backups = g_simple_action_new ("backups", NULL), data = g_simple_action_new ("data", NULL);

  admin_context_add_action (context, data);
  g_signal_connect_object (backups, "activate", G_CALLBACK (backups_cb), context, G_CONNECT_SWAPPED);
  admin_context_add_action (context, backups);
  g_signal_connect_object (add, "activate", G_CALLBACK (add_directory_cb), context, 0);
  admin_context_add_action (context, add);
  g_signal_connect_object (adopt, "activate", G_CALLBACK (adopt_cb), context, G_CONNECT_SWAPPED);
  admin_context_add_action (context, adopt);
  for (guint i = 0; i < ADMIN_N_UPKEEPS; i++)
    {
      g_autoptr (GSimpleAction) action = g_simple_action_new (upkeep_names[i], NULL);

      g_signal_connect_object (action, "activate", G_CALLBACK (upkeep_cb), context, 0);
      admin_context_add_action (context, action);
    }
}

/* Enables the actions that are possible. @client may be NULL. */
void
admin_adoption_actions_update (GActionMap *window, GListModel *selection, ClusterClient *client)
{
  gboolean can_change = client != NULL && admin_standing_can_change (client) && !cluster_client_get_silent (client);

  g_simple_action_set_enabled (G_SIMPLE_ACTION (g_action_map_lookup_action (window, "adopt")), can_change);
  g_simple_action_set_enabled (G_SIMPLE_ACTION (g_action_map_lookup_action (window, "backups")),
                               can_change && admin_backup_find_type (client) != NULL
                                 && find_target (selection, ADMIN_UPKEEP_HAND_BACK) != NULL);
  /* The submenu has an entry for each group and each resource. */
  g_simple_action_set_enabled (G_SIMPLE_ACTION (g_action_map_lookup_action (window, "data")),
                               can_change && find_target (selection, ADMIN_UPKEEP_ADD) != NULL);
  for (AdminUpkeep i = 0; i < ADMIN_N_UPKEEPS; i++)
    g_simple_action_set_enabled (G_SIMPLE_ACTION (g_action_map_lookup_action (window, upkeep_names[i])),
                                 can_change && find_target (selection, i) != NULL);
}
