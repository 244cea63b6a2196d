/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <gio/gio.h>
#include <glib/gstdio.h>

#include "cluster-added.h"
#include "cluster-resource-private.h"
#include "cluster-review-private.h"
#include "cluster-run.h"
#include "cluster-shell.h"
#include "mount-binlog.h"
#include "mount-durability.h"

/*
 * The mount option `sync` also applies to open files, so it needs no restart and no change of a server's settings.
 * Notes in the run directory tell the other monitors and the reviews what the cluster has done to a file system.
 */

#define NOTE_POLICY "policy" /* has the value of SyncWrites */
#define NOTE_SYNC "sync"     /* the option is the cluster's */
#define NOTE_CUPS "cups"     /* so is the line in cupsd.conf. One for the node, which names the root */

/* A remount first writes all dirty pages. */
#define REMOUNT_TIMEOUT_MS 120000

typedef struct
{
  ClusterResource *resource;
  const char *root;
  const char *guard;
  char *policy;
  gboolean is_synchronous;
  GPtrArray *directories; /* all mount points of the file system */
  GPtrArray *others;      /* those of the other storage that moves */
  MountSurvey *survey;
  GPtrArray *gaps;     /* messages about what can be lost */
  gboolean needs_sync; /* one of them is caused by SyncWrites=no */
} Storage;

static void
storage_clear (Storage *self)
{
  g_free (self->policy);
  g_clear_pointer (&self->survey, mount_survey_free);
  g_clear_pointer (&self->directories, g_ptr_array_unref);
  g_clear_pointer (&self->others, g_ptr_array_unref);
  g_clear_pointer (&self->gaps, g_ptr_array_unref);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Storage, storage_clear)

static char *
build_note_path (ClusterResource *resource, const char *root, const char *kind)
{
  g_autofree char *key = g_compute_checksum_for_string (G_CHECKSUM_SHA256, root, -1);

  return g_strdup_printf ("%s/durable-%.16s.%s", resource->run_directory, key, kind);
}

static char *
read_note (ClusterResource *resource, const char *root, const char *kind)
{
  g_autofree char *path = build_note_path (resource, root, kind);
  char *text = NULL;

  g_file_get_contents (path, &text, NULL, NULL);
  return text;
}

/* A @text of NULL removes the note. */
static void
write_note (ClusterResource *resource, const char *root, const char *kind, const char *text)
{
  g_autofree char *path = build_note_path (resource, root, kind), *before = read_note (resource, root, kind);

  if (text == NULL)
    g_unlink (path);
  else if (g_strcmp0 (text, before) != 0)
    g_file_set_contents (path, text, -1, NULL);
}

/* The other options are taken from the kernel, not from /etc/fstab. */
static gboolean
remount (const char *root, const char *options, GError **error)
{
  return cluster_run (
    &(ClusterRun){ .argv = CLUSTER_ARGV ("mount", "--options-source=mtab", "-o", options, "--target", root) },
    REMOUNT_TIMEOUT_MS, NULL, error);
}

static void
remove_sync (ClusterResource *resource, const char *root)
{
  g_autofree char *note = read_note (resource, root, NOTE_SYNC);
  g_autoptr (MountEntry) entry = note != NULL ? mount_table_find_target (root) : NULL;

  if (entry == NULL || !entry->is_synchronous || remount (root, "remount,async", NULL))
    write_note (resource, root, NOTE_SYNC, NULL);
}

/* GIO keeps the owner and the mode. */
static gboolean
edit_cups (gboolean has_line, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_path (MOUNT_CUPSD_CONF);
  g_autoptr (GString) changed = NULL;
  g_autofree char *text = NULL;
  gsize length;

  if (!g_file_get_contents (MOUNT_CUPSD_CONF, &text, &length, error))
    return FALSE;
  changed = g_string_new_len (text, (gssize) length);
  if ((g_string_replace (changed, CLUSTER_ADDED_CUPS_LINE, "", 0) > 0) == has_line)
    return TRUE;
  if (has_line)
    g_string_prepend (changed, CLUSTER_ADDED_CUPS_LINE);
  return g_file_replace_contents (file, changed->str, changed->len, NULL, FALSE, G_FILE_CREATE_NONE, NULL, NULL, error);
}

