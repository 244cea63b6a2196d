/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "bus-fixture.h"
#include "cluster-error.h"
#include "cluster-interface-info.h"
#include "cs-bus-private.h"
#include "variant-maker.h"

#define WAIT_S 60

static const GDBusInterfaceInfo *const interfaces[] = {
  &org_cluster_cluster_interface,  &org_cluster_database_interface,  &org_cluster_fence_device_interface,
  &org_cluster_group_interface,    &org_cluster_job_interface,       &org_cluster_network_interface,
  &org_cluster_network_interface_interface,                          &org_cluster_node_interface,
  &org_cluster_quorum_interface,   &org_cluster_resource_interface,  &org_cluster_resource_type_interface,
  &org_cluster_setup_interface,    NULL,
};

/**
 * bus_fixture_list_interfaces:
 *
 * Returns: (transfer none): every interface of the contract, ended by %NULL
 */
const GDBusInterfaceInfo *const *
bus_fixture_list_interfaces (void)
{
  return interfaces;
}

static GVariant *
empty_answer (CsRequest *request)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE_TUPLE);
  for (guint i = 0; interfaces[i] != NULL; i++)
    {
      GDBusMethodInfo *method = NULL;

      if (g_str_equal (interfaces[i]->name, request->interface))
        method = g_dbus_interface_info_lookup_method ((GDBusInterfaceInfo *) interfaces[i], request->method);
      for (guint j = 0; method != NULL && method->out_args != NULL && method->out_args[j] != NULL; j++)
        g_variant_builder_add_value (&builder, variant_maker_empty (G_VARIANT_TYPE (method->out_args[j]->signature)));
    }
  return g_variant_builder_end (&builder);
}

static void
handle (CsRequest *request,
        gpointer   user_data)
{
  BusFixture *self = user_data;
  g_autoptr(GError) error = NULL;

  self->n_requests++;
  g_clear_pointer (&self->last, cs_request_unref);
  if (!cs_request_require (request, self->required_rights))
    return;
  switch (self->mode)
    {
    case FIXTURE_HOLD:
      g_ptr_array_add (self->held, cs_request_ref (request));
      break;
    case FIXTURE_DROP:
      return;
    case FIXTURE_WRONG:
      cs_request_return (request, g_variant_new ("(s)", "what?"));
      break;
    case FIXTURE_FAIL:
      error = g_error_new (G_IO_ERROR, G_IO_ERROR_FAILED, "the disk smells of smoke");
      cs_request_return_error (request, error);
      break;
    default:
      cs_request_return (request, empty_answer (request));
    }
  self->last = cs_request_ref (request);
}

static void
fill (CsTree *tree)
{
  cs_tree_set (tree, "/cluster/Name", g_variant_new_string ("demo"), 1);
  cs_tree_set (tree, "/nodes/1/Name", g_variant_new_string ("n1"), 1);
  cs_tree_set (tree, "/nodes/1/Addresses", g_variant_new_parsed ("['10.0.0.1']"), 1);
  cs_tree_set (tree, "/groups/" GROUP_ID "/Name", g_variant_new_string ("web"), 1);
  cs_tree_set (tree, "/groups/" GROUP_ID "/Owner", g_variant_new_string ("1"), 1);
  cs_tree_set (tree, "/fence-devices/f/Name", g_variant_new_string ("ipmi"), 1);
  cs_tree_set (tree, "/fence-devices/f/Agent", g_variant_new_string ("fence_ipmilan"), 1);
  cs_tree_set (tree, "/fence-devices/f/private/ip", g_variant_new_string ("10.0.0.1"), 1);
  cs_tree_set (tree, "/fence-devices/f/private/password", g_variant_new_string ("hush"), 1);
  cs_tree_set (tree, "/nodes/1/Drain", g_variant_new_string ("drained"), 1);
  cs_tree_set (tree, "/nodes/1/Votes", g_variant_new_uint32 (0), 1);
  cs_tree_set (tree, "/nodes/1/CanHost", g_variant_new_boolean (FALSE), 1);
  cs_tree_set (tree, "/nodes/1/FenceLevels", g_variant_new_parsed ("[['f']]"), 1);
  cs_tree_set (tree, "/resources/" RESOURCE_ID "/Name", g_variant_new_string ("server"), 2);
  cs_tree_set (tree, "/resources/" RESOURCE_ID "/Type", g_variant_new_string ("test"), 2);
  cs_tree_set (tree, "/resources/" RESOURCE_ID "/Group", g_variant_new_string (GROUP_ID), 2);
}

