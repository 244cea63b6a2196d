/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-checkpoint-slot.h"

/* A version becomes the good one when the resource has run with it. With CheckpointFallback, the good version is tried
 * after failed starts, and it replaces the current one only if the resource then runs. */

#define PROOF_US (10 * G_TIME_SPAN_SECOND)
#define FALLBACK_PROOF_US (3 * G_TIME_SPAN_SECOND)
/* One failure can have a passing cause. */
#define FAILURES_BEFORE_FALLBACK 2

typedef struct
{
  guint64 serial;
  const char *own_key;
  guint count;
} Failures;

static guint
get_failures (GVariant *record, guint64 serial)
{
  guint64 failed_serial;
  guint count;

  return g_variant_is_of_type (record, G_VARIANT_TYPE_VARDICT)
             && g_variant_lookup (record, "failures", "(tu)", &failed_serial, &count) && failed_serial == serial
           ? count
           : 0;
}

static gboolean
count_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Failures *failures = user_data;

  if (!g_str_equal (key, failures->own_key))
    failures->count += get_failures (value, failures->serial);
  return TRUE;
}

/* Whether the resource has been online on this node for @duration_us. */
static gboolean
has_run (CsCheckpointSlot *self, gint64 duration_us)
{
  CsResource *resource = cs_checkpoint_slot_get_resource (self);

  return resource != NULL && cs_checkpoint_slot_is_owner (self) && resource->state == CS_RESOURCE_ONLINE
         && g_get_real_time () - resource->state_since_us >= duration_us;
}

static gboolean
is_unproven (CsCheckpointSlot *self)
{
  return cs_health_is_unproven (&cs_checkpoint_slot_get_resource (self)->check);
}

static void
prove (CsCheckpointSlot *self)
{
  g_autoptr (CsCheckpointHead) head = cs_checkpoint_slot_read_head (self);

  g_clear_pointer (&self->proven, g_variant_unref);
  self->proven = g_steal_pointer (&self->trial);
  self->rejected = self->is_fallback ? head->serial : 0;
  self->is_fallback = FALSE;
}

static void
proved_cb (guint64 index, const GError *error, gpointer user_data)
{
  CsCheckpointSlot *self = user_data;

  self->is_proving = FALSE;
  if (error == NULL)
    cs_checkpoint_trial_advance (self);
  cs_checkpoint_slot_unref (self);
}

static void
store_proof (CsCheckpointSlot *self)
{
  CsTree *tree = cs_model_get_tree (self->model);
  g_autoptr (CsCheckpointHead) head = cs_checkpoint_slot_read_head (self);
  g_autoptr (GVariant) chunks = cs_checkpoint_head_dup_chunks (head, tree, self->proven);
  gboolean goes_back = self->rejected != 0 && self->rejected == head->serial;
  CsTransaction *change;

  if (chunks == NULL || head->revision == 0 || (!goes_back && g_variant_equal (head->good, self->proven)))
    {
      g_clear_pointer (&self->proven, g_variant_unref);
      return;
    }
  g_variant_unref (head->good);
  head->good = g_variant_ref (self->proven);
  if (goes_back)
    {
      g_variant_unref (head->current);
      head->current = g_variant_ref (self->proven);
      head->node[0] = '\0';
      head->serial++;
    }
  change = cs_transaction_new ();
  cs_checkpoint_head_write (head, tree, self->trial, change);
  self->is_proving = TRUE;
  cs_database_submit (self->database, change, 0, proved_cb, g_rc_box_acquire (self));
}

/* Whether the next start on this node is to use the good version. */
gboolean
cs_checkpoint_trial_wants_fallback (CsCheckpointSlot *self, const CsCheckpointHead *head)
{
  const CsProperties *properties = &cs_model_get_resource (self->model, self->resource_id)->properties;
  g_autoptr (GVariant) record = cs_checkpoint_slot_dup_record (self);
  g_autofree char *nodes = g_strconcat (head->folder, "/nodes/", NULL);
  Failures failures = { head->serial, self->record_key, get_failures (record, head->serial) };

  if (!cs_properties_get_boolean (properties, CS_RESOURCE_CHECKPOINT_FALLBACK))
    return FALSE;
  if (failures.count == 0 || g_variant_n_children (head->good) == 0 || g_variant_equal (head->good, head->current))
    return FALSE;
  cs_tree_visit (cs_model_get_tree (self->model), nodes, count_cb, &failures);
  return failures.count >= FAILURES_BEFORE_FALLBACK;
}

