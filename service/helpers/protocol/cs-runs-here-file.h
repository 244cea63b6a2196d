/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/*
 * A file in the run directory, which clusterd writes and cluster-runs-here reads. It stays while clusterd restarts.
 *
 * The first line is 0 if the answers end with the lease. After the lease, it is the ID of the clusterd process that has
 * let the resources run on. Each further line is a kind, a blank, a name, a tab, and 1 or 0.
 */
#define CS_RUNS_HERE_FILE "runs-here"
#define CS_RUNS_HERE_GROUP "group"       /* by its name, in the composed Unicode form */
#define CS_RUNS_HERE_RESOURCE "resource" /* by its ID; only listed while it runs here */
