/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "acting-fixture.h"
#include "admin-wizard.h"

/* Finds and operates the widgets that are on screen. */

#define NARROW 360
#define wizard get_window (ADMIN_TYPE_WIZARD)

GtkWidget *get_window (GType type);
GtkWidget *seek (GtkWidget *widget, GType type, const char *text);
gboolean says (GtkWidget *root, const char *text);
gboolean can_press (const char *label);
void press (const char *label);
void inspect (GtkWidget *root, const char *name);
GtkEditable *get_entry (const char *label);
gboolean has_value (ClusterObject *object, const char *property, const char *text);
GtkWidget *open_properties (ClusterObject *object);
void show_tab (GtkWidget *properties, const char *title);
void scroll_to (GtkWidget *widget);
