/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "volume-control.h"
#include "volume-copy.h"
#include "volume-pool.h"
#include "volume-tool.h"

typedef gboolean (*Edit) (VolumeInstance *self, VolumeRecord *next, GVariant *input, GError **error);

typedef struct
{
  Edit edit;
  GVariant *input;
} Command;

static gboolean
find_node (const VolumeRecord *record, GVariant *input, int *slot, GError **error)
{
  const char *node = "";

  g_variant_lookup (input, "node", "&s", &node);
  *slot = *node != '\0' ? volume_record_find (record, node) : VOLUME_NOBODY;
  return *slot != VOLUME_NOBODY
         || volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("Name one of the nodes that have a copy: %s or %s"),
                         record->slots[0].node, record->slots[1].node);
}

static void
keep_only (VolumeRecord *next, int slot)
{
  next->current = VOLUME_ONLY (slot);
  next->writer = next->writer == slot ? slot : VOLUME_NOBODY;
}

/* A copy that is merely absent is not discarded. If it returns with other writes, the person is asked again. */
static gboolean
use (VolumeInstance *self, VolumeRecord *next, GVariant *input, GError **error)
{
  gboolean has_diverged = next->slots[0].state == VOLUME_COPY_DIVERGED || next->slots[1].state == VOLUME_COPY_DIVERGED;
  int slot;

  if (!find_node (next, input, &slot, error))
    return FALSE;
  if (next->slots[slot].state < VOLUME_COPY_WHOLE)
    return volume_fail (error, CLUSTER_ERROR_INVALID_STATE,
                        _ ("The copy on %s is incomplete or has failed, so it cannot be used"), next->slots[slot].node);
  if (!has_diverged && next->current != 0 && volume_instance_has_node (self, CLUSTER_NODES_PRIMARY, NULL))
    return volume_fail (error, CLUSTER_ERROR_INVALID_STATE,
                        _ ("The volume is in use and its copies have not diverged, so there is nothing to choose"));
  keep_only (next, slot);
  next->writer = slot;
  next->is_sealed = TRUE;
  if (has_diverged)
    volume_record_order (next, 1 - slot, VOLUME_COPY_DISCARDED);
  return TRUE;
}

static gboolean
replace (VolumeInstance *self, VolumeRecord *next, GVariant *input, GError **error)
{
  g_autofree char *address = NULL;
  const char *node, *new_node;
  int slot;

  if (!find_node (next, input, &slot, error))
    return FALSE;
  node = new_node = self->view.record.slots[slot].node;
  g_variant_lookup (input, "new-node", "&s", &new_node);
  address = cluster_resource_dup_node_address (self->resource, new_node);
  if (address == NULL || volume_record_find (next, new_node) == 1 - slot)
    return volume_fail (error, CLUSTER_ERROR_INVALID_ARGUMENT,
                        _ ("'%s' is not a node of this cluster, or has the other copy"), new_node);
  if ((next->current & VOLUME_ONLY (1 - slot)) == 0
      || next->slots[1 - slot].state < (next->current == VOLUME_BOTH ? VOLUME_COPY_LIVE : VOLUME_COPY_WHOLE))
    return volume_fail (
      error, CLUSTER_ERROR_INVALID_STATE,
      _ ("The copy on %s may be the only current one. If it is lost, first choose the other with: cluster volume use"),
      node);
  if (volume_instance_has_node (self, CLUSTER_NODES_PRIMARY, node))
    return volume_fail (error, CLUSTER_ERROR_INVALID_STATE, _ ("The volume is in use on %s. Move its group first"),
                        node);
  keep_only (next, 1 - slot);
  next->verified_at = 0;
  next->slots[slot] = (VolumeSlot){ 0 };
  g_strlcpy (next->slots[slot].node, new_node, VOLUME_WORD_SIZE);
  volume_record_order (next, slot, VOLUME_COPY_REPLACED);
  return TRUE;
}

static gboolean
check_redundant (VolumeInstance *self, GError **error)
{
  return (self->view.record.current == VOLUME_BOTH && volume_instance_has_node (self, CLUSTER_NODES_PRIMARY, NULL))
         || volume_fail (error, CLUSTER_ERROR_INVALID_STATE,
                         _ ("The volume must be online, and both of its copies must be current"));
}

static gboolean
verify (VolumeInstance *self, VolumeRecord *next, GVariant *input, GError **error)
{
  next->request = VOLUME_REQUEST_VERIFY;
  return check_redundant (self, error);
}

static gboolean
repair (VolumeInstance *self, VolumeRecord *next, GVariant *input, GError **error)
{
  next->request = VOLUME_REQUEST_REPAIR;
  return check_redundant (self, error);
}

/* The disk will be written without DRBD, so a later group must copy all of it. */
static gboolean
give_up_peer (VolumeInstance *self, VolumeRecord *next, GVariant *input, GError **error)
{
  const VolumeView *view = &self->view;

  if (!volume_rules_may_promote (view) || volume_rules_is_deposed (view))
    return volume_fail (error, CLUSTER_ERROR_INVALID_STATE,
                        _ ("This node's copy of the volume may lack the latest writes"));
  keep_only (next, view->slot);
  volume_record_order (next, 1 - view->slot,
                       next->slots[1 - view->slot].state == VOLUME_COPY_DIVERGED ? VOLUME_COPY_REPLACED
                                                                                 : VOLUME_COPY_DISCARDED);
  return TRUE;
}

