/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-setup-places.h"

G_BEGIN_DECLS

/* Both wait for the program in @words and return its output, or NULL if it failed. In a test, cs_setup_control() runs
 * the control program of @places with the argument @what instead. */
char *cs_setup_run (const char *const *words, GError **error);
char *cs_setup_control (const CsSetupPlaces *places, const char *what, const char *const *words, GError **error);

G_END_DECLS
