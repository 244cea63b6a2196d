/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <inttypes.h>

#include "cluster-error.h"
#include "cs-demo-command.h"
#include "cs-demo-driver.h"
#include "cs-demo-guests.h"
#include "cs-demo-load.h"
#include "cs-demo-machine.h"
#include "cs-identity.h"
#include "cs-message.h"

#define BUS_NAME "org.cluster.Service"
#define AGAIN_MS 300 /* as systemd starts it again */
#define BOOT_MS 2000

struct _CsDemoMachine
{
  const CsDemoPlace *place;
  guint32 node;
  char *name;
  char *state_dir;
  char *run_dir;
  char *boot_id;             /* (nullable): without power */
  gint64 booted_us;          /* CLOCK_BOOTTIME; 0 before the first boot */
  gint64 arrived_us[CS_DEMO_N_GUESTS]; /* when a guest of another machine was first measured here */
  CsDriver *driver;
  CsDemoMonitors *monitors;
  GDBusConnection *bus;      /* these three: (nullable): no service runs */
  CsService *service;
  guint name_id;
  gboolean has_name;
  guint again_id;
  gboolean is_updated;
  gboolean is_retired;
  gboolean is_rebooting;
  guint power_on_id;
  CsDemoCommand command;
};

/* What cluster-setup writes when a machine becomes a node. */
static gboolean
write_identity (CsDemoMachine  *self,
                GError        **error)
{
  g_autoptr(GKeyFile) file = g_key_file_new ();
  g_autofree char *path = g_build_filename (self->state_dir, CS_IDENTITY_FILE, NULL);

  if (g_file_test (path, G_FILE_TEST_EXISTS))
    return TRUE;
  if (g_mkdir_with_parents (self->state_dir, 0700) < 0 || g_mkdir_with_parents (self->run_dir, 0700) < 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s: %s", self->state_dir, g_strerror (errno));
      return FALSE;
    }
  g_key_file_set_string (file, "cluster", "Name", "Demo");
  g_key_file_set_string (file, "cluster", "Id", self->place->cluster_id);
  g_key_file_set_integer (file, "node", "Id", (int) self->node);
  g_key_file_set_string (file, "node", "Name", self->name);
  g_key_file_set_boolean (file, "node", "Founder", self->node == 1);
  return g_key_file_save_to_file (file, path, error);
}

static void
end_service (CsDemoMachine *self)
{
  g_clear_handle_id (&self->again_id, g_source_remove);
  g_clear_handle_id (&self->name_id, g_bus_unown_name);
  self->has_name = FALSE;
  if (self->service != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->service, self);
      cs_service_close (self->service);
    }
  g_clear_object (&self->service);
  if (self->bus != NULL)
    g_dbus_connection_close_sync (self->bus, NULL, NULL);
  g_clear_object (&self->bus);
}

static gboolean begin_service (CsDemoMachine *self, GError **error);

static gboolean
again_cb (gpointer user_data)
{
  CsDemoMachine *self = user_data;
  g_autoptr(GError) error = NULL;

  self->again_id = 0;
  end_service (self);
  if (!begin_service (self, &error))
    g_warning ("%s: %s", self->name, error->message);
  return G_SOURCE_REMOVE;
}

static gboolean
power_on_cb (gpointer user_data)
{
  CsDemoMachine *self = user_data;
  g_autoptr(GError) error = NULL;

  self->power_on_id = 0;
  if (!cs_demo_machine_switch_on (self, &error))
    g_warning ("%s: %s", self->name, error->message);
  return G_SOURCE_REMOVE;
}

static gboolean
shut_down_cb (gpointer user_data)
{
  CsDemoMachine *self = user_data;
  const CsDemoPlace *place = self->place;
  gboolean is_rebooting = self->is_rebooting;

  self->again_id = 0;
  cs_demo_machine_switch_off (self);
  if (is_rebooting)
    self->power_on_id = g_timeout_add (BOOT_MS, power_on_cb, self);
  else
    place->shut_down (place->shut_down_data); /* which may free the machine */
  return G_SOURCE_REMOVE;
}

/* As systemd would: started again, unless the cluster was shut down. */
static void
ended_cb (CsService     *service,
          int            status,
          CsDemoMachine *self)
{
  g_clear_handle_id (&self->again_id, g_source_remove);
  self->again_id = g_timeout_add (AGAIN_MS, status == CS_EXIT_SHUT_DOWN || self->is_retired ? shut_down_cb : again_cb, self);
}

