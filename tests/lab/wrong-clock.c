/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>
#include <sys/time.h>
#include <time.h>

/*
 * Preloaded, it makes the time of day wrong by WRONG_CLOCK_S seconds for GLib: the machines of a lab share one clock. libfaketime would
 * also move timers that are set on a steady clock, which no wrong clock does.
 */

__attribute__ ((visibility ("default"))) int
gettimeofday (struct timeval *restrict value,
              void *restrict           zone)
{
  const char *seconds = getenv ("WRONG_CLOCK_S");
  struct timespec now;

  if (clock_gettime (CLOCK_REALTIME, &now) < 0)
    return -1;
  value->tv_sec = now.tv_sec + (seconds != NULL ? strtol (seconds, NULL, 10) : 0);
  value->tv_usec = now.tv_nsec / 1000;
  return 0;
}