static void
describe_type (CsModel *model)
{
  g_autoptr(GVariant) description = g_variant_ref_sink (g_variant_new_parsed (
    "{'Name': <'test'>, 'DisplayName': <'Test'>, 'Module': <'test.so'>, 'Version': <'1'>, 'Class': <'generic'>, 'RunAs': <'cluster'>,"
    " 'Properties': <[('Color', 's', <'red'>, int64 0, int64 0, 'red|blue', '', uint32 0, 'Its color'),"
    " ('Password', 's', <false>, int64 0, int64 0, '', '', uint32 2, 'Its password')]>}"));

  cs_model_describe_type (model, description);
}

/**
 * bus_fixture_new:
 *
 * Returns: (transfer full): everything up, with node n1, group web and resource server in it
 */
BusFixture *
bus_fixture_new (void)
{
  BusFixture *self = g_new0 (BusFixture, 1);
  g_autoptr(GError) error = NULL;

  self->daemon = private_bus_new ();
  self->service = private_bus_connect (self->daemon);
  self->client = private_bus_connect (self->daemon);
  self->authority = private_bus_connect (self->daemon);
  self->polkit = fake_polkit_new (self->authority);
  self->held = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_request_unref);
  self->revision = 2;
  self->model = cs_model_new ("1");
  fill (cs_model_get_tree (self->model));
  cs_model_load (self->model, self->revision);
  cs_model_get_node (self->model, "1")->is_up = TRUE;
  cs_model_get_node (self->model, "1")->version = g_strdup (PACKAGE_VERSION);
  describe_type (self->model);
  self->bus = cs_bus_new (self->model, self->service, handle, self);
  cs_bus_export (self->bus, &error);
  g_assert_no_error (error);
  return self;
}

/**
 * bus_fixture_free:
 * @self: (transfer full): a fixture
 *
 * Takes everything down, in the order in which a service would.
 */
void
bus_fixture_free (BusFixture *self)
{
  g_ptr_array_unref (self->held);
  g_clear_pointer (&self->last, cs_request_unref);
  cs_bus_close (self->bus);
  bus_fixture_settle (self);
  g_object_unref (self->bus);
  g_object_unref (self->model);
  fake_polkit_free (self->polkit);
  g_object_unref (self->authority);
  g_object_unref (self->client);
  g_object_unref (self->service);
  private_bus_free (self->daemon);
  g_free (self);
}

/**
 * bus_fixture_distrust:
 * @self: a fixture
 *
 * Makes the bus layer take the client for a stranger, so that the gate asks about it whoever runs the test.
 */
void
bus_fixture_distrust (BusFixture *self)
{
  CsBusCaller *caller = cs_bus_callers_get (self->bus->callers, g_dbus_connection_get_unique_name (self->client));

  caller->is_known = TRUE;
  caller->is_trusted = FALSE;
  caller->uid = 4711;
  g_free (caller->author);
  caller->author = g_strdup ("uid 4711 (eve)");
}

/**
 * bus_fixture_apply:
 * @self: a fixture
 * @transaction: a change
 *
 * Commits it.
 */
void
bus_fixture_apply (BusFixture    *self,
                   CsTransaction *transaction)
{
  g_autoptr(CsApplied) applied = cs_transaction_apply (transaction, cs_model_get_tree (self->model), ++self->revision, 1000);

  cs_model_applied (self->model, applied);
}

/**
 * bus_fixture_set:
 * @self: a fixture
 * @key: a key
 * @value: its new value; a floating reference is taken over
 *
 * Commits one value.
 */
void
bus_fixture_set (BusFixture *self,
                 const char *key,
                 GVariant   *value)
{
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();

  cs_transaction_set (transaction, key, value);
  bus_fixture_apply (self, transaction);
}

