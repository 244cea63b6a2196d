/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

G_BEGIN_DECLS

#define ADMIN_TYPE_SHORTLIST (admin_shortlist_get_type ())
G_DECLARE_FINAL_TYPE (AdminShortlist, admin_shortlist, ADMIN, SHORTLIST, GtkFilter)

AdminShortlist *admin_shortlist_new (void);
void admin_shortlist_set_search (AdminShortlist *self, const char *text);
void admin_shortlist_set_shown (AdminShortlist *self, GObject *item);

G_END_DECLS
