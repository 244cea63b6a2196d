/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"

G_BEGIN_DECLS

/* Adds a resource's declared files, packages, users and configuration test to its reviews. One per monitor. */
typedef struct _CsConfigurationReview CsConfigurationReview;

CsConfigurationReview *cs_configuration_review_new (const char *key_file);
void cs_configuration_review_note_state (CsConfigurationReview *self, const char *id, gboolean is_online);
void
cs_configuration_review_note_reload (CsConfigurationReview *self, const char *id, gint64 began_us, const GError *error);
void cs_configuration_review_run (CsConfigurationReview *self,
                                  const ClusterResourceTable *table,
                                  ClusterResource *resource,
                                  ClusterReview *review);

G_END_DECLS
