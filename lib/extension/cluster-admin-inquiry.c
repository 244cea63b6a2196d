/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-admin-inquiry.h"

/**
 * ClusterAdminInquiry:
 *
 * A query to the module of a resource type on every node that can answer. A new query replaces the previous one.
 * The signal `changed` is emitted when a query starts, and for each reply.
 */
struct _ClusterAdminInquiry
{
  GObject parent_instance;

  ClusterResourceType *type; /* (owned) */
  GPtrArray *answers;        /* (owned) (element-type Answer) */
  GCancellable *cancellable; /* (owned) (nullable): of the question that was asked last */
};

typedef struct
{
  char *node;       /* (owned) */
  GVariant *output; /* (owned) (nullable) */
  char *problem;    /* (owned) (nullable): neither: it has not answered yet */
} Answer;

typedef struct
{
  ClusterAdminInquiry *inquiry; /* (owned) */
  guint index;
} Question;

G_DEFINE_FINAL_TYPE (ClusterAdminInquiry, cluster_admin_inquiry, G_TYPE_OBJECT)

static guint changed_signal;

static void
answer_free (gpointer data)
{
  Answer *answer = data;

  g_free (answer->node);
  g_clear_pointer (&answer->output, g_variant_unref);
  g_free (answer->problem);
  g_free (answer);
}

static void
cluster_admin_inquiry_finalize (GObject *object)
{
  ClusterAdminInquiry *self = CLUSTER_ADMIN_INQUIRY (object);

  g_object_unref (self->type);
  g_ptr_array_unref (self->answers);
  g_clear_object (&self->cancellable);
  G_OBJECT_CLASS (cluster_admin_inquiry_parent_class)->finalize (object);
}

static void
cluster_admin_inquiry_class_init (ClusterAdminInquiryClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = cluster_admin_inquiry_finalize;
  changed_signal = g_signal_new ("changed", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
cluster_admin_inquiry_init (ClusterAdminInquiry *self)
{
  self->answers = g_ptr_array_new_with_free_func (answer_free);
}

/**
 * cluster_admin_inquiry_new:
 * @type: a resource type
 *
 * Returns: (transfer full): a new inquiry without a query
 */
ClusterAdminInquiry *
cluster_admin_inquiry_new (ClusterResourceType *type)
{
  ClusterAdminInquiry *self = g_object_new (CLUSTER_TYPE_ADMIN_INQUIRY, NULL);

  self->type = g_object_ref (type);
  return self;
}

static gboolean
can_answer (ClusterNode *node)
{
  const char *state = cluster_node_get_state (node);
  g_autoptr(GVariant) can_host = cluster_object_get_value (CLUSTER_OBJECT (node), "CanHost");

  return (g_str_equal (state, "up") || g_str_equal (state, "paused")) && (can_host == NULL || g_variant_get_boolean (can_host));
}

static int
compare_names (gconstpointer a,
               gconstpointer b)
{
  return g_utf8_collate (cluster_object_get_name (*(ClusterObject *const *) a), cluster_object_get_name (*(ClusterObject *const *) b));
}

/**
 * cluster_admin_inquiry_list_nodes:
 * @type: a resource type
 *
 * Returns: (transfer full) (element-type ClusterNode): the nodes that can currently answer for the type, sorted by
 *   name
 */
GPtrArray *
cluster_admin_inquiry_list_nodes (ClusterResourceType *type)
{
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (type));
  GListModel *all = client != NULL ? cluster_client_get_nodes (client) : NULL;
  GPtrArray *nodes = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; all != NULL && i < g_list_model_get_n_items (all); i++)
    {
      g_autoptr(ClusterNode) node = g_list_model_get_item (all, i);

      if (can_answer (node))
        g_ptr_array_add (nodes, g_steal_pointer (&node));
    }
  g_ptr_array_sort (nodes, compare_names);
  return nodes;
}

