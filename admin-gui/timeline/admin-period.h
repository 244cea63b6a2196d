/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* In the order of the list in admin-outages-page.ui. */
typedef enum
{
  ADMIN_PERIOD_DAY,
  ADMIN_PERIOD_WEEK,
  ADMIN_PERIOD_30_DAYS,
  ADMIN_PERIOD_90_DAYS,
  ADMIN_PERIOD_THIS_MONTH,
  ADMIN_PERIOD_LAST_MONTH,
  ADMIN_PERIOD_CUSTOM,
} AdminPeriodKind;

typedef struct
{
  gint64 span_us; /* if not 0, the period is this long and ends now, and the other fields are unused */
  gint64 since_us;
  gint64 until_us;
} AdminPeriod;

AdminPeriod admin_period_of_kind (AdminPeriodKind kind, GDateTime *now);
const char *admin_period_parse (const char *first, const char *last, GTimeZone *zone, AdminPeriod *period);

G_END_DECLS
