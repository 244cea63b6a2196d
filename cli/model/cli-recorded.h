/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-snapshot.h"

G_BEGIN_DECLS

GVariant *cli_recorded_answer (ClusterSnapshot *snapshot,
                               const char      *interface,
                               const char      *method,
                               GVariant        *arguments);

G_END_DECLS
