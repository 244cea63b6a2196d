/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <check.h>
#include <glib.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define EXPECT_ABORT_SEEN 42

/* Exits before GLib aborts, so that there is no core dump. */
static inline void
expect_abort_log_cb (const char *domain, GLogLevelFlags level, const char *message, gpointer expected)
{
  if ((level & G_LOG_LEVEL_ERROR) && strstr (message, expected) != NULL)
    _exit (EXPECT_ABORT_SEEN);
  g_log_default_handler (domain, level, message, NULL);
}

/* Runs @action in a child process. It must end with a fatal message that contains @expected in a test build, and
 * return in any other build. */
static inline void
expect_abort (void (*action) (void), const char *expected)
{
  int status = 0;
  pid_t child = fork ();

  if (child == 0)
    {
      g_log_set_default_handler (expect_abort_log_cb, (gpointer) expected);
      action ();
      _exit (EXIT_SUCCESS);
    }
  ck_assert_int_gt (waitpid (child, &status, 0), 0);
  ck_assert_msg (WIFEXITED (status) && WEXITSTATUS (status) == (CLUSTER_TEST_BUILD ? EXPECT_ABORT_SEEN : EXIT_SUCCESS),
                 "wait status %#x for: %s", (guint) status, expected);
}
