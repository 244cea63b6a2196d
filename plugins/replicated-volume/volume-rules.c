/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "volume-rules.h"

/* The record was lost, so the only evidence is DRBD's own. */
static gboolean
may_claim (const VolumeView *view)
{
  const VolumeState *state = &view->state;

  return view->record.current == 0 && state->disk == VOLUME_DISK_UP_TO_DATE && !state->is_peer_primary
         && (state->link >= VOLUME_LINK_CONNECTED ? state->peer_disk != VOLUME_DISK_NONE || state->is_primary
                                                  : state->is_primary && !state->is_suspended);
}

static void
revise_as_writer (const VolumeView *view, VolumeRecord *next)
{
  const VolumeState *state = &view->state;

  next->is_sealed = FALSE;
  if (!volume_rules_is_current (view))
    return;
  if (state->disk == VOLUME_DISK_UP_TO_DATE && (state->is_suspended || state->peer_disk != VOLUME_DISK_UP_TO_DATE))
    next->current = VOLUME_ONLY (view->slot);
  else if (state->disk == VOLUME_DISK_NONE && state->peer_disk == VOLUME_DISK_UP_TO_DATE
           && !volume_record_has_order (next, 1 - view->slot))
    next->current = VOLUME_ONLY (1 - view->slot);
}

gboolean
volume_rules_is_current (const VolumeView *view)
{
  return view->slot != VOLUME_NOBODY && (view->record.current & VOLUME_ONLY (view->slot)) != 0;
}

gboolean
volume_rules_is_proven (const VolumeView *view)
{
  return view->state.disk == VOLUME_DISK_UP_TO_DATE || (view->state.disk == VOLUME_DISK_CONSISTENT && view->is_intact);
}

gboolean
volume_rules_is_in_sync (const VolumeView *view)
{
  return view->state.disk == VOLUME_DISK_UP_TO_DATE && view->state.peer_disk == VOLUME_DISK_UP_TO_DATE
         && !view->state.is_suspended;
}

/* A failed disk suspends nothing, and its metadata still looks good after a reboot. */
gboolean
volume_rules_may_promote (const VolumeView *view)
{
  const VolumeRecord *record = &view->record;

  if (!volume_rules_is_current (view))
    return FALSE;
  if (volume_rules_is_proven (view))
    return TRUE;
  return record->current != VOLUME_BOTH && (record->is_sealed || view->state.is_ahead)
         && view->state.disk >= (record->is_ready ? VOLUME_DISK_OUTDATED : VOLUME_DISK_INCONSISTENT);
}

/* The handshake of a restarted copy completes a primary's frozen writes, and the end of a resynchronization can be lost
 * without a suspension. So a copy must not be current while either can happen to it. */
gboolean
volume_rules_may_connect (const VolumeView *view)
{
  if (view->state.disk == VOLUME_DISK_NONE || view->state.is_suspended
      || volume_record_has_order (&view->record, 1 - view->slot))
    return FALSE;
  if (!volume_rules_is_current (view))
    return TRUE;
  /* If this copy has missed the end of a resynchronization, DRBD can take the other for newer. It spares a primary. */
  if (view->record.is_ready && view->record.current != VOLUME_BOTH && view->state.is_ahead && !view->state.is_primary)
    return FALSE;
  /* The peer may be halfway through a promotion. Either copy can start alone, and a handshake could split them. */
  if (view->record.is_ready && view->state.disk == VOLUME_DISK_CONSISTENT && volume_rules_is_proven (view)
      && view->record.current == VOLUME_BOTH && view->record.slots[1 - view->slot].state == VOLUME_COPY_LIVE)
    return FALSE;
  return !view->record.is_sealed
         && (view->state.disk == VOLUME_DISK_UP_TO_DATE || view->record.writer == VOLUME_NOBODY);
}

/* This node may not have noticed yet that the peer has rebooted, so it needs the peer's own report too. */
gboolean
volume_rules_may_admit (const VolumeView *view)
{
  return volume_rules_is_current (view) && volume_rules_is_in_sync (view) && !view->state.is_peer_primary
         && view->record.slots[1 - view->slot].state == VOLUME_COPY_LIVE;
}

gboolean
volume_rules_is_deposed (const VolumeView *view)
{
  return view->state.is_primary
         && (view->slot == VOLUME_NOBODY || (view->record.current != 0 && view->record.writer != view->slot));
}

void
volume_rules_revise (const VolumeView *view, VolumeRecord *next)
{
  const VolumeState *state = &view->state;

  if (may_claim (view))
    {
      next->current = VOLUME_ONLY (view->slot);
      next->writer = state->is_primary ? view->slot : VOLUME_NOBODY;
    }
  else if (view->record.writer == view->slot && state->is_primary)
    revise_as_writer (view, next);
  else if (view->record.writer == view->slot && state->link < VOLUME_LINK_CONNECTED)
    next->writer = VOLUME_NOBODY;
  if (volume_rules_may_admit (view) && state->out_of_sync == 0 && !next->is_sealed)
    next->current = VOLUME_BOTH;
}
