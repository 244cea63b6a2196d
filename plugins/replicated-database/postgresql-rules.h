/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The syntax of pg_hba.conf. Only a running server can test the file itself. */

#include <glib.h>

/* Checks an entry of the property AccessRules. A rule that passes does not prevent a start. */
gboolean postgresql_rules_check (const char *rule, GError **error);
/* Finds the first error in the fields before the options. Adds the number of rules and includes to @count. */
gboolean postgresql_rules_check_file (const char *path, const char *text, guint *count, GError **error);
/* Whether one of the site's own rules in @text admits clients at an address other than loopback. */
gboolean postgresql_rules_admit_network (const char *text);
