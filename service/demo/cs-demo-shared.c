/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <sys/file.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cs-demo-shared.h"

#define LOOK_US (50 * G_TIME_SPAN_MILLISECOND)
#define AWAIT_US (90 * G_TIME_SPAN_SECOND)

struct _CsDemoShared
{
  int lock;            /* held for as long as the demo runs, and gone with its process */
  char *address_path;
  gboolean is_first;
};

/**
 * cs_demo_shared_new:
 * @error: the folder cannot be used
 *
 * Returns: (transfer full) (nullable): the shared demo, which runs, or is this process from now on
 */
CsDemoShared *
cs_demo_shared_new (GError **error)
{
  g_autofree char *folder = g_build_filename (g_get_user_runtime_dir (), "cluster-demo", NULL), *lock_path = g_build_filename (folder, "lock", NULL);
  CsDemoShared *self;
  GStatBuf info;
  int lock;

  if (g_stat (g_get_user_runtime_dir (), &info) == 0 && info.st_uid != geteuid ())
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("%s belongs to another user. Start a login shell with “su -”, or unset XDG_RUNTIME_DIR"),
                   g_get_user_runtime_dir ());
      return NULL;
    }
  lock = g_mkdir_with_parents (folder, 0700) == 0 ? g_open (lock_path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600) : -1;
  if (lock < 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("Cannot use %s: %s"), folder, g_strerror (errno));
      return NULL;
    }
  self = g_new0 (CsDemoShared, 1);
  self->lock = lock;
  self->address_path = g_build_filename (folder, "address", NULL);
  self->is_first = flock (lock, LOCK_EX | LOCK_NB) == 0;
  if (self->is_first)
    g_unlink (self->address_path); /* of one that was killed */
  return self;
}

/**
 * cs_demo_shared_free:
 * @self: (transfer full): the shared demo
 *
 * When it is this process, there is none from then on.
 */
void
cs_demo_shared_free (CsDemoShared *self)
{
  if (self->is_first)
    g_unlink (self->address_path);
  close (self->lock);
  g_free (self->address_path);
  g_free (self);
}

/**
 * cs_demo_shared_is_first:
 * @self: the shared demo
 *
 * Returns: whether this process is to be it
 */
gboolean
cs_demo_shared_is_first (CsDemoShared *self)
{
  return self->is_first;
}

/**
 * cs_demo_shared_await:
 * @self: the shared demo, which is another process
 * @error: it does not get ready, or ended meanwhile
 *
 * Waits until that is ready.
 *
 * Returns: (transfer full) (nullable): the address of its bus
 */
char *
cs_demo_shared_await (CsDemoShared  *self,
                      GError       **error)
{
  gint64 limit_us = g_get_monotonic_time () + AWAIT_US;
  char *address = NULL;

  while (!g_file_get_contents (self->address_path, &address, NULL, NULL))
    {
      if (g_get_monotonic_time () > limit_us || flock (self->lock, LOCK_EX | LOCK_NB) == 0)
        {
          g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT, _("The demo that another program started is not ready yet. Try again"));
          return NULL;
        }
      g_usleep (LOOK_US);
    }
  return g_strchomp (address);
}

/**
 * cs_demo_shared_set_address:
 * @self: the shared demo, which is this process
 * @address: of its bus
 * @error: it cannot be written
 *
 * Returns: whether others find it now
 */
gboolean
cs_demo_shared_set_address (CsDemoShared  *self,
                            const char    *address,
                            GError       **error)
{
  return g_file_set_contents_full (self->address_path, address, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0600, error);
}
