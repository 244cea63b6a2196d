/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-context.h"
#include "admin-founding-wizard.h"
#include "admin-machines-page.h"
#include "admin-networks-page.h"
#include "admin-next-step.h"
#include "admin-safety-page.h"
#include "admin-steps-page.h"
#include "admin-toast.h"
#include "admin-votes.h"

/**
 * AdminFoundingWizard:
 *
 * Creates a cluster, adds nodes to one, or joins this computer to one.
 */
struct _AdminFoundingWizard
{
  AdminWizard parent_instance;

  AdminFounding *founding;   /* (owned) */
  gboolean joins;            /* from the beginning */
  AdminConnection *target;   /* (owned) (nullable): the cluster that nodes are added to */
  guint n_nodes;             /* that the cluster will have */
  AdminWizardPage *machines;
};

G_DEFINE_FINAL_TYPE (AdminFoundingWizard, admin_founding_wizard, ADMIN_TYPE_WIZARD)

/* ---- what comes after it ---- */

/* (nullable): of the window that shows a cluster */
static AdminContext *
find_context (GtkApplication *application,
             const char     *key)
{
  for (GList *l = gtk_application_get_windows (application); l != NULL; l = l->next)
    {
      AdminContext *context = admin_context_for_widget (l->data);
      AdminConnection *connection = context != NULL ? admin_context_get_connection (context) : NULL;
      g_autofree char *own = connection != NULL ? admin_route_dup_key (admin_connection_get_route (connection)) : NULL;

      if (g_strcmp0 (own, key) == 0)
        return context;
    }
  return NULL;
}

/* If this computer is a node of it, from here. */
static char *
dup_key (AdminFounding *founding)
{
  char *key = NULL;
  AdminMachine *machine;

  for (guint i = 0; (machine = admin_founding_peek_machine (founding, i)) != NULL; i++)
    {
      g_autofree char *host = admin_machine_dup_host (machine);

      if (i > 0 && *host != '\0')
        continue;
      g_free (key);
      key = *host != '\0' ? g_strconcat ("ssh:", host, NULL) : g_strdup ("local");
    }
  return key;
}

static gboolean
has_witness (AdminFounding *founding)
{
  ClusterClient *client = admin_machine_get_client (admin_founding_peek_machine (founding, 0));
  g_autofree char *existing = client != NULL ? admin_votes_dup_witness_path (client) : NULL;

  return existing != NULL || *admin_founding_get_witness (founding) != '\0';
}

/* Who joined a cluster finds its applications there. */
static void
show_cluster (GtkApplication *application,
              const char     *key,
              const char     *name,
              guint           n_nodes,
              gboolean        is_witnessed,
              gboolean        is_joined)
{
  /* Translators: %s is a cluster */
  g_autofree char *text = g_strdup_printf (_("This computer is now a node of “%s”"), name);
  AdminContext *context;

  g_action_group_activate_action (G_ACTION_GROUP (application), "open", g_variant_new_string (key));
  context = find_context (application, key);
  if (context != NULL && is_joined)
    admin_context_add_toast (context, admin_toast_new (text));
  if (context != NULL && (!is_joined || (n_nodes == 2 && !is_witnessed)))
    admin_next_step_offer (admin_context_get_window (context), name, n_nodes, is_witnessed);
}

/* The cluster is open already, and gets no second connection. */
static void
announce_nodes (AdminFoundingWizard *self)
{
  GtkWindow *parent = gtk_window_get_transient_for (GTK_WINDOW (self));
  AdminContext *context = parent != NULL ? admin_context_for_widget (GTK_WIDGET (parent)) : NULL;
  guint n = g_list_model_get_n_items (admin_founding_get_machines (self->founding)) - 1;
  g_autofree char *text = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Added %u node to “%s”", "Added %u nodes to “%s”", n), n,
                                           admin_connection_get_title (self->target));

  if (context != NULL)
    admin_context_add_toast (context, admin_toast_new (text));
  if (context != NULL && self->n_nodes == 2 && !has_witness (self->founding) && admin_context_get_connection (context) == self->target)
    admin_next_step_offer (parent, admin_connection_get_title (self->target), self->n_nodes, FALSE);
}

