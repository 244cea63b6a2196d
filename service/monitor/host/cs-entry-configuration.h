/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-call.h"
#include "cs-hosted.h"

G_BEGIN_DECLS

CsCall *cs_entry_configuration_new (const CsHostedContext *context,
                                    const ClusterResourceTable *table,
                                    GVariant *input,
                                    void (*done) (CsCall *call, gpointer user_data),
                                    gpointer user_data);

G_END_DECLS
