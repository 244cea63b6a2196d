/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "admin-founding-private.h"

/* As the service has it. */
#define CLOCK_MAX_S 60
#define NAME_MAX_BYTES 64

/**
 * AdminFounding:
 *
 * A cluster that is to be made of machines, or machines that are to join one: what was chosen, what is in the way, the steps, and how far they are. Nothing
 * is changed on any machine before admin_founding_run_async().
 *
 * The signal `changed` tells that something was chosen, or became known.
 */
G_DEFINE_FINAL_TYPE (AdminFounding, admin_founding, G_TYPE_OBJECT)

static guint changed_signal;

static void
admin_founding_finalize (GObject *object)
{
  AdminFounding *self = ADMIN_FOUNDING (object);

  g_free (self->name);
  g_free (self->witness);
  g_object_unref (self->machines);
  g_object_unref (self->steps);
  G_OBJECT_CLASS (admin_founding_parent_class)->finalize (object);
}

static void
admin_founding_class_init (AdminFoundingClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_founding_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_FOUNDING, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_founding_init (AdminFounding *self)
{
  self->name = g_strdup ("");
  self->witness = g_strdup ("");
  self->machines = g_list_store_new (ADMIN_TYPE_MACHINE);
  self->steps = g_list_store_new (ADMIN_TYPE_STEP);
}

/**
 * admin_founding_new:
 * @joins: the first machine is a node already: the others join its cluster
 *
 * Returns: (transfer full): nothing chosen yet
 */
AdminFounding *
admin_founding_new (gboolean joins)
{
  AdminFounding *self = g_object_new (ADMIN_TYPE_FOUNDING, NULL);

  self->joins = joins;
  return self;
}

/**
 * admin_founding_get_joins:
 * @self: a founding
 *
 * Returns: whether there is a cluster already; also once it was made
 */
gboolean
admin_founding_get_joins (AdminFounding *self)
{
  return self->joins;
}

static ClusterObject *
get_cluster (AdminMachine *machine)
{
  ClusterClient *client = admin_machine_get_client (machine);

  return client != NULL ? CLUSTER_OBJECT (cluster_client_get_cluster (client)) : NULL;
}

/**
 * admin_founding_get_name:
 * @self: a founding
 *
 * Returns: (transfer none): of the cluster
 */
const char *
admin_founding_get_name (AdminFounding *self)
{
  AdminMachine *first = self->joins ? admin_founding_peek_machine (self, 0) : NULL;
  ClusterObject *cluster = first != NULL ? get_cluster (first) : NULL;

  return cluster != NULL ? cluster_object_get_name (cluster) : self->name;
}

/**
 * admin_founding_explain_name:
 * @name: what somebody wants to call a cluster
 *
 * Returns: (transfer none) (nullable): why Corosync cannot call it so; %NULL: it can, or it is empty
 */
const char *
admin_founding_explain_name (const char *name)
{
  if (strlen (name) > NAME_MAX_BYTES || strspn (name, G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "._-") < strlen (name))
    return _("Use up to 64 letters (A to Z), digits, dots, underscores and hyphens, for example “finance-1”.");
  if (*name == '-' || *name == '.')
    return _("The name must start with a letter or digit.");
  return NULL;
}

/**
 * admin_founding_set_name:
 * @self: a founding
 * @name: of the cluster
 */
void
admin_founding_set_name (AdminFounding *self,
                         const char    *name)
{
  g_free (self->name);
  self->name = g_strdup (name);
}

/**
 * admin_founding_get_witness:
 * @self: a founding
 *
 * Returns: (transfer none): a path that all nodes reach; empty: the cluster gets none
 */
const char *
admin_founding_get_witness (AdminFounding *self)
{
  return self->witness;
}

/**
 * admin_founding_set_witness:
 * @self: a founding
 * @path: a path that all nodes reach; may be empty
 */
void
admin_founding_set_witness (AdminFounding *self,
                            const char    *path)
{
  g_free (self->witness);
  self->witness = g_strdup (path);
}

/**
 * admin_founding_get_may_replace:
 * @self: a founding
 *
 * Returns: whether what is there of earlier clusters may be put aside
 */
gboolean
admin_founding_get_may_replace (AdminFounding *self)
{
  return self->may_replace;
}

/**
 * admin_founding_set_may_replace:
 * @self: a founding
 * @may_replace: what is there of earlier clusters may be put aside
 *
 * Asks all machines anew.
 */
void
admin_founding_set_may_replace (AdminFounding *self,
                                gboolean       may_replace)
{
  self->may_replace = may_replace;
  for (guint i = 0; i < g_list_model_get_n_items (G_LIST_MODEL (self->machines)); i++)
    admin_machine_ask (admin_founding_peek_machine (self, i), may_replace);
}

/* ---- machines ---- */

/**
 * admin_founding_get_machines:
 * @self: a founding
 *
 * Returns: (transfer none) (element-type AdminMachine): the first is where the cluster begins
 */
GListModel *
admin_founding_get_machines (AdminFounding *self)
{
  return G_LIST_MODEL (self->machines);
}

/**
 * admin_founding_peek_machine:
 * @self: a founding
 * @number: from 0
 *
 * Returns: (transfer none): one of the machines
 */
AdminMachine *
admin_founding_peek_machine (AdminFounding *self,
                             guint          number)
{
  g_autoptr(AdminMachine) machine = g_list_model_get_item (G_LIST_MODEL (self->machines), number);

  return machine;
}

static void
tell (AdminFounding *self)
{
  g_signal_emit (self, changed_signal, 0);
}

/**
 * admin_founding_add_machine:
 * @self: a founding
 * @machine: one more
 *
 * Asks it at once whether it is fit.
 */
void
admin_founding_add_machine (AdminFounding *self,
                            AdminMachine  *machine)
{
  g_list_store_append (self->machines, machine);
  g_signal_connect_object (machine, "changed", G_CALLBACK (tell), self, G_CONNECT_SWAPPED);
  admin_machine_ask (machine, self->may_replace);
}

/**
 * admin_founding_remove_machine:
 * @self: a founding
 * @machine: one of its machines
 */
void
admin_founding_remove_machine (AdminFounding *self,
                               AdminMachine  *machine)
{
  guint position;

  if (!g_list_store_find (self->machines, machine, &position))
    return;
  g_signal_handlers_disconnect_by_func (machine, tell, self);
  g_list_store_remove (self->machines, position);
  tell (self);
}

/* Whether it is in the cluster of the first already. */
gboolean
admin_founding_has_joined (AdminFounding *self,
                           AdminMachine  *machine)
{
  ClusterObject *first = get_cluster (admin_founding_peek_machine (self, 0)), *own = get_cluster (machine);

  return self->joins && admin_machine_get_state (machine) == ADMIN_MACHINE_MEMBER && first != NULL && own != NULL
         && g_strcmp0 (cluster_object_get_id (first), cluster_object_get_id (own)) == 0;
}

/* What the cluster speaks, or will. */
static guint
get_spoken_level (AdminFounding *self)
{
  AdminMachine *first = admin_founding_peek_machine (self, 0);
  ClusterObject *cluster = self->joins ? get_cluster (first) : NULL;
  g_autoptr(GVariant) level = cluster != NULL ? cluster_object_get_value (cluster, "ProtocolLevel") : NULL;

  return level != NULL ? g_variant_get_uint32 (level) : admin_machine_get_level (first);
}

/* Beside the first machine, and those before it. */
static char *
compare (AdminFounding *self,
         AdminMachine  *machine)
{
  AdminMachine *first = admin_founding_peek_machine (self, 0), *other;
  gint64 seconds = (admin_machine_get_clock (machine) - admin_machine_get_clock (first)) / G_TIME_SPAN_SECOND;

  for (guint i = 0; (other = admin_founding_peek_machine (self, i)) != machine; i++)
    if (g_str_equal (admin_machine_get_name (other), admin_machine_get_name (machine)))
      return g_strdup_printf (_("The host name “%s” is also used by %s. If these are different machines, rename one with “hostnamectl hostname” and check again."),
                              admin_machine_get_name (machine), admin_machine_get_title (other));
  if (admin_machine_get_level (machine) < get_spoken_level (self))
    return g_strdup_printf (_("The cluster service on this machine (version %s) is too old for %s, which runs version %s. Upgrade this machine to that version."), admin_machine_get_version (machine),
                            admin_machine_get_title (first), admin_machine_get_version (first));
  /* Of a node it is not known; the service compares. */
  if (admin_machine_get_state (first) == ADMIN_MACHINE_FIT && ABS (seconds) > CLOCK_MAX_S)
    return g_strdup_printf (_("This machine’s clock differs from that of %s by %" PRId64 " s. Synchronize both with NTP (chrony) and check again."),
                            admin_machine_get_title (first), ABS (seconds));
  return NULL;
}

/**
 * admin_founding_find_problem:
 * @self: a founding
 * @machine: one of its machines
 *
 * Returns: (transfer full) (nullable): what is in the way of it, and what to do; %NULL: nothing, as far as is known
 */
char *
admin_founding_find_problem (AdminFounding *self,
                             AdminMachine  *machine)
{
  AdminMachine *first = admin_founding_peek_machine (self, 0);
  gboolean is_first = machine == first, is_member = admin_machine_get_state (machine) == ADMIN_MACHINE_MEMBER;

  if (admin_machine_get_state (machine) == ADMIN_MACHINE_UNFIT)
    return g_strdup (admin_machine_get_problem (machine));
  if (admin_machine_get_state (machine) == ADMIN_MACHINE_ASKED || admin_founding_has_joined (self, machine))
    return NULL;
  if (is_first && self->joins)
    return is_member ? NULL : g_strdup (_("This machine is not in a cluster. Enter a node of an existing cluster, or create a new cluster."));
  if (is_member && get_cluster (machine) != NULL)
    return g_strdup_printf (_("This machine is already in cluster “%s”. Evict it from that cluster, then run “cluster setup remove” on it."), cluster_object_get_name (get_cluster (machine)));
  if (is_first || admin_machine_get_state (first) == ADMIN_MACHINE_ASKED || admin_machine_get_state (first) == ADMIN_MACHINE_UNFIT)
    return NULL;
  return compare (self, machine);
}

/**
 * admin_founding_is_fit:
 * @self: a founding
 *
 * Returns: whether every machine has answered, and nothing is in the way
 */
gboolean
admin_founding_is_fit (AdminFounding *self)
{
  guint n = g_list_model_get_n_items (G_LIST_MODEL (self->machines));

  for (guint i = 0; i < n; i++)
    {
      g_autofree char *problem = admin_founding_find_problem (self, admin_founding_peek_machine (self, i));

      if (problem != NULL || admin_machine_get_state (admin_founding_peek_machine (self, i)) == ADMIN_MACHINE_ASKED)
        return FALSE;
    }
  return n > 0;
}

/* Returns: the number of nodes that the cluster will have */
guint
admin_founding_count_nodes (AdminFounding *self)
{
  ClusterClient *client = self->joins ? admin_machine_get_client (admin_founding_peek_machine (self, 0)) : NULL;
  guint n = g_list_model_get_n_items (G_LIST_MODEL (self->machines));

  for (guint i = 1; client != NULL && i < g_list_model_get_n_items (G_LIST_MODEL (self->machines)); i++)
    n -= admin_founding_has_joined (self, admin_founding_peek_machine (self, i)) ? 1 : 0;
  n += client != NULL ? g_list_model_get_n_items (cluster_client_get_nodes (client)) - 1 : 0;
  return n;
}

/**
 * admin_founding_describe_votes:
 * @self: a founding
 *
 * Returns: (transfer full): what may fail then, and what would be better
 */
char *
admin_founding_describe_votes (AdminFounding *self)
{
  guint n = admin_founding_count_nodes (self);

  if (n == 1)
    return g_strdup (_("One node: applications are restarted but cannot fail over. You can add nodes later."));
  if (n == 2)
    return g_strdup (_("Two nodes: neither has quorum alone. With a witness or fence devices, the cluster survives the "
                       "failure of either node. Without them, it waits for an administrator. A third node, even a small "
                       "one that only votes, is better than a witness."));
  if (n % 2 == 0)
    return g_strdup_printf (ngettext ("%u nodes: the cluster survives the failure of %u node. With a witness, it survives one more.",
                                      "%u nodes: the cluster survives the failure of %u nodes. With a witness, it survives one more.", (n - 1) / 2), n, (n - 1) / 2);
  return g_strdup_printf (ngettext ("%u nodes: the cluster survives the failure of %u node. No witness is needed.",
                                    "%u nodes: the cluster survives the failure of %u nodes. No witness is needed.", (n - 1) / 2), n, (n - 1) / 2);
}
