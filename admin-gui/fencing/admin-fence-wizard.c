/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-fence-agent-page.h"
#include "admin-fence-nodes-page.h"
#include "admin-fence-test-page.h"
#include "admin-fence-wizard.h"
#include "admin-form-page.h"

/**
 * AdminFenceWizard:
 *
 * Sets up fencing with a new device, or adds nodes to an existing one. The signal `made` is the same as that of
 * #AdminObjectWizard.
 */
struct _AdminFenceWizard
{
  AdminWizard parent_instance;

  AdminConnection *connection;
  AdminRequest *request;
  AdminEditor *editor; /* NULL until an agent is chosen */
  char *agent;         /* that the editor is for */
  GVariant *draft;     /* restored, and waiting for the parameters of its agent */
  guint n_proposed;    /* values that the wizard filled in */
  char *commands;      /* of the current run */

  AdminFenceAgentPage *agents;
  AdminFormPage *parameters;
  AdminFenceNodesPage *nodes;
  AdminFenceTestPage *test;
};

G_DEFINE_FINAL_TYPE (AdminFenceWizard, admin_fence_wizard, ADMIN_TYPE_WIZARD)

static guint made_signal;

/* Named after the agent: apc, apc-2 */
static char *
propose_name (AdminFenceWizard *self)
{
  const char *base = self->agent + (g_str_has_prefix (self->agent, "fence_") ? strlen ("fence_") : 0);
  ClusterClient *client = admin_connection_get_live_client (self->connection);
  char *name = g_strdup (base);

  for (guint i = 2; cluster_client_find (client, CLUSTER_TYPE_FENCE_DEVICE, name) != NULL; i++)
    {
      g_free (name);
      name = g_strdup_printf ("%s-%u", base, i);
    }
  return name;
}

static void
cover (AdminForm *form, const char *name)
{
  AdminProperty *property = admin_form_find (form, name);

  if (property != NULL)
    admin_property_cover (property);
}

/*
 * The table supplies the plug. An agent with `port_as_ip` talks to the management controller of a single machine, and
 * then takes the plug as its address. So one device serves all nodes. Two agents declare that parameter although their
 * plugs name machines; see cs_fence_usage_ignores_plug().
 */
static AdminPlugTableMode
prepare_form (AdminFenceWizard *self)
{
  static const char *const exceptions[] = { "fence_vmware", "fence_powerman", NULL };
  AdminForm *form = admin_editor_get_form (self->editor);
  AdminProperty *as_address = admin_form_find (form, "port_as_ip"), *address = admin_form_find (form, "ip");
  g_autofree char *name = propose_name (self);

  admin_property_set_text (admin_form_find (form, "Name"), name);
  if (admin_form_find (form, "lanplus") != NULL)
    admin_property_set_text (admin_form_find (form, "lanplus"), "yes");
  cover (form, "plug");
  cover (form, "port");
  if (as_address == NULL || address == NULL || (admin_property_get_field (address)->flags & ADMIN_FIELD_REQUIRED)
      || g_strv_contains (exceptions, self->agent))
    return ADMIN_PLUG_TABLE_NODES;
  admin_property_set_text (as_address, "yes");
  admin_property_cover (as_address);
  admin_property_cover (address);
  return ADMIN_PLUG_TABLE_ADDRESSES;
}

static void
apply_draft (AdminFenceWizard *self, GVariant *draft)
{
  g_autoptr (GVariant) form = NULL;
  g_autofree const char **nodes = NULL;
  const char *agent;

  g_variant_get (draft, "(&s@a{ss}^a&s)", &agent, &form, &nodes);
  if (!g_str_equal (agent, self->agent))
    return;
  admin_form_restore (admin_editor_get_form (self->editor), form);
  admin_plug_table_set_nodes (admin_fence_nodes_page_get_table (self->nodes), nodes);
}

