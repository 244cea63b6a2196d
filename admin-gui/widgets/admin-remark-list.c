/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-page.h"
#include "admin-remark-list.h"
#include "admin-remark.h"

/* Remarks below each other; a row leads to the object it is about, or calls its remedy on the selection. */

static void
activated_cb (AdwActionRow *row,
              AdminRemark  *remark)
{
  ClusterObject *target;
  const char *remedy = admin_remark_get_remedy (remark, &target);
  g_autofree char *action = g_strconcat ("win.", remedy, NULL);

  if (remedy != NULL)
    gtk_widget_activate_action (GTK_WIDGET (row), action, NULL);
  else
    admin_page_show_object (GTK_WIDGET (row), admin_remark_get_object (remark));
}

static GtkWidget *
create_row_cb (gpointer item,
               gpointer user_data)
{
  AdminRemark *remark = item;
  ClusterObject *target;
  const AdminState *state = admin_remark_get_state (remark);
  GtkWidget *row = adw_action_row_new (), *image = gtk_image_new_from_icon_name (state->icon_name);
  g_autofree char *spoken = g_strjoin (", ", admin_state_get_word (state), admin_remark_get_title (remark), admin_remark_get_text (remark), NULL);

  gtk_widget_add_css_class (image, state->style);
  gtk_widget_set_tooltip_text (image, admin_state_get_word (state));
  admin_accessible_set_name (image, admin_state_get_word (state));
  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), admin_remark_get_title (remark));
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), admin_remark_get_text (remark));
  adw_action_row_add_prefix (ADW_ACTION_ROW (row), image);
  admin_accessible_set_name (row, spoken);
  /* What is said of the cluster itself is on its page. */
  if (!CLUSTER_IS_CLUSTER (admin_remark_get_object (remark)) || admin_remark_get_remedy (remark, &target) != NULL)
    {
      gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (row), TRUE);
      adw_action_row_add_suffix (ADW_ACTION_ROW (row), gtk_image_new_from_icon_name ("admin-forward-symbolic"));
      g_signal_connect_object (row, "activated", G_CALLBACK (activated_cb), remark, 0);
    }
  return row;
}

/**
 * admin_remark_list_new:
 * @remarks: (element-type AdminRemark): what it shows, live
 * @name: what a screen reader calls it
 *
 * Returns: (transfer floating): a list
 */
GtkWidget *
admin_remark_list_new (GListStore *remarks,
                       const char *name)
{
  GtkWidget *list = gtk_list_box_new ();

  gtk_list_box_set_selection_mode (GTK_LIST_BOX (list), GTK_SELECTION_NONE);
  gtk_widget_add_css_class (list, "boxed-list");
  admin_accessible_set_name (list, name);
  gtk_list_box_bind_model (GTK_LIST_BOX (list), G_LIST_MODEL (remarks), create_row_cb, NULL, NULL);
  return list;
}
