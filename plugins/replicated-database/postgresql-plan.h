/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* What the first start would change about the site's PostgreSQL. */

#include "site-notes.h"

/* @input is that of the verb plan-takeover. */
void postgresql_plan_describe (GVariant *input, SiteNotes *notes);
/* A warning about another manager of the database, or NULL. */
char *postgresql_plan_find_rivals (GVariant *input);
