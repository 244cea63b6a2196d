/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "volume-tool.h"
#include "volume-world.h"

/* The behavior of Linux 6.1 that tests/models/volume.pml describes. */

#define UP_TO_DATE VOLUME_DISK_UP_TO_DATE

static gboolean
has_disk (const Machine *m)
{
  return m->drbd.disk != VOLUME_DISK_NONE;
}

static void
set_disk (Machine *m, VolumeDiskState state)
{
  m->drbd.disk = m->disk.state = state;
}

static void
begin_generation (Machine *m)
{
  if (!has_disk (m) || m->disk.base != 0)
    return;
  m->disk.base = m->disk.uuid;
  m->disk.uuid = ++world.last_uuid;
}

static void
acknowledge (Machine *m, Machine *mirror)
{
  world_require (m->disk.writes == world.writes || world.is_overruled, "a stale copy has acknowledged a write");
  if (mirror != NULL && mirror->disk.writes == m->disk.writes)
    mirror->disk.writes = world.writes + 1;
  m->disk.writes = ++world.writes;
}

static void
thaw (Machine *m)
{
  if (m->has_frozen_write && m->has_users)
    acknowledge (m, NULL);
  m->has_frozen_write = FALSE;
  begin_generation (m);
}

static void
lose_link (Machine *m, VolumeLinkState link)
{
  gboolean was_connected = m->drbd.link >= VOLUME_LINK_CONNECTED;

  m->drbd.link = link;
  if (!was_connected)
    return;
  world.is_wired = m->drbd.is_peer_primary = FALSE;
  if (m->drbd.peer_disk == VOLUME_DISK_NONE || m->drbd.peer_disk == UP_TO_DATE)
    m->drbd.peer_disk = VOLUME_DISK_UNKNOWN;
  m->drbd.is_suspended = m->drbd.is_primary && (m->drbd.peer_disk == VOLUME_DISK_UNKNOWN || !has_disk (m));
  if (m->drbd.is_primary && !m->drbd.is_suspended)
    thaw (m);
}

static gboolean
is_source (const Machine *m, const Machine *peer)
{
  if (m->drbd.disk == VOLUME_DISK_INCONSISTENT || peer->drbd.is_primary)
    return FALSE;
  if (peer->drbd.disk == VOLUME_DISK_INCONSISTENT || m->disk.base == peer->disk.uuid)
    return TRUE;
  return m->disk.uuid == peer->disk.uuid
         && (m->disk.base != 0 || m->disk.has_crashed || (peer->disk.has_crashed && m->drbd.is_primary));
}

static void
join (Machine *m, VolumeLinkState link, VolumeDiskState own, VolumeDiskState other)
{
  set_disk (m, own);
  m->drbd.link = link;
  m->drbd.peer_disk = other;
  m->drbd.is_peer_primary = PEER (m)->drbd.is_primary;
  m->drbd.is_suspended = m->has_frozen_write = FALSE;
  world.is_wired = TRUE;
}

static void
begin_copying (Machine *m, Machine *peer)
{
  join (m, VOLUME_LINK_COPYING, UP_TO_DATE, VOLUME_DISK_INCONSISTENT);
  join (peer, VOLUME_LINK_COPYING, VOLUME_DISK_INCONSISTENT, UP_TO_DATE);
  m->disk.base = peer->disk.uuid = ++world.last_uuid;
  peer->disk.base = peer->disk.writes = 0;
  peer->disk.capacity = m->disk.capacity;
}

static void
shake_hands (Machine *m, Machine *peer)
{
  VolumeDiskState state = m->drbd.disk == VOLUME_DISK_INCONSISTENT ? VOLUME_DISK_INCONSISTENT : UP_TO_DATE;

  if (is_source (m, peer))
    begin_copying (m, peer);
  else if (is_source (peer, m) || (peer->drbd.is_primary && !m->drbd.is_primary))
    return;
  else if (m->disk.uuid != peer->disk.uuid || peer->drbd.is_primary)
    m->drbd.link = VOLUME_LINK_NONE;
  else if (m->drbd.is_suspended && peer->drbd.disk == VOLUME_DISK_CONSISTENT)
    thaw (m);
  else
    {
      join (m, VOLUME_LINK_CONNECTED, state, state);
      join (peer, VOLUME_LINK_CONNECTED, state, state);
    }
}

