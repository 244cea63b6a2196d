/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "volume-member.h"
#include "volume-network.h"
#include "volume-notes.h"
#include "volume-port.h"
#include "volume-tool.h"

#define REFUSAL_WAIT (60 * G_TIME_SPAN_SECOND)

static int
find_slot (VolumeInstance *self, const VolumeRecord *record)
{
  g_autofree char *former = volume_notes_get (self->name, "node");
  g_autofree char *address = former != NULL ? cluster_resource_dup_node_address (self->resource, former) : NULL;
  int slot = address == NULL ? volume_record_find (record, former) : VOLUME_NOBODY;

  return slot != VOLUME_NOBODY ? slot : volume_record_find (record, "");
}

/* A copy that was in use on its own is current, unless a person has overruled the record. DRBD may refuse it on
 * one side only, while the other side keeps waiting. */
static gboolean
has_diverged (VolumeInstance *self)
{
  const VolumeView *view = &self->view;
  gboolean is_ignored =
    g_get_monotonic_time () - self->connected_at > REFUSAL_WAIT && view->record.writer == 1 - view->slot;

  return view->state.is_ahead && !volume_rules_is_current (view) && view->state.link < VOLUME_LINK_CONNECTED
         && (self->n_attempts > 1 || is_ignored || view->record.slots[view->slot].state == VOLUME_COPY_DIVERGED);
}

static VolumeCopyState
classify (VolumeInstance *self)
{
  const VolumeState *state = &self->view.state;

  if (state->disk == VOLUME_DISK_NONE)
    return VOLUME_COPY_FAILED;
  if (state->disk == VOLUME_DISK_INCONSISTENT)
    return state->is_blank ? VOLUME_COPY_BLANK : VOLUME_COPY_PARTIAL;
  if (has_diverged (self))
    return VOLUME_COPY_DIVERGED;
  return state->disk == VOLUME_DISK_UP_TO_DATE ? VOLUME_COPY_LIVE : VOLUME_COPY_WHOLE;
}

/* Two blank copies connect first. That proves the port, and makes DRBD agree on a size. */
static gboolean
may_begin (VolumeInstance *self, const VolumeRecord *next)
{
  g_autofree char *source = NULL;

  if (next->is_ready || next->current != 0 || self->view.state.link != VOLUME_LINK_CONNECTED
      || next->slots[0].state != VOLUME_COPY_BLANK || next->slots[1].state != VOLUME_COPY_BLANK)
    return FALSE;
  source = cluster_resource_dup_string (self->resource, "Source");
  if (*source != '\0' && volume_record_find (next, source) == VOLUME_NOBODY && self->import_error == NULL)
    self->import_error = g_strdup_printf (_ ("The source %s is not one of the volume's two nodes"), source);
  return volume_member_is_source (self);
}

gboolean
volume_member_join (VolumeInstance *self, GError **error)
{
  const char *node = cluster_resource_get_node_name (self->resource);
  guint port = cluster_resource_get_integer (self->resource, "Port");
  VolumeRecord next = self->view.record;

  if (next.port == 0 || (port != 0 && port != next.port))
    port = volume_port_reserve (self->resource, self->name, next.port == 0 ? error : NULL);
  next.port = port != 0 ? port : next.port;
  if (next.port == 0)
    return FALSE;
  if (self->view.slot == VOLUME_NOBODY)
    {
      int slot = find_slot (self, &next);

      if (slot == VOLUME_NOBODY)
        return TRUE;
      g_strlcpy (next.slots[slot].node, node, VOLUME_WORD_SIZE);
    }
  next.is_ready |= self->is_imported;
  if (!volume_record_equal (&next, &self->view.record) && !volume_instance_write (self, &next, error))
    return FALSE;
  if (!self->view.state.exists)
    volume_notes_set (self->name, "node", node, NULL);
  return TRUE;
}

gboolean
volume_member_is_source (VolumeInstance *self)
{
  g_autofree char *source = cluster_resource_dup_string (self->resource, "Source");

  return self->view.slot == (*source != '\0' ? volume_record_find (&self->view.record, source) : 0);
}

void
volume_member_report (VolumeInstance *self, VolumeRecord *next)
{
  const VolumeView *view = &self->view;
  VolumeSlot *slot = &next->slots[view->slot];
  /* A connection that works keeps its network, because a change would leave one current copy for a moment. */
  const char *peer = view->state.link < VOLUME_LINK_CONNECTED ? next->slots[1 - view->slot].node : NULL;
  const VolumeConnection known = { slot->address, next->slots[1 - view->slot].address };
  g_autofree char *address = volume_network_dup_address (self->resource, self->tunnel, &known, peer, NULL);

  if (address != NULL)
    g_strlcpy (slot->address, address, VOLUME_WORD_SIZE);
  if (!volume_record_has_order (next, view->slot) || (view->state.disk != VOLUME_DISK_NONE && !view->state.is_primary))
    slot->state = classify (self);
  if (self->size != 0)
    slot->size = self->size;
  next->capacity = MAX (next->capacity, self->covered);
  next->is_ready |= self->is_imported;
  if (may_begin (self, next))
    {
      next->current = VOLUME_ONLY (view->slot);
      next->is_sealed = TRUE;
    }
}
