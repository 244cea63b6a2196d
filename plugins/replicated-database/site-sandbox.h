/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Sorts the settings of the distribution's service into those that a server keeps under the cluster, and the rest.
 * Everything is kept unless it is listed here, so the settings of a later systemd are kept too. */

#include <glib.h>

typedef struct
{
  GString *kept;    /* lines for a [Service] section */
  GString *refused; /* the assignments with which replication cannot work, separated by commas */
  GString *dropped; /* the names of the commands that the site has added, likewise */
} SiteSandbox;

/* @files are the paths of the unit and its drop-ins, in systemd's order. */
SiteSandbox *site_sandbox_read (const char *const *files, const char *user);
void site_sandbox_free (SiteSandbox *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (SiteSandbox, site_sandbox_free)