/* The target finishes first. */
static void
finish_copying (Machine *m, Machine *peer)
{
  if (peer->drbd.disk != UP_TO_DATE)
    return;
  world_require (!m->disk.has_holes, "a copy with holes has become up to date");
  m->disk.writes = peer->disk.writes;
  m->disk.uuid = peer->disk.uuid;
  m->disk.base = m->disk.has_crashed = m->drbd.out_of_sync = 0;
  join (m, VOLUME_LINK_CONNECTED, UP_TO_DATE, UP_TO_DATE);
}

static void
detach (Machine *m)
{
  Machine *peer = PEER (m);

  m->disk.has_crashed |= m->drbd.is_primary;
  m->drbd.disk = VOLUME_DISK_NONE;
  m->drbd.is_suspended |= m->drbd.is_primary && m->drbd.peer_disk != UP_TO_DATE;
  if (!world.is_wired)
    return;
  m->drbd.link = peer->drbd.link = VOLUME_LINK_CONNECTED;
  peer->drbd.peer_disk = VOLUME_DISK_NONE;
  if (peer->drbd.disk == UP_TO_DATE && (m->drbd.is_primary || peer->drbd.is_primary))
    begin_generation (peer);
}

static gboolean
set_role (Machine *m, gboolean is_primary)
{
  m->drbd.is_primary = is_primary;
  if (world.is_wired)
    PEER (m)->drbd.is_peer_primary = is_primary;
  if (is_primary)
    set_disk (m, UP_TO_DATE);
  if (is_primary && m->drbd.peer_disk != UP_TO_DATE)
    begin_generation (m);
  return TRUE;
}

static gboolean
act (Machine *m, Machine *peer, VolumeDrbdAction action)
{
  gboolean is_in_sync = world.is_wired && m->drbd.disk == UP_TO_DATE && peer->drbd.disk == UP_TO_DATE;

  switch (action)
    {
    case VOLUME_DRBD_PROMOTE:
      return world.is_wired && !peer->drbd.is_primary && m->drbd.disk == UP_TO_DATE && set_role (m, TRUE);
    case VOLUME_DRBD_PROMOTE_ALONE:
      return has_disk (m) && !(world.is_wired && peer->drbd.is_primary) && set_role (m, TRUE);
    case VOLUME_DRBD_DEMOTE:
      return !m->is_mounted && set_role (m, FALSE);
    case VOLUME_DRBD_LEAVE:
    case VOLUME_DRBD_CUT:
      if (action == VOLUME_DRBD_LEAVE && is_in_sync && peer->drbd.is_primary)
        set_disk (m, peer->drbd.peer_disk = VOLUME_DISK_OUTDATED);
      lose_link (m, VOLUME_LINK_NONE);
      return TRUE;
    case VOLUME_DRBD_DETACH:
      detach (m);
      return TRUE;
    case VOLUME_DRBD_RESUME:
      if (m->drbd.is_suspended)
        thaw (m);
      m->drbd.is_suspended = FALSE;
      return TRUE;
    case VOLUME_DRBD_RESIZE:
      if (!is_in_sync)
        return FALSE;
      m->disk.capacity = MIN (m->disk.size, peer->disk.size);
      begin_copying (m, peer);
      return TRUE;
    case VOLUME_DRBD_VERIFY:
      if (is_in_sync)
        m->drbd.link = VOLUME_LINK_VERIFYING;
      return is_in_sync;
    case VOLUME_DRBD_INVALIDATE:
      world_require (m->drbd.disk == VOLUME_DISK_INCONSISTENT && m->drbd.link == VOLUME_LINK_NONE,
                     "a usable copy was invalidated");
      m->disk.has_holes = FALSE;
      return TRUE;
    case VOLUME_DRBD_REMOVE:
    default:
      fake_drbd_vanish (m);
      return TRUE;
    }
}

