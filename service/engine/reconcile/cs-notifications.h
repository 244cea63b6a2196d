/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-model.h"
#include "cs-order.h"
#include "cs-report.h"

G_BEGIN_DECLS

guint64 cs_notifications_give_order (CsEngine *self, CsResource *resource, CsOrderKind kind, GVariant *notice);
gboolean cs_notifications_begin (CsEngine *self, CsResource *resource, const char *action);
void cs_notifications_skip (CsEngine *self, CsResource *resource, const char *action);
void cs_notifications_end (CsEngine *self, CsResource *resource, gboolean has_succeeded);
void cs_notifications_withdraw (CsEngine *self, CsResource *resource);
gboolean cs_notifications_are_done (CsEngine *self, CsResource *resource);
void cs_notifications_look (CsEngine *self, CsResource *resource);
void cs_notifications_answered (CsEngine *self, CsResource *resource, const CsReport *report);

G_END_DECLS
