/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-askpass.h"
#include "admin-machine-row.h"
#include "admin-machines-page.h"

/**
 * AdminMachinesPage:
 *
 * Which machines become a cluster, and its name; which cluster this computer joins; or which machines are added to a cluster. Each machine is asked as soon as it is named.
 */
struct _AdminMachinesPage
{
  AdminWizardPage parent_instance;

  AdminFounding *founding;   /* (owned) */
  gboolean joins;            /* this computer joins the cluster that is entered */
  gboolean adds;             /* the machines that are entered join the cluster of the first */
  AdminMachine *proposed;    /* (nullable): this computer, until it has answered */
  AdwPreferencesGroup *naming; /* (nullable): says what is wrong with the name */
  GtkWidget *name;           /* (nullable) */
  GtkWidget *host;
  GtkWidget *hint;           /* how it is added */
  GtkWidget *replace;
  GtkWidget *list;
};

G_DEFINE_FINAL_TYPE (AdminMachinesPage, admin_machines_page, ADMIN_TYPE_WIZARD_PAGE)

static void
admin_machines_page_dispose (GObject *object)
{
  g_clear_weak_pointer (&ADMIN_MACHINES_PAGE (object)->proposed);
  g_clear_object (&ADMIN_MACHINES_PAGE (object)->founding);
  G_OBJECT_CLASS (admin_machines_page_parent_class)->dispose (object);
}

static void
admin_machines_page_class_init (AdminMachinesPageClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_machines_page_dispose;
}

static void
admin_machines_page_init (AdminMachinesPage *self)
{
}

static gboolean
has_host (AdminMachinesPage *self,
          const char        *host)
{
  AdminMachine *machine;

  for (guint i = 0; (machine = admin_founding_peek_machine (self->founding, i)) != NULL; i++)
    {
      g_autofree char *other = admin_machine_dup_host (machine);

      if (g_str_equal (other, host))
        return TRUE;
    }
  return FALSE;
}

/* Returns: (transfer full): the hosts in the entry, which commas, semicolons or spaces separate. "" is this computer. */
static GStrv
dup_written_hosts (AdminMachinesPage *self)
{
  g_auto(GStrv) words = g_strsplit_set (gtk_editable_get_text (GTK_EDITABLE (self->host)), ",; \t\n", -1);
  g_autoptr(GStrvBuilder) hosts = g_strv_builder_new ();

  for (guint i = 0; words[i] != NULL; i++)
    if (*words[i] != '\0')
      {
        g_strv_builder_add (hosts, g_str_equal (words[i], "localhost") ? "" : words[i]);
        /* One node is enough to join a cluster. */
        if (self->joins)
          break;
      }
  return g_strv_builder_end (hosts);
}

/* A machine that was typed and not added would be missing in the cluster, and nobody would notice. */
static gboolean
is_forgotten (AdminMachinesPage *self)
{
  g_auto(GStrv) hosts = dup_written_hosts (self);

  for (guint i = 0; hosts[i] != NULL; i++)
    if (!has_host (self, hosts[i]))
      return TRUE;
  return FALSE;
}

/* A cluster that is made keeps its name here. */
static void
update (AdminMachinesPage *self)
{
  const char *name = self->name != NULL ? gtk_editable_get_text (GTK_EDITABLE (self->name)) : NULL;
  const char *problem = name != NULL ? admin_founding_explain_name (name) : NULL;
  gboolean has_name = name == NULL || (*name != '\0' && problem == NULL);
  guint n = g_list_model_get_n_items (admin_founding_get_machines (self->founding));
  gboolean is_left = is_forgotten (self);
  GtkWidget *member = self->adds ? GTK_WIDGET (gtk_list_box_get_row_at_index (GTK_LIST_BOX (self->list), 0)) : NULL;
  g_autofree char *obstacle = member != NULL ? admin_founding_find_problem (self->founding, admin_founding_peek_machine (self->founding, 0)) : NULL;

  if (self->name != NULL)
    {
      gtk_widget_set_sensitive (self->name, !admin_founding_get_joins (self->founding));
      adw_preferences_group_set_description (self->naming, problem);
      if (problem != NULL)
        gtk_widget_add_css_class (self->name, "error");
      else
        gtk_widget_remove_css_class (self->name, "error");
    }
  /* The node that the others join is listed only if it is in the way. */
  if (member != NULL)
    gtk_widget_set_visible (member, obstacle != NULL);
  gtk_widget_set_visible (self->list, n > (member != NULL && obstacle == NULL ? 1 : 0));
  gtk_widget_set_visible (self->hint, is_left);
  admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), has_name && !is_left && n > (self->joins || self->adds ? 1 : 0) && admin_founding_is_fit (self->founding));
}

static void
name_changed_cb (AdminMachinesPage *self)
{
  admin_founding_set_name (self->founding, gtk_editable_get_text (GTK_EDITABLE (self->name)));
  update (self);
}

