/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* What goes wrong in the simulation. */

#include "fake-world.h"

FakeNode *replica_faults_pick_node (void);
/* A fault that the database must survive without an operator. */
void replica_faults_strike (void);
/* All machines restart with the attributes @old, and @node is the first. */
void replica_faults_force_quorum (FakeNode *node, GHashTable *old);
/* Empties, restores or damages a copy, or forces quorum with the attributes @old. An operator may then be needed. */
void replica_faults_damage (GHashTable *old);
void replica_faults_take_backups (void);
/* Takes the primary away for good, and adds faults that leave a majority of replicas able to take over. */
void replica_faults_lose_primary (void);
/* A replica loses commits that few others have, and then the primary fails. */
void replica_faults_lose_confirmations (void);
/* The cluster gives the primary up while it runs, and machines are paused at any step of what follows. */
void replica_faults_depose (void);
void replica_faults_heal (void);
