/* SPDX-License-Identifier: GPL-2.0-or-later */
/* bench-changes OBJECT COUNT IN_FLIGHT [CLIENTS]: how many small changes of the configuration the Cluster Service takes in
 * a second from one client, or from several with a connection each.
 *
 * Each is one call of Group.SetProperties with another description, answered when it is durable; IN_FLIGHT calls are
 * under way at any time. Prints changes per second, and the median of the milliseconds that one took. The clients are sd-bus's, as
 * busctl is: they share the processors with what is measured, and GDBus would take a tenth of them. */

#include <glib.h>
#include <stdlib.h>
#include <systemd/sd-bus.h>

typedef struct
{
  sd_event *loop;
  const char *object;
  GArray *took; /* gint64, microseconds */
  int to_send;
  int to_come;
} Run;

typedef struct
{
  Run *run;
  sd_bus *connection;
  gint64 began;
} Lane;

static void send_one (Lane *lane);

static void
check (int status)
{
  if (status >= 0)
    return;
  g_printerr ("bench-changes: %s\n", g_strerror (-status));
  exit (1);
}

static int
answered_cb (sd_bus_message *answer, void *user_data, sd_bus_error *unused)
{
  Lane *lane = user_data;
  Run *run = lane->run;
  const sd_bus_error *error = sd_bus_message_get_error (answer);
  gint64 took = g_get_monotonic_time () - lane->began;

  if (error != NULL)
    {
      g_printerr ("bench-changes: %s\n", error->message);
      exit (1);
    }
  g_array_append_val (run->took, took);
  if (--run->to_come == 0)
    check (sd_event_exit (run->loop, 0));
  else if (run->to_send > 0)
    send_one (lane);
  return 1;
}

static void
send_one (Lane *lane)
{
  char description[32];

  g_snprintf (description, sizeof description, "change %d", lane->run->to_send--);
  lane->began = g_get_monotonic_time ();
  check (sd_bus_call_method_async (lane->connection, NULL, "org.cluster.Service", lane->run->object, "org.cluster.Group", "SetProperties",
                                   answered_cb, lane, "a{sv}a{sv}", 1, "Description", "s", description, 0));
}

static sd_bus *
connect_anew (sd_event *loop)
{
  sd_bus *connection;
  const char *name;

  check (sd_bus_open_system (&connection));
  check (sd_bus_get_unique_name (connection, &name)); /* waits until it is on the bus */
  check (sd_bus_attach_event (connection, loop, SD_EVENT_PRIORITY_NORMAL));
  return connection;
}

static int
compare (gconstpointer a, gconstpointer b)
{
  return (*(const gint64 *) a > *(const gint64 *) b) - (*(const gint64 *) a < *(const gint64 *) b);
}

int
main (int argc, char **argv)
{
  int count = argc > 3 ? atoi (argv[2]) : 0;
  int in_flight = argc > 3 ? atoi (argv[3]) : 0;
  int n_clients = argc > 4 ? atoi (argv[4]) : 1;
  Run run = { NULL, argv[1], g_array_new (FALSE, FALSE, sizeof (gint64)), count, count };
  g_autofree Lane *lanes = NULL;
  gint64 began, took;

  if (in_flight < 1 || count < in_flight || n_clients < 1)
    {
      g_printerr ("usage: bench-changes OBJECT COUNT IN_FLIGHT [CLIENTS]\n");
      return 2;
    }
  check (sd_event_new (&run.loop));
  lanes = g_new0 (Lane, in_flight);
  for (int i = 0; i < in_flight; i++)
    lanes[i] = (Lane) { &run, i < n_clients ? connect_anew (run.loop) : lanes[i % n_clients].connection, 0 };
  began = g_get_monotonic_time ();
  for (int i = 0; i < in_flight; i++)
    send_one (&lanes[i]);
  check (sd_event_loop (run.loop));
  took = g_get_monotonic_time () - began;
  g_array_sort (run.took, compare);
  g_print ("%.1f %.3f\n", count * 1e6 / took, g_array_index (run.took, gint64, count / 2) / 1e3);
  return 0;
}