static void
started_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GError) error = NULL;

  if (!cs_service_start_finish (CS_SERVICE (source), result, &error)
      && !g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    g_warning ("Cannot start a simulated cluster service: %s", error->message);
}

static void
name_cb (GDBusConnection *connection,
         const char      *name,
         gpointer         user_data)
{
  CsDemoMachine *self = user_data;

  self->has_name = TRUE;
}

static gboolean
read_load_cb (guint pid, gint64 time_us, CsReading *reading, gpointer user_data)
{
  CsDemoMachine *self = user_data;
  guint guest = pid - CS_DEMO_FIRST_PID;
  gboolean has_arrived = pid != 0 && cs_demo_guests[guest].node != self->node;

  if (has_arrived && self->arrived_us[guest] == 0)
    self->arrived_us[guest] = cs_reading_get_time () - G_TIME_SPAN_SECOND;
  if (pid == 0)
    *reading = (CsReading) { .n_cpus = 16, .memory_total = G_GUINT64_CONSTANT (64) << 30 };
  return cs_demo_load_read (pid != 0 ? pid : self->node, MAX (self->booted_us, has_arrived ? self->arrived_us[guest] : G_MININT64), time_us, reading);
}

static gboolean
begin_service (CsDemoMachine  *self,
               GError        **error)
{
  const CsServiceOptions options = {
    .state_dir = self->state_dir,
    .run_dir = self->run_dir,
    .setup_socket = (char *) self->place->setup_socket,
    .fence_socket = (char *) self->place->fence_socket,
    .alert_socket = (char *) self->place->alert_socket,
    .witness_socket = (char *) self->place->witness_socket,
    /* Nobody is there: the demo never touches the machine that it runs on. */
    .watchdog_page = self->run_dir,
    .boot_id = self->boot_id,
    .understood = self->is_updated ? CS_MESSAGE_LEVEL + 1 : 0,
    .driver = self->driver,
    .monitors = CS_MONITORS (self->monitors),
    .found = self->place->found,
    .found_data = self->place->found_data,
    .simulate_load = read_load_cb,
    .load_data = self,
    .extra_pauses = self->place->extra_pauses,
  };

  self->bus = g_dbus_connection_new_for_address_sync (self->place->bus_address, G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION, NULL,
                                                      NULL, error);
  if (self->bus == NULL)
    return FALSE;
  g_dbus_connection_set_exit_on_close (self->bus, FALSE);
  self->service = cs_service_new (&options);
  g_signal_connect (self->service, "ended", G_CALLBACK (ended_cb), self);
  if (!cs_service_open (self->service, self->bus, error))
    return FALSE;
  cs_service_start_async (self->service, started_cb, NULL);
  self->name_id = g_bus_own_name_on_connection (self->bus, BUS_NAME, G_BUS_NAME_OWNER_FLAGS_NONE, name_cb, NULL, self, NULL);
  return TRUE;
}

/**
 * cs_demo_machine_new:
 * @place: what all machines share
 * @node: its number; 1 makes the cluster
 * @name: its name
 * @monitors: (transfer full): what runs its resources
 *
 * Returns: (transfer full): a machine without power
 */
CsDemoMachine *
cs_demo_machine_new (const CsDemoPlace *place,
                     guint32            node,
                     const char        *name,
                     CsDemoMonitors    *monitors)
{
  CsDemoMachine *self = g_new0 (CsDemoMachine, 1);

  self->place = place;
  self->node = node;
  self->name = g_strdup (name);
  self->state_dir = g_build_filename (place->folder, name, "state", NULL);
  self->run_dir = g_build_filename (place->folder, name, "run", NULL);
  self->driver = cs_demo_driver_new (place->network, node);
  self->monitors = monitors;
  return self;
}

/**
 * cs_demo_machine_free:
 * @self: (transfer full): a machine
 *
 * Switches it off for good.
 */
void
cs_demo_machine_free (CsDemoMachine *self)
{
  cs_demo_machine_switch_off (self);
  g_object_unref (self->driver);
  g_object_unref (self->monitors);
  g_free (self->name);
  g_free (self->state_dir);
  g_free (self->run_dir);
  g_free (self);
}

/**
 * cs_demo_machine_switch_on:
 * @self: a machine
 * @error: its service cannot begin
 *
 * Returns: whether it is on; the service is ready later
 */
