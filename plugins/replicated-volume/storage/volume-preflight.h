/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"

G_BEGIN_DECLS

/* The type's verbs "validate", "check-create", "check-pool", "list-stored", "delete-stored" and "guard". */
ClusterResourceResult volume_preflight_control (const char *verb, GVariant *input, GVariant **output, GError **error);
/* The module's review. @id is that of the site. */
void volume_preflight_review (ClusterResource *resource, const char *id, ClusterReview *review);
/* Whether the kernel module and the programs are installed. */
gboolean volume_preflight_check_software (GError **error);

G_END_DECLS
