/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"
#include "cs-model.h"
#include "cs-round.h"
#include "cs-witness.h"

G_BEGIN_DECLS

/**
 * CsWitnessCalls:
 *
 * Quorum.SetWitness: makes the witness, lets every node look whether it finds it, and then only takes it into the configuration.
 */
typedef struct _CsWitnessCalls CsWitnessCalls;

CsWitnessCalls *cs_witness_calls_new    (CsWitness *witness, CsModel *model, CsDatabase *database, const CsRoute *route);
void            cs_witness_calls_free   (CsWitnessCalls *self);
void            cs_witness_calls_set    (CsWitnessCalls *self, CsRequest *request);
void            cs_witness_calls_find   (CsWitnessCalls *self, CsRequest *request);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsWitnessCalls, cs_witness_calls_free)

G_END_DECLS
