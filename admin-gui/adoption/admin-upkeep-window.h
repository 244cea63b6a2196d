/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-wizard.h"

G_BEGIN_DECLS

typedef enum
{
  ADMIN_UPKEEP_HAND_BACK,
  ADMIN_UPKEEP_GROW,
  ADMIN_UPKEEP_REPLACE,
  ADMIN_UPKEEP_ADD,
  ADMIN_N_UPKEEPS,
} AdminUpkeep;

#define ADMIN_TYPE_UPKEEP_WINDOW (admin_upkeep_window_get_type ())
G_DECLARE_FINAL_TYPE (AdminUpkeepWindow, admin_upkeep_window, ADMIN, UPKEEP_WINDOW, AdminWizard)

void admin_upkeep_window_show (GtkWindow *parent,
                               AdminConnection *connection,
                               AdminUpkeep upkeep,
                               ClusterObject *object,
                               const char *directory);

G_END_DECLS
