/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "disk-options.h"
#include "disk-reservation.h"

G_BEGIN_DECLS

gboolean disk_policy_choose (ClusterResource *resource,
                             const DiskOptions *options,
                             const char *device,
                             DiskReservation **chosen,
                             GError **error);

G_END_DECLS
