/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The last update command of a simulated machine. Nothing is run: `false` fails, and every other command succeeds. */
typedef struct
{
  gint64 started_us; /* 0: there was none */
  gboolean fails;
} CsDemoCommand;

GVariant *cs_demo_command_answer (CsDemoCommand *self, const char *operation, GVariant *fields);

G_END_DECLS
