/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-accessible.h"
#include "admin-version-pane.h"
#include "admin-versions-view.h"

/* A node can lack thousands of files. */
#define MAX_ROWS 300

/* Lists differences, and shows both versions of the selected file side by side. */
struct _AdminVersionsView
{
  GtkBox parent_instance;

  GPtrArray *all; /* (owned) (nullable) (element-type AdminVersions) */
  GtkWidget *chooser;
  GtkListBox *list;
  GtkLabel *message;
  GtkWidget *whole;
  GtkWidget *panes;
  AdminVersionPane *first;
  AdminVersionPane *second;
};

G_DEFINE_FINAL_TYPE (AdminVersionsView, admin_versions_view, GTK_TYPE_BOX)

/* Returns: (nullable) */
const AdminVersions *
admin_versions_view_get_selected (AdminVersionsView *self)
{
  GtkListBoxRow *row = self->all != NULL ? gtk_list_box_get_selected_row (self->list) : NULL;

  return row != NULL ? self->all->pdata[gtk_list_box_row_get_index (row)] : NULL;
}

/* Returns: (nullable): why no changed lines can be shown */
static const char *
find_remark (const AdminVersions *versions)
{
  const char *text = versions->sides[0].text;

  if (g_str_equal (versions->withheld, "permission"))
    return _ ("To see the contents, unlock the window or join the group cluster-admin.");
  if (*versions->withheld != '\0')
    return _ ("The contents are secret, binary or too large, and are not shown.");
  if (text != NULL && *text != '\0' && g_strcmp0 (text, versions->sides[1].text) == 0)
    return strstr (text, "(secret)") != NULL ? _ ("Only a secret differs, and secrets are not shown.")
                                             : _ ("The contents are the same.");
  return NULL;
}

static void
show_selected (AdminVersionsView *self)
{
  const AdminVersions *versions = admin_versions_view_get_selected (self);
  g_autoptr (GError) error = NULL;
  g_autoptr (GArray) rows = NULL;
  g_autofree char *message = NULL;

  if (versions == NULL)
    return;
  if (versions->sides[0].text != NULL && versions->sides[1].text != NULL)
    rows = admin_versions_align (versions->sides[0].text, versions->sides[1].text,
                                 gtk_check_button_get_active (GTK_CHECK_BUTTON (self->whole)), &error);
  message = g_strjoin ("\n", versions->message, error != NULL ? error->message : find_remark (versions), NULL);
  gtk_label_set_text (self->message, message);
  gtk_widget_set_visible (self->whole, rows != NULL);
  gtk_widget_set_visible (self->panes, rows != NULL || *versions->withheld != '\0' || versions->sides[0].time_us != 0
                                         || versions->sides[1].time_us != 0);
  admin_version_pane_show (self->first, versions, 0, rows);
  admin_version_pane_show (self->second, versions, 1, rows);
}

static gboolean
shows (AdminVersionsView *self, const GPtrArray *all)
{
  if (self->all == NULL || self->all->len != all->len)
    return FALSE;
  for (guint i = 0; i < all->len; i++)
    if (!g_variant_equal (((AdminVersions *) all->pdata[i])->fields, ((AdminVersions *) self->all->pdata[i])->fields))
      return FALSE;
  return TRUE;
}

static void
add_row (AdminVersionsView *self, const char *text, gboolean is_selectable)
{
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "label", text, "ellipsize", PANGO_ELLIPSIZE_MIDDLE, "xalign", 0.0,
                                   "margin-start", 6, "margin-end", 6, "margin-top", 4, "margin-bottom", 4, NULL);

  gtk_list_box_append (self->list,
                       g_object_new (GTK_TYPE_LIST_BOX_ROW, "child", label, "selectable", is_selectable, NULL));
  admin_accessible_set_row_name (label, text);
}

/* Shows @all (element-type AdminVersions), or hides the view if there are none. The same list keeps its selection. */
void
admin_versions_view_show (AdminVersionsView *self, GPtrArray *all)
{
  guint rest = all->len - MIN (all->len, MAX_ROWS);
  g_autofree char *more =
    g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u more difference", "%u more differences", rest), rest);
  GtkListBoxRow *row;

  if (shows (self, all))
    return;
  g_clear_pointer (&self->all, g_ptr_array_unref);
  while ((row = gtk_list_box_get_row_at_index (self->list, 0)) != NULL)
    gtk_list_box_remove (self->list, GTK_WIDGET (row));
  self->all = g_ptr_array_ref (all);
  for (guint i = 0; i < all->len - rest; i++)
    add_row (self, ((AdminVersions *) all->pdata[i])->message, TRUE);
  if (rest > 0)
    add_row (self, more, FALSE);
  gtk_list_box_select_row (self->list, gtk_list_box_get_row_at_index (self->list, 0));
  gtk_widget_set_visible (self->chooser, all->len > 1);
  gtk_widget_set_visible (GTK_WIDGET (self), all->len > 0);
}

/* Puts @button below the first or the second version. */
void
admin_versions_view_set_button (AdminVersionsView *self, guint side, GtkWidget *button)
{
  admin_version_pane_set_button (side == 0 ? self->first : self->second, button);
}

static void
admin_versions_view_dispose (GObject *object)
{
  g_clear_pointer (&ADMIN_VERSIONS_VIEW (object)->all, g_ptr_array_unref);
  G_OBJECT_CLASS (admin_versions_view_parent_class)->dispose (object);
}

static void
admin_versions_view_class_init (AdminVersionsViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_versions_view_dispose;
  g_type_ensure (ADMIN_TYPE_VERSION_PANE);
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/changes/admin-versions-view.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminVersionsView, chooser);
  gtk_widget_class_bind_template_child (widget_class, AdminVersionsView, list);
  gtk_widget_class_bind_template_child (widget_class, AdminVersionsView, message);
  gtk_widget_class_bind_template_child (widget_class, AdminVersionsView, whole);
  gtk_widget_class_bind_template_child (widget_class, AdminVersionsView, panes);
  gtk_widget_class_bind_template_child (widget_class, AdminVersionsView, first);
  gtk_widget_class_bind_template_child (widget_class, AdminVersionsView, second);
  gtk_widget_class_bind_template_callback (widget_class, show_selected);
}

static void
admin_versions_view_init (AdminVersionsView *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  admin_version_pane_scroll_with (self->first, self->second);
}