static void
add_machine (AdminMachinesPage *self,
             const char        *host)
{
  g_autoptr(ClusterRemote) remote = *host != '\0' ? cluster_remote_new ((const char *[]) { host, NULL }) : NULL;
  g_autoptr(AdminMachine) machine = NULL;

  if (remote != NULL)
    admin_askpass_use (remote);
  machine = admin_machine_new (remote != NULL ? admin_route_new_remote (remote) : admin_route_new_bus (NULL));
  admin_founding_add_machine (self->founding, machine);
}

/* This computer is proposed as the first node, unless it is a workstation without the service, or a node of another cluster. */
static void
proposed_changed_cb (AdminMachinesPage *self,
                     AdminMachine      *machine)
{
  G_GNUC_UNUSED g_autoptr(AdminMachine) held = g_object_ref (machine);
  ClusterClient *client = admin_machine_get_client (machine);

  if (machine != self->proposed || admin_machine_get_state (machine) == ADMIN_MACHINE_ASKED)
    return;
  g_clear_weak_pointer (&self->proposed);
  if (client == NULL || !cluster_client_get_connected (client) || admin_machine_get_state (machine) == ADMIN_MACHINE_MEMBER)
    admin_founding_remove_machine (self->founding, machine);
}

static void
propose_this_computer (AdminMachinesPage *self)
{
  add_machine (self, "");
  g_set_weak_pointer (&self->proposed, admin_founding_peek_machine (self->founding, 0));
  g_signal_connect_object (self->proposed, "changed", G_CALLBACK (proposed_changed_cb), self, G_CONNECT_SWAPPED);
}

/* When this computer joins a cluster, the node that was entered comes first. */
static void
add_host_cb (AdminMachinesPage *self)
{
  g_auto(GStrv) hosts = dup_written_hosts (self);
  AdminMachine *machine;

  if (hosts[0] == NULL || (!self->joins && !is_forgotten (self)))
    return;
  while (self->joins && (machine = admin_founding_peek_machine (self->founding, 0)) != NULL)
    admin_founding_remove_machine (self->founding, machine);
  for (guint i = 0; hosts[i] != NULL; i++)
    if (!has_host (self, hosts[i]))
      add_machine (self, hosts[i]);
  if (self->joins)
    add_machine (self, "");
  else
    gtk_editable_set_text (GTK_EDITABLE (self->host), "");
}

static void
replace_cb (AdminMachinesPage *self)
{
  admin_founding_set_may_replace (self->founding, gtk_switch_get_active (GTK_SWITCH (self->replace)));
}

/* ---- widgets ---- */

static GtkWidget *
create_row_cb (gpointer item,
               gpointer user_data)
{
  return admin_machine_row_new (user_data, item);
}

static AdwPreferencesGroup *
add_group (AdminMachinesPage *self,
           const char        *title,
           const char        *description)
{
  AdwPreferencesGroup *group = ADW_PREFERENCES_GROUP (adw_preferences_group_new ());

  adw_preferences_group_set_title (group, title);
  adw_preferences_group_set_description (group, description);
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), group);
  return group;
}

static void
add_name (AdminMachinesPage *self)
{
  self->naming = add_group (self, _("Cluster"), NULL);
  self->name = adw_entry_row_new ();
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self->name), _("Cluster name"));
  adw_preferences_group_add (self->naming, self->name);
  g_signal_connect_object (self->name, "changed", G_CALLBACK (name_changed_cb), self, G_CONNECT_SWAPPED);
}

static void
add_machines (AdminMachinesPage *self)
{
  AdwPreferencesGroup *group = self->joins ? add_group (self, _("Cluster"), _("Enter any node of the cluster. The connection uses your SSH settings and keys."))
                               : self->adds ? add_group (self, _("Machines"), _("Enter the machines to add. They are reached with your SSH settings and keys. Cluster Server must be installed on each machine."))
                                           : add_group (self, _("Machines"), _("The cluster is created on the first machine. Other machines are reached with your SSH settings and keys. Cluster Server must be installed on each machine."));
  AdwPreferencesGroup *rows = ADW_PREFERENCES_GROUP (adw_preferences_group_new ());
  GtkWidget *check = admin_icon_button_new ("list-add-symbolic", _("Check Machine"), NULL);

  gtk_widget_set_valign (check, GTK_ALIGN_CENTER);
  gtk_widget_add_css_class (check, "flat");
  g_signal_connect_object (check, "clicked", G_CALLBACK (add_host_cb), self, G_CONNECT_SWAPPED);
  self->host = adw_entry_row_new ();
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self->host), self->joins ? _("Node (for example, root@fin-a)") : _("Add a machine (for example, root@fin-b)"));
  adw_entry_row_add_suffix (ADW_ENTRY_ROW (self->host), check);
  self->hint = g_object_new (GTK_TYPE_LABEL, "accessible-role", GTK_ACCESSIBLE_ROLE_STATUS, "wrap", TRUE, "xalign", 0.0, "visible", FALSE,
                             "label", _("Press Enter to check the machine."), NULL);
  gtk_widget_add_css_class (self->hint, "dim-label");
  gtk_widget_add_css_class (self->hint, "admin-link");
  g_signal_connect_object (self->host, "entry-activated", G_CALLBACK (add_host_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->host, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  self->list = gtk_list_box_new ();
  gtk_list_box_set_selection_mode (GTK_LIST_BOX (self->list), GTK_SELECTION_NONE);
  gtk_widget_add_css_class (self->list, "boxed-list");
  admin_accessible_set_name (self->list, _("Machines"));
  gtk_list_box_bind_model (GTK_LIST_BOX (self->list), admin_founding_get_machines (self->founding), create_row_cb, self->founding, NULL);
  adw_preferences_group_add (self->joins ? group : rows, self->host);
  adw_preferences_group_add (self->joins ? group : rows, self->hint);
  adw_preferences_group_add (self->joins ? rows : group, self->list);
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), rows);
}

