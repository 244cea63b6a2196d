/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-history-page.h"
#include "admin-history-view.h"

/**
 * AdminHistoryPage:
 *
 * All changes of the configuration of a cluster.
 */
struct _AdminHistoryPage
{
  AdminPage parent_instance;

  GtkWidget *view;
};

G_DEFINE_FINAL_TYPE (AdminHistoryPage, admin_history_page, ADMIN_TYPE_PAGE)

static void
admin_history_page_constructed (GObject *object)
{
  AdminHistoryPage *self = ADMIN_HISTORY_PAGE (object);

  G_OBJECT_CLASS (admin_history_page_parent_class)->constructed (object);
  self->view = admin_history_view_new (ADMIN_PAGE (self));
  adw_bin_set_child (ADW_BIN (self), self->view);
  admin_page_set_rows (ADMIN_PAGE (self), admin_history_view_get_rows (ADMIN_HISTORY_VIEW (self->view)));
}

static void
find (AdminPage *page)
{
  admin_history_view_find (ADMIN_HISTORY_VIEW (ADMIN_HISTORY_PAGE (page)->view));
}

static void
admin_history_page_class_init (AdminHistoryPageClass *klass)
{
  G_OBJECT_CLASS (klass)->constructed = admin_history_page_constructed;
  ADMIN_PAGE_CLASS (klass)->find = find;
}

static void
admin_history_page_init (AdminHistoryPage *self)
{
}
