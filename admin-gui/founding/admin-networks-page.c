/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-networks-page.h"

/**
 * AdminNetworksPage:
 *
 * By which networks the nodes hear each other: of each, an address of every machine. All that they share are proposed.
 */
struct _AdminNetworksPage
{
  AdminWizardPage parent_instance;

  AdminFounding *founding;   /* (owned) */
  char *seen;                /* (owned) (nullable): the machines that the choice was made for */
  GPtrArray *groups;         /* (owned) (element-type AdwPreferencesGroup): one a network */
  GtkWidget *gap;
  GtkWidget *more;
};

G_DEFINE_FINAL_TYPE (AdminNetworksPage, admin_networks_page, ADMIN_TYPE_WIZARD_PAGE)

static void fill (AdminNetworksPage *self);

static void
update (AdminNetworksPage *self)
{
  g_autofree char *gap = admin_founding_find_gap (self->founding);

  gtk_label_set_text (GTK_LABEL (self->gap), gap != NULL ? gap : "");
  gtk_widget_set_visible (self->gap, gap != NULL);
  admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), gap == NULL);
}

static void
chosen_cb (AdwComboRow       *row,
           GParamSpec        *pspec,
           AdminNetworksPage *self)
{
  AdminMachine *machine = g_object_get_data (G_OBJECT (row), "machine");
  GPtrArray *addresses = admin_machine_get_addresses (machine);
  guint selected = adw_combo_row_get_selected (row);

  admin_machine_set_address (machine, GPOINTER_TO_UINT (g_object_get_data (G_OBJECT (row), "network")),
                             selected < addresses->len ? ((AdminAddress *) addresses->pdata[selected])->address : "");
  update (self);
}

static void
remove_cb (GtkWidget         *button,
           AdminNetworksPage *self)
{
  admin_founding_remove_network (self->founding, GPOINTER_TO_UINT (g_object_get_data (G_OBJECT (button), "network")));
  fill (self);
}

static void
add_cb (AdminNetworksPage *self)
{
  admin_founding_add_network (self->founding);
  fill (self);
}

static GtkWidget *
new_choice (AdminNetworksPage *self,
            AdminMachine      *machine,
            guint              network)
{
  GPtrArray *addresses = admin_machine_get_addresses (machine);
  g_autoptr(GtkStringList) texts = gtk_string_list_new (NULL);
  GtkWidget *row = adw_combo_row_new ();
  guint selected = addresses->len;

  for (guint i = 0; i < addresses->len; i++)
    {
      const AdminAddress *one = addresses->pdata[i];
      /* Translators: an address, then the adapter that has it */
      g_autofree char *text = g_strdup_printf (_("%s (%s)"), one->address, one->adapter);

      gtk_string_list_append (texts, text);
      if (g_str_equal (one->address, admin_machine_get_address (machine, network)))
        selected = i;
    }
  gtk_string_list_append (texts, _("None"));
  adw_combo_row_set_model (ADW_COMBO_ROW (row), G_LIST_MODEL (texts));
  adw_combo_row_set_selected (ADW_COMBO_ROW (row), selected);
  g_object_set_data (G_OBJECT (row), "machine", machine);
  g_object_set_data (G_OBJECT (row), "network", GUINT_TO_POINTER (network));
  g_signal_connect_object (row, "notify::selected", G_CALLBACK (chosen_cb), self, 0);
  return row;
}

/* A node has its addresses for good. */
static GtkWidget *
new_row (AdminNetworksPage *self,
         AdminMachine      *machine,
         guint              network)
{
  gboolean is_node = admin_machine_get_state (machine) == ADMIN_MACHINE_MEMBER;
  GtkWidget *row = is_node ? adw_action_row_new () : new_choice (self, machine, network);

  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), admin_machine_get_name (machine));
  if (is_node)
    adw_action_row_set_subtitle (ADW_ACTION_ROW (row), admin_machine_get_address (machine, network));
  admin_accessible_set_name (row, admin_machine_get_name (machine));
  return row;
}

static AdwPreferencesGroup *
new_group (AdminNetworksPage *self,
           guint              network)
{
  AdwPreferencesGroup *group = ADW_PREFERENCES_GROUP (adw_preferences_group_new ());
  g_autofree char *title = g_strdup_printf (_("Network %u"), network + 1), *label = g_strdup_printf (_("Remove Network %u"), network + 1);
  GtkWidget *button = admin_icon_button_new ("list-remove-symbolic", label, NULL);
  AdminMachine *machine;

  adw_preferences_group_set_title (group, title);
  for (guint i = 0; (machine = admin_founding_peek_machine (self->founding, i)) != NULL; i++)
    adw_preferences_group_add (group, new_row (self, machine, network));
  g_object_set_data (G_OBJECT (button), "network", GUINT_TO_POINTER (network));
  gtk_widget_add_css_class (button, "flat");
  gtk_widget_set_visible (button, !admin_founding_get_joins (self->founding));
  g_signal_connect_object (button, "clicked", G_CALLBACK (remove_cb), self, 0);
  adw_preferences_group_set_header_suffix (group, button);
  return group;
}