static void
add_replace (AdminMachinesPage *self)
{
  AdwPreferencesGroup *group = ADW_PREFERENCES_GROUP (adw_preferences_group_new ());
  GtkWidget *row = adw_action_row_new ();

  self->replace = gtk_switch_new ();
  gtk_widget_set_valign (self->replace, GTK_ALIGN_CENTER);
  admin_accessible_set_name (self->replace, _("Archive Existing Cluster Configuration"));
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), _("Archive Existing Cluster Configuration"));
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), _("Existing cluster databases and Corosync settings are renamed and kept."));
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), self->replace);
  adw_action_row_set_activatable_widget (ADW_ACTION_ROW (row), self->replace);
  adw_preferences_group_add (group, row);
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), group);
  g_signal_connect_object (self->replace, "notify::active", G_CALLBACK (replace_cb), self, G_CONNECT_SWAPPED);
}

/**
 * admin_machines_page_new:
 * @founding: what is filled; if it has a machine already, the page adds nodes to the cluster of that machine
 *
 * Returns: (transfer floating): the page
 */
AdminWizardPage *
admin_machines_page_new (AdminFounding *founding)
{
  AdminMachinesPage *self = g_object_new (ADMIN_TYPE_MACHINES_PAGE, "title", _("Machines"), NULL);

  self->founding = g_object_ref (founding);
  self->adds = admin_founding_peek_machine (founding, 0) != NULL;
  self->joins = admin_founding_get_joins (founding) && !self->adds;
  if (!admin_founding_get_joins (founding))
    add_name (self);
  add_machines (self);
  add_replace (self);
  g_signal_connect_object (founding, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  if (!admin_founding_get_joins (founding))
    propose_this_computer (self);
  update (self);
  return ADMIN_WIZARD_PAGE (self);
}

/**
 * admin_machines_page_save:
 * @self: a page
 *
 * Returns: (transfer floating): what was typed, `(sasb)`
 */
GVariant *
admin_machines_page_save (AdminMachinesPage *self)
{
  GVariantBuilder hosts;
  AdminMachine *machine;

  g_variant_builder_init (&hosts, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = self->adds ? 1 : 0; (machine = admin_founding_peek_machine (self->founding, i)) != NULL; i++)
    {
      g_autofree char *host = admin_machine_dup_host (machine);

      /* This computer alone is the proposal, not something that the user entered. */
      if (*host != '\0' || *admin_founding_get_name (self->founding) != '\0' || admin_founding_peek_machine (self->founding, 1) != NULL)
        g_variant_builder_add (&hosts, "s", host);
    }
  return g_variant_new ("(sasb)", self->name != NULL ? gtk_editable_get_text (GTK_EDITABLE (self->name)) : "", &hosts, admin_founding_get_may_replace (self->founding));
}

/**
 * admin_machines_page_restore:
 * @self: a page
 * @draft: what admin_machines_page_save() gave
 *
 * Puts it back, and asks the machines anew.
 */
void
admin_machines_page_restore (AdminMachinesPage *self,
                             GVariant          *draft)
{
  const char *name;
  g_autofree const char **hosts = NULL;
  gboolean may_replace;
  AdminMachine *machine;

  g_variant_get (draft, "(&s^a&sb)", &name, &hosts, &may_replace);
  while ((machine = admin_founding_peek_machine (self->founding, self->adds ? 1 : 0)) != NULL)
    admin_founding_remove_machine (self->founding, machine);
  if (self->name != NULL)
    gtk_editable_set_text (GTK_EDITABLE (self->name), name);
  gtk_switch_set_active (GTK_SWITCH (self->replace), may_replace);
  for (guint i = 0; hosts[i] != NULL; i++)
    add_machine (self, hosts[i]);
}
