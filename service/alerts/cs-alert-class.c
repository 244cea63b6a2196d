/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-alert-class.h"

#define OCF_ERR_GENERIC 1
#define PCMK_ERR_GENERIC (-201)

static const CsAlertClass classes[] = {
  { "node-up", "node", NULL, "member", 0 },
  { "node-down", "node", NULL, "lost", 0 },
  { "node-left", "node", NULL, "lost", 0 },
  { "node-lost", "node", NULL, "lost", 0 },
  { "quorum-lost", "node", NULL, "lost", 0 },
  { "quorum-regained", "node", NULL, "member", 0 },
  { "alert-test", "node", NULL, "member", 0 },
  { "node-fenced", "fencing", "st_notify_fence", NULL, 0 },
  { "fencing-failed", "fencing", "st_notify_fence", NULL, PCMK_ERR_GENERIC },
  { "fencing-suspicious", "fencing", "st_notify_fence", NULL, PCMK_ERR_GENERIC },
  { "resource-online", "resource", "start", "ok", 0 },
  { "resource-offline", "resource", "stop", "ok", 0 },
  { "resource-failed", "resource", "monitor", "error", OCF_ERR_GENERIC },
  { "offline-failed", "resource", "stop", "error", OCF_ERR_GENERIC },
  { "resource-remains", "resource", "stop", "error", OCF_ERR_GENERIC },
  { "promoted", "resource", "promote", "ok", 0 },
  { "demoted", "resource", "demote", "ok", 0 },
  { "promote-failed", "resource", "promote", "error", OCF_ERR_GENERIC },
  { "demote-failed", "resource", "demote", "error", OCF_ERR_GENERIC },
  { "notify-failed", "resource", "notify", "error", OCF_ERR_GENERIC },
  { "attribute-changed", "attribute", NULL, NULL, 0 },
};

/* Returns: (nullable): %NULL if Pacemaker has no alert for such an event */
const CsAlertClass *
cs_alert_class_find (const char *event_kind)
{
  for (guint i = 0; i < G_N_ELEMENTS (classes); i++)
    if (g_str_equal (classes[i].event_kind, event_kind))
      return &classes[i];
  return NULL;
}
