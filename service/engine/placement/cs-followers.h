/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"

gboolean cs_followers_is_vacant (CsPlacement *placement, CsGroup *group);
gboolean cs_followers_pulls (CsPlacement *placement, CsGroup *group);
gboolean cs_followers_is_stranded (CsPlacement *placement, CsGroup *member, CsGroup *primary);
char *cs_followers_why_no_pull (CsPlacement *placement, CsGroup *primary, CsNode *node);
char *cs_followers_why_not_again (CsPlacement *placement, CsGroup *primary, CsNode *node);
gint64 cs_followers_rank (CsPlacement *placement, CsGroup *group, CsNode *node);
gboolean cs_followers_await_others (CsPlacement *placement, CsGroup *group, CsNode *node);
gboolean cs_followers_await_promotion (CsPlacement *placement, CsGroup *group, CsNode *node);
gint64 cs_followers_get_wait (CsPlacement *placement, CsGroup *group);
void cs_followers_mark (CsEngine *engine, CsGroup *primary);
