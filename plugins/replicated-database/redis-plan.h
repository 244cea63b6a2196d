/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* What the first start would change about the site's Redis. */

#include "site-notes.h"

/* @input is that of the verb plan-takeover. */
void redis_plan_describe (GVariant *input, SiteNotes *notes);
