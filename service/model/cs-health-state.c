/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-health-state.h"

/* Returns: (transfer full): the %CS_HEALTH_RESULT_TYPE in @wire, without a diagnosis */
GVariant *
cs_health_wire_dup_plain (GVariant *wire)
{
  return g_variant_is_of_type (wire, G_VARIANT_TYPE (CS_HEALTH_DIAGNOSIS_TYPE)) ? g_variant_get_child_value (wire, 0)
                                                                                : g_variant_ref (wire);
}

/* Replaces @self with @wire, which has either type or is NULL. Returns whether that has changed it. */
gboolean
cs_health_result_set (CsHealthResult *self, GVariant *wire)
{
  g_autoptr (GVariant) before = NULL, plain = NULL;
  CsEvidence evidence = CS_EVIDENCE_NONE;
  CsHealthState state;

  if (wire == NULL || self->wire == NULL ? wire == self->wire : g_variant_equal (wire, self->wire))
    return FALSE;
  before = self->wire;
  *self = (CsHealthResult){ 0 };
  if (wire == NULL)
    return TRUE;
  self->wire = g_variant_ref (wire);
  g_variant_get_data (wire); /* serializing it later would free the borrowed strings */
  plain = cs_health_wire_dup_plain (wire);
  if (plain != wire)
    g_variant_get (wire, "(*yb&s)", NULL, &evidence, &self->is_flaky, &self->new_check);
  g_variant_get (plain, "(ybbbbu&s&s)", &state, &self->acts, &self->has_timed_out, &self->is_settling, &self->sees_work,
                 &self->window_ms, &self->message, &self->passed);
  self->state = state <= CS_HEALTH_FAILED ? state : CS_HEALTH_UNKNOWN;
  if (!cs_evidence_is_from_check (evidence) && evidence != CS_EVIDENCE_UNFIT_NODE)
    evidence = self->has_timed_out ? CS_EVIDENCE_HUNG : CS_EVIDENCE_ERRORS;
  if (self->state >= CS_HEALTH_MISSED)
    self->evidence = evidence;
  return TRUE;
}

/* Returns: (transfer floating): the fields of @self other than `wire` */
GVariant *
cs_health_result_to_wire (const CsHealthResult *self)
{
  GVariant *plain = g_variant_new (
    CS_HEALTH_RESULT_TYPE, self->state, self->acts, self->has_timed_out, self->is_settling, self->sees_work,
    self->window_ms, self->message != NULL ? self->message : "", self->passed != NULL ? self->passed : "");

  if (self->evidence == CS_EVIDENCE_NONE && !self->is_flaky)
    return plain;
  return g_variant_new ("(*ybs)", plain, self->evidence, self->is_flaky,
                        self->new_check != NULL ? self->new_check : "");
}

const char *
cs_health_state_to_string (CsHealthState state)
{
  static const char *const names[] = { "none",   "passing",  "waiting", "paused",  "unknown",
                                       "missed", "starting", "suspect", "failing", "failed" };

  static_assert (G_N_ELEMENTS (names) == CS_HEALTH_FAILED + 1);
  return names[state];
}
