/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-monitor.h"
#include "cs-outbox.h"

G_BEGIN_DECLS

/* Where a monitor is in its life; it only goes forward, but for a connection that is refused. */
typedef enum
{
  CS_MONITOR_NEW,
  CS_MONITOR_STARTING,   /* its process is there or coming, no connection yet */
  CS_MONITOR_ATTACHING,  /* connected, loading its module */
  CS_MONITOR_READY,
  CS_MONITOR_LEAVING,    /* told to end */
  CS_MONITOR_ENDING,     /* being ended by force */
  CS_MONITOR_GONE,
} CsMonitorState;

struct _CsMonitor
{
  GObject                parent_instance;

  CsMonitorProcess      *process;      /* (owned) */
  const CsMonitorLimits *limits;
  const CsMonitorEvents *events;
  gpointer               user_data;
  CsMonitorState         state;
  GDBusConnection       *connection;   /* (owned) (nullable) */
  GCancellable          *cancellable;  /* (owned): of calls on the connection */
  guint                  protocol;     /* the version that both sides know; valid once attached */
  GVariant              *held_roles;   /* (owned) (nullable): from the signal Holding */
  gboolean               is_awaited;   /* it outlived the previous clusterd and has not connected yet */
  guint                  subscription;
  guint                  registration; /* of the object that serves Ask */
  gulong                 closed_handler;
  guint                  start_timeout;
  guint                  ping_timeout;
  guint                  flush_source;
  CsOutbox              *outbox;       /* (owned) */
  GPtrArray             *controls;     /* (owned): Control, not sent yet */
  guint                  n_in_flight;  /* control calls that are not answered yet */
  int                    board;        /* -1: none yet */
  char                  *message;      /* (owned) (nullable): why it ends */
  CsCallCulprit         *culprit;      /* (owned) (nullable) */
};

typedef struct
{
  CsMonitor *monitor;   /* (owned) (nullable): once it is sent */
  GVariant *call;
  guint timeout_ms;
  GTask *task;
} CsMonitorControl;

/* cs-monitor-talk.c: what is said over the connection */
void     cs_monitor_control_free  (CsMonitorControl *control);
void     cs_monitor_listen        (CsMonitor        *self);
void     cs_monitor_ask_protocol  (CsMonitor        *self);
void     cs_monitor_flush_soon    (CsMonitor        *self);
gboolean cs_monitor_ping          (gpointer          user_data);

/* cs-monitor.c */
void     cs_monitor_end_with      (CsMonitor        *self,
                                   const char       *format,
                                   ...) G_GNUC_PRINTF (2, 3);

G_END_DECLS
