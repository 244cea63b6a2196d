/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-instance.h"

G_BEGIN_DECLS

/* Two machines with DRBD, and the cluster's majority. The module's code runs in one thread. Each call to a fake is a
 * moment at which its machine may pause while the rest of the world goes on, or lose power. */

#define MIB ((guint64) 1 << 20)

typedef struct
{
  gboolean exists, has_metadata, is_imported, is_broken;
  guint64 size;
  VolumeDiskState state;
  guint64 uuid, base; /* base: the generation that the peer has, or 0 */
  guint64 capacity;
  gboolean has_crashed;
  gboolean has_holes; /* it has lost blocks that a resynchronization counts as done */
  guint writes;       /* how many acknowledged writes it has, without a gap */
} Disk;

/* A machine is its own resource handle. */
typedef struct _ClusterResource
{
  const char *name;
  VolumeInstance *instance; /* NULL while the resource is stopped */
  GHashTable *notes, *degradations;
  Disk disk;
  VolumeState drbd;
  gboolean is_mounted, has_users, has_frozen_write;
  gboolean is_off, is_isolated;
  gboolean is_busy; /* inside the module */
  gboolean has_score, has_failed, is_promoted;
  char *late_expected, *late_value; /* a change that has timed out */
} Machine;

typedef struct
{
  Machine machines[2];
  Machine *caller; /* whose module runs now */
  GRand *random;
  gint64 now;
  char *record;
  guint64 size, last_uuid;
  gboolean is_wired, is_cable_cut;
  gboolean is_stormy, has_lost_disk, has_torn_resync, is_overruled, is_verbose;
  guint writes;
  const char *violation;
} World;

extern World world;

#define PEER(machine) (&world.machines[(machine) == &world.machines[0]])

void world_begin (guint seed);
void world_end (void);
gboolean world_chance (guint percent);
void world_require (gboolean condition, const char *violation);
/* Returns whether the machine still has power. */
gboolean world_pause (Machine *machine, const char *call, GError **error);
void world_step (void);
/* Lets some minutes pass without new faults. */
void world_settle (void);
void world_cut_power (Machine *machine);
void world_stop (Machine *machine, gboolean is_graceful);
gboolean world_control (Machine *machine, const char *verb, const char *node);

/* fake-drbd.c */
void fake_drbd_step (Machine *machine);
void fake_drbd_write (Machine *machine);
void fake_drbd_fail_disk (Machine *machine);
void fake_drbd_vanish (Machine *machine);

/* fake-majority.c */
void fake_majority_deliver (Machine *machine);

G_END_DECLS
