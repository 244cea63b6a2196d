/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-health-schemes.h"

G_BEGIN_DECLS

/* The requests of health checks other than HTTP, for the table in cs-health-schemes.c. None of them logs in. */

void cs_health_ask_nfs (const CsHealthUrl *url, GString *request);
void cs_health_ask_postgresql (const CsHealthUrl *url, GString *request);
void cs_health_ask_redis (const CsHealthUrl *url, GString *request);
void cs_health_ask_smb (const CsHealthUrl *url, GString *request);

CsHealthAnswer cs_health_judge_nfs (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message);
CsHealthAnswer
cs_health_judge_postgresql (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message);
CsHealthAnswer cs_health_judge_redis (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message);
CsHealthAnswer cs_health_judge_smb (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message);
CsHealthAnswer cs_health_judge_greeting (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message);
CsHealthAnswer cs_health_judge_socket (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message);

G_END_DECLS
