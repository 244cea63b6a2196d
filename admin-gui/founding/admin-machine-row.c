/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-machine-row.h"
#include "admin-state.h"

/**
 * AdminMachineRow:
 *
 * A machine that is to become a node: whether it can, live, and what to do when it cannot.
 */
#define ADMIN_TYPE_MACHINE_ROW (admin_machine_row_get_type ())
G_DECLARE_FINAL_TYPE (AdminMachineRow, admin_machine_row, ADMIN, MACHINE_ROW, AdwActionRow)

struct _AdminMachineRow
{
  AdwActionRow parent_instance;

  AdminFounding *founding;   /* (owned) */
  AdminMachine *machine;     /* (owned) */
  GtkWidget *image;
  GtkWidget *spinner;
  GtkWidget *again;
  GtkWidget *remove;
};

G_DEFINE_FINAL_TYPE (AdminMachineRow, admin_machine_row, ADW_TYPE_ACTION_ROW)

static void
admin_machine_row_dispose (GObject *object)
{
  AdminMachineRow *self = ADMIN_MACHINE_ROW (object);

  g_clear_object (&self->founding);
  g_clear_object (&self->machine);
  G_OBJECT_CLASS (admin_machine_row_parent_class)->dispose (object);
}

static void
admin_machine_row_class_init (AdminMachineRowClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_machine_row_dispose;
}

/* What it is called, and where it is. */
static char *
describe (AdminMachine *machine)
{
  GPtrArray *addresses = admin_machine_get_addresses (machine);
  g_autoptr(GString) text = g_string_new (NULL);
  const char *remark = admin_machine_get_remark (machine);

  /* Translators: name of a machine, then the version of its cluster service */
  g_string_printf (text, _("“%s”, version %s"), admin_machine_get_name (machine), admin_machine_get_version (machine));
  for (guint i = 0; i < addresses->len; i++)
    g_string_append_printf (text, ", %s", ((AdminAddress *) addresses->pdata[i])->address);
  if (remark != NULL)
    g_string_append_printf (text, "\n%s", remark);
  return g_strdup (text->str);
}

static void
update (AdminMachineRow *self)
{
  gboolean is_asked = admin_machine_get_state (self->machine) == ADMIN_MACHINE_ASKED;
  g_autofree char *problem = admin_founding_find_problem (self->founding, self->machine);
  g_autofree char *text = is_asked ? g_strdup (_("Checking…")) : problem != NULL ? g_strdup (problem) : describe (self->machine);
  const AdminState *state = admin_state_find (problem != NULL ? "error" : admin_machine_get_remark (self->machine) != NULL ? "warning" : "ready");
  g_autofree char *spoken = g_strjoin (", ", admin_machine_get_title (self->machine), is_asked ? text : admin_state_get_word (state), is_asked ? NULL : text, NULL);

  gtk_widget_set_visible (self->spinner, is_asked);
  gtk_spinner_set_spinning (GTK_SPINNER (self->spinner), is_asked);
  gtk_widget_set_visible (self->image, !is_asked);
  gtk_image_set_from_icon_name (GTK_IMAGE (self->image), state->icon_name);
  gtk_widget_set_css_classes (self->image, (const char *[]) { state->style, NULL });
  admin_accessible_set_name (self->image, admin_state_get_word (state));
  gtk_widget_set_visible (self->again, problem != NULL);
  /* The others join the cluster of the first machine. */
  gtk_widget_set_visible (self->remove, !admin_founding_get_joins (self->founding) || self->machine != admin_founding_peek_machine (self->founding, 0));
  adw_action_row_set_subtitle (ADW_ACTION_ROW (self), text);
  admin_accessible_set_name (GTK_WIDGET (self), spoken);
}

static void
again_cb (AdminMachineRow *self)
{
  admin_machine_ask (self->machine, admin_founding_get_may_replace (self->founding));
}

static void
remove_cb (AdminMachineRow *self)
{
  G_GNUC_UNUSED g_autoptr(AdminMachineRow) held = g_object_ref (self);

  admin_founding_remove_machine (self->founding, self->machine);
}

static GtkWidget *
new_button (AdminMachineRow *self,
            const char      *icon_name,
            const char      *label,
            GCallback        callback)
{
  GtkWidget *button = admin_icon_button_new (icon_name, label, NULL);

  gtk_widget_set_valign (button, GTK_ALIGN_CENTER);
  gtk_widget_add_css_class (button, "flat");
  g_signal_connect_object (button, "clicked", callback, self, G_CONNECT_SWAPPED);
  adw_action_row_add_suffix (ADW_ACTION_ROW (self), button);
  return button;
}

static void
admin_machine_row_init (AdminMachineRow *self)
{
  self->spinner = gtk_spinner_new ();
  self->image = gtk_image_new ();
  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (self), FALSE);
  adw_action_row_add_prefix (ADW_ACTION_ROW (self), self->spinner);
  adw_action_row_add_prefix (ADW_ACTION_ROW (self), self->image);
  self->again = new_button (self, "view-refresh-symbolic", _("Check Again"), G_CALLBACK (again_cb));
  self->remove = new_button (self, "list-remove-symbolic", _("Remove Machine"), G_CALLBACK (remove_cb));
}

/**
 * admin_machine_row_new:
 * @founding: what it belongs to
 * @machine: one of its machines
 *
 * Returns: (transfer floating): a row of a list
 */
GtkWidget *
admin_machine_row_new (AdminFounding *founding,
                       AdminMachine  *machine)
{
  AdminMachineRow *self = g_object_new (ADMIN_TYPE_MACHINE_ROW, NULL);

  self->founding = g_object_ref (founding);
  self->machine = g_object_ref (machine);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self), admin_machine_get_title (machine));
  /* Whether it fits depends on the others, too. */
  g_signal_connect_object (founding, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
