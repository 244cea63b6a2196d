/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-health-schemes.h"

G_BEGIN_DECLS

gboolean cs_health_is_dns_name (const char *name);
void cs_health_ask_dns (const CsHealthUrl *url, GString *request);
void cs_health_poke_dns (const CsHealthUrl *url, GString *request);
void cs_health_rephrase_dns (GString *request);
CsHealthAnswer cs_health_judge_dns (const CsHealthUrl *url, const GString *reply, gboolean is_end, char **message);

G_END_DECLS
