/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-actor.h"
#include "admin-selection.h"
#include "admin-window.h"

G_BEGIN_DECLS

struct _AdminWindow
{
  AdwApplicationWindow parent_instance;

  AdminContext *context;          /* (owned): has the connections and the page */
  char *place;                    /* (owned) (nullable): what is shown: admin-place.h */
  AdminHistory *history;          /* (owned) */
  AdminSelection *selection;      /* (owned) */
  AdminActor *actor;              /* (owned) */

  GtkWidget *toasts;
  GtkWidget *leaflet;
  GtkWidget *sidebar;
  GtkWidget *content;
  GtkWidget *title;
  GtkWidget *side_title;
  GtkWidget *menu;
  GtkWidget *banner;
  GtkWidget *pane;                /* the holder of the page, and the inspector */
  GtkWidget *holder;
  GtkWidget *drawer;
};

void admin_window_install_actions (GtkWidgetClass *widget_class);
void admin_window_add_switches    (AdminWindow    *self);

G_END_DECLS
