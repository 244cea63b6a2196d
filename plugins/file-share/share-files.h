/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* In /run, so that a node that has rebooted never offers a share whose disk is mounted elsewhere. */
#define SHARE_FILES_DIRECTORY CLUSTER_RUN_DIR "-shares"
/* The file that smb.conf includes. It includes one file for each share. */
#define SHARE_FILES_INDEX SHARE_FILES_DIRECTORY "/smb.conf"

char *share_files_read (const char *resource_id);
gboolean share_files_write (const char *resource_id, const char *section, GError **error);

G_END_DECLS
