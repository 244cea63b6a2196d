/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-node-check.h"
#include "admin-report-store.h"
#include "admin-validation.h"

/* So many nodes are asked at a time. */
#define MAX_RUNNING 8
#define CHECK_TIMEOUT_MS 20000

/**
 * AdminValidation:
 *
 * Looks for what would hurt at the next failure: asks the service what it finds, then every node whether it has what the resources need that could have to
 * run there. Changes nothing. The report fills meanwhile; it is kept when all was looked at.
 */
struct _AdminValidation
{
  GObject parent_instance;

  ClusterClient *client;       /* (owned) */
  AdminReport *report;         /* (owned) */
  GCancellable *cancellable;   /* (owned) */
  GPtrArray *checks;           /* (owned) (nullable) (element-type AdminNodeCheck): NULL until the service has answered */
  GHashTable *passed;          /* (owned): node → how many resources passed their check on it */
  guint next;                  /* of them */
  guint n_running;
  guint n_done;
  gboolean is_over;
  char *problem;               /* (owned) (nullable) */
};

enum
{
  SIGNAL_CHANGED,
  N_SIGNALS
};

static guint signals[N_SIGNALS];

G_DEFINE_FINAL_TYPE (AdminValidation, admin_validation, G_TYPE_OBJECT)

static void
admin_validation_finalize (GObject *object)
{
  AdminValidation *self = ADMIN_VALIDATION (object);

  g_object_unref (self->client);
  g_object_unref (self->report);
  g_object_unref (self->cancellable);
  g_clear_pointer (&self->checks, g_ptr_array_unref);
  g_hash_table_unref (self->passed);
  g_free (self->problem);
  G_OBJECT_CLASS (admin_validation_parent_class)->finalize (object);
}

static void
admin_validation_class_init (AdminValidationClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_validation_finalize;

  /**
   * AdminValidation::changed:
   * @self: a validation
   *
   * It went on, or is over.
   */
  signals[SIGNAL_CHANGED] = g_signal_new ("changed", ADMIN_TYPE_VALIDATION, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_validation_init (AdminValidation *self)
{
  self->cancellable = g_cancellable_new ();
  self->passed = g_hash_table_new (NULL, NULL);
}

/* One line for each node, however many resources there are. */
static void
report_passed (gpointer node,
               gpointer count,
               gpointer report)
{
  guint n = GPOINTER_TO_UINT (count);
  g_autofree char *what = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "Node “%s” meets the requirements of %u resource that may start on it",
                                                        "Node “%s” meets the requirements of %u resources that may start on it", n),
                                           cluster_object_get_name (node), n);
  g_autoptr(AdminFinding) finding = admin_finding_new ("passed", cluster_object_get_path (node), what, "", "");

  admin_report_add (report, finding);
}

static void
end (AdminValidation *self,
     const char      *problem)
{
  g_autoptr(GError) error = NULL;

  if (self->is_over)
    return;
  self->is_over = TRUE;
  self->problem = g_strdup (problem);
  if (problem == NULL)
    {
      g_hash_table_foreach (self->passed, report_passed, self->report);
      admin_report_finish (self->report);
      if (!admin_report_store_save (self->report, &error))
        self->problem = g_strdup_printf (_("The report is complete, but could not be stored for comparison with the next one: %s"), error->message);
    }
  else
    g_cancellable_cancel (self->cancellable);
  g_signal_emit (self, signals[SIGNAL_CHANGED], 0);
}

/* A question on its way. */
typedef struct
{
  AdminValidation *validation;   /* (owned) */
  const AdminNodeCheck *check;   /* of its list */
} Question;

static void go_on (AdminValidation *self);

static void
checked_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autofree Question *question = user_data;
  g_autoptr(AdminValidation) self = question->validation;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error), output = NULL;

  self->n_running--;
  self->n_done++;
  if (self->is_over)
    return;
  if (reply != NULL)
    {
      guint n_passed = GPOINTER_TO_UINT (g_hash_table_lookup (self->passed, question->check->node));

      output = g_variant_get_child_value (reply, 0);
      if (admin_node_check_take_answer (question->check, output, self->report))
        g_hash_table_insert (self->passed, question->check->node, GUINT_TO_POINTER (n_passed + 1));
    }
  else if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED))
    {
      g_autofree char *problem = g_strdup_printf (_("Could not check resource requirements on the nodes: %s"), error->message);

      end (self, problem);
      return;
    }
  else if (!cluster_client_get_connected (self->client))
    {
      end (self, _("The connection to the cluster was lost. Validate again when it is restored."));
      return;
    }
  else
    admin_node_check_take_error (question->check, error, self->report);
  go_on (self);
}

