/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-backup.h"
#include "admin-moment.h"
#include "admin-value.h"
#include "cluster-lookup.h"

#define TYPE_NAME "backup"

/* Returns NULL if the cluster cannot make backups. @client may be NULL. */
ClusterObject *
admin_backup_find_type (ClusterClient *client)
{
  return client != NULL ? CLUSTER_OBJECT (cluster_client_find_resource_type (client, TYPE_NAME)) : NULL;
}

/* Returns NULL if @group has no backups. */
ClusterObject *
admin_backup_find_resource (ClusterObject *group)
{
  g_autoptr (GPtrArray) resources = admin_value_list_objects (group, "Resources");

  for (guint i = 0; i < resources->len; i++)
    if (admin_value_is (resources->pdata[i], "Type", TYPE_NAME))
      return resources->pdata[i];
  return NULL;
}

static void
add_time (GString *text, GVariant *figures, const char *key, const char *format)
{
  g_autofree char *time = NULL;
  guint64 seconds;

  if (!g_variant_lookup (figures, key, "t", &seconds))
    return;
  time = admin_moment_format (seconds * G_USEC_PER_SEC);
  g_string_append_printf (g_string_append (text, text->len > 0 ? " · " : ""), format, time);
}

/* Returns: (transfer full): the state of the backups of @group */
AdminRemark *
admin_backup_describe (ClusterObject *group)
{
  static const struct
  {
    const char *figure, *state, *title;
  } verdicts[] = {
    { "backup-external", "info", N_ ("Another tool makes the backups") },
    { "backup-percent", "pending", N_ ("A backup is running") },
    { "backup-failed", "warning", N_ ("The last backup has failed") },
    { "backup-overdue", "warning", N_ ("The backup is overdue") },
    { "test-failed", "warning", N_ ("The rehearsal of a restore has failed") },
    { "last-backup-at", "healthy", N_ ("Backed up") },
  };
  ClusterObject *resource = admin_backup_find_resource (group);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GVariant) figures = NULL;

  if (resource == NULL)
    return admin_remark_new (group, admin_state_find ("info"), _ ("No backups"), "");
  figures = cluster_resource_object_dup_figures (CLUSTER_RESOURCE_OBJECT (resource), NULL);
  add_time (text, figures, "last-backup-at", _ ("Last backup: %s"));
  add_time (text, figures, "next-backup-at", _ ("Next backup: %s"));
  add_time (text, figures, "last-test-at", _ ("Rehearsed: %s"));
  for (guint i = 0; i < G_N_ELEMENTS (verdicts); i++)
    if (cluster_lookup_flag (figures, verdicts[i].figure) || g_variant_lookup (figures, verdicts[i].figure, "u", NULL)
        || g_variant_lookup (figures, verdicts[i].figure, "t", NULL))
      return admin_remark_new (resource, admin_state_find (verdicts[i].state), _ (verdicts[i].title), text->str);
  if (g_variant_n_children (figures) > 0)
    return admin_remark_new (resource, admin_state_find ("info"), _ ("No backup yet"), text->str);
  return admin_remark_new (resource, admin_state_find ("info"), _ ("Backups are set up"),
                           _ ("They are made and reported while the group is online."));
}
