/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* Estimates which files a shell text works on. Nothing here does I/O. */
typedef struct
{
  GPtrArray *named; /* absolute paths, also of those that the text names relative to a directory */
  GPtrArray *read;  /* borrows the ones that are no program, working directory or destination */
} ServiceCronOperands;

void service_cron_operands_init (ServiceCronOperands *self, const char *text);
void service_cron_operands_clear (ServiceCronOperands *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ServiceCronOperands, service_cron_operands_clear)
