/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "service-member.h"
#include "service-runs.h"

char *service_timer_dup_job (const ServiceMember *timer, GError **error);
ServiceMember *
service_timer_sight (const ServiceMember *timer, const char *job_name, ServiceSighting *sighting, GError **error);
void service_timer_forget_stamp (const ServiceMember *timer);
void service_timer_write_stamp (const ServiceMember *timer);
gint64 service_timer_read_stamp (const ServiceMember *timer);
