/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <check.h>

#include "cluster.h"

/* A private bus with the fake service on it, for one test. Waits have a limit, which check watches over: see FIXTURE_LIMIT_S. */
#define FIXTURE_LIMIT_S 20

typedef struct
{
  GTestDBus *bus;
  GDBusConnection *tester;   /* over which the fake is told what to do */
  GSubprocess *service;
} ClientFixture;

extern ClientFixture fixture;

typedef gboolean (*FixtureCondition) (gpointer data);

void           fixture_up            (void);
void           fixture_up_without_service (void);
void           fixture_down          (void);
void           fixture_start_service (guint             n_refusals);
void           fixture_stop_service  (void);
void           fixture_tell          (const char       *method,
                                      GVariant         *parameters);
void           fixture_signal_ssh    (const char       *host,
                                      int               number);
ClusterClient *fixture_connect       (void);
void           fixture_wait          (FixtureCondition  condition,
                                      gpointer          data);
int            fixture_run           (Suite            *suite);
TCase         *fixture_add_case      (Suite            *suite,
                                      const char       *name);
