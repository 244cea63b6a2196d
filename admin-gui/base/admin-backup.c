/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-backup.h"
#include "admin-moment.h"
#include "admin-value.h"
#include "cluster-backup-client.h"

/* Returns NULL if the cluster cannot make backups. @client may be NULL. */
ClusterObject *
admin_backup_find_type (ClusterClient *client)
{
  return client != NULL ? CLUSTER_OBJECT (cluster_client_find_resource_type (client, CLUSTER_BACKUP_TYPE)) : NULL;
}

static gpointer
look_up (gpointer client, const char *path, GVariant **type)
{
  ClusterObject *object = client != NULL ? cluster_client_get_object (client, path) : NULL;

  *type = object != NULL ? cluster_object_get_value (object, "Type") : NULL;
  return object;
}

/* Returns NULL if @group has no backups. */
ClusterObject *
admin_backup_find_resource (ClusterObject *group)
{
  return cluster_backup_find_resource (cluster_object_get_value (group, "Resources"), look_up,
                                       cluster_object_get_client (group));
}

static void
add_time (GString *text, GVariant *figures, const char *key, const char *format)
{
  g_autofree char *time = NULL;
  guint64 seconds;

  if (!g_variant_lookup (figures, key, "t", &seconds))
    return;
  time = admin_moment_format (seconds * G_USEC_PER_SEC);
  g_string_append_printf (g_string_append (text, text->len > 0 ? "\n" : ""), format, time);
}

/* Returns: (transfer full): the state of the backups of @group */
AdminRemark *
admin_backup_describe (ClusterObject *group, gboolean with_cause)
{
  ClusterObject *resource = admin_backup_find_resource (group);
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GVariant) figures = NULL, problems = NULL;
  const char *title, *key, *message;
  GVariantIter iter;
  const ClusterBackupState *state;

  if (resource == NULL)
    return admin_remark_new (CLUSTER_OBJECT (cluster_client_get_cluster (cluster_object_get_client (group))),
                             admin_state_find ("info"), _ ("No backups"), "");
  figures = cluster_resource_object_dup_figures (CLUSTER_RESOURCE_OBJECT (resource), NULL);
  add_time (text, figures, "last-backup-at", _ ("Last backup: %s"));
  add_time (text, figures, "next-backup-at", _ ("Next backup: %s"));
  add_time (text, figures, "last-test-at", _ ("Rehearsed: %s"));
  state = cluster_backup_get_state (figures, admin_value_is (resource, "State", "online"));
  title = _ (state->title);
  /* The problem of the same name also has the cause. */
  problems = cluster_resource_object_dup_degradations (CLUSTER_RESOURCE_OBJECT (resource), NULL);
  for (g_variant_iter_init (&iter, problems); g_variant_iter_next (&iter, "(&s&s&s)", &key, &message, NULL);)
    if (with_cause && g_strcmp0 (key, state->figure) == 0)
      title = message;
  return admin_remark_new (resource, admin_state_find (state->level), title, text->str);
}
