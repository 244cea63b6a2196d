/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

const char *cs_alert_meaning_weigh (const char *kind, const char *severity);
const char *cs_alert_meaning_judge_clients (GVariant *event);

G_END_DECLS
