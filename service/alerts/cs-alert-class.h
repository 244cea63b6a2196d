/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The counterpart of an event among the alerts of Pacemaker. */
typedef struct
{
  const char *event_kind;
  const char *name;        /* CRM_alert_kind */
  const char *task;        /* (nullable): CRM_alert_task */
  const char *description; /* (nullable): CRM_alert_desc; %NULL: the event's message */
  int code;                /* CRM_alert_rc */
} CsAlertClass;

const CsAlertClass *cs_alert_class_find (const char *event_kind);

G_END_DECLS
