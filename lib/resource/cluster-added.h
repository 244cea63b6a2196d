/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What lib/mount adds to a node for durability, and reviews must recognize. Not installed. */

/* A line of cupsd.conf, which is not compared between nodes. */
#define CLUSTER_ADDED_CUPS_LINE "DirtyCleanInterval 0 # added by Cluster Server while this node has the spool\n"
/* Begins the name of the directory on the storage from which MariaDB's binary log is mounted. */
#define CLUSTER_ADDED_BINLOG "cluster-binlog"
