/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-run.h"
#include "ocf-environment.h"
#include "ocf-metadata.h"

G_BEGIN_DECLS

OcfMetadata *ocf_catalog_get     (const OcfIdentity  *identity,
                                  GError            **error);
OcfMetadata *ocf_catalog_get_since (const OcfIdentity  *identity,
                                    gint64              failed_since,
                                    GError            **error);
OcfMetadata *ocf_catalog_peek    (const OcfIdentity  *identity);
gboolean     ocf_catalog_execute (const OcfCall      *call,
                                  ClusterRunResult   *result,
                                  GError            **error);

G_END_DECLS
