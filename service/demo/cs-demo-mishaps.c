/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-demo-mishaps.h"

#define FAILURE_LEAST_S 20
#define FAILURE_MOST_S 70
#define POWER_LEAST_S 180
#define POWER_MOST_S 420

struct _CsDemoMishaps
{
  CsDemoCluster *cluster;
  guint failure_id;
  guint power_id;
};

static const char *const findings[] = {
  N_("The application is not responding"),
  N_("The main process was killed by signal 11 (Segmentation fault)"),
  N_("The main process exited with status 1"),
  N_("The health check timed out"),
};

static guint
later (CsDemoMishaps *self,
       gint32         least_s,
       gint32         most_s,
       GSourceFunc    callback)
{
  return g_timeout_add_seconds (g_rand_int_range (cs_demo_cluster_get_rand (self->cluster), least_s, most_s), callback, self);
}

static CsDemoMachine *
choose_machine (CsDemoMishaps *self)
{
  GPtrArray *machines = cs_demo_cluster_get_machines (self->cluster);

  return machines->pdata[g_rand_int_range (cs_demo_cluster_get_rand (self->cluster), 0, (gint32) machines->len)];
}

static gboolean
failure_cb (gpointer user_data)
{
  CsDemoMishaps *self = user_data;
  const char *finding = findings[g_rand_int_range (cs_demo_cluster_get_rand (self->cluster), 0, G_N_ELEMENTS (findings))];

  cs_demo_monitors_fail (cs_demo_machine_get_monitors (choose_machine (self)), _(finding));
  self->failure_id = later (self, FAILURE_LEAST_S, FAILURE_MOST_S, failure_cb);
  return G_SOURCE_REMOVE;
}

static gboolean
is_outvoted (CsDemoMachine *machine)
{
  CsModel *model = cs_demo_machine_get_model (machine);
  g_autoptr(GPtrArray) nodes = model != NULL ? cs_model_list (model, CS_OBJECT_NODE) : NULL;
  guint own = 0, all = 0;

  for (guint i = 0; nodes != NULL && i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      guint votes = cs_properties_get_uint (&node->properties, CS_NODE_VOTES);

      all += votes;
      own += node->is_local ? votes : 0;
    }
  return 2 * own < all;
}

/* Never the machine that people look at the cluster by, and only when the others have a majority. The cluster cuts it off, which switches it on again. */
static gboolean
power_cb (gpointer user_data)
{
  CsDemoMishaps *self = user_data;
  CsDemoMachine *machine = choose_machine (self);

  if (!cs_demo_machine_is_shown (machine) && cs_demo_cluster_is_settled (self->cluster) && is_outvoted (machine))
    cs_demo_machine_switch_off (machine);
  self->power_id = later (self, POWER_LEAST_S, POWER_MOST_S, power_cb);
  return G_SOURCE_REMOVE;
}

/**
 * cs_demo_mishaps_new:
 * @cluster: a cluster; outlives the object
 *
 * Returns: (transfer full): mishaps, the first of which comes soon
 */
CsDemoMishaps *
cs_demo_mishaps_new (CsDemoCluster *cluster)
{
  CsDemoMishaps *self = g_new0 (CsDemoMishaps, 1);

  self->cluster = cluster;
  self->failure_id = later (self, FAILURE_LEAST_S, FAILURE_MOST_S, failure_cb);
  self->power_id = later (self, POWER_LEAST_S, POWER_MOST_S, power_cb);
  return self;
}

/**
 * cs_demo_mishaps_free:
 * @self: (transfer full): mishaps
 *
 * From then on nothing happens by itself.
 */
void
cs_demo_mishaps_free (CsDemoMishaps *self)
{
  g_source_remove (self->failure_id);
  g_source_remove (self->power_id);
  g_free (self);
}
