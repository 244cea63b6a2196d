/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-forward.h"
#include "cs-monitors.h"

G_BEGIN_DECLS

/* How long another node waits for an adoption that it has forwarded. */
#define CS_ADOPTION_TIMEOUT_MS (15 * 60 * 1000)
#define CS_IMPORT_TIMEOUT_MS (7 * 24 * 60 * 60 * 1000)

/* What an adoption needs of the service. */
typedef struct
{
  CsEngine *engine;
  CsForwardHandle carry_out; /* handles a request like one from the bus */
  GObject *service;
  GCancellable *stop; /* @engine is valid only until this is cancelled */
} CsAdoptionHost;

void cs_adoption_adopt_units (const CsAdoptionHost *host, CsRequest *request);
void cs_adoption_adopt_guests (const CsAdoptionHost *host, CsRequest *request);
gboolean cs_adoption_take_application (const CsAdoptionHost *host, CsRequest *request);
void cs_adoption_replicate (const CsAdoptionHost *host, CsRequest *request);
void cs_adoption_list_candidates (const CsAdoptionHost *host, CsRequest *request);
void cs_adoption_clean_up (const CsAdoptionHost *host);
void cs_adoption_serve_step (CsMonitors *monitors, CsRequest *request);

G_END_DECLS
