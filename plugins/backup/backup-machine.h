/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* What a backup needs to know about this machine. The dictionaries are floating. */

/* Returns an a{ss} with the version of each of @packages that is installed. */
GVariant *backup_machine_list_packages (const char *const *packages);
/* Returns an a{su} of the local accounts, with the keys user:NAME and group:NAME. */
GVariant *backup_machine_list_accounts (void);
/* Returns the absolute paths of the programs and scripts in the commands of @unit. */
GStrv backup_machine_list_programs (const char *unit);
gboolean backup_machine_has_program (const char *name);
/* Sets @next to the first time after @after at which the calendar event @schedule elapses, or to BACKUP_NEVER. */
gboolean backup_machine_find_next (const char *schedule, gint64 after, gint64 *next, GError **error);
