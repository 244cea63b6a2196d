/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-health-url.h"

G_BEGIN_DECLS

/* The values of the property OutsideCheck that are no URL. */
#define CS_OUTSIDE_CHECK_NONE "none"
#define CS_OUTSIDE_CHECK_GATEWAY "gateway"

gboolean cs_outside_check_validate (const char *setting, GError **error);
GArray *cs_outside_check_list_ports (const char *check);
char *cs_outside_check_dup_url (const char *setting, const char *check, const char *address, gboolean *is_guess);

G_END_DECLS