static void
ask (AdminValidation      *self,
     const AdminNodeCheck *check)
{
  Question *question = g_new (Question, 1);

  *question = (Question) { g_object_ref (self), check };
  self->n_running++;
  cluster_object_query_async (check->type, "Control", admin_node_check_get_input (check),
                              g_variant_new_parsed ("{'node': <%o>, 'timeout-ms': <%u>}", cluster_object_get_path (check->node), CHECK_TIMEOUT_MS),
                              self->cancellable, checked_cb, question);
}

/* The first goes alone: should a password be wanted, it is asked for once. */
static void
go_on (AdminValidation *self)
{
  while (self->next < self->checks->len && self->n_running < (self->n_done == 0 ? 1 : MAX_RUNNING))
    ask (self, self->checks->pdata[self->next++]);
  if (self->n_running == 0)
    end (self, NULL);
  else
    g_signal_emit (self, signals[SIGNAL_CHANGED], 0);
}

static void
validated_cb (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  g_autoptr(AdminValidation) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr(GVariant) findings = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;

  if (self->is_over)
    return;
  if (findings == NULL)
    {
      end (self, error->message);
      return;
    }
  for (gsize i = 0; i < g_variant_n_children (findings); i++)
    {
      g_autoptr(GVariant) child = g_variant_get_child_value (findings, i);
      g_autoptr(AdminFinding) finding = admin_finding_new_from_variant (child);

      admin_report_add (self->report, finding);
    }
  self->checks = admin_node_check_list (self->client, self->report);
  go_on (self);
}

/**
 * admin_validation_new:
 * @client: a client that has seen a cluster
 *
 * Begins at once.
 *
 * Returns: (transfer full): a validation
 */
AdminValidation *
admin_validation_new (ClusterClient *client)
{
  AdminValidation *self = g_object_new (ADMIN_TYPE_VALIDATION, NULL);
  ClusterObject *cluster = CLUSTER_OBJECT (cluster_client_get_cluster (client));
  g_autoptr(AdminReport) last = admin_report_store_load_last (cluster_object_get_id (cluster));

  self->client = g_object_ref (client);
  self->report = admin_report_new (cluster_object_get_name (cluster), cluster_object_get_id (cluster), g_get_real_time (), last);
  cluster_object_query_async (cluster, "Validate", NULL, g_variant_new_parsed ("{'passed': <true>}"), self->cancellable, validated_cb, g_object_ref (self));
  return self;
}

/**
 * admin_validation_cancel:
 * @self: a validation
 *
 * Ends it. What was found so far stays in the report, which is not kept.
 */
void
admin_validation_cancel (AdminValidation *self)
{
  end (self, _("The validation was canceled and is incomplete."));
}

/**
 * admin_validation_get_report:
 * @self: a validation
 *
 * Returns: (transfer none): what was found, live
 */
AdminReport *
admin_validation_get_report (AdminValidation *self)
{
  return self->report;
}

/**
 * admin_validation_get_is_running:
 * @self: a validation
 *
 * Returns: whether more may be found
 */
gboolean
admin_validation_get_is_running (AdminValidation *self)
{
  return !self->is_over;
}

/**
 * admin_validation_get_progress:
 * @self: a validation
 *
 * Returns: 0 to 1
 */
double
admin_validation_get_progress (AdminValidation *self)
{
  return self->checks != NULL ? (self->n_done + 1.0) / (self->checks->len + 1.0) : 0;
}

/**
 * admin_validation_get_problem:
 * @self: a validation
 *
 * Returns: (transfer none) (nullable): why it ended early, or is not kept
 */
const char *
admin_validation_get_problem (AdminValidation *self)
{
  return self->problem;
}
