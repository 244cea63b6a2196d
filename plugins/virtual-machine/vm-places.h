/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"
#include "vm-record.h"

G_BEGIN_DECLS

/* Keeps a guest from running on other disks that have the names of its own. */

void vm_places_save (VmRecord *record, virDomain *domain);
void vm_places_follow (VmRecord *record, virDomain *domain, gboolean is_active);
char *vm_places_find_difference (GVariant *state, const GPtrArray *disks);
void vm_places_review (ClusterResource *resource, GVariant *state, const GPtrArray *disks, ClusterReview *review);
gboolean
vm_places_admit (VmRecord *record, const char *xml, virConnect *connection, gboolean is_migration, GError **error);
gboolean vm_places_use_local (VmRecord *record, GError **error);

G_END_DECLS
