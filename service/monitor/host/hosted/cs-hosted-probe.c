/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-hosted-private.h"
#include "cs-monitor-wire.h"

/* Probes that arrive as orders. Each runs as a control call of its own, so a slow one delays no other answer. */

typedef struct
{
  CsHosted *hosted; /* the call holds the reference */
  guint64 run;
  guint session;
} Probe;

static void
probed_cb (CsCall *call, gpointer user_data)
{
  g_autofree Probe *probe = user_data;
  CsHosted *self = probe->hosted;
  CsReport *report;

  /* Another clusterd reuses the run numbers, and must not take this for the answer to its own probe. */
  if (probe->session != self->session)
    return;
  report = cs_report_new (CS_REPORT_PROBED, cs_hosted_get_id (self), probe->run);
  cs_report_take_probe_output (report, call->output, call->error);
  self->context->report (report, self->context->user_data);
}

void
cs_hosted_probe (CsHosted *self, const CsOrder *order)
{
  Probe probe = { self, order->run, self->session };

  cs_hosted_control (self, CS_WIRE_PROBE_VERB, order->config, cs_order_get_probe_timeout (order), probed_cb,
                     g_memdup2 (&probe, sizeof probe));
}

/* The clusterd that has sent the running probes is gone. */
void
cs_hosted_forget_probes (CsHosted *self)
{
  self->session++;
}
