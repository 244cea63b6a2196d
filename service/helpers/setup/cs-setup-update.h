/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-setup-places.h"

G_BEGIN_DECLS

/* The operations of `cluster update`. The first three answer with `failure` (s, empty after a success) and
 * `reboot-reason` (s) once the work has ended, and with nothing before. After an error they may be repeated.
 * The end of a command may also have `unchanged` (b) and `kept-back` (s), as in CsTask. */

GVariant *cs_setup_update_start (const CsSetupPlaces *places, GVariant *fields, GError **error);
GVariant *cs_setup_update_poll (const CsSetupPlaces *places, GVariant *fields, GError **error);
GVariant *cs_setup_update_reboot (const CsSetupPlaces *places, GVariant *fields, GError **error);
GVariant *cs_setup_update_read_output (const CsSetupPlaces *places, GVariant *fields, GError **error);

G_END_DECLS
