/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-backup-client.h"
#include "cluster-error.h"
#include "cluster-lookup.h"
#include "cluster-translate.h"

/* A job continues while the cluster service restarts, so a failed `follow` is repeated for a while. */
#define PATIENCE_US (60 * G_TIME_SPAN_SECOND)

gpointer
cluster_backup_find_resource (GVariant *paths, ClusterBackupLookup look_up, gpointer objects)
{
  g_autoptr (GVariant) owned = paths;
  g_autofree const char **list = owned != NULL ? g_variant_get_objv (owned, NULL) : NULL;

  for (guint i = 0; list != NULL && list[i] != NULL; i++)
    {
      g_autoptr (GVariant) type = NULL;
      gpointer resource = look_up (objects, list[i], &type);

      if (type != NULL && g_strcmp0 (g_variant_get_string (type, NULL), CLUSTER_BACKUP_TYPE) == 0)
        return resource;
    }
  return NULL;
}

const ClusterBackupState *
cluster_backup_get_state (GVariant *figures, gboolean is_online)
{
  static const ClusterBackupState states[] = {
    { "backup-external", "external", "info", N_ ("Another tool makes the backups") },
    { "backup-failed", "failed", "warning", N_ ("The last backup has failed") },
    { "backup-overdue", "overdue", "warning", N_ ("The backup is overdue") },
    { "test-failed", "test-failed", "warning", N_ ("The rehearsal of a restore has failed") },
    { "backup-percent", "running", "pending", N_ ("A backup is running") },
    { "last-backup-at", "ok", "healthy", N_ ("Backed up") },
    { NULL, "waiting", "info", N_ ("No backup yet") },
  };
  /* A resource reports its first figures a few seconds after its start. */
  static const ClusterBackupState silent[] = {
    { NULL, "offline", "info", N_ ("Backups pause while the resource is offline") },
    { NULL, "waiting", "info", N_ ("Backups are set up") },
  };
  const ClusterBackupState *state = states;

  if (!is_online || figures == NULL || g_variant_n_children (figures) == 0)
    return &silent[is_online != FALSE];
  /* A flag counts if it is true, and a number if it is there. */
  while (state->figure != NULL && !cluster_lookup_flag (figures, state->figure)
         && !g_variant_lookup (figures, state->figure, "u", NULL)
         && !g_variant_lookup (figures, state->figure, "t", NULL))
    state++;
  return state;
}

GPtrArray *
cluster_backup_list_texts (GVariant *status, const char *const *keys)
{
  GPtrArray *texts = g_ptr_array_new_with_free_func (g_free);

  for (; *keys != NULL; keys++)
    {
      g_auto (GStrv) list = NULL;

      if (*cluster_lookup_text (status, *keys) != '\0')
        g_ptr_array_add (texts, cluster_translate_text (cluster_lookup_text (status, *keys)));
      g_variant_lookup (status, *keys, "^as", &list);
      for (guint i = 0; list != NULL && list[i] != NULL; i++)
        g_ptr_array_add (texts, cluster_translate_text (list[i]));
    }
  return texts;
}

void
cluster_backup_accept_plan (GVariantDict *input, GVariant *plan)
{
  g_autoptr (GVariant) backup = g_variant_lookup_value (plan, "backup", G_VARIANT_TYPE_VARDICT);

  g_variant_dict_remove (input, "plan");
  /* A backup that was made since the plan must not take its place. */
  if (backup != NULL)
    g_variant_dict_insert (input, "id", "s", cluster_lookup_text (backup, "id"));
}

GVariant *
cluster_backup_drop_plan (GVariant *status, GVariant *plan)
{
  g_auto (GVariantDict) rest = G_VARIANT_DICT_INIT (status);
  g_autofree const char **shown = NULL, **warnings = NULL;
  guint count = 0;

  g_variant_dict_remove (&rest, "notes");
  if (g_variant_lookup (plan, "warnings", "^a&s", &shown) && g_variant_lookup (status, "warnings", "^a&s", &warnings))
    {
      for (guint i = 0; warnings[i] != NULL; i++)
        if (!g_strv_contains (shown, warnings[i]))
          warnings[count++] = warnings[i];
      g_variant_dict_insert_value (&rest, "warnings", g_variant_new_strv (warnings, count));
    }
  return g_variant_ref_sink (g_variant_dict_end (&rest));
}

/* The job makes its changes as root, so their reason names the user. It is stored, and therefore in English. */
void
cluster_backup_job_init (ClusterBackupJob *self, const char *verb, GVariant *input)
{
  g_auto (GVariantDict) whole = G_VARIANT_DICT_INIT (input);
  const char *given = cluster_lookup_text (input, "reason");
  g_autofree char *reason = g_strdup_printf ("%s%sbackup %s by %s@%s", given, *given != '\0' ? "; " : "", verb,
                                             g_get_user_name (), g_get_host_name ());

  g_variant_dict_insert_value (&whole, "reason", g_variant_new_take_string (g_utf8_make_valid (reason, -1)));
  *self = (ClusterBackupJob){ verb, g_variant_ref_sink (g_variant_dict_end (&whole)) };
}

void
cluster_backup_job_clear (ClusterBackupJob *self)
{
  g_clear_pointer (&self->input, g_variant_unref);
  g_clear_pointer (&self->ticket, g_variant_unref);
}

GVariant *
cluster_backup_job_build_call (ClusterBackupJob *self, const char *node_path, gboolean cancels)
{
  const char *later_verb = cancels ? "cancel" : "follow";

  return g_variant_new_parsed ("(%s, %@a{sv}, {'node': <%o>, 'timeout-ms': <%u>})",
                               self->ticket != NULL ? later_verb : self->verb,
                               self->ticket != NULL ? self->ticket : self->input, node_path, CLUSTER_BACKUP_TIMEOUT_MS);
}

gboolean
cluster_backup_job_has_ended (ClusterBackupJob *self, GVariant *reply, const GError *error)
{
  if (reply == NULL)
    return self->ticket == NULL || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND)
           || g_get_monotonic_time () > self->heard_us + PATIENCE_US;
  self->heard_us = g_get_monotonic_time ();
  if (self->ticket == NULL)
    self->ticket = g_variant_ref (reply);
  else if (!cluster_lookup_flag (self->ticket, "busy"))
    return cluster_lookup_flag (reply, "done");
  /* That was an earlier job, which lacks the latest changes. So the verb is sent again. */
  else if (cluster_lookup_flag (reply, "done"))
    g_clear_pointer (&self->ticket, g_variant_unref);
  return FALSE;
}
