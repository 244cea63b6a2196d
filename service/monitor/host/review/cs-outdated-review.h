/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"
#include "cs-configuration-facts.h"

G_BEGIN_DECLS

/* Reports a running resource that is older than its files. One thread may use it at a time. */
typedef struct _CsOutdatedReview CsOutdatedReview;

CsOutdatedReview *cs_outdated_review_new (void);
void cs_outdated_review_free (CsOutdatedReview *self);
void cs_outdated_review_run (CsOutdatedReview *self,
                             CsConfigurationFacts *facts,
                             ClusterResource *resource,
                             ClusterReview *review);

G_END_DECLS
