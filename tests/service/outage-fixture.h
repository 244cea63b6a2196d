/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-outage-recorder.h"

/* A recorder that watches the engine of n3. */
extern CsOutageLog *record;
extern CsOutageRecorder *recorder;

void run (guint seconds);
void watch (void);
void begin (void);
GVariant *finish (const char *expected);
guint64 get_seconds (GVariant *availability, const char *kind);
