/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gstdio.h>
#include <sys/file.h>
#include <unistd.h>

#include "service-cron-disk.h"
#include "service-cron-store.h"

#define LOCK_POLL_US (20 * G_TIME_SPAN_MILLISECOND)
#define LOCK_WAIT_US (20 * G_TIME_SPAN_SECOND)

/* Keeps other threads and processes away from the store and the cron files. Returns a descriptor to close, or -1. */
int
service_cron_store_lock (GError **error)
{
  gint64 deadline = g_get_monotonic_time () + LOCK_WAIT_US;
  int fd;

  g_mkdir_with_parents (SERVICE_CRON_STORE, 0700);
  fd = g_open (SERVICE_CRON_STORE, O_RDONLY | O_DIRECTORY | O_CLOEXEC, 0);
  while (fd >= 0 && flock (fd, LOCK_EX | LOCK_NB) != 0)
    {
      if (errno != EWOULDBLOCK || g_get_monotonic_time () > deadline)
        {
          service_cron_disk_fail (SERVICE_CRON_STORE, error);
          close (fd);
          return -1;
        }
      g_usleep (LOCK_POLL_US);
    }
  if (fd < 0)
    service_cron_disk_fail (SERVICE_CRON_STORE, error);
  return fd;
}

/* Returns the IDs of the resources. */
char **
service_cron_store_list (void)
{
  g_autoptr (GDir) directory = g_dir_open (SERVICE_CRON_STORE, 0, NULL);
  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();
  const char *name;

  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    if (strchr (name, '.') == NULL)
      g_strv_builder_add (ids, name);
  return g_strv_builder_end (ids);
}

/* The result is empty if there are no notes. Its strings may be borrowed. */
GVariant *
service_cron_store_read (const char *resource)
{
  g_autofree char *path = g_build_filename (SERVICE_CRON_STORE, resource, NULL);
  char *data = NULL;
  gsize size = 0;

  g_file_get_contents (path, &data, &size, NULL);
  return g_variant_ref_sink (g_variant_new_from_data (G_VARIANT_TYPE_VARDICT, data, size, FALSE, g_free, data));
}

/* Takes a floating @notes. A review watches the file, so it is only written after a change. */
gboolean
service_cron_store_write (const char *resource, GVariant *notes, GError **error)
{
  g_autofree char *path = g_build_filename (SERVICE_CRON_STORE, resource, NULL);
  g_autoptr (GVariant) owned = g_variant_ref_sink (notes), old = service_cron_store_read (resource);

  return g_variant_equal (old, owned)
         || g_file_set_contents_full (path, g_variant_get_data (owned), (gssize) g_variant_get_size (owned),
                                      G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600, error);
}

void
service_cron_store_remove (const char *resource)
{
  g_autofree char *path = g_build_filename (SERVICE_CRON_STORE, resource, NULL);

  g_unlink (path);
}
