/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-sequence.h"
#include "team-problems.h"
#include "team-room.h"

/* How the simulated machines answer their tasks. The numbers are those of nodes. update_start() resets it. */
typedef struct
{
  guint fails;
  guint stays_off;
  guint lacks_mirror;
  guint has_nothing; /* to install */
  gboolean changes_nothing;
  gboolean is_slow;
  gboolean is_current;       /* no reboot is needed */
  gboolean watches_problems; /* after a reboot */
  const char *kept_back;
  const char *crashes; /* a resource that fails soon after every start */
  char log[200];
  guint n_moves;
} UpdateMachines;

extern UpdateMachines machines;
extern CsSequence *update; /* as update_run_until() last read it */

void update_begin (guint n_nodes);
void update_begin_until_command_on_n1 (void);
int update_start (const char *options);
void update_run_until (const char *action, const char *node);
void update_crash (const char *resource);
void update_expect_end (const char *state, const char *tasks, const char *paused);
void update_expect_home (void);
