/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-health-state.h"

/* Replaces @self with @wire, a %CS_HEALTH_RESULT_TYPE or NULL. Returns whether that has changed it. */
gboolean
cs_health_result_set (CsHealthResult *self, GVariant *wire)
{
  g_autoptr(GVariant) before = NULL;
  guchar state;

  if (wire == NULL || self->wire == NULL ? wire == self->wire : g_variant_equal (wire, self->wire))
    return FALSE;
  before = self->wire;
  *self = (CsHealthResult){ 0 };
  if (wire == NULL)
    return TRUE;
  self->wire = g_variant_ref (wire);
  g_variant_get_data (wire); /* serializing it later would free the borrowed strings */
  g_variant_get (wire, "(ybbbbu&s&s)", &state, &self->acts, &self->has_timed_out, &self->is_settling, &self->sees_work,
                 &self->window_ms, &self->message, &self->passed);
  self->state = state <= CS_HEALTH_FAILED ? state : CS_HEALTH_UNKNOWN;
  return TRUE;
}

/* Returns: (transfer floating): the fields of @self other than `wire` */
GVariant *
cs_health_result_to_wire (const CsHealthResult *self)
{
  return g_variant_new (CS_HEALTH_RESULT_TYPE, (guchar) self->state, self->acts, self->has_timed_out, self->is_settling,
                        self->sees_work, self->window_ms, self->message != NULL ? self->message : "",
                        self->passed != NULL ? self->passed : "");
}

const char *
cs_health_state_to_string (CsHealthState state)
{
  static const char *const names[] = { "none",   "passing",  "waiting", "paused",  "unknown",
                                       "missed", "starting", "suspect", "failing", "failed" };

  G_STATIC_ASSERT (G_N_ELEMENTS (names) == CS_HEALTH_FAILED + 1);
  return names[state];
}
