/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* One fanotify group, which only listens and keeps to a budget of processor time. */
typedef struct _ServiceQueue ServiceQueue;

typedef struct
{
  gpointer (*find) (int pid, gpointer user_data); /* returns NULL unless the process is observed */
  void (*note) (gpointer found, const char *path, gboolean is_write, gpointer user_data);
  gboolean (*is_common) (const char *path, gpointer user_data); /* opening it would mean nothing for any unit */
  gpointer user_data;
} ServiceQueueListener;

ServiceQueue *service_queue_new (gboolean is_write, gboolean has_handles, const ServiceQueueListener *listener);
void service_queue_free (ServiceQueue *self);
gboolean service_queue_add_mount (ServiceQueue *self, const char *path);
void service_queue_remove_mounts (ServiceQueue *self);
void service_queue_forget (ServiceQueue *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ServiceQueue, service_queue_free)

G_END_DECLS
