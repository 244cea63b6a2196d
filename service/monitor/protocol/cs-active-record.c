/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-guard.h"
#include "cs-active-record.h"
#include "cs-monitor-wire.h"

/* Lines of one length, each an id or blank: a change is one write within one page, which no death cuts in two. */

#define RECORD_FILE "active"
#define STARTED_DIRECTORY "started"
#define LINE_SIZE 32

struct _CsActiveRecord
{
  char *path;
  char *started_dir;
  char *permits_dir;
  int fd;
  GHashTable *lines;   /* id → number of its line */
  GHashTable *orphans; /* set of ids of which no living monitor is known to have all */
  GQueue blanks;       /* numbers of the other lines */
};

static GPtrArray *
read_lines (const char *run_dir)
{
  g_autofree char *path = g_build_filename (run_dir, RECORD_FILE, NULL);
  g_autofree char *text = NULL;
  GPtrArray *lines = g_ptr_array_new_with_free_func (g_free);
  gsize size = 0;

  if (g_file_get_contents (path, &text, &size, NULL))
    for (gsize at = 0; at + LINE_SIZE <= size; at += LINE_SIZE)
      g_ptr_array_add (lines, g_strchomp (g_strndup (text + at, LINE_SIZE)));
  return lines;
}

static GError *
new_error (const char *path)
{
  const char *why = g_strerror (errno);

  return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                      _("cannot write '%s': %s; if the resource monitor crashes, its resources may not be found afterward. Check the owner and free space of the runtime "
                        "directory"),
                      path, why);
}

static void
write_line (CsActiveRecord *self,
            gpointer        number,
            const char     *text)
{
  g_autoptr(GError) error = NULL;
  char line[LINE_SIZE + 1];

  g_snprintf (line, sizeof line, "%-*s\n", LINE_SIZE - 1, text);
  if (pwrite (self->fd, line, LINE_SIZE, (off_t) GPOINTER_TO_UINT (number) * LINE_SIZE) == LINE_SIZE)
    return;
  error = new_error (self->path);
  g_warning ("%s", error->message);
}

/* Lets the resource's units pass their start guards. */
static void
write_permit (CsActiveRecord *self,
              const char     *resource_id)
{
  g_autofree char *path = g_build_filename (self->permits_dir, resource_id, NULL);
  g_autoptr(GError) error = NULL;

  if (!g_file_set_contents_full (path, "", 0, G_FILE_SET_CONTENTS_NONE, 0644, &error))
    g_warning ("%s", error->message);
}

/**
 * cs_active_record_list:
 * @run_dir: directory of sockets and records
 *
 * Returns: (transfer full): ids of the resources that the file names
 */
GStrv
cs_active_record_list (const char *run_dir)
{
  g_autoptr(GPtrArray) lines = read_lines (run_dir);
  g_autoptr(GStrvBuilder) ids = g_strv_builder_new ();

  for (guint i = 0; i < lines->len; i++)
    if (cs_resource_id_is_valid (lines->pdata[i]))
      g_strv_builder_add (ids, lines->pdata[i]);
  return g_strv_builder_end (ids);
}

/**
 * cs_active_record_open:
 * @run_dir: directory of sockets and records
 * @error: %CLUSTER_ERROR_FAILED: the file cannot be written
 *
 * Returns: (transfer full) (nullable): the record, as a predecessor left it
 */
CsActiveRecord *
cs_active_record_open (const char  *run_dir,
                       GError     **error)
{
  g_autoptr(CsActiveRecord) self = g_new0 (CsActiveRecord, 1);
  g_autoptr(GPtrArray) lines = read_lines (run_dir);

  self->path = g_build_filename (run_dir, RECORD_FILE, NULL);
  self->started_dir = g_build_filename (run_dir, STARTED_DIRECTORY, NULL);
  self->permits_dir = g_build_filename (run_dir, CLUSTER_GUARD_PERMITS, NULL);
  self->lines = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->orphans = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->fd = open (self->path, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0644);
  /* Whatever the umask: monitors read it, and are other users. */
  if (self->fd < 0 || fchmod (self->fd, 0644) < 0 || g_mkdir_with_parents (self->permits_dir, 0755) < 0 || chmod (self->permits_dir, 0755) < 0)
    {
      g_propagate_error (error, new_error (self->path));
      return NULL;
    }
  for (guint i = 0; i < lines->len; i++)
    if (cs_resource_id_is_valid (lines->pdata[i]) && !g_hash_table_contains (self->lines, lines->pdata[i]))
      {
        g_hash_table_insert (self->lines, g_strdup (lines->pdata[i]), GUINT_TO_POINTER (i));
        cs_active_record_orphan (self, lines->pdata[i]);
        write_permit (self, lines->pdata[i]);
      }
    else
      g_queue_push_tail (&self->blanks, GUINT_TO_POINTER (i));
  return g_steal_pointer (&self);
}

/**
 * cs_active_record_free:
 * @self: (transfer full): a record
 *
 * Frees @self; the file stays.
 */
void
cs_active_record_free (CsActiveRecord *self)
{
  if (self->fd >= 0)
    close (self->fd);
  g_queue_clear (&self->blanks);
  g_hash_table_unref (self->lines);
  g_hash_table_unref (self->orphans);
  g_free (self->path);
  g_free (self->started_dir);
  g_free (self->permits_dir);
  g_free (self);
}

