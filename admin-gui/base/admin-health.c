/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-cause.h"
#include "admin-health.h"
#include "admin-problems.h"

/* Thousands of objects may change at once. */
#define GATHER_MS 50

/**
 * AdminHealth:
 *
 * The current problems of one cluster. The headline, the sidebar and the overview share it, so they always agree.
 * It emits `changed` shortly after the cluster has changed.
 */
struct _AdminHealth
{
  GObject parent_instance;

  ClusterClient *client; /* (weak): owns this */
  GPtrArray *problems;   /* (owned) (nullable) (element-type AdminRemark): NULL if out of date */
  guint gather_id;
};

static guint changed_signal;

G_DEFINE_FINAL_TYPE (AdminHealth, admin_health, G_TYPE_OBJECT)

static gboolean
gathered_cb (gpointer user_data)
{
  AdminHealth *self = user_data;

  self->gather_id = 0;
  g_signal_emit (self, changed_signal, 0);
  return G_SOURCE_REMOVE;
}

static void
changed_cb (AdminHealth *self)
{
  g_clear_pointer (&self->problems, g_ptr_array_unref);
  if (self->gather_id == 0)
    self->gather_id = g_timeout_add (GATHER_MS, gathered_cb, self);
}

static void
admin_health_finalize (GObject *object)
{
  AdminHealth *self = ADMIN_HEALTH (object);

  g_clear_handle_id (&self->gather_id, g_source_remove);
  g_clear_weak_pointer (&self->client);
  g_clear_pointer (&self->problems, g_ptr_array_unref);
  G_OBJECT_CLASS (admin_health_parent_class)->finalize (object);
}

static void
admin_health_class_init (AdminHealthClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_health_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_HEALTH, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_health_init (AdminHealth *self)
{
}

/**
 * admin_health_of:
 * @client: a client
 *
 * Returns: (transfer none): the health of its cluster
 */
AdminHealth *
admin_health_of (ClusterClient *client)
{
  static const char *const signals[] = { "object-added", "object-changed", "object-removed", "ready" };
  AdminHealth *self = g_object_get_data (G_OBJECT (client), "admin-health");

  if (self != NULL)
    return self;
  self = g_object_new (ADMIN_TYPE_HEALTH, NULL);
  g_set_weak_pointer (&self->client, client);
  g_object_set_data_full (G_OBJECT (client), "admin-health", self, g_object_unref);
  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_object (client, signals[i], G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
  return self;
}

/**
 * admin_health_get_problems:
 * @self: the health of a cluster
 *
 * Returns: (transfer none) (element-type AdminRemark): its problems, the worst first; valid until the cluster changes
 */
GPtrArray *
admin_health_get_problems (AdminHealth *self)
{
  if (self->problems == NULL)
    self->problems = self->client != NULL ? admin_problems_list (self->client) : g_ptr_array_new ();
  return self->problems;
}

/* Returns: (nullable): the health, if @object is a cluster */
static AdminHealth *
find_health (ClusterObject *object)
{
  ClusterClient *client = CLUSTER_IS_CLUSTER (object) ? cluster_object_get_client (object) : NULL;

  return client != NULL ? admin_health_of (client) : NULL;
}

static AdminRemark *
find_worst (ClusterObject *object)
{
  AdminHealth *self = find_health (object);

  return self != NULL && admin_health_get_problems (self)->len > 0 ? self->problems->pdata[0] : NULL;
}

/* The cluster does not record every kind of problem for a past time. */
static gboolean
is_fully_known (ClusterObject *cluster)
{
  g_autoptr(GVariant) fencing = cluster_object_get_value (cluster, "FencingState");

  return fencing != NULL;
}

/**
 * admin_health_get_source:
 * @object: an object of any kind
 *
 * Returns: (transfer none): what emits `changed` when the following functions have a new answer for @object
 */
GObject *
admin_health_get_source (ClusterObject *object)
{
  AdminHealth *self = find_health (object);

  return self != NULL ? G_OBJECT (self) : G_OBJECT (object);
}

/**
 * admin_health_get_state:
 * @object: an object of any kind
 *
 * Returns: (transfer none): the state of its icon. A cluster has the severity of its worst problem.
 */
const AdminState *
admin_health_get_state (ClusterObject *object)
{
  const AdminState *state = admin_state_of (object);
  AdminRemark *worst = find_worst (object);

  if (!CLUSTER_IS_CLUSTER (object) || g_str_equal (state->name, "inquorate"))
    return state;
  if (worst != NULL)
    return admin_remark_get_state (worst);
  return g_str_equal (state->name, "quorate") && is_fully_known (object) ? admin_state_find ("healthy")
                                                                         : admin_state_find ("unknown");
}

/**
 * admin_health_dup_headline:
 * @object: an object of any kind
 *
 * Returns: (transfer full): its state in a line. For a cluster, that is its worst problem.
 */
char *
admin_health_dup_headline (ClusterObject *object)
{
  AdminRemark *worst = find_worst (object);

  if (!CLUSTER_IS_CLUSTER (object))
    return admin_state_describe (object);
  if (worst != NULL)
    return g_strdup (admin_remark_get_title (worst));
  return g_strdup (admin_health_get_state (object) == admin_state_find ("healthy") ? _("The cluster is healthy")
                                                                                   : _("No recorded problems"));
}

/**
 * admin_health_dup_details:
 * @object: an object of any kind
 *
 * Returns: (transfer full) (nullable): the line below the headline
 */
char *
admin_health_dup_details (ClusterObject *object)
{
  AdminHealth *self = find_health (object);
  guint count = self != NULL ? admin_health_get_problems (self)->len : 0;

  if (self == NULL)
    return admin_cause_dup (object);
  if (!is_fully_known (object))
    return g_strdup (_("Problems with fencing and the witness are not recorded for past times."));
  if (count < 2)
    return NULL;
  return g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u more problem", "%u more problems", count - 1), count - 1);
}
