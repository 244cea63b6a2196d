/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

/* Runs the job of a timer once in the cluster, and reports the runs that went wrong. For other units it does nothing.
 */
typedef struct ServiceSchedule ServiceSchedule;

ServiceSchedule *service_schedule_new (ClusterResource *resource);
void service_schedule_free (ServiceSchedule *self);
gboolean service_schedule_prepare (ServiceSchedule *self, const char *unit, GError **error);
void service_schedule_start (ServiceSchedule *self);
void service_schedule_finish (ServiceSchedule *self);
void service_schedule_abort (ServiceSchedule *self);
void service_schedule_release (ServiceSchedule *self);
ClusterResourceResult service_schedule_control (ServiceSchedule *self, const char *verb, GError **error);
