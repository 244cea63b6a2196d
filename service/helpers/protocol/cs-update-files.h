/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The files that cluster-setup and cluster-update share. Only root can open their directory, whose path is that of the
 * state directory with this suffix. */
#define CS_UPDATE_DIR_SUFFIX "-update"

#define CS_UPDATE_COMMAND "command" /* a shell script; deleted when it has run */
#define CS_UPDATE_OUTPUT "output"

/* A key file. cluster-setup writes Id and TimeoutMs. cluster-update adds Started, and at the end Failure (empty after a
 * success) and RebootReason (empty if no reboot is needed). */
#define CS_UPDATE_STATUS "status"
#define CS_UPDATE_GROUP "update"