/* ---- the wizard ---- */

static void
done_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(AdminFoundingWizard) self = user_data;
  AdminFounding *founding = ADMIN_FOUNDING (source);
  g_autoptr(GtkApplication) application = GTK_APPLICATION (g_object_ref (g_application_get_default ()));
  g_autofree char *name = g_strdup (admin_founding_get_name (founding)), *key = dup_key (founding);
  g_autoptr(GError) error = NULL;

  if (admin_founding_run_finish (founding, result, &error))
    {
      gboolean is_added = self->target != NULL, is_witnessed = has_witness (founding);

      if (is_added)
        announce_nodes (self);
      admin_wizard_done (ADMIN_WIZARD (self));
      if (!is_added)
        show_cluster (application, key, name, self->n_nodes, is_witnessed, self->joins);
      return;
    }
  admin_wizard_show_problem (ADMIN_WIZARD (self), error->message);
}

static void
admin_founding_wizard_finish (AdminWizard *wizard,
                              const char  *verb)
{
  AdminFoundingWizard *self = ADMIN_FOUNDING_WIZARD (wizard);

  self->n_nodes = admin_founding_count_nodes (self->founding);
  admin_wizard_show_work (wizard, _("Setting up the nodes…"));
  admin_founding_run_async (self->founding, done_cb, g_object_ref (self));
}

static GVariant *
admin_founding_wizard_save (AdminWizard *wizard)
{
  AdminFoundingWizard *self = ADMIN_FOUNDING_WIZARD (wizard);

  return g_variant_new ("(@(sasb)s)", admin_machines_page_save (ADMIN_MACHINES_PAGE (self->machines)), admin_founding_get_witness (self->founding));
}

static void
admin_founding_wizard_restore (AdminWizard *wizard,
                               GVariant    *draft)
{
  AdminFoundingWizard *self = ADMIN_FOUNDING_WIZARD (wizard);
  g_autoptr(GVariant) machines = NULL;
  const char *witness;

  if (!g_variant_is_of_type (draft, G_VARIANT_TYPE ("((sasb)s)")))
    return;
  g_variant_get (draft, "(@(sasb)&s)", &machines, &witness);
  admin_machines_page_restore (ADMIN_MACHINES_PAGE (self->machines), machines);
  admin_founding_set_witness (self->founding, witness);
}

static void
admin_founding_wizard_dispose (GObject *object)
{
  g_clear_object (&ADMIN_FOUNDING_WIZARD (object)->founding);
  g_clear_object (&ADMIN_FOUNDING_WIZARD (object)->target);
  G_OBJECT_CLASS (admin_founding_wizard_parent_class)->dispose (object);
}

static void
admin_founding_wizard_class_init (AdminFoundingWizardClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_founding_wizard_dispose;
  ADMIN_WIZARD_CLASS (klass)->save = admin_founding_wizard_save;
  ADMIN_WIZARD_CLASS (klass)->restore = admin_founding_wizard_restore;
  ADMIN_WIZARD_CLASS (klass)->finish = admin_founding_wizard_finish;
}

static void
admin_founding_wizard_init (AdminFoundingWizard *self)
{
}

static void
start (AdminFoundingWizard *self,
       const char          *verb,
       const char          *key)
{
  self->machines = admin_machines_page_new (self->founding);
  admin_wizard_insert_page (ADMIN_WIZARD (self), self->machines, NULL);
  admin_wizard_insert_page (ADMIN_WIZARD (self), admin_networks_page_new (self->founding), NULL);
  admin_wizard_insert_page (ADMIN_WIZARD (self), admin_safety_page_new (self->founding), NULL);
  admin_wizard_insert_page (ADMIN_WIZARD (self), admin_steps_page_new (self->founding), NULL);
  admin_wizard_add_verb (ADMIN_WIZARD (self), "go", verb);
  admin_wizard_start (ADMIN_WIZARD (self), key);
  gtk_window_present (GTK_WINDOW (self));
}

