/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "admin-accessible.h"
#include "admin-application.h"
#include "admin-memory.h"
#include "admin-node-card.h"
#include "admin-value.h"
#include "admin-window.h"

/*
 * The window of Cluster Administrator on the large cluster that CLUSTER_BUS_ADDRESS leads to: prints how long things take until they can be seen. What can
 * be seen is looked up whenever a frame was drawn.
 *
 *   bench-administrator ROWS RESOURCE
 *   bench-administrator --idle SECONDS
 *
 * ROWS: how many resources there are at least; RESOURCE: one of the first in the list, online, on which none depends.
 */

#define N_FRAMES 300       /* from the first row to the last: each shows other rows than the one before */
#define N_CHANGES 9
#define SETTLE_S 30 /* a large demo updates its list of problems that rarely */
#define LIMIT_S 120

typedef struct _Bench Bench;
typedef gboolean (*Sight) (Bench *bench);

struct _Bench
{
  AdminWindow *window;
  guint n_rows;
  const char *resource;
  const char *word;          /* the state that is waited for */
  Sight sight;               /* (nullable) */
  gint64 seen_us;
  double began_ms;           /* processor time when the frame began */
  GArray *frames;            /* (element-type double): processor time of each, milliseconds */
  guint frame;
  gint64 connected_us;       /* when it began to connect */
};

static double
get_ms (clockid_t clock)
{
  struct timespec now;

  clock_gettime (clock, &now);
  return now.tv_sec * 1e3 + now.tv_nsec / 1e6;
}

/* From the very beginning of the process, its libraries and all. */
static double
get_age_ms (void)
{
  g_autofree char *text = NULL;
  g_auto(GStrv) fields = NULL;

  if (!g_file_get_contents ("/proc/self/stat", &text, NULL, NULL))
    exit (EXIT_FAILURE);
  fields = g_strsplit (strrchr (text, ')') + 2, " ", 0);
  return get_ms (CLOCK_BOOTTIME) - g_ascii_strtoull (fields[19], NULL, 10) * 1e3 / sysconf (_SC_CLK_TCK);
}

static double
get_memory_mb (const char *name)
{
  g_autofree char *text = NULL;
  const char *line;

  if (!g_file_get_contents ("/proc/self/status", &text, NULL, NULL) || (line = strstr (text, name)) == NULL)
    exit (EXIT_FAILURE);
  return g_ascii_strtoull (line + strlen (name), NULL, 10) / 1024.0;
}

static int
compare (gconstpointer a,
         gconstpointer b)
{
  double difference = *(const double *) a - *(const double *) b;

  return difference < 0 ? -1 : difference > 0;
}

/* @percent: 50 is the median */
static double
get_share (GArray *values,
           guint   percent)
{
  g_array_sort (values, compare);
  return g_array_index (values, double, MIN (values->len * percent / 100, values->len - 1));
}

/* ---- what can be seen ---- */

