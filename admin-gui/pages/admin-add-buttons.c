/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-add-buttons.h"
#include "admin-wrap-layout.h"

/* Networks and their interfaces have no button, because the nodes discover them. */
/* clang-format off */
static const struct
{
  const char *section;
  const char *action;
  const char *icon_name;
  const char *label;
} buttons[] = {
  { "nodes", "win.add-node", "list-add-symbolic", N_("Add _Node…") },
  { "nodes", "win.update", "admin-sequence-symbolic", N_("_Update Nodes…") },
  { "groups", "win.adopt", "system-run-symbolic", N_("Ado_pt a Running Service…") },
  { "groups", "win.new-application", "list-add-symbolic", N_("New _Application…") },
  { "groups", "win.new-group", "folder-new-symbolic", N_("New _Group…") },
  { "resources", "win.new-resource", "list-add-symbolic", N_("Ne_w Resource…") },
  { "resource-types", "win.new-resource-type", "list-add-symbolic", N_("New Resource _Type…") },
  { "fence-devices", "win.new-fence-device", "list-add-symbolic", N_("Set Up _Fencing…") },
  { "alerts", "win.new-alert", "list-add-symbolic", N_("New _Alert…") },
};
/* clang-format on */

/**
 * admin_add_buttons_new:
 * @section: name of a section
 *
 * Returns: (transfer floating): the buttons that add objects to it; hidden if there are none
 */
GtkWidget *
admin_add_buttons_new (const char *section)
{
  GtkWidget *box = g_object_new (GTK_TYPE_BOX, "margin-top", 12, NULL);

  gtk_widget_set_layout_manager (box, admin_wrap_layout_new (6));
  for (guint i = 0; i < G_N_ELEMENTS (buttons); i++)
    if (g_str_equal (buttons[i].section, section))
      {
        GtkWidget *button = admin_page_button_new (buttons[i].icon_name, _ (buttons[i].label), TRUE);

        gtk_actionable_set_action_name (GTK_ACTIONABLE (button), buttons[i].action);
        gtk_box_append (GTK_BOX (box), button);
      }
  gtk_widget_set_visible (box, gtk_widget_get_first_child (box) != NULL);
  return box;
}
