/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The files that cluster-setup and cluster-update share. Only root can open their directory, whose path is that of the
 * state directory with this suffix. */
#define CS_UPDATE_DIR_SUFFIX "-update"

#define CS_UPDATE_COMMAND "command" /* a shell script; deleted when it has run */
#define CS_UPDATE_OUTPUT "output"
/* The script for apt leaves these two beside itself. */
#define CS_UPDATE_CURRENT "current"     /* exists if a download has found nothing to install */
#define CS_UPDATE_KEPT_BACK "kept-back" /* names of packages */

/* A key file. cluster-setup writes Id, TimeoutMs, and for apt Stage (download, install, or empty for both).
 * cluster-update adds Started, and at the end Failure (empty after a success), RebootReason (empty if no reboot is
 * needed), Unchanged, and for apt KeptBack. */
#define CS_UPDATE_STATUS "status"
#define CS_UPDATE_GROUP "update"