static void
agent_changed_cb (AdminFenceWizard *self)
{
  g_autoptr (GVariant) parameters = admin_fence_agent_page_dup_parameters (self->agents), draft = NULL;
  const char *agent = admin_fence_agent_page_get_agent (self->agents);
  AdminPlugTableMode mode;

  if (parameters == NULL || g_strcmp0 (agent, self->agent) == 0)
    return;
  g_free (self->agent);
  self->agent = g_strdup (agent);
  g_clear_object (&self->editor);
  self->editor = admin_editor_new_fence_draft (self->connection, agent, parameters);
  mode = prepare_form (self);
  self->n_proposed = admin_form_count_edited (admin_editor_get_form (self->editor));
  admin_fence_nodes_page_set_editor (self->nodes, self->editor, mode);
  admin_form_page_set_editor (self->parameters, self->editor, NULL);
  draft = g_steal_pointer (&self->draft);
  if (draft != NULL)
    apply_draft (self, draft);
}

static void
test_page_shown_cb (AdminFenceWizard *self)
{
  g_auto (GStrv) nodes = admin_plug_table_list_nodes (admin_fence_nodes_page_get_table (self->nodes));

  admin_fence_test_page_show (self->test, self->editor, (const char *const *) nodes);
}

static void
done_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (AdminFenceWizard) self = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (ClusterObject) device = admin_fence_setup_run_finish (ADMIN_FENCE_SETUP (source), result, &error);

  if (device == NULL)
    {
      admin_wizard_show_problem (ADMIN_WIZARD (self), error->message);
      return;
    }
  admin_request_settle (self->request, device, admin_fence_setup_get_revisions (ADMIN_FENCE_SETUP (source)),
                        self->commands);
  g_signal_emit (self, made_signal, 0, self->request, device, "");
  admin_wizard_done (ADMIN_WIZARD (self));
}

static void
admin_fence_wizard_finish (AdminWizard *wizard, const char *verb)
{
  AdminFenceWizard *self = ADMIN_FENCE_WIZARD (wizard);
  g_autoptr (AdminFenceSetup) setup = admin_fence_test_page_begin (self->test);
  gboolean tests = g_str_equal (verb, "test");

  g_free (self->commands);
  self->commands = admin_fence_setup_dup_commands (setup);
  admin_wizard_show_work (wizard, tests ? _ ("Testing the device…") : _ ("Creating…"));
  admin_fence_setup_run_async (setup, tests, done_cb, g_object_ref (self));
}

/* Choosing an agent is not worth a draft; what is entered on the later pages is. */
static GVariant *
admin_fence_wizard_save (AdminWizard *wizard)
{
  AdminFenceWizard *self = ADMIN_FENCE_WIZARD (wizard);
  AdminForm *form = self->editor != NULL ? admin_editor_get_form (self->editor) : NULL;
  g_auto (GStrv) nodes = NULL;

  if (self->draft != NULL)
    return g_variant_new_variant (self->draft);
  if (self->agent == NULL || admin_form_count_edited (form) <= self->n_proposed)
    return g_variant_new_variant (g_variant_new ("()"));
  nodes = admin_plug_table_list_nodes (admin_fence_nodes_page_get_table (self->nodes));
  return g_variant_new_variant (g_variant_new ("(s@a{ss}^as)", self->agent, admin_form_save (form), nodes));
}

static void
admin_fence_wizard_restore (AdminWizard *wizard, GVariant *saved)
{
  AdminFenceWizard *self = ADMIN_FENCE_WIZARD (wizard);
  g_autoptr (GVariant) draft =
    g_variant_is_of_type (saved, G_VARIANT_TYPE_VARIANT) ? g_variant_get_variant (saved) : NULL;
  const char *agent;

  if (draft == NULL || !g_variant_is_of_type (draft, G_VARIANT_TYPE ("(sa{ss}as)")))
    return;
  self->draft = g_variant_ref (draft);
  g_variant_get_child (draft, 0, "&s", &agent);
  admin_fence_agent_page_choose (self->agents, agent);
}

static void
admin_fence_wizard_finalize (GObject *object)
{
  AdminFenceWizard *self = ADMIN_FENCE_WIZARD (object);

  g_clear_object (&self->connection);
  g_clear_object (&self->request);
  g_clear_object (&self->editor);
  g_clear_pointer (&self->draft, g_variant_unref);
  g_free (self->agent);
  g_free (self->commands);
  G_OBJECT_CLASS (admin_fence_wizard_parent_class)->finalize (object);
}

