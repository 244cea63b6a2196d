/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* A resource monitor. It calls the entry points of replica-keeper.h, and restarts the instance after a failure. */

#include "fake-world.h"

typedef enum
{
  FAKE_ORDER_NOTIFY,
  FAKE_ORDER_PROMOTE,
  FAKE_ORDER_DEMOTE,
  FAKE_ORDER_STOP,
  FAKE_ORDER_ADVICE, /* runs the control command that the instance recommends */
} FakeOrderKind;

ClusterResource *fake_monitor_new (FakeNode *node);
/* Waits for the end of a dead monitor. */
void fake_monitor_free (ClusterResource *monitor);
gboolean fake_monitor_is_online (const FakeNode *node);
/* These two do not wait, and skip an instance that is not online. */
void fake_monitor_order (FakeNode *node, FakeOrderKind kind);
void fake_monitor_notify_all (ClusterNotifyPhase phase, ClusterNotifyAction action);
/* The instance has stopped, or its node is known to be down. */
void fake_monitor_release (FakeNode *node);
