/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <sys/file.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-resource-state.h"
#include "vm-record.h"

/* The last line of a stamp. */
#define STAMP_VERSION "2"
#define LOCK_TIMEOUT_US (30 * G_TIME_SPAN_SECOND)
#define LOCK_POLL_US (10 * G_TIME_SPAN_MILLISECOND)

/* Returns: (nullable): the lines of the stamp of @path, if it belongs to the saved lineage */
char **
vm_record_read_stamp_lines (VmRecord *self, const char *path)
{
  g_autofree char *stamp = g_strconcat (path, VM_STAMP_SUFFIX, NULL), *text = NULL;
  g_auto (GStrv) lines = NULL;

  if (!g_file_test (stamp, G_FILE_TEST_IS_REGULAR) || !g_file_get_contents (stamp, &text, NULL, NULL))
    return NULL;
  lines = g_strsplit (text, "\n", -1);
  if (g_strv_length (lines) < 4 || g_strcmp0 (lines[0], vm_record_get_text (self, "lineage")) != 0)
    return NULL;
  return g_steal_pointer (&lines);
}

/* Returns: the generation in the stamp of @path, or 0 if it has none or another node has saved that generation */
static guint64
read_stamp (VmRecord *self, const char *path)
{
  g_auto (GStrv) lines = vm_record_read_stamp_lines (self, path);
  guint64 generation;

  if (lines == NULL || !g_ascii_string_to_unsigned (lines[1], 10, 0, G_MAXINT64, &generation, NULL))
    return 0;
  return generation != self->generation || g_str_equal (lines[2], self->node) ? generation : 0;
}

/* Makes the taken items a new generation, if they have changed or are not the present one. That outdates all others. */
static gboolean
write_stamps (VmRecord *self, GError **error)
{
  guint64 generation = self->generation + 1;
  g_autofree char *text = NULL;

  for (guint i = 0; i < self->taken->len; i++)
    {
      guint64 stamped = read_stamp (self, self->taken->pdata[i]);

      self->is_changed |= stamped == 0 || stamped != self->generation;
      generation = MAX (generation, stamped);
    }
  if (!self->is_changed)
    return TRUE;
  vm_record_set (self, "generation", g_variant_new_uint64 (generation));
  text = g_strdup_printf ("%s\n%" G_GUINT64_FORMAT "\n%s\n" STAMP_VERSION "\n", self->lineage, generation,
                          cluster_resource_get_node_name (self->guest->resource));
  for (guint i = 0; i < self->taken->len; i++)
    {
      g_autofree char *stamp = g_strconcat (self->taken->pdata[i], VM_STAMP_SUFFIX, NULL);

      /* This also flushes the directory, in which swtpm replaces its file by renaming. */
      if (!g_file_set_contents_full (stamp, text, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE,
                                     0600, error))
        return FALSE;
    }
  return TRUE;
}

/* A file lock, because a guest can run in one monitor while another one syncs its definition. */
static int
take_lock (VmGuest *guest, GError **error)
{
  g_autofree char *path = vm_guest_build_path (guest, VM_RUN_DIRECTORY, ".lock");
  gint64 deadline = g_get_monotonic_time () + LOCK_TIMEOUT_US;
  int fd = open (path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);

  if (fd < 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s: %s", path, g_strerror (errno));
      return -1;
    }
  for (; g_get_monotonic_time () < deadline && !g_atomic_int_get (&guest->is_keeper_ending); g_usleep (LOCK_POLL_US))
    if (flock (fd, LOCK_EX | LOCK_NB) == 0)
      return fd;
  close (fd);
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _ ("libvirt does not respond"));
  return -1;
}

VmRecord *
vm_record_load (VmGuest *guest, GError **error)
{
  VmRecord self = { .guest = guest, .node = "", .lock = -1 };
  g_autoptr (GVariant) state = cluster_resource_load_state (guest->resource, &self.revision, &self.is_owner, error);
  gboolean matches = state != NULL && vm_guest_matches (guest, state);

  if (state == NULL)
    return NULL;
  self.saved = g_variant_ref_sink (matches ? state : g_variant_new ("a{sv}", NULL));
  self.is_for_another_guest = !matches && g_variant_lookup (state, "generation", "t", NULL);
  self.is_managed = g_variant_lookup (self.saved, "generation", "t", &self.generation);
  self.is_from_backup = self.is_managed && g_variant_lookup (self.saved, "from-backup", "b", NULL);
  g_variant_lookup (self.saved, "node", "&s", &self.node);
  if (!g_variant_lookup (self.saved, "lineage", "s", &self.lineage))
    self.lineage = g_uuid_string_random ();
  self.next = g_variant_dict_new (self.saved);
  self.taken = g_ptr_array_new_with_free_func (g_free);
  return g_memdup2 (&self, sizeof self);
}

/* Loads the record for a change. No other call on this node changes the guest until it is freed. */
VmRecord *
vm_record_lock (VmGuest *guest, GError **error)
{
  int lock = take_lock (guest, error);
  VmRecord *self = lock >= 0 ? vm_record_load (guest, error) : NULL;

  if (self != NULL)
    self->lock = lock;
  else if (lock >= 0)
    close (lock);
  return self;
}

void
vm_record_free (VmRecord *self)
{
  if (self->lock >= 0)
    close (self->lock);
  g_variant_unref (self->saved);
  g_variant_dict_unref (self->next);
  g_ptr_array_unref (self->taken);
  g_free (self->lineage);
  g_free (self);
}

/* Returns: (nullable): a saved entry */
const char *
vm_record_get_text (VmRecord *self, const char *key)
{
  const char *text = NULL;

  g_variant_lookup (self->saved, key, "&s", &text);
  return text;
}