/* Removes the line if it was added for @root (nullable). Without a note, it is left from a crash or a copy. */
static void
remove_cups_line (ClusterResource *resource, const char *root)
{
  g_autofree char *owner = read_note (resource, "", NOTE_CUPS);

  if (owner != NULL && g_strcmp0 (owner, root) != 0)
    return;
  edit_cups (FALSE, NULL);
  if (owner != NULL)
    write_note (resource, "", NOTE_CUPS, NULL);
}

static gboolean
is_moving (const Storage *self, const MountEntry *entry)
{
  g_autofree char *policy = read_note (self->resource, entry->target, NOTE_POLICY);

  return policy != NULL || g_str_has_prefix (entry->type != NULL ? entry->type : "", "nfs");
}

/* Returns FALSE unless a writable file system other than the node's own is mounted. */
static gboolean
find_directories (Storage *self)
{
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  const MountEntry *own = mount_table_get_own (table, self->root, NULL, FALSE);
  char **mount_points = self->resource->mount_points;

  self->directories = g_ptr_array_new_null_terminated (1, g_free, TRUE);
  self->others = g_ptr_array_new_null_terminated (1, g_free, TRUE);
  for (guint i = 0; mount_points != NULL && mount_points[i] != NULL; i++)
    g_ptr_array_add (self->others, g_canonicalize_filename (mount_points[i], "/"));
  for (guint i = 0; own != NULL && i < table->len; i++)
    {
      const MountEntry *entry = table->pdata[i];

      if (entry->device == own->device && g_str_equal (entry->target, "/"))
        return FALSE;
      if (entry->device == own->device && mount_path_is_within (entry->root, own->root))
        g_ptr_array_add (self->directories, g_strdup (entry->target));
      else if (is_moving (self, entry))
        g_ptr_array_add (self->others, g_strdup (entry->target));
    }
  self->is_synchronous = own != NULL && own->is_synchronous;
  return own != NULL && !own->is_read_only;
}

static gboolean
survey (Storage *self, gboolean is_thorough)
{
  if (!find_directories (self))
    return FALSE;
  self->survey = mount_survey_new ((const char *const *) self->directories->pdata,
                                   (const char *const *) self->others->pdata, is_thorough);
  self->gaps = g_ptr_array_new_with_free_func (g_free);
  return TRUE;
}

static void
apply_log (Storage *self, gboolean may_copy)
{
  g_autoptr (GError) error = NULL;

  if (self->survey->log_directory != NULL
      && !mount_binlog_bind (self->resource, self->survey, self->guard, may_copy, &error))
    g_ptr_array_add (
      self->gaps, g_strdup_printf (_ ("MariaDB needs its binary log to recover, but '%s' is not on this storage: %s"),
                                   self->survey->log_directory, error->message));
}

static void
apply_cups (Storage *self)
{
  g_autoptr (GError) error = NULL;

  if (!self->survey->delays_jobs || g_str_equal (self->policy, "no"))
    {
      remove_cups_line (self->resource, self->root);
      return;
    }
  write_note (self->resource, "", NOTE_CUPS, self->root);
  if (!edit_cups (TRUE, &error))
    g_ptr_array_add (self->gaps, g_strdup_printf (_ ("a failover can lose print jobs; set DirtyCleanInterval 0 in "
                                                     "cupsd.conf, because the cluster cannot: %s"),
                                                  error->message));
}

static void
apply_sync (Storage *self)
{
  g_autofree char *servers = mount_survey_join_unsynced (self->survey);
  g_autofree char *name = cluster_shell_quote (cluster_resource_get_name (self->resource));
  gboolean is_refused = g_str_equal (self->policy, "no");
  gboolean is_wanted = g_str_equal (self->policy, "yes") || (*servers != '\0' && !is_refused);
  g_autofree char *note = read_note (self->resource, self->root, NOTE_SYNC);
  g_autoptr (GError) error = NULL;

  if (is_wanted && !self->is_synchronous)
    {
      write_note (self->resource, self->root, NOTE_SYNC, "");
      if (!remount (self->root, "remount,sync", &error))
        g_ptr_array_add (self->gaps, g_strdup_printf (_ ("a failover can lose acknowledged writes, because the mount "
                                                         "option 'sync' cannot be set: %s"),
                                                      error->message));
    }
  if (!is_wanted && self->is_synchronous && (is_refused || !self->survey->is_incomplete))
    remove_sync (self->resource, self->root);
  self->needs_sync =
    is_refused && *servers != '\0' && (!self->is_synchronous || note != NULL || self->survey->delays_jobs);
  if (self->needs_sync)
    g_ptr_array_add (self->gaps, g_strdup_printf (_ ("with SyncWrites=no, a failover can lose the last writes of %s; "
                                                     "run: cluster resource set %s SyncWrites=auto"),
                                                  servers, name));
}

