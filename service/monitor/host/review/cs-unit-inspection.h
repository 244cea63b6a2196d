/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"

G_BEGIN_DECLS

GVariant *cs_unit_inspection_list_files (const ClusterResourceTable *table, GVariant *config);
void cs_unit_inspection_add_sizes (GVariant *config, GTree *facts);
void cs_unit_inspection_review (GVariant *config, ClusterReview *review);
void cs_unit_inspection_add_check (const ClusterResourceTable *table, ClusterReview *review);
GVariant *cs_unit_inspection_choose_check (const ClusterResourceTable *table, GVariant *input, GError **error);

G_END_DECLS
