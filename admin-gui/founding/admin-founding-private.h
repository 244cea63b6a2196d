/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-founding.h"

G_BEGIN_DECLS

struct _AdminFounding
{
  GObject parent_instance;

  gboolean joins;          /* the first machine is a node: the others join its cluster */
  char *name;              /* (owned): of the cluster */
  char *witness;           /* (owned): path; empty: none */
  gboolean may_replace;
  GListStore *machines;    /* (owned) (element-type AdminMachine) */
  guint n_networks;
  GListStore *steps;       /* (owned) (element-type AdminStep) */
  gboolean is_running;     /* they are being done */
};

gboolean admin_founding_has_joined (AdminFounding *self,
                                    AdminMachine  *machine);

G_END_DECLS