static void
fill (AdminNetworksPage *self)
{
  for (guint i = 0; i < self->groups->len; i++)
    adw_preferences_page_remove (ADW_PREFERENCES_PAGE (self), self->groups->pdata[i]);
  g_ptr_array_set_size (self->groups, 0);
  for (guint i = 0; i < admin_founding_get_n_networks (self->founding); i++)
    {
      g_ptr_array_add (self->groups, new_group (self, i));
      adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), self->groups->pdata[i]);
    }
  gtk_widget_set_visible (self->more, !admin_founding_get_joins (self->founding));
  update (self);
}

/* ---- of the page ---- */

/* What was chosen stays as long as the machines are the same. */
static void
admin_networks_page_entered (AdminWizardPage *page)
{
  AdminNetworksPage *self = ADMIN_NETWORKS_PAGE (page);
  g_autoptr(GString) machines = g_string_new (NULL);
  AdminMachine *machine;

  for (guint i = 0; (machine = admin_founding_peek_machine (self->founding, i)) != NULL; i++)
    g_string_append_printf (machines, "%p %u\n", (gpointer) machine, admin_machine_get_state (machine));
  if (g_strcmp0 (self->seen, machines->str) == 0)
    return;
  g_free (self->seen);
  self->seen = g_strdup (machines->str);
  admin_founding_propose_networks (self->founding);
  fill (self);
}

static void
checked_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;

  if (admin_founding_check_finish (ADMIN_FOUNDING (source), result, &error))
    g_task_return_boolean (task, TRUE);
  else
    g_task_return_error (task, error);
}

static void
admin_networks_page_check_async (AdminWizardPage     *page,
                                 GCancellable        *cancellable,
                                 GAsyncReadyCallback  callback,
                                 gpointer             user_data)
{
  admin_founding_check_async (ADMIN_NETWORKS_PAGE (page)->founding, cancellable, checked_cb, g_task_new (page, cancellable, callback, user_data));
}

static gboolean
admin_networks_page_check_finish (AdminWizardPage  *page,
                                  GAsyncResult     *result,
                                  GError          **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}

static void
admin_networks_page_dispose (GObject *object)
{
  g_clear_object (&ADMIN_NETWORKS_PAGE (object)->founding);
  G_OBJECT_CLASS (admin_networks_page_parent_class)->dispose (object);
}

static void
admin_networks_page_finalize (GObject *object)
{
  g_ptr_array_unref (ADMIN_NETWORKS_PAGE (object)->groups);
  g_free (ADMIN_NETWORKS_PAGE (object)->seen);
  G_OBJECT_CLASS (admin_networks_page_parent_class)->finalize (object);
}

static void
admin_networks_page_class_init (AdminNetworksPageClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_networks_page_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_networks_page_finalize;
  ADMIN_WIZARD_PAGE_CLASS (klass)->entered = admin_networks_page_entered;
  ADMIN_WIZARD_PAGE_CLASS (klass)->check_async = admin_networks_page_check_async;
  ADMIN_WIZARD_PAGE_CLASS (klass)->check_finish = admin_networks_page_check_finish;
}

static void
admin_networks_page_init (AdminNetworksPage *self)
{
  AdwPreferencesGroup *head = ADW_PREFERENCES_GROUP (adw_preferences_group_new ());

  self->groups = g_ptr_array_new ();
  self->gap = g_object_new (GTK_TYPE_LABEL, "accessible-role", GTK_ACCESSIBLE_ROLE_ALERT, "wrap", TRUE, "xalign", 0.0, NULL);
  self->more = admin_text_button_new (_("_Add Network"));
  gtk_widget_add_css_class (self->gap, "error");
  gtk_widget_set_halign (self->more, GTK_ALIGN_START);
  g_signal_connect_object (self->more, "clicked", G_CALLBACK (add_cb), self, G_CONNECT_SWAPPED);
  adw_preferences_group_set_description (head, _("The nodes communicate over these addresses, which must be static. Use "
                                                 "two networks that share no switch, so that the cluster is unaffected "
                                                 "if one fails."));
  adw_preferences_group_add (head, self->gap);
  adw_preferences_group_add (head, self->more);
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), head);
}

/**
 * admin_networks_page_new:
 * @founding: what is filled
 *
 * Returns: (transfer floating): the page
 */
AdminWizardPage *
admin_networks_page_new (AdminFounding *founding)
{
  AdminNetworksPage *self = g_object_new (ADMIN_TYPE_NETWORKS_PAGE, "title", _("Networks"), NULL);

  self->founding = g_object_ref (founding);
  return ADMIN_WIZARD_PAGE (self);
}
