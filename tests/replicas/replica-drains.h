/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Drains the replicas of a healthy database one by one, while one of them lags at first. Commits must not stall. */
void replica_drains_run (void);
