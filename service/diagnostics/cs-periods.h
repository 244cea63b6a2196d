/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The values are stored, and sent to other nodes. */
typedef enum
{
  CS_PERIOD_UNKNOWN,
  CS_PERIOD_ONLINE,
  CS_PERIOD_PLANNED,
  CS_PERIOD_UNPLANNED,
  CS_PERIOD_DELETED,
  CS_PERIOD_UNCHECKED, /* reported as unknown; it was observed, so it is no gap */
} CsPeriodKind;

/* A time in which a group's service did not change. It ends where the next period starts. No string is NULL. */
typedef struct
{
  gint64 start_us;
  CsPeriodKind kind;
  const char *node;  /* name of the node that served the group, or did so before the outage */
  const char *cause; /* of an outage: a keyword */
  const char *text;  /* the same for people */
  const char *help;  /* of an outage: the last event that let the recovery proceed, such as fencing */
} CsPeriod;

#define CS_PERIOD(start_us, kind, node, cause, text) (&(CsPeriod) { (start_us), (kind), (node), (cause), (text), "" })
#define CS_PERIODS_TYPE "a(xyssss)"

/* The functions work on an array of CsPeriod in the order of time. The time before the first period is unknown. */
GArray *cs_periods_new (void);
GArray *cs_periods_from_variant (GVariant *value);
GVariant *cs_periods_to_variant (const GArray *self);
const CsPeriod *cs_periods_get (const GArray *self, int index);
gint64 cs_periods_get_end (const GArray *self, int index, gint64 now_us);
int cs_periods_find (const GArray *self, gint64 time_us);
gboolean cs_period_is_outage (const CsPeriod *period);
void cs_periods_paint (GArray *self, const CsPeriod *period, gint64 end_us);
gboolean cs_periods_fill (GArray *self, const GArray *other, gint64 now_us);
gboolean cs_periods_expire (GArray *self, gint64 before_us, guint n_max);

G_END_DECLS