static gboolean
timeout_cb (gpointer user_data)
{
  *(gboolean *) user_data = TRUE;
  return G_SOURCE_CONTINUE;
}

/**
 * bus_fixture_wait:
 * @condition: what is waited for
 * @user_data: for @condition
 *
 * Runs the main loop until @condition holds.
 *
 * Returns: %FALSE when it did not in 20 s
 */
gboolean
bus_fixture_wait (BusFixtureCondition condition,
                  gpointer            user_data)
{
  gboolean is_late = FALSE;
  guint timeout = g_timeout_add_seconds (WAIT_S, timeout_cb, &is_late);

  while (!condition (user_data) && !is_late)
    g_main_context_iteration (NULL, TRUE);
  g_source_remove (timeout);
  return !is_late;
}

typedef struct
{
  gboolean is_done;
  GVariant *reply;
  GError *error;
} Reply;

static gboolean
is_done (gpointer user_data)
{
  return ((Reply *) user_data)->is_done;
}

static void
reply_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  Reply *reply = user_data;

  reply->reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, &reply->error);
  reply->is_done = TRUE;
}

/**
 * bus_fixture_call:
 * @self: a fixture
 * @path: an object
 * @interface: an interface
 * @method: a method
 * @parameters: (nullable): its arguments; a floating reference is taken over
 * @flags: of the call
 * @error: the service's refusal, as #CLUSTER_ERROR where it is one
 *
 * Calls the service from the client and waits for the answer.
 *
 * Returns: (transfer full) (nullable): the answer
 */
GVariant *
bus_fixture_call (BusFixture      *self,
                  const char      *path,
                  const char      *interface,
                  const char      *method,
                  GVariant        *parameters,
                  GDBusCallFlags   flags,
                  GError         **error)
{
  Reply reply = { FALSE, NULL, NULL };

  g_dbus_connection_call (self->client, g_dbus_connection_get_unique_name (self->service), path, interface, method, parameters,
                          NULL, flags, WAIT_S * 1000, NULL, reply_cb, &reply);
  g_assert_true (bus_fixture_wait (is_done, &reply));
  if (reply.error != NULL)
    {
      g_dbus_error_strip_remote_error (reply.error);
      g_propagate_error (error, reply.error);
    }
  return reply.reply;
}

static gboolean
told_cb (gpointer user_data)
{
  *(Reply *) user_data = (Reply) { TRUE, NULL, NULL };
  return G_SOURCE_REMOVE;
}

/**
 * bus_fixture_settle:
 * @self: a fixture
 *
 * Waits until the client has got everything that the service sent so far.
 */
void
bus_fixture_settle (BusFixture *self)
{
  Reply told = { FALSE, NULL, NULL }, reply = { FALSE, NULL, NULL };

  while (g_main_context_iteration (NULL, FALSE))
    ;
  cs_bus_objects_run_later (self->bus->objects, told_cb, &told);
  g_assert_true (bus_fixture_wait (is_done, &told));
  /* Signals and this answer come over one wire, in order. */
  g_dbus_connection_call (self->client, g_dbus_connection_get_unique_name (self->service), "/", "org.freedesktop.DBus.Peer", "Ping",
                          NULL, NULL, G_DBUS_CALL_FLAGS_NONE, WAIT_S * 1000, NULL, reply_cb, &reply);
  g_assert_true (bus_fixture_wait (is_done, &reply));
  g_assert_no_error (reply.error);
  g_variant_unref (reply.reply);
}

/**
 * bus_fixture_get_all:
 * @self: a fixture
 * @path: an object
 * @interface: an interface
 * @error: the service's refusal
 *
 * Returns: (transfer full) (nullable): its properties, `a{sv}`
 */
GVariant *
bus_fixture_get_all (BusFixture  *self,
                     const char  *path,
                     const char  *interface,
                     GError     **error)
{
  g_autoptr(GVariant) reply = bus_fixture_call (self, path, "org.freedesktop.DBus.Properties", "GetAll",
                                                g_variant_new ("(s)", interface), G_DBUS_CALL_FLAGS_NONE, error);

  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}
