/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Under sudo, the SSH keys, known hosts and agent are usually those of the user who called it, and not root's. */

#include <glib.h>

/* Whether that user should log in to @host first. That needs the form USER@HOST, with a user other than root. */
gboolean cluster_ssh_caller_applies (const char *host);
/* Returns @argv as a command that runs with that user's rights, home directory and agent. */
char **cluster_ssh_caller_wrap (const char *const *argv);
