/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Pacemaker's exit codes. */
enum
{
  COMPAT_OK = 0,
  COMPAT_ERROR = 1,
  COMPAT_UNIMPLEMENTED = 3,
  COMPAT_USAGE = 64,
  COMPAT_NOT_CONNECTED = 102,
  COMPAT_NO_SUCH = 105,
};

/* Each takes its command line and returns its exit code. */
int compat_attrd_updater (int argc, char **argv);
int compat_crm_attribute (int argc, char **argv);
int compat_crm_master (int argc, char **argv);
int compat_cibadmin (int argc, char **argv);
int compat_crm_mon (int argc, char **argv);
int compat_crm_node (int argc, char **argv);
int compat_crm_resource (int argc, char **argv);

G_END_DECLS
