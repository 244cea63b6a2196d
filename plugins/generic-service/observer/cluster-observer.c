/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>

#include "service-observer-files.h"
#include "service-observer.h"

/* See cluster-observer(8). It is a process of its own because resource monitors come and go, and must not share its
 * fate. */

#define IDLE_TURNS_MAX 60

typedef struct
{
  GMainLoop *loop;
  ServiceObserver *observer;
  guint idle_turns;
} Program;

/* After an upgrade, the next review starts the new program. */
static gboolean
is_replaced (void)
{
  g_autofree char *path = g_file_read_link ("/proc/self/exe", NULL);

  return path != NULL && g_str_has_suffix (path, " (deleted)");
}

static gboolean
turn_cb (gpointer user_data)
{
  Program *self = user_data;

  self->idle_turns = service_observer_turn (self->observer) ? 0 : self->idle_turns + 1;
  if (self->idle_turns > IDLE_TURNS_MAX || is_replaced ())
    g_main_loop_quit (self->loop);
  return G_SOURCE_CONTINUE;
}

int
main (void)
{
  g_autoptr (GMainLoop) loop = g_main_loop_new (NULL, FALSE);
  g_autoptr (ServiceObserver) observer = service_observer_new (SERVICE_OBSERVER_FOLDER);
  Program self = { loop, observer, 0 };

  service_observer_turn (observer);
  g_timeout_add_seconds (1, turn_cb, &self);
  g_main_loop_run (loop);
  return EXIT_SUCCESS;
}