static GtkWidget *
find_type (GtkWidget *root,
           GType      type)
{
  if (!gtk_widget_get_mapped (root) || g_type_is_a (G_OBJECT_TYPE (root), type))
    return gtk_widget_get_mapped (root) ? root : NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_type (child, type);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static GtkWidget *
find_label (GtkWidget  *root,
            const char *text)
{
  if (!gtk_widget_get_mapped (root) || (GTK_IS_LABEL (root) && g_str_equal (gtk_label_get_text (GTK_LABEL (root)), text)))
    return gtk_widget_get_mapped (root) ? root : NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_label (child, text);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static gboolean
is_drawn (Bench *bench)
{
  return TRUE;
}

static gboolean
is_listed (Bench *bench)
{
  GtkWidget *view = find_type (GTK_WIDGET (bench->window), GTK_TYPE_COLUMN_VIEW);

  return view != NULL && g_list_model_get_n_items (G_LIST_MODEL (gtk_column_view_get_model (GTK_COLUMN_VIEW (view)))) >= bench->n_rows
         && find_label (view, bench->resource) != NULL;
}

/* The row says the word. */
static gboolean
is_changed (Bench *bench)
{
  GtkWidget *row = find_label (find_type (GTK_WIDGET (bench->window), GTK_TYPE_COLUMN_VIEW), bench->resource);

  while (row != NULL && !admin_accessible_is_list_row (row))
    row = gtk_widget_get_parent (row);
  return row != NULL && find_label (row, bench->word) != NULL;
}

static void
before_paint_cb (Bench *bench)
{
  bench->began_ms = get_ms (CLOCK_THREAD_CPUTIME_ID);
}

static void
after_paint_cb (Bench *bench)
{
  double took_ms = get_ms (CLOCK_THREAD_CPUTIME_ID) - bench->began_ms;

  if (bench->frames != NULL)
    g_array_append_val (bench->frames, took_ms);
  if (bench->sight != NULL && bench->sight (bench))
    {
      bench->sight = NULL;
      bench->seen_us = g_get_monotonic_time ();
    }
}

static gboolean
late_cb (gpointer data)
{
  g_printerr ("bench-administrator: in vain for %d s: %s\n", LIMIT_S, (const char *) data);
  exit (EXIT_FAILURE);
}

/* Runs the program until a frame was drawn in which @sight is to be seen. */
static void
look_for (Bench      *bench,
          Sight       sight,
          const char *what)
{
  guint late = g_timeout_add_seconds (LIMIT_S, late_cb, (gpointer) what);

  bench->sight = sight;
  while (bench->sight != NULL)
    g_main_context_iteration (NULL, TRUE);
  g_source_remove (late);
}

/* ---- what is measured ---- */

static void
open_window (Bench *bench)
{
  AdminApplication *application = admin_application_new ();
  GdkFrameClock *clock;

  if (!g_application_register (G_APPLICATION (application), NULL, NULL))
    exit (EXIT_FAILURE);
  bench->connected_us = g_get_monotonic_time ();
  g_application_activate (G_APPLICATION (application));
  bench->window = ADMIN_WINDOW (gtk_application_get_active_window (GTK_APPLICATION (application)));
  clock = gtk_widget_get_frame_clock (GTK_WIDGET (bench->window));
  g_signal_connect_swapped (clock, "before-paint", G_CALLBACK (before_paint_cb), bench);
  g_signal_connect_swapped (clock, "after-paint", G_CALLBACK (after_paint_cb), bench);
}

static gboolean
scroll_cb (GtkWidget     *view,
           GdkFrameClock *clock,
           gpointer       user_data)
{
  Bench *bench = user_data;
  GtkAdjustment *rows = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (view));
  double way = gtk_adjustment_get_upper (rows) - gtk_adjustment_get_page_size (rows);

  gtk_adjustment_set_value (rows, way * ++bench->frame / N_FRAMES);
  return bench->frame < N_FRAMES;
}

static void
scroll (Bench *bench)
{
  GtkWidget *view = find_type (GTK_WIDGET (bench->window), GTK_TYPE_COLUMN_VIEW);

  bench->frames = g_array_new (FALSE, FALSE, sizeof (double));
  gtk_widget_add_tick_callback (view, scroll_cb, bench, NULL);
  while (bench->frame < N_FRAMES)
    g_main_context_iteration (NULL, TRUE);
  look_for (bench, is_drawn, "the last row");
  printf ("\"frame_ms\": %.2f, \"slow_frame_ms\": %.2f, ", get_share (bench->frames, 50), get_share (bench->frames, 99));
  g_clear_pointer (&bench->frames, g_array_unref);
  gtk_adjustment_set_value (gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (view)), 0);
}

