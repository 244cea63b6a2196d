/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/*
 * clusterd connects to cluster-alert, writes one request, and closes its direction of the socket.
 * The request has the properties of the alert, and `cluster` (s), `sender` (s: the node's name) and `event` (a{sv}).
 * The event may have `opened` (a{sv}), the event that opened its incident. Or it has only `repeated` (aa{sv}), the
 * events of all incidents. The event of an incident may have an `action` (s): `trigger`, `acknowledge` or `resolve`.
 * The reply is a CsAlertResult and a message.
 */
#define CS_ALERT_REQUEST_TYPE G_VARIANT_TYPE_VARDICT
#define CS_ALERT_REPLY_TYPE G_VARIANT_TYPE ("(us)")
#define CS_ALERT_PAUSE_MAX_S 3600

typedef enum
{
  CS_ALERT_DELIVERED,
  CS_ALERT_FAILED,    /* the receiver was not reached, or is not ready */
  CS_ALERT_REJECTED,  /* the receiver saw the event and refused it, so it may never accept this one */
  CS_ALERT_THROTTLED, /* the receiver asks for a pause, whose length in seconds is added to this value */
  CS_ALERT_RESULT_MAX = CS_ALERT_THROTTLED + CS_ALERT_PAUSE_MAX_S,
} CsAlertResult;

G_END_DECLS
