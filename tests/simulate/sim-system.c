/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <time.h>

#include "cs-copies.h"
#include "cs-lease-record.h"
#include "cs-machine.h"
#include "sim-machine.h"

/* What the service asks of its machine: clocks, timers, and records that last until the next boot. The linker sends the calls here. */

SIM_WRAPS (clock_gettime);
SIM_WRAPS (cs_copies_new);
SIM_WRAPS (cs_lease_record_load);
SIM_WRAPS (cs_lease_record_save);
SIM_WRAPS (cs_machine_dup_boot_id);
SIM_WRAPS (cs_machine_get_start);
SIM_WRAPS (g_get_monotonic_time);
SIM_WRAPS (g_get_real_time);
SIM_WRAPS (g_timeout_add_seconds);

typedef struct
{
  guint64 life;
  guint ms;
  GSourceFunc function;
  gpointer data;
} Timer;

SimMachine *sim_here;

int
__wrap_clock_gettime (clockid_t        clock,
                      struct timespec *time)
{
  if (sim_here == NULL)
    return __real_clock_gettime (clock, time);
  g_assert_cmpint (clock, ==, CLOCK_BOOTTIME);
  time->tv_sec = sim_here->team->now.steady_us / SIM_S;
  time->tv_nsec = sim_here->team->now.steady_us % SIM_S * 1000;
  return 0;
}

gint64
__wrap_g_get_monotonic_time (void)
{
  return sim_here != NULL ? sim_here->team->now.steady_us : __real_g_get_monotonic_time ();
}

gint64
__wrap_g_get_real_time (void)
{
  return sim_here != NULL ? sim_here->team->now.wall_us : __real_g_get_real_time ();
}

static void
timer_cb (Team     *team,
          TeamNode *host,
          gpointer  data)
{
  Timer *timer = data;

  if (timer->life == sim_here->node->life && timer->function (timer->data))
    team_later (team, timer->ms, host, timer_cb, g_memdup2 (timer, sizeof *timer), g_free);
}

/* It ends with the service, and has no id to be removed by. */
guint
__wrap_g_timeout_add_seconds (guint       seconds,
                              GSourceFunc function,
                              gpointer    data)
{
  Timer timer = { sim_here->node->life, seconds * 1000, function, data };

  team_later (sim_here->team, timer.ms, sim_here->host, timer_cb, g_memdup2 (&timer, sizeof timer), g_free);
  return 0;
}

char *
__wrap_cs_machine_dup_boot_id (void)
{
  return g_strdup_printf ("boot-%" G_GUINT64_FORMAT, sim_here->boot);
}

/* Not known, so that none is taken for a copy: this network brings words of a machine long after it has ended. */
gint64
__wrap_cs_machine_get_start (void)
{
  return -1;
}

CsCopies *
__wrap_cs_copies_new (const char *path)
{
  return __real_cs_copies_new (NULL);
}

gint64
__wrap_cs_lease_record_load (const char *run_dir)
{
  return sim_here->lease_us;
}

void
__wrap_cs_lease_record_save (const char *run_dir,
                             gint64      until_us,
                             gboolean    has_end)
{
  sim_here->lease_us = until_us;
}