gint64
vm_record_get_time (VmRecord *self, const char *key)
{
  gint64 time = 0;

  g_variant_lookup (self->saved, key, "x", &time);
  return time;
}

/* Returns: whether a saved entry is the name of this node */
gboolean
vm_record_is_here (VmRecord *self, const char *key)
{
  return g_strcmp0 (vm_record_get_text (self, key), cluster_resource_get_node_name (self->guest->resource)) == 0;
}

/* libvirt stores the definition itself. Its stamp is named after this path. */
char *
vm_record_build_definition_path (VmRecord *self)
{
  return vm_guest_build_path (self->guest, VM_STATE_DIRECTORY, ".xml");
}

/* Returns: whether the stamp of @path proves that it is at least as new as the saved state */
gboolean
vm_record_is_current (VmRecord *self, const char *path)
{
  return self->generation > 0 && read_stamp (self, path) >= self->generation;
}

void
vm_record_remove_stamp (VmRecord *self, const char *path)
{
  g_autofree char *stamp = g_strconcat (path, VM_STAMP_SUFFIX, NULL);
  g_auto (GStrv) lines = vm_record_read_stamp_lines (self, path);

  if (lines != NULL)
    g_unlink (stamp);
}

/* @value may be floating, or NULL to remove the entry. Returns: whether that is a change */
gboolean
vm_record_set (VmRecord *self, const char *key, GVariant *value)
{
  g_autoptr (GVariant) before = g_variant_dict_lookup_value (self->next, key, NULL);
  gboolean differs = before == NULL || value == NULL ? before != value : !g_variant_equal (before, value);

  if (value != NULL)
    g_variant_dict_insert_value (self->next, key, value);
  else
    g_variant_dict_remove (self->next, key);
  self->is_changed |= differs;
  return differs;
}

/* Does nothing if @text is NULL. */
void
vm_record_set_text (VmRecord *self, const char *key, const char *text)
{
  if (text != NULL)
    vm_record_set (self, key, g_variant_new_string (text));
}

/* Returns: the VM_TROUBLES_TYPE of the next commit */
GVariant *
vm_record_dup_troubles (VmRecord *self)
{
  const GVariantType *type = G_VARIANT_TYPE (VM_TROUBLES_TYPE);
  GVariant *troubles = g_variant_dict_lookup_value (self->next, "troubles", type);

  return troubles != NULL ? troubles : g_variant_ref_sink (g_variant_new (VM_TROUBLES_TYPE, NULL));
}

/* @trouble is floating, or NULL if @node has none. Returns: whether that is a change */
gboolean
vm_record_set_trouble (VmRecord *self, const char *node, GVariant *trouble)
{
  g_autoptr (GVariant) troubles = vm_record_dup_troubles (self), own = g_variant_lookup_value (troubles, node, NULL);
  g_autoptr (GVariant) given = trouble != NULL ? g_variant_ref_sink (trouble) : NULL;
  GVariantBuilder next;
  GVariantIter iter;
  const char *name;
  GVariant *value;

  if (own == NULL || given == NULL ? own == given : g_variant_equal (own, given))
    return FALSE;
  g_variant_builder_init (&next, G_VARIANT_TYPE (VM_TROUBLES_TYPE));
  g_variant_iter_init (&iter, troubles);
  while (g_variant_iter_loop (&iter, "{&s*}", &name, &value))
    if (!g_str_equal (name, node))
      g_variant_builder_add (&next, "{s*}", name, value);
  if (given != NULL)
    g_variant_builder_add (&next, "{s*}", node, given);
  return vm_record_set (self, "troubles", g_variant_builder_end (&next));
}

/* After the next commit, the stamps and receipts of other nodes prove nothing. */
void
vm_record_begin_lineage (VmRecord *self)
{
  g_free (self->lineage);
  self->lineage = g_uuid_string_random ();
}

/* For a commit that does not read the definition: this node stays its holder. */
void
vm_record_keep_holding (VmRecord *self)
{
  g_autofree char *path = vm_record_build_definition_path (self);

  if (vm_record_is_current (self, path))
    g_ptr_array_add (self->taken, g_steal_pointer (&path));
}

void
vm_record_clear (VmRecord *self)
{
  g_variant_dict_unref (self->next);
  self->next = g_variant_dict_new (NULL);
  self->is_changed = TRUE;
}

/* Saves the changes, if there are any. If local items were taken, this node becomes the holder. Call it only once. */
gboolean
vm_record_commit (VmRecord *self, GError **error)
{
  ClusterResource *resource = self->guest->resource;
  g_autoptr (GVariant) state = NULL;

  if (self->taken->len > 0)
    {
      if (vm_record_set (self, "node", g_variant_new_string (cluster_resource_get_node_name (resource))))
        vm_record_set_text (self, "former", self->node);
      vm_record_set_text (self, "lineage", self->lineage);
      /* The stamps come first, so that they hold if the save succeeds without an answer. */
      if (self->is_managed && !write_stamps (self, error))
        return FALSE;
    }
  if (!self->is_changed)
    return TRUE;
  state = g_variant_ref_sink (g_variant_dict_end (self->next));
  g_variant_dict_unref (self->next);
  self->next = g_variant_dict_new (state);
  return cluster_resource_save_state (resource, state, self->revision, error);
}

/* After a commit without changes: fails with CLUSTER_ERROR_CONFLICT if another node has saved something that this node
 * has not applied yet. Other errors do not count, so that a full database does not prevent a restart. */
gboolean
vm_record_confirm (VmRecord *self, GError **error)
{
  g_autoptr (GError) problem = NULL;

  if (self->is_changed || cluster_resource_save_state (self->guest->resource, self->saved, self->revision, &problem)
      || !g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT))
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}