void
fake_drbd_step (Machine *m)
{
  Machine *peer = PEER (m);

  if (m->drbd.link >= VOLUME_LINK_CONNECTED && !world.is_wired)
    lose_link (m, VOLUME_LINK_CONNECTING);
  else if (m->drbd.link == VOLUME_LINK_COPYING)
    finish_copying (m, peer);
  else if (m->drbd.link == VOLUME_LINK_VERIFYING)
    {
      m->drbd.link = VOLUME_LINK_CONNECTED;
      m->drbd.out_of_sync = m->disk.writes != peer->disk.writes ? 4096 : 0;
    }
  else if (m->drbd.link == VOLUME_LINK_CONNECTING && peer->drbd.link == VOLUME_LINK_CONNECTING && !world.is_cable_cut
           && has_disk (m) && has_disk (peer))
    shake_hands (m, peer);
}

void
fake_drbd_write (Machine *m)
{
  if (!m->has_users || m->drbd.is_suspended || (!has_disk (m) && !world.is_wired))
    return;
  if (!has_disk (m))
    acknowledge (PEER (m), NULL);
  else if (m->drbd.link < VOLUME_LINK_CONNECTED || m->drbd.peer_disk == VOLUME_DISK_NONE)
    acknowledge (m, NULL);
  else if (world.is_wired)
    acknowledge (m, PEER (m));
  else
    m->has_frozen_write = TRUE;
}

void
fake_drbd_fail_disk (Machine *m)
{
  world.has_lost_disk = TRUE;
  world.has_torn_resync = m->drbd.link == VOLUME_LINK_COPYING && m->drbd.disk == PEER (m)->drbd.disk;
  if (has_disk (m))
    detach (m);
}

void
fake_drbd_vanish (Machine *m)
{
  m->disk.has_crashed |= m->drbd.is_primary;
  m->disk.has_holes |= m->drbd.disk == VOLUME_DISK_INCONSISTENT && m->disk.uuid != 1;
  m->drbd = (VolumeState){ 0 };
  world.is_wired = m->is_mounted = m->has_users = m->has_frozen_write = FALSE;
}

gboolean
volume_drbd_observe (const VolumeDrbd *self, VolumeState *state, GError **error)
{
  Machine *m = world.caller;

  if (!world_pause (m, NULL, error))
    return FALSE;
  *state = m->drbd;
  state->uuid = has_disk (m) ? m->disk.uuid : 0;
  state->is_blank = state->uuid == 1;
  state->is_ahead = has_disk (m) && m->disk.base != 0;
  state->capacity = m->disk.capacity;
  return TRUE;
}

gboolean
volume_drbd_attach (const VolumeDrbd *self, const char *disk, const char *metadata, GError **error)
{
  Machine *m = world.caller;

  if (!world_pause (m, "attach", error))
    return FALSE;
  m->drbd = (VolumeState){ .exists = TRUE, .peer_disk = VOLUME_DISK_UNKNOWN };
  if (m->disk.is_broken)
    return volume_fail (error, CLUSTER_ERROR_FAILED, "I/O error");
  m->drbd.disk = MIN (m->disk.state, VOLUME_DISK_CONSISTENT);
  return TRUE;
}

gboolean
volume_drbd_connect (const VolumeDrbd *self, const VolumeConnection *connection, GError **error)
{
  if (!world_pause (world.caller, "connect", error))
    return FALSE;
  world.caller->drbd.link = VOLUME_LINK_CONNECTING;
  return TRUE;
}

gboolean
volume_drbd_set_timeouts (const VolumeDrbd *self, guint detection_ms, GError **error)
{
  return TRUE;
}

gboolean
volume_drbd_act (const VolumeDrbd *self, VolumeDrbdAction action, GError **error)
{
  static const char *const names[] = { "primary", "primary alone", "secondary", "leave", "cut",       "detach",
                                       "resume",  "resize",        "verify",    "down",  "invalidate" };
  Machine *m = world.caller;

  return world_pause (m, names[action], error)
         && (act (m, PEER (m), action) || volume_fail (error, CLUSTER_ERROR_FAILED, "refused"));
}