static void
answered_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  Question *question = user_data;
  g_autoptr(ClusterAdminInquiry) self = question->inquiry;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  guint index = question->index;
  Answer *answer;

  g_free (question);
  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  answer = self->answers->pdata[index];
  if (reply != NULL)
    answer->output = g_variant_get_child_value (reply, 0);
  else if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED))
    answer->problem = g_strdup (_("Not checked, because this needs an administrator’s password"));
  else
    answer->problem = g_strdup (error->message);
  g_signal_emit (self, changed_signal, 0);
}

static void
ask_node (ClusterAdminInquiry *self,
          ClusterNode         *node,
          const char          *verb,
          GVariant            *input)
{
  Answer *answer = g_new0 (Answer, 1);
  Question *question = g_new0 (Question, 1);
  GVariant *options = g_variant_new_parsed ("{'node': <%o>}", cluster_object_get_path (CLUSTER_OBJECT (node)));

  answer->node = g_strdup (cluster_object_get_name (CLUSTER_OBJECT (node)));
  question->inquiry = g_object_ref (self);
  question->index = self->answers->len;
  g_ptr_array_add (self->answers, answer);
  cluster_object_query_async (CLUSTER_OBJECT (self->type), "Control", g_variant_new ("(s@a{sv})", verb, input), options, self->cancellable, answered_cb,
                              question);
}

/**
 * cluster_admin_inquiry_ask:
 * @self: an inquiry
 * @verb: a read-only control command that the module supports, such as `choices` or `check`
 * @input: (nullable): the arguments of the command as an `a{sv}`; consumed if it is floating
 *
 * Sends the query to all nodes that are up, in parallel.
 */
void
cluster_admin_inquiry_ask (ClusterAdminInquiry *self,
                           const char          *verb,
                           GVariant            *input)
{
  g_autoptr(GVariant) owned = g_variant_ref_sink (input != NULL ? input : g_variant_new ("a{sv}", NULL));
  g_autoptr(GPtrArray) nodes = cluster_admin_inquiry_list_nodes (self->type);

  g_cancellable_cancel (self->cancellable);
  g_clear_object (&self->cancellable);
  self->cancellable = g_cancellable_new ();
  g_ptr_array_set_size (self->answers, 0);
  for (guint i = 0; i < nodes->len; i++)
    ask_node (self, nodes->pdata[i], verb, owned);
  g_signal_emit (self, changed_signal, 0);
}

/**
 * cluster_admin_inquiry_get_n_nodes:
 * @self: an inquiry
 *
 * Returns: the number of nodes that were queried
 */
guint
cluster_admin_inquiry_get_n_nodes (ClusterAdminInquiry *self)
{
  return self->answers->len;
}

/**
 * cluster_admin_inquiry_get_node:
 * @self: an inquiry
 * @index: the index of a queried node
 *
 * Returns: (transfer none): the node name
 */
const char *
cluster_admin_inquiry_get_node (ClusterAdminInquiry *self,
                                guint                index)
{
  return ((Answer *) self->answers->pdata[index])->node;
}

/**
 * cluster_admin_inquiry_get_answer:
 * @self: an inquiry
 * @index: the index of a queried node
 *
 * Returns: (transfer none) (nullable): the module's reply as an `a{sv}`, or %NULL if the query is pending or has
 *   failed
 */
GVariant *
cluster_admin_inquiry_get_answer (ClusterAdminInquiry *self,
                                  guint                index)
{
  return ((Answer *) self->answers->pdata[index])->output;
}

/**
 * cluster_admin_inquiry_get_problem:
 * @self: an inquiry
 * @index: the index of a queried node
 *
 * Returns: (transfer none) (nullable): a sentence that explains why the query failed on this node
 */
const char *
cluster_admin_inquiry_get_problem (ClusterAdminInquiry *self,
                                   guint                index)
{
  return ((Answer *) self->answers->pdata[index])->problem;
}
