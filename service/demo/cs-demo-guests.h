/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* A guest that the simulated libvirt knows. */
typedef struct
{
  const char *name;
  guint memory_gib;
  guint n_cpus;
  guint node; /* where its group starts; 0 if it has no group */
} CsDemoGuest;

#define CS_DEMO_N_GUESTS 4
/* The simulated process of the first guest. The others follow. */
#define CS_DEMO_FIRST_PID 2001

/* Ends with an entry without a name. */
extern const CsDemoGuest cs_demo_guests[CS_DEMO_N_GUESTS + 1];

GVariant *cs_demo_guests_list_choices (void);
GVariant *cs_demo_guests_dup_health (GVariant *values);

G_END_DECLS
