/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-connection.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_PAGE (admin_page_get_type ())
G_DECLARE_DERIVABLE_TYPE (AdminPage, admin_page, ADMIN, PAGE, AdwBin)

/**
 * AdminPageClass:
 * @find: (nullable): lets the user look for something on the page, as Ctrl+F asks; a page without it has nothing to look through
 */
struct _AdminPageClass
{
  AdwBinClass parent_class;

  void (*find) (AdminPage *self);
};

AdminConnection *admin_page_get_connection (AdminPage     *self);
ClusterClient   *admin_page_get_client     (AdminPage     *self);
GObject         *admin_page_get_item       (AdminPage     *self);
ClusterObject   *admin_page_get_object     (AdminPage     *self);
GListModel      *admin_page_get_rows       (AdminPage     *self);
void             admin_page_set_rows       (AdminPage     *self,
                                            GListModel    *rows);
void             admin_page_find           (AdminPage     *self);
void             admin_page_show_object    (GtkWidget     *widget,
                                            ClusterObject *object);

G_END_DECLS
