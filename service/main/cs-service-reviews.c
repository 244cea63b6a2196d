/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <sys/stat.h>

#include "cluster-free-space.h"
#include "cluster-review-kind.h"
#include "cs-monitors.h"
#include "cs-service-private.h"

/* Tells the engine what it cannot see of this machine: installed packages, disk space and probe ports. */

#define PACKAGE_LIST "/var/lib/dpkg/status"
#define SPACE_INTERVAL_S 20

static void
packages_changed_cb (GFileMonitor *monitor, GFile *file, GFile *other, GFileMonitorEvent event, CsService *self)
{
  CsClock now = cs_service_read_clock ();

  cs_engine_review_here (self->engine, &now);
  cs_service_schedule (self);
}

static gboolean
review_node_cb (gpointer user_data)
{
  CsService *self = user_data;
  const char *const paths[] = { self->options.state_dir, "/", "/var", "/var/log" };
  dev_t seen[G_N_ELEMENTS (paths)] = { 0 };
  CsClock now = cs_service_read_clock ();
  GVariantBuilder items;

  g_variant_builder_init (&items, G_VARIANT_TYPE (CLUSTER_REVIEW_TYPE));
  for (guint i = 0; i < G_N_ELEMENTS (paths); i++)
    {
      g_autofree char *text = NULL;
      gboolean is_new = TRUE;
      struct stat info;

      if (paths[i] == NULL || stat (paths[i], &info) != 0)
        continue;
      for (guint j = 0; j < i; j++)
        is_new &= seen[j] != info.st_dev;
      seen[i] = info.st_dev;
      if (!is_new || !cluster_free_space_is_low (paths[i]))
        continue;
      text = g_strdup_printf (i == 0 ? _ ("free some space on the disk of %s, which holds the cluster database")
                                     : _ ("free some space on the disk of %s"),
                              paths[i]);
      g_variant_builder_add (&items, "(yss)", CLUSTER_REVIEW_WARNING, "", text);
    }
  if (cs_probe_ports_get_problem (self->probe_ports) != NULL)
    g_variant_builder_add (&items, "(yss)", CLUSTER_REVIEW_OBSTACLE, "",
                           cs_probe_ports_get_problem (self->probe_ports));
  if (cs_engine_set_node_review (self->engine, g_variant_builder_end (&items), &now))
    cs_service_schedule (self);
  return G_SOURCE_CONTINUE;
}

static void
probe_problem_cb (gpointer user_data)
{
  review_node_cb (user_data);
}

/* Simulated monitors answer reviews, but have no machine to watch. */
void
cs_service_begin_reviews (CsService *self)
{
  g_autoptr (GFile) packages = g_file_new_for_path (PACKAGE_LIST);
  g_autofree char *probe_socket = g_strconcat (self->options.run_dir, "-probe.socket", NULL);

  cs_engine_enable_reviews (self->engine);
  if (!CS_MONITORS_GET_CLASS (self->monitors)->is_real)
    return;
  self->package_monitor = g_file_monitor_file (packages, G_FILE_MONITOR_NONE, NULL, NULL);
  if (self->package_monitor != NULL)
    g_signal_connect (self->package_monitor, "changed", G_CALLBACK (packages_changed_cb), self);
  self->probe_ports = cs_probe_ports_new (self->engine, probe_socket, probe_problem_cb, self);
  self->runs_here = cs_runs_here_new (self->engine, self->options.run_dir);
  self->space_id = g_timeout_add_seconds (SPACE_INTERVAL_S, review_node_cb, self);
  review_node_cb (self);
}

void
cs_service_end_reviews (CsService *self)
{
  if (self->package_monitor != NULL)
    g_signal_handlers_disconnect_by_data (self->package_monitor, self);
  g_clear_object (&self->package_monitor);
  g_clear_pointer (&self->probe_ports, cs_probe_ports_free);
  g_clear_pointer (&self->runs_here, cs_runs_here_free);
  g_clear_handle_id (&self->space_id, g_source_remove);
}