gboolean
cs_demo_machine_switch_on (CsDemoMachine  *self,
                           GError        **error)
{
  if (self->boot_id != NULL)
    return TRUE;
  if (!write_identity (self, error))
    return FALSE;
  self->boot_id = g_uuid_string_random ();
  /* The demo begins with machines that have run for days. */
  self->booted_us = cs_reading_get_time () - (self->booted_us == 0 ? (9 + 4 * self->node) * G_TIME_SPAN_DAY : 0);
  cs_demo_network_set_power (self->place->network, self->node, TRUE);
  return begin_service (self, error);
}

/**
 * cs_demo_machine_switch_off:
 * @self: a machine
 *
 * Pulls its power: nobody is told, and nothing runs there any more. Its disk keeps what it has.
 */
void
cs_demo_machine_switch_off (CsDemoMachine *self)
{
  self->is_rebooting = FALSE;
  g_clear_handle_id (&self->power_on_id, g_source_remove);
  if (self->boot_id == NULL)
    return;
  cs_demo_network_set_power (self->place->network, self->node, FALSE);
  cs_demo_monitors_clear (self->monitors);
  end_service (self);
  g_clear_pointer (&self->boot_id, g_free);
}

/**
 * cs_demo_machine_update:
 * @self: a machine
 *
 * Plays the installation of a version that understands the next level of the protocol: its service starts anew, its resources run on.
 */
void
cs_demo_machine_update (CsDemoMachine *self)
{
  self->is_updated = TRUE;
  if (self->service != NULL)
    ended_cb (self->service, CS_EXIT_AGAIN, self);
}

/* Simulates an operation of `cluster update`, and returns the answer of cluster-setup as a floating `a{sv}`. */
GVariant *
cs_demo_machine_run_task (CsDemoMachine *self,
                          const char    *operation,
                          GVariant      *fields)
{
  if (!g_str_equal (operation, "reboot"))
    return cs_demo_command_answer (&self->command, operation, fields);
  if (self->service != NULL)
    {
      self->is_rebooting = TRUE;
      cs_service_shut_down (self->service, TRUE);
    }
  return g_variant_new ("a{sv}", NULL);
}

/**
 * cs_demo_machine_retire:
 * @self: a machine that leaves the cluster
 *
 * Has it switched off when its service ends: the demo has no machines but nodes.
 */
void
cs_demo_machine_retire (CsDemoMachine *self)
{
  self->is_retired = TRUE;
}

/**
 * cs_demo_machine_is_on:
 * @self: a machine
 *
 * Returns: whether it has power
 */
gboolean
cs_demo_machine_is_on (CsDemoMachine *self)
{
  return self->boot_id != NULL;
}

/**
 * cs_demo_machine_is_node:
 * @self: a machine
 *
 * Returns: whether its service runs, and was not evicted
 */
gboolean
cs_demo_machine_is_node (CsDemoMachine *self)
{
  CsModel *model = cs_demo_machine_get_model (self);

  return model != NULL && cs_model_get_node (model, cs_model_get_local_node_id (model)) != NULL;
}

/**
 * cs_demo_machine_is_shown:
 * @self: a machine
 *
 * Returns: whether its service is the one that clients on the bus talk to
 */
gboolean
cs_demo_machine_is_shown (CsDemoMachine *self)
{
  return self->has_name;
}

/**
 * cs_demo_machine_get_name:
 * @self: a machine
 *
 * Returns: (transfer none): its name
 */
const char *
cs_demo_machine_get_name (CsDemoMachine *self)
{
  return self->name;
}

/**
 * cs_demo_machine_get_monitors:
 * @self: a machine
 *
 * Returns: (transfer none): what runs its resources
 */
CsDemoMonitors *
cs_demo_machine_get_monitors (CsDemoMachine *self)
{
  return self->monitors;
}

/**
 * cs_demo_machine_get_model:
 * @self: a machine
 *
 * Returns: (transfer none) (nullable): the cluster as this machine sees it; %NULL: no service runs there
 */
CsModel *
cs_demo_machine_get_model (CsDemoMachine *self)
{
  return self->service != NULL ? cs_service_get_model (self->service) : NULL;
}

/* Returns NULL while the machine is off. */
CsService *
cs_demo_machine_get_service (CsDemoMachine *self)
{
  return self->service;
}
