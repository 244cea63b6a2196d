/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What clusterd and the module that writes the start guards of units agree on. Not installed. */

#define CLUSTER_GUARD_VERB "guard"
/* It exists while this node has guards. */
#define CLUSTER_GUARD_DIRECTORY CLUSTER_SYSCONF_DIR "/guards"
/* It has a folder for each type that has locked directories on this node. Such a type gets the verb too, with the
 * `Directories` of all volumes that the node may hold. */
#define CLUSTER_GUARD_LOCKS CLUSTER_STATE_DIR "-locks"

/* A folder of the runtime directory. The file ID exists in it from the order to start that resource or part until it
 * has stopped. */
#define CLUSTER_GUARD_PERMITS "permits"
/* An administrator creates this file there to lift all guards of the node. */
#define CLUSTER_GUARD_ALL "all"
/* Suffixes for the ID of a defined resource. The first file lifts its guard, except while the second one exists. */
#define CLUSTER_GUARD_OPEN ".open"
#define CLUSTER_GUARD_UNLESS ".unless"