/**
 * cs_active_record_add:
 * @self: a record
 * @resource_id: a resource of which something may be here from now on
 *
 * Does not wait for a disk: the directory is in memory.
 */
void
cs_active_record_add (CsActiveRecord *self,
                      const char     *resource_id)
{
  gpointer number;

  if (g_hash_table_contains (self->lines, resource_id))
    return;
  number = g_queue_is_empty (&self->blanks) ? GUINT_TO_POINTER (g_hash_table_size (self->lines)) : g_queue_pop_head (&self->blanks);
  g_hash_table_insert (self->lines, g_strdup (resource_id), number);
  write_line (self, number, resource_id);
  write_permit (self, resource_id);
}

/**
 * cs_active_record_orphan:
 * @self: a record
 * @resource_id: a resource whose monitor died under it
 *
 * It stays in the record until it is adopted: a start that fails before the module is called has ended nothing.
 */
void
cs_active_record_orphan (CsActiveRecord *self,
                         const char     *resource_id)
{
  g_hash_table_add (self->orphans, g_strdup (resource_id));
}

/**
 * cs_active_record_is_orphan:
 * @self: a record
 * @resource_id: a resource
 *
 * Returns: whether a monitor that is gone may have left something of it
 */
gboolean
cs_active_record_is_orphan (CsActiveRecord *self,
                            const char     *resource_id)
{
  return g_hash_table_contains (self->orphans, resource_id);
}

/**
 * cs_active_record_adopt:
 * @self: a record
 * @resource_id: a resource that its module has brought online or ended
 *
 * From now on it can be removed.
 */
void
cs_active_record_adopt (CsActiveRecord *self,
                        const char     *resource_id)
{
  g_hash_table_remove (self->orphans, resource_id);
}

/**
 * cs_active_record_remove:
 * @self: a record
 * @resource_id: a resource of which its monitor has nothing any more; an orphan stays
 *
 * Does not wait for a disk.
 */
void
cs_active_record_remove (CsActiveRecord *self,
                         const char     *resource_id)
{
  g_autofree char *started = g_build_filename (self->started_dir, resource_id, NULL);
  g_autofree char *permit = g_build_filename (self->permits_dir, resource_id, NULL);
  gpointer number;

  if (g_hash_table_contains (self->orphans, resource_id) || !g_hash_table_lookup_extended (self->lines, resource_id, NULL, &number))
    return;
  g_hash_table_remove (self->lines, resource_id);
  g_queue_push_tail (&self->blanks, number);
  unlink (permit);
  write_line (self, number, "");
  unlink (started);
}

/* The file exists already if a service died before it had added the resource. */
static gboolean
write_started (const char *path,
               GVariant   *properties)
{
  gsize size = g_variant_get_size (properties);
  int fd = open (path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
  gboolean is_written;

  if (fd < 0)
    return FALSE;
  errno = ENOSPC; /* a short write sets none */
  is_written = write (fd, g_variant_get_data (properties), size) == (gssize) size;
  close (fd);
  return is_written;
}

/**
 * cs_active_record_note_start:
 * @self: a record
 * @resource_id: a resource that is about to be added; one that is there keeps what was noted
 * @properties: `a{sv}`: its private properties, also the secret ones: no other user can read them
 *
 * Does not wait for a disk.
 */
void
cs_active_record_note_start (CsActiveRecord *self,
                             const char     *resource_id,
                             GVariant       *properties)
{
  g_autofree char *path = g_build_filename (self->started_dir, resource_id, NULL);
  g_autoptr(GError) error = NULL;

  if (g_hash_table_contains (self->lines, resource_id))
    return;
  if (write_started (path, properties) || (errno == ENOENT && mkdir (self->started_dir, 0700) == 0 && write_started (path, properties)))
    return;
  error = new_error (path);
  g_warning ("%s", error->message);
  unlink (path);
}

/**
 * cs_active_record_dup_started:
 * @self: a record
 * @resource_id: a resource
 * @fallback: `a{sv}`: for an orphan of which nothing was noted
 *
 * Returns: (transfer full) (nullable): the private properties that an orphan was started with; %NULL: it is none
 */
GVariant *
cs_active_record_dup_started (CsActiveRecord *self,
                              const char     *resource_id,
                              GVariant       *fallback)
{
  return g_hash_table_contains (self->orphans, resource_id) ? cs_active_record_read_started (self, resource_id, fallback) : NULL;
}

/* Returns: (transfer full): the private properties that an active resource was started with, or @fallback if none were noted */
GVariant *
cs_active_record_read_started (CsActiveRecord *self,
                               const char     *resource_id,
                               GVariant       *fallback)
{
  g_autofree char *path = g_build_filename (self->started_dir, resource_id, NULL);
  char *data;
  gsize size;

  if (!g_file_get_contents (path, &data, &size, NULL))
    return g_variant_ref (fallback);
  return g_variant_ref_sink (g_variant_new_from_data (G_VARIANT_TYPE_VARDICT, data, size, FALSE, g_free, data));
}