static void
apply_settings (Storage *self)
{
  apply_cups (self);
  apply_sync (self);
  write_note (self->resource, self->root, NOTE_POLICY, self->policy);
}

static char *
dup_policy (ClusterResource *resource)
{
  char *policy = cluster_resource_dup_string (resource, "SyncWrites");

  return policy != NULL ? policy : g_strdup ("auto");
}

static void
start (Storage *self)
{
  if (!survey (self, FALSE))
    return;
  apply_log (self, TRUE);
  apply_settings (self);
  for (guint i = 0; i < self->gaps->len; i++)
    cluster_resource_log (self->resource, G_LOG_LEVEL_WARNING, "%s", (const char *) self->gaps->pdata[i]);
}

void
mount_durability_start (ClusterResource *resource, const char *root, const char *guard)
{
  g_auto (Storage) self = { resource, root, guard, dup_policy (resource) };

  start (&self);
}

void
mount_durability_extend (ClusterResource *resource, const char *path)
{
  g_autoptr (GPtrArray) table = mount_table_read (MOUNT_OWN_PROCESS);
  const MountEntry *cover = NULL;

  for (guint i = 0; i < table->len; i++)
    if (mount_path_is_within (path, ((MountEntry *) table->pdata[i])->target))
      cover = table->pdata[i];
  for (guint i = 0; cover != NULL && i < table->len; i++)
    {
      const MountEntry *entry = table->pdata[i];
      g_auto (Storage) self = { resource, entry->target };

      self.policy = entry->device == cover->device ? read_note (resource, entry->target, NOTE_POLICY) : NULL;
      if (self.policy != NULL)
        start (&self);
    }
}

MountDurability
mount_durability_review (ClusterResource *resource, const char *root, const char *guard, ClusterReview *review)
{
  g_auto (Storage) self = { resource, root, guard, dup_policy (resource) };
  g_autofree char *servers = NULL, *name = cluster_shell_quote (cluster_resource_get_name (resource));
  g_autofree char *note = root != NULL ? read_note (resource, root, NOTE_POLICY) : NULL;
  gboolean is_maintained = FALSE;

  g_variant_lookup (review->config, "Maintenance", "b", &is_maintained);
  if (root == NULL && !is_maintained)
    remove_cups_line (resource, NULL);
  if (root == NULL || is_maintained || !survey (&self, TRUE))
    return MOUNT_DURABILITY_UNKNOWN;
  /* Without the note, the start may still be mounting the log. */
  if (note != NULL)
    apply_log (&self, FALSE);
  else if (self.survey->log_directory != NULL)
    self.survey->is_incomplete = TRUE;
  apply_settings (&self);
  mount_survey_watch (review);
  g_ptr_array_extend (self.gaps, self.survey->turned_off, (GCopyFunc) (GCallback) g_strdup, NULL);
  for (guint i = 0; i < self.gaps->len; i++)
    cluster_review_add_warning (review, "%s", (const char *) self.gaps->pdata[i]);
  if (self.needs_sync)
    cluster_review_add_remedy (review,
                               g_variant_new_parsed ("{'action': <'properties'>, 'settings': <['SyncWrites=auto']>}"));
  servers = mount_survey_join_unsynced (self.survey);
  if (*servers != '\0' && g_str_equal (self.policy, "auto"))
    cluster_review_add_advice (review,
                               _ ("every write waits for the disk, so that a failover loses none of %s. If speed "
                                  "matters more, run: cluster resource set %s SyncWrites=no"),
                               servers, name);
  if (self.gaps->len > 0)
    return MOUNT_DURABILITY_LACKING;
  return self.survey->is_incomplete ? MOUNT_DURABILITY_UNKNOWN : MOUNT_DURABILITY_KEPT;
}

void
mount_durability_end (ClusterResource *resource, const char *root)
{
  g_autofree char *owner = read_note (resource, "", NOTE_CUPS);

  write_note (resource, root, NOTE_POLICY, NULL);
  remove_sync (resource, root);
  if (owner != NULL)
    remove_cups_line (resource, root);
}
