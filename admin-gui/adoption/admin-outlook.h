/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* What a change would do, as lines of plain text. */
typedef struct
{
  GPtrArray *refusals;
  GPtrArray *steps;
  GPtrArray *warnings;
} AdminOutlook;

AdminOutlook *admin_outlook_new (void);
void admin_outlook_free (AdminOutlook *self);
char *admin_outlook_join (GPtrArray *lines);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (AdminOutlook, admin_outlook_free)

G_END_DECLS
