/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/* So long a change must last to be news: the nodes do not notice in one moment. */
#define CS_LINK_NEWS_SETTLE_US (2 * G_USEC_PER_SEC)

/**
 * CsLinkNews:
 *
 * Finds what there is to tell of networks and their interfaces: that one was lost, or is back. Interfaces of nodes that are not there are
 * no news of their own. No clock, no I/O.
 */
typedef struct _CsLinkNews CsLinkNews;

CsLinkNews *cs_link_news_new  (CsModel *model);
void        cs_link_news_free (CsLinkNews *self);
gboolean    cs_link_news_has  (CsLinkNews *self);
GPtrArray  *cs_link_news_take (CsLinkNews *self, gint64 time_us);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsLinkNews, cs_link_news_free)

G_END_DECLS
