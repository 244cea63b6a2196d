/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "cluster-blueprint.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_SKETCH (admin_sketch_get_type ())
G_DECLARE_FINAL_TYPE (AdminSketch, admin_sketch, ADMIN, SKETCH, GtkWidget)

GtkWidget *admin_sketch_new      (void);
void       admin_sketch_set      (AdminSketch            *self,
                                  const ClusterBlueprint *blueprint,
                                  char                  **types);
void       admin_sketch_set_cards (AdminSketch *self,
                                   GPtrArray   *names,
                                   GPtrArray   *details,
                                   GPtrArray   *needs);

G_END_DECLS