static gboolean
store_edit (VolumeInstance *self, gpointer data, GError **error)
{
  const Command *command = data;
  VolumeRecord next = self->view.record;

  if (!next.is_ready)
    return volume_fail (error, CLUSTER_ERROR_INVALID_STATE, _ ("The volume is still being created"));
  return command->edit (self, &next, command->input, error) && volume_instance_write (self, &next, error);
}

static gboolean
apply (VolumeInstance *self, Edit edit, GVariant *input, GError **error)
{
  return volume_instance_change (self, store_edit, &(Command){ edit, input }, error);
}

/* Orders the first pass for the Directories in @input, and answers "unfinished" until it has ended. */
static gboolean
copy_ahead (VolumeInstance *self, GVariant *input, GVariant **output, GError **error)
{
  g_auto (GStrv) directories = NULL;
  gboolean is_same, is_finished;

  if (!g_variant_lookup (input, "Directories", "^as", &directories) || !g_atomic_int_get (&self->is_serving))
    return volume_fail (error, CLUSTER_ERROR_INVALID_STATE, _ ("Only the primary can copy directories to the volume"));
  is_same =
    self->additions != NULL && g_strv_equal ((const char *const *) self->additions, (const char *const *) directories);
  if (!is_same && self->adding != NULL)
    return volume_fail (error, CLUSTER_ERROR_BUSY, _ ("Other directories are being copied to the volume"));
  is_finished = is_same && self->is_added;
  if (!is_same || is_finished)
    {
      g_strfreev (self->additions);
      self->additions = is_finished ? NULL : g_steal_pointer (&directories);
      self->is_added = FALSE;
      g_atomic_int_set (&self->import_percent, 0);
    }
  if (is_finished && self->addition_error != NULL)
    return volume_fail (error, CLUSTER_ERROR_FAILED, "%s", self->addition_error);
  *output = g_variant_ref_sink (g_variant_new_parsed ("{'unfinished': <%b>}", !is_finished));
  return TRUE;
}

static const char *
describe_step (const VolumeView *view, guint64 size)
{
  if (view->state.link == VOLUME_LINK_COPYING)
    return _ ("Synchronizing the copies");
  return view->state.capacity < size ? _ ("Extending the copies") : _ ("Growing the file system");
}

/* Answers "growing" while the volume is on its way to the Size in @input, with the "step" and the "percent" of a
 * synchronization. Otherwise it answers with a message. */
static gboolean
describe_growth (VolumeInstance *self, GVariant *input, GVariant **output, GError **error)
{
  const VolumeView *view = &self->view;
  g_auto (GVariantDict) reply = G_VARIANT_DICT_INIT (NULL);
  const char *text = NULL, *message = NULL;
  guint64 size;

  g_variant_lookup (input, "Size", "&s", &text);
  if (!volume_pool_parse_size (text, &size, error))
    return FALSE;
  if (!g_atomic_int_get (&self->is_serving))
    message = _ ("The volume will grow when its group has a primary.");
  else if (view->record.capacity >= size)
    message = _ ("The volume has its new size.");
  else if (self->growth_error != NULL && self->failed_size == size)
    return volume_fail (error, CLUSTER_ERROR_FAILED, _ ("The volume cannot grow: %s"), self->growth_error);
  else if (view->state.capacity < size && !volume_rules_is_in_sync (view))
    message = _ ("The volume will grow when both copies are current.");
  g_variant_dict_insert (&reply, "growing", "b", message == NULL);
  g_variant_dict_insert (&reply, "message", "s", message != NULL ? message : "");
  g_variant_dict_insert (&reply, "step", "s", describe_step (view, size));
  if (view->state.link == VOLUME_LINK_COPYING)
    g_variant_dict_insert (&reply, "percent", "u", view->state.percent);
  *output = g_variant_ref_sink (g_variant_dict_end (&reply));
  return TRUE;
}

ClusterResourceResult
volume_control_run (VolumeInstance *self, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  static const struct
  {
    const char *verb;
    Edit edit;
    const char *message;
  } verbs[] = {
    { "use", use, N_ ("The volume continues with that copy.") },
    { "replace", replace, N_ ("The copy is being replaced. The old one is kept.") },
    { "verify", verify, N_ ("The copies are being compared.") },
    { "repair", repair, N_ ("The blocks that differ are being copied from the primary.") },
  };
  VOLUME_LOCK (self);

  if (g_str_equal (verb, "growth"))
    return describe_growth (self, input, output, error) ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
  if (g_str_equal (verb, "copy"))
    return copy_ahead (self, input, output, error) ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
  for (guint i = 0; i < G_N_ELEMENTS (verbs); i++)
    {
      if (!g_str_equal (verb, verbs[i].verb))
        continue;
      if (!apply (self, verbs[i].edit, input, error))
        return CLUSTER_RESOURCE_FAILED;
      *output = g_variant_ref_sink (g_variant_new_parsed ("{'message': <%s>}", _ (verbs[i].message)));
      return CLUSTER_RESOURCE_DONE;
    }
  return CLUSTER_RESOURCE_UNKNOWN_VERB;
}

gboolean
volume_control_release (VolumeInstance *self, GError **error)
{
  VOLUME_LOCK (self);

  if (g_atomic_int_get (&self->is_serving))
    self->is_handed_back = apply (self, give_up_peer, NULL, error) && volume_instance_act (self, VOLUME_DRBD_CUT, error)
                           && volume_instance_act (self, VOLUME_DRBD_RESUME, error);
  else
    self->is_handed_back = volume_copy_close (self, TRUE, error);
  return self->is_handed_back;
}