/**
 * admin_founding_wizard_show:
 * @application: the program
 * @joins: this computer joins a cluster that is there; otherwise a new one is made
 *
 * Shows the wizard, or the one that is open.
 */
void
admin_founding_wizard_show (GtkApplication *application,
                            gboolean        joins)
{
  const char *key = joins ? "join-cluster" : "create-cluster";
  AdminWizard *open = admin_wizard_find (key);
  AdminFoundingWizard *self;

  if (open != NULL)
    {
      gtk_window_present (GTK_WINDOW (open));
      return;
    }
  self = g_object_new (ADMIN_TYPE_FOUNDING_WIZARD, "application", application, "title", joins ? _("Join This Computer") : _("Create a Cluster"), NULL);
  self->founding = admin_founding_new (joins);
  self->joins = joins;
  start (self, joins ? _("_Join") : _("_Create"), key);
}

/**
 * admin_founding_wizard_get_founding:
 * @self: a wizard
 *
 * Returns: (transfer none): what was chosen
 */
AdminFounding *
admin_founding_wizard_get_founding (AdminFoundingWizard *self)
{
  return self->founding;
}

static void
create_cb (GSimpleAction *action,
           GVariant      *parameter,
           gpointer       user_data)
{
  admin_founding_wizard_show (user_data, FALSE);
}

static void
join_cb (GSimpleAction *action,
         GVariant      *parameter,
         gpointer       user_data)
{
  admin_founding_wizard_show (user_data, TRUE);
}

/**
 * admin_founding_wizard_add_actions:
 * @application: the program
 *
 * Adds the actions `app.create-cluster` and `app.join-cluster`.
 */
void
admin_founding_wizard_add_actions (GtkApplication *application)
{
  static const GActionEntry actions[] = {
    { "create-cluster", create_cb, NULL, NULL, NULL },
    { "join-cluster", join_cb, NULL, NULL, NULL },
  };

  g_action_map_add_action_entries (G_ACTION_MAP (application), actions, G_N_ELEMENTS (actions), application);
}

/* Real machines cannot join the demo or a snapshot. */
gboolean
admin_founding_wizard_can_add (AdminConnection *connection)
{
  ClusterClient *client = connection != NULL ? admin_connection_get_live_client (connection) : NULL;

  return client != NULL && cluster_client_get_cluster (client) != NULL && !admin_route_is_snapshot (admin_connection_get_route (connection))
         && !g_str_equal (admin_connection_get_id (connection), "demo");
}

static void
add_node_cb (AdminContext *context)
{
  AdminConnection *connection = admin_context_get_connection (context);
  g_autofree char *key = g_strconcat ("add-node ", admin_connection_get_id (connection), NULL);
  ClusterRemote *remote = admin_route_get_remote (admin_connection_get_route (connection));
  AdminFoundingWizard *self = (AdminFoundingWizard *) admin_wizard_find (key);
  g_autoptr(AdminMachine) member = NULL;

  if (self != NULL)
    gtk_window_present (GTK_WINDOW (self));
  if (self != NULL || !admin_founding_wizard_can_add (connection))
    return;
  member = admin_machine_new_connected (remote != NULL ? admin_route_new_remote (remote) : admin_route_new_bus (NULL),
                                        admin_connection_get_live_client (connection));
  self = g_object_new (ADMIN_TYPE_FOUNDING_WIZARD, "title", _("Add Node"), "transient-for", admin_context_get_window (context), NULL);
  self->founding = admin_founding_new (TRUE);
  self->target = g_object_ref (connection);
  admin_founding_add_machine (self->founding, member);
  admin_wizard_set_connection (ADMIN_WIZARD (self), connection);
  start (self, _("_Add"), key);
}

/**
 * admin_add_node_action_add:
 * @context: the context of a window
 *
 * Adds the action `win.add-node`, which adds machines to the cluster that is shown.
 */
void
admin_add_node_action_add (AdminContext *context)
{
  g_autoptr(GSimpleAction) action = g_simple_action_new ("add-node", NULL);

  g_signal_connect_object (action, "activate", G_CALLBACK (add_node_cb), context, G_CONNECT_SWAPPED);
  admin_context_add_action (context, action);
}
