/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-add-buttons.h"
#include "admin-list-page.h"
#include "admin-section.h"
#include "admin-table.h"

/**
 * AdminListPage:
 *
 * The page of a section: all its objects.
 */
struct _AdminListPage
{
  AdminPage parent_instance;

  GtkWidget *table;
};

G_DEFINE_FINAL_TYPE (AdminListPage, admin_list_page, ADMIN_TYPE_PAGE)

static void
admin_list_page_constructed (GObject *object)
{
  AdminListPage *self = ADMIN_LIST_PAGE (object);
  AdminPage *page = ADMIN_PAGE (object);
  AdminSection *section = ADMIN_SECTION (admin_page_get_item (page));
  GListModel *objects = admin_section_get_objects (section);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *buttons = admin_add_buttons_new (admin_section_get_name (section));

  G_OBJECT_CLASS (admin_list_page_parent_class)->constructed (object);
  self->table = admin_table_new (admin_page_get_client (page), g_object_ref (objects), g_list_model_get_item_type (objects),
                                 admin_section_get_title (section));
  g_object_set (buttons, "margin-start", 18, "margin-end", 18, "margin-bottom", 6, NULL);
  gtk_box_append (GTK_BOX (box), buttons);
  gtk_box_append (GTK_BOX (box), self->table);
  adw_bin_set_child (ADW_BIN (self), box);
  admin_page_set_rows (page, admin_table_get_rows (ADMIN_TABLE (self->table)));
}

static void
find (AdminPage *page)
{
  admin_table_find (ADMIN_TABLE (ADMIN_LIST_PAGE (page)->table));
}

static void
admin_list_page_class_init (AdminListPageClass *klass)
{
  G_OBJECT_CLASS (klass)->constructed = admin_list_page_constructed;
  ADMIN_PAGE_CLASS (klass)->find = find;
}

static void
admin_list_page_init (AdminListPage *self)
{
}
