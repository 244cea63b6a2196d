/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "service-observer-packages.h"

G_BEGIN_DECLS

/* What the units of one resource have read and written. Its size is bounded. */
typedef struct _ServiceRecord ServiceRecord;

ServiceRecord *service_record_new (ServicePackages *packages, GVariant *saved);
void service_record_free (ServiceRecord *self);
void service_record_note (ServiceRecord *self, const char *path, gboolean is_write);
GVariant *service_record_settle (ServiceRecord *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ServiceRecord, service_record_free)

G_END_DECLS