/* Whether this node has the good version on its disk, and the database does not say so yet. */
gboolean
cs_checkpoint_trial_is_falling_back (CsCheckpointSlot *self)
{
  return self->is_fallback || (self->proven != NULL && self->rejected != 0);
}

/* The resource starts or reloads with the version @digests; %NULL if it is not known. */
void
cs_checkpoint_trial_begin (CsCheckpointSlot *self, GVariant *digests, gboolean is_fallback)
{
  g_clear_pointer (&self->trial, g_variant_unref);
  self->trial = digests != NULL && g_variant_n_children (digests) > 0 ? g_variant_ref (digests) : NULL;
  self->is_fallback = self->trial != NULL && is_fallback;
  self->trial_us = g_get_monotonic_time ();
  self->has_served = FALSE;
}

/* A server that rejects its files often goes on with the old ones, so a reload proves something only after a
 * configuration test. */
void
cs_checkpoint_trial_note_reload (CsCheckpointSlot *self)
{
  CsResource *resource = cs_model_get_resource (self->model, self->resource_id);
  g_autoptr (CsCheckpointHead) head = cs_checkpoint_slot_read_head (self);

  if (resource != NULL && *cs_properties_get_string (&resource->properties, CS_RESOURCE_CONFIGURATION_TEST) != '\0')
    cs_checkpoint_trial_begin (self, head->current, FALSE);
}

/* If the good version fails too, the files are not the cause, and the current version gets the next start. */
static void
fail (CsCheckpointSlot *self)
{
  g_autoptr (CsCheckpointHead) head = cs_checkpoint_slot_read_head (self);
  g_autoptr (GVariant) record = cs_checkpoint_slot_dup_record (self);
  guint count = self->is_fallback ? 0 : get_failures (record, head->serial) + 1;

  if (self->is_fallback || g_variant_equal (self->trial, head->current))
    cs_checkpoint_slot_set (self, "failures", g_variant_new ("(tu)", head->serial, count));
  cs_checkpoint_slot_flush (self);
  cs_checkpoint_trial_begin (self, NULL, FALSE);
}

/* The resource stops, cleanly unless it @has_failed. */
void
cs_checkpoint_trial_end (CsCheckpointSlot *self, gboolean has_failed)
{
  if (self->trial == NULL)
    return;
  if (has_failed)
    fail (self);
  else if (self->has_served)
    prove (self);
  cs_checkpoint_trial_begin (self, NULL, FALSE);
  cs_checkpoint_trial_advance (self);
}

/* To be called about once a second. */
void
cs_checkpoint_trial_advance (CsCheckpointSlot *self)
{
  gint64 needed_us = self->is_fallback ? FALLBACK_PROOF_US : PROOF_US;

  self->has_served = self->trial != NULL && has_run (self, G_TIME_SPAN_SECOND) && !is_unproven (self);
  if (self->trial != NULL && has_run (self, needed_us) && g_get_monotonic_time () - self->trial_us >= needed_us)
    {
      if (!is_unproven (self))
        prove (self);
      else if (self->is_fallback && cs_health_is_sick (&cs_checkpoint_slot_get_resource (self)->check))
        fail (self);
    }
  else if (self->trial == NULL && self->proven == NULL && has_run (self, PROOF_US) && !is_unproven (self))
    {
      g_autoptr (CsCheckpointHead) head = cs_checkpoint_slot_read_head (self);

      /* The first version was saved during the start. */
      if (g_variant_n_children (head->good) == 0)
        cs_checkpoint_trial_begin (self, head->current, FALSE);
    }
  if (self->proven != NULL && !self->is_proving && !self->is_saving && cs_database_has_contact (self->database))
    store_proof (self);
}