static void
admin_fence_wizard_class_init (AdminFenceWizardClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_fence_wizard_finalize;
  ADMIN_WIZARD_CLASS (klass)->save = admin_fence_wizard_save;
  ADMIN_WIZARD_CLASS (klass)->restore = admin_fence_wizard_restore;
  ADMIN_WIZARD_CLASS (klass)->finish = admin_fence_wizard_finish;
  made_signal = g_signal_new ("made", ADMIN_TYPE_FENCE_WIZARD, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 3,
                              ADMIN_TYPE_REQUEST, CLUSTER_TYPE_OBJECT, G_TYPE_STRING);
}

static void
admin_fence_wizard_init (AdminFenceWizard *self)
{
}

static void
build_for_new (AdminFenceWizard *self)
{
  AdminWizard *wizard = ADMIN_WIZARD (self);

  self->agents = admin_fence_agent_page_new (self->connection);
  self->parameters = admin_form_page_new (_ ("Parameters"), ADMIN_FORM_BEHAVIOUR);
  g_signal_connect_object (self->agents, "changed", G_CALLBACK (agent_changed_cb), self, G_CONNECT_SWAPPED);
  admin_wizard_insert_page (wizard, ADMIN_WIZARD_PAGE (self->agents), NULL);
  admin_wizard_insert_page (wizard, ADMIN_WIZARD_PAGE (self->parameters), NULL);
  admin_wizard_add_verb (wizard, "test", _ ("C_reate"));
  admin_wizard_add_verb (wizard, "create", _ ("Create _Without Testing"));
}

static void
build_for_existing (AdminFenceWizard *self, ClusterObject *device)
{
  g_autoptr (GListStore) devices = g_list_store_new (CLUSTER_TYPE_OBJECT);
  g_auto (GStrv) served = admin_fence_setup_list_served (device);
  gboolean has_addresses;

  g_list_store_append (devices, device);
  self->editor = admin_editor_new (self->connection, G_LIST_MODEL (devices));
  has_addresses = admin_form_find (admin_editor_get_form (self->editor), "port_as_ip") != NULL;
  admin_fence_nodes_page_set_editor (self->nodes, self->editor,
                                     has_addresses ? ADMIN_PLUG_TABLE_ADDRESSES : ADMIN_PLUG_TABLE_NODES);
  admin_plug_table_lock_nodes (admin_fence_nodes_page_get_table (self->nodes), (const char *const *) served);
  admin_wizard_add_verb (ADMIN_WIZARD (self), "test", _ ("_Add"));
}

/**
 * admin_fence_wizard_open:
 * @request: for the action `new-fence-device` or `extend-fence-device`
 * @connection: its cluster
 * @parent: (nullable): the main window
 *
 * Shows the wizard, or the one that is already open for this cluster.
 *
 * Returns: (transfer none) (nullable): the wizard, if it is a new one
 */
AdminWizard *
admin_fence_wizard_open (AdminRequest *request, AdminConnection *connection, GtkWindow *parent)
{
  ClusterObject *object = admin_request_get_object (request);
  g_autofree char *key = g_strjoin (" ", "new-fence-device", admin_connection_get_id (connection),
                                    CLUSTER_IS_FENCE_DEVICE (object) ? cluster_object_get_path (object) : NULL, NULL);
  AdminWizard *wizard = admin_wizard_find (key);
  AdminFenceWizard *self;

  if (wizard != NULL)
    {
      gtk_window_present (GTK_WINDOW (wizard));
      return NULL;
    }
  self = g_object_new (ADMIN_TYPE_FENCE_WIZARD, "title", _ ("Set Up Fencing"), "transient-for", parent, NULL);
  wizard = ADMIN_WIZARD (self);
  self->request = g_object_ref (request);
  self->connection = g_object_ref (connection);
  self->nodes = admin_fence_nodes_page_new ();
  self->test = admin_fence_test_page_new ();
  g_signal_connect_object (self->test, "map", G_CALLBACK (test_page_shown_cb), self, G_CONNECT_SWAPPED);
  if (CLUSTER_IS_FENCE_DEVICE (object))
    build_for_existing (self, object);
  else
    build_for_new (self);
  admin_wizard_insert_page (wizard, ADMIN_WIZARD_PAGE (self->nodes), NULL);
  admin_wizard_insert_page (wizard, ADMIN_WIZARD_PAGE (self->test), NULL);
  admin_wizard_set_connection (wizard, connection);
  admin_wizard_start (wizard, key);
  gtk_window_present (GTK_WINDOW (self));
  return wizard;
}
