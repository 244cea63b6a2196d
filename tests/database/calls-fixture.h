/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The calls as the bus makes them: parameters in, one answer out. */

#include "cs-database-calls.h"
#include "fixture.h"

extern Fixture fixture;
extern CsDatabaseCalls *calls;

void setup (void);
void teardown (void);
GVariant *call (const char *interface, const char *method, const char *parameters, const char *options, GError **error);
char *must (const char *interface, const char *method, const char *parameters, const char *options);
void refused (const char *interface, const char *method, const char *parameters, const char *options, int code);

#define MUST(interface, method, parameters, options) g_free (must (interface, method, parameters, options))