/* From the order to the service until the new state is in the row: what the service does, too. */
static double
change (Bench      *bench,
        const char *method,
        const char *word)
{
  ClusterClient *client = admin_connection_get_client (admin_window_get_connection (bench->window));
  ClusterObject *resource = cluster_client_find (client, CLUSTER_TYPE_RESOURCE_OBJECT, bench->resource);
  gint64 began_us = g_get_monotonic_time ();

  g_dbus_connection_call (cluster_client_get_connection (client), "org.cluster.Service", cluster_object_get_path (resource), "org.cluster.Resource", method,
                          g_variant_new ("(a{sv})", NULL), NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, NULL, NULL);
  bench->word = word;
  look_for (bench, is_changed, word);
  return (bench->seen_us - began_us) / 1e3;
}

static void
measure_changes (Bench *bench)
{
  g_autoptr(GArray) times = g_array_new (FALSE, FALSE, sizeof (double));

  look_for (bench, is_listed, "the first row again");
  for (guint i = 0; i < N_CHANGES; i++)
    {
      double ms = change (bench, "Offline", "Offline");

      g_array_append_val (times, ms);
      change (bench, "Online", "Online");
    }
  printf ("\"change_ms\": %.2f}\n", get_share (times, 50));
}

static gboolean
shows_nodes (Bench *bench)
{
  return find_type (GTK_WIDGET (bench->window), ADMIN_TYPE_NODE_CARD) != NULL;
}

static void
run_for (guint seconds)
{
  g_autoptr(GMainLoop) loop = g_main_loop_new (NULL, FALSE);

  g_timeout_add_once (seconds * 1000, (GSourceOnceFunc) g_main_loop_quit, loop);
  g_main_loop_run (loop);
}

static guint
count_in_state (GListModel *objects,
                const char *state)
{
  guint count = 0;

  for (guint i = 0; i < g_list_model_get_n_items (objects); i++)
    {
      g_autoptr(ClusterObject) object = g_list_model_get_item (objects, i);

      count += admin_value_is (object, "State", state);
    }
  return count;
}

/* The share of a processor that all threads use while the overview is open. */
static void
measure_idle (Bench *bench,
              guint  seconds)
{
  ClusterClient *client;
  double began_ms;

  look_for (bench, shows_nodes, "the overview");
  run_for (SETTLE_S);
  began_ms = get_ms (CLOCK_PROCESS_CPUTIME_ID);
  run_for (seconds);
  printf ("{\"idle_percent\": %.3f, ", (get_ms (CLOCK_PROCESS_CPUTIME_ID) - began_ms) / (seconds * 10.0));
  client = admin_connection_get_client (admin_window_get_connection (bench->window));
  printf ("\"nodes_up\": %u, \"groups_online\": %u}\n", count_in_state (cluster_client_get_nodes (client), "up"),
          count_in_state (cluster_client_get_groups (client), "online"));
}

int
main (int    argc,
      char **argv)
{
  Bench bench = { 0 };

  if (argc != 3)
    return 2;
  admin_memory_prepare (argv);
  bench.n_rows = (guint) g_ascii_strtoull (argv[1], NULL, 10);
  bench.resource = argv[2];
  open_window (&bench);
  if (g_str_equal (argv[1], "--idle"))
    {
      measure_idle (&bench, (guint) g_ascii_strtoull (argv[2], NULL, 10));
      return EXIT_SUCCESS;
    }
  look_for (&bench, is_drawn, "the window");
  printf ("{\"window_s\": %.3f, \"window_work_s\": %.3f, ", get_age_ms () / 1e3, get_ms (CLOCK_PROCESS_CPUTIME_ID) / 1e3);

  admin_window_show (bench.window, admin_window_get_connection (bench.window), "resources");
  look_for (&bench, is_listed, "all resources");
  printf ("\"list_s\": %.3f, \"list_work_s\": %.3f, ", (bench.seen_us - bench.connected_us) / 1e6, get_ms (CLOCK_PROCESS_CPUTIME_ID) / 1e3);

  scroll (&bench);
  printf ("\"memory_mb\": %.1f, \"peak_mb\": %.1f, ", get_memory_mb ("VmRSS:"), get_memory_mb ("VmHWM:"));
  measure_changes (&bench);
  return EXIT_SUCCESS;
}
