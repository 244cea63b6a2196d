/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-clone.h"
#include "cs-drift.h"
#include "cs-event.h"
#include "cs-node-round.h"
#include "cs-reviews.h"
#include "cs-rules.h"

static void
free_node (gpointer data)
{
  CsRoundNode *node = data;

  g_free (node->id);
  g_free (node->name);
  g_free (node->path);
  g_clear_pointer (&node->output, g_variant_unref);
  g_clear_error (&node->error);
  g_clear_pointer (&node->facts, g_variant_unref);
  g_clear_pointer (&node->notes, g_variant_unref);
  g_clear_pointer (&node->times, g_hash_table_unref);
  g_clear_pointer (&node->texts, g_hash_table_unref);
  g_clear_pointer (&node->accounts, cs_account_plan_free);
  g_clear_pointer (&node->written, g_variant_unref);
  g_free (node);
}

static void
free_round (CsNodeRound *self)
{
  cs_request_unref (self->request);
  g_free (self->name);
  g_free (self->path);
  g_variant_unref (self->accepted);
  g_ptr_array_unref (self->nodes);
  g_ptr_array_unref (self->warnings);
  g_ptr_array_unref (self->steps);
  g_ptr_array_unref (self->differences);
  g_clear_pointer (&self->held, g_variant_unref);
  g_free (self->source);
  g_free (self->failure);
  g_free (self->gap);
  g_free (self->claim);
  g_object_unref (self->host.service);
  g_free (self);
}

/* Returns NULL if it has refused @request. Otherwise, cs_node_round_then() must follow. */
CsNodeRound *
cs_node_round_new (const CsRoundHost *host, CsRequest *request, CsResource **resource)
{
  CsModel *model = cs_engine_get_model (host->engine);
  g_autoptr (GError) error = NULL;
  CsNodeRound *self;

  *resource = cs_model_get_resource (model, request->object_id);
  if (*resource == NULL || (*resource)->group == NULL)
    error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("The resource no longer exists"));
  else if (request->expect_revision != 0 && (*resource)->revision > request->expect_revision)
    error = g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _ ("“%s” has changed since the expected revision"),
                         cs_resource_get_name (*resource));
  if (error != NULL)
    {
      cs_request_return_error (request, error);
      return NULL;
    }
  self = g_new0 (CsNodeRound, 1);
  self->host = *host;
  g_object_ref (host->service);
  self->request = cs_request_ref (request);
  self->name = g_strdup (cs_resource_get_name (*resource));
  self->path = g_strdup ((*resource)->path);
  self->accepted = g_variant_ref (cs_properties_get (&(*resource)->properties, CS_RESOURCE_ACCEPTED_DIFFERENCES));
  self->nodes = g_ptr_array_new_with_free_func (free_node);
  self->warnings = g_ptr_array_new_with_free_func (g_free);
  self->steps = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  self->differences = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  self->asking = cs_round_new (host->route, request, self);
  return self;
}

CsRoundNode *
cs_node_round_add (CsNodeRound *self, CsNode *node)
{
  CsRoundNode *added = g_new (CsRoundNode, 1);

  *added = (CsRoundNode){ self, g_strdup (node->id), g_strdup (cs_node_get_name (node)), g_strdup (node->path) };
  g_ptr_array_add (self->nodes, added);
  return added;
}

/* Adds those that are up. The owner of a group that is not a clone becomes the reference. */
void
cs_node_round_add_possible_owners (CsNodeRound *self, CsResource *resource)
{
  CsModel *model = cs_engine_get_model (self->host.engine);
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      gboolean is_owner = g_str_equal (cs_group_get_shown_owner (resource->group), node->id);

      if (!is_owner
          && (!cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST)
              || !cs_group_allows_owner (resource->group, node->id)
              || !cs_rules_allow (model, resource->group, CS_GROUP_PLACEMENT_RULES, node)))
        continue;
      self->n_down += !node->is_up;
      if (!node->is_up)
        cs_node_round_warn (self, _ ("Node “%s” is not up, so it was left out"), cs_node_get_name (node));
      else if (is_owner)
        self->reference = cs_node_round_add (self, node);
      else
        cs_node_round_add (self, node);
    }
}

static void step_answered_cb (const GPtrArray *answers, gboolean is_stopped, gpointer user_data);

/* The wait begins only after the step has returned, because its end may free @self. */
static void
run_step (CsNodeRound *self)
{
  CsRoundStep step = self->next;

  self->next = NULL;
  self->asking = cs_round_new (self->host.route, self->request, self);
  self->is_in_step = TRUE;
  step (self);
  cs_round_then (self->asking, step_answered_cb);
}

static void
take_answer_cb (const CsRoundAnswer *answer, gpointer user_data)
{
  CsRoundNode *node = answer->subject;

  node->output = cs_round_answer_dup_output (answer);
  node->error = answer->error != NULL ? g_error_copy (answer->error) : NULL;
}

/* Has @node take @step. @input (nullable) is an a{sv}, and may be floating. */
void
cs_node_round_ask (CsRoundNode *node, const char *step, GVariant *input)
{
  CsNodeRound *self = node->round;
  g_autoptr (GVariant) given = input != NULL ? g_variant_ref_sink (input) : NULL;
  g_auto (GVariantDict) fields = G_VARIANT_DICT_INIT (given);

  if (self->only != NULL)
    g_variant_dict_insert (&fields, "only", "s", self->only);
  g_clear_pointer (&node->texts, g_hash_table_unref);
  g_clear_pointer (&node->output, g_variant_unref);
  g_clear_error (&node->error);
  cs_round_ask_by_id (self->asking, node->id,
                      &(CsQuestion){ CS_OBJECT_RESOURCE, self->request->object_id, "org.cluster.Resource", "TakeStep",
                                     g_variant_new ("(s@a{sv})", step, g_variant_dict_end (&fields)),
                                     .timeout_ms = CS_ROUND_STEP_TIMEOUT_MS, .subject = node, .take = take_answer_cb });
}

/* Calls @next when every node that was asked has answered. This must be the caller's last use of @self. */
void
cs_node_round_then (CsNodeRound *self, CsRoundStep next)
{
  self->next = next;
  if (!self->is_in_step)
    cs_round_then (self->asking, step_answered_cb);
}

static void
return_repeated (CsNodeRound *self)
{
  g_autofree char *message =
    g_strdup_printf (_ ("Request %s has already been carried out, so it was not repeated"), self->request->request_id);

  cs_node_round_return (self, TRUE, message);
}

/* Answers a request whose request-id has been used. Returns whether it has. */
gboolean
cs_node_round_is_repeated (CsNodeRound *self)
{
  CsRequest *request = self->request;
  CsRequestState state = CS_REQUEST_STATE_UNKNOWN;
  guint64 revision;

  if (request->request_id != NULL && !request->plan)
    state = cs_database_get_request (self->host.database, request->request_id, &revision);
  if (state == CS_REQUEST_STATE_COMMITTED)
    return_repeated (self);
  else if (state == CS_REQUEST_STATE_CANCELLED)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_COMMITTED,
                                 _ ("Request %s was canceled. Nothing was changed"), request->request_id);
  return state == CS_REQUEST_STATE_COMMITTED || state == CS_REQUEST_STATE_CANCELLED;
}

static void
claimed_cb (guint64 index, const GError *error, gpointer user_data)
{
  CsNodeRound *self = user_data;

  if (error != NULL)
    cs_request_return_error (self->request, error);
  else if (cs_tree_lookup (cs_model_get_tree (cs_engine_get_model (self->host.engine)), self->claim, NULL) == NULL)
    return_repeated (self);
  else
    {
      CsTransaction *change = cs_transaction_new ();

      cs_transaction_delete (change, self->claim);
      cs_database_submit (self->host.database, change, 0, NULL, NULL);
      run_step (self);
      return;
    }
  free_round (self);
}

/* The log applies only the first transaction with a request-id, and reports success for the others too. */
static void
claim (CsNodeRound *self)
{
  CsTransaction *change = cs_transaction_new ();

  self->must_claim = FALSE;
  self->claim = g_strdup_printf ("/checkpoints/requests/%08x%08x", g_random_int (), g_random_int ());
  change->request_id = g_strdup (self->request->request_id);
  cs_transaction_set (change, self->claim, g_variant_new_boolean (TRUE));
  cs_database_submit (self->host.database, change, 0, claimed_cb, self);
}

static void
step_answered_cb (const GPtrArray *answers, gboolean is_stopped, gpointer user_data)
{
  CsNodeRound *self = user_data;

  if (self->next == NULL || is_stopped)
    free_round (self);
  else if (self->must_claim)
    claim (self);
  else
    run_step (self);
}

/* Like cs_node_round_then(), but of all rounds with one request-id, only the first continues. */
void
cs_node_round_then_once (CsNodeRound *self, CsRoundStep next)
{
  self->must_claim = self->request->request_id != NULL;
  cs_node_round_then (self, next);
}

/* Returns NULL if the resource has been deleted meanwhile. */
CsResource *
cs_node_round_get_resource (CsNodeRound *self)
{
  return cs_model_get_resource (cs_engine_get_model (self->host.engine), self->request->object_id);
}

/* Returns: (nullable): the node of the round with the object @path */
CsRoundNode *
cs_node_round_find (CsNodeRound *self, const char *path)
{
  for (guint i = 0; i < self->nodes->len; i++)
    if (g_str_equal (((CsRoundNode *) self->nodes->pdata[i])->path, path))
      return self->nodes->pdata[i];
  return NULL;
}

/* Whether the resource is online on @node. */
gboolean
cs_node_round_is_online (CsRoundNode *node)
{
  CsResource *resource = cs_node_round_get_resource (node->round);

  resource = resource != NULL ? cs_resource_get_part_on (resource, node->id) : NULL;
  return resource != NULL && resource->state == CS_RESOURCE_ONLINE && resource->group != NULL
         && g_str_equal (cs_group_get_owner (resource->group), node->id);
}

/* The module's own facts come from its last review. */
static GVariant *
dup_facts (CsRoundNode *node)
{
  CsEngine *engine = node->round->host.engine;
  CsResource *resource = cs_model_get_resource (cs_engine_get_model (engine), node->round->request->object_id);
  CsNode *reviewer = cs_model_get_node (cs_engine_get_model (engine), node->id);
  const CsReviewAnswer *answer =
    resource != NULL && reviewer != NULL ? cs_reviews_get (engine, resource, reviewer) : NULL;
  GVariantBuilder facts = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  g_autoptr (GVariantIter) iter = NULL;
  CsReviewItem item;

  if (node->output == NULL || !g_variant_lookup (node->output, "facts", "a{ss}", &iter))
    return NULL;
  while (g_variant_iter_next (iter, "{&s&s}", &item.name, &item.text))
    g_variant_builder_add (&facts, "{ss}", item.name, item.text);
  for (gsize position = 0; cs_review_next (answer, &position, CLUSTER_REVIEW_FACT, &item);)
    if (!cs_drift_is_from_host (item.name))
      g_variant_builder_add (&facts, "{ss}", item.name, item.text);
  return g_variant_ref_sink (g_variant_builder_end (&facts));
}

/* After the step "list". Removes the nodes that have not answered, with a warning. */
void
cs_node_round_take_facts (CsNodeRound *self)
{
  for (guint i = self->nodes->len; i > 0; i--)
    {
      CsRoundNode *node = self->nodes->pdata[i - 1];
      const char *warning;

      node->facts = dup_facts (node);
      if (node->facts != NULL && g_variant_lookup (node->output, "warning", "&s", &warning))
        {
          cs_node_round_warn (self, "%s: %s", node->name, warning);
          self->is_incomplete = TRUE;
        }
      if (node->facts != NULL)
        {
          node->notes = g_variant_lookup_value (node->output, "notes", G_VARIANT_TYPE ("a{ss}"));
          if (node->notes == NULL)
            node->notes = g_variant_ref_sink (g_variant_new ("a{ss}", NULL));
          node->times = cs_drift_index (node->notes);
          continue;
        }
      cs_node_round_warn (self, _ ("Node “%s” was left out: %s"), node->name,
                          node->error != NULL ? node->error->message : "");
      if (self->gap == NULL)
        self->gap = g_strdup (self->warnings->pdata[self->warnings->len - 1]);
      self->reference = self->reference != node ? self->reference : NULL;
      g_ptr_array_remove_index (self->nodes, i - 1);
    }
}

void
cs_node_round_warn (CsNodeRound *self, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_ptr_array_add (self->warnings, g_strdup_vprintf (format, arguments));
  va_end (arguments);
}

/* Records what an operator has done as an event. */
void
cs_node_round_record (CsNodeRound *self, const char *kind, const char *message)
{
  CsTransaction *change = cs_transaction_new ();
  GVariant *inputs = g_variant_new_parsed ("{'author': <%s>, 'reason': <%s>}",
                                           self->request->author != NULL ? self->request->author : "",
                                           self->request->reason != NULL ? self->request->reason : "");

  cs_transaction_add_event (change, cs_event_new (g_get_real_time (), CS_EVENT_NOTICE, kind, self->path, self->name,
                                                  "operator", inputs, message));
  cs_database_submit (self->host.database, change, 0, NULL, NULL);
}

static GVariant *
list_warnings (CsNodeRound *self)
{
  return g_variant_new_strv ((const char *const *) self->warnings->pdata, self->warnings->len);
}

void
cs_node_round_return (CsNodeRound *self, gboolean is_changed, const char *message)
{
  /* This method has no result. */
  if (g_str_equal (self->request->method, "ResolveCheckpoint"))
    cs_request_return (self->request, g_variant_new ("()"));
  else
    cs_request_return (self->request,
                       g_variant_new_parsed ("(objectpath '/', {'changed': <%b>, 'message': <%s>, 'warnings': %v})",
                                             is_changed, message, list_warnings (self)));
}

void
cs_node_round_add_step (CsNodeRound *self, const char *action, const char *name, const char *node)
{
  g_ptr_array_add (self->steps, g_variant_ref_sink (g_variant_new ("(sossu)", action, self->path, name, node, 0)));
}

/* Returns a floating aa{sv}. */
GVariant *
cs_node_round_list_differences (CsNodeRound *self)
{
  return g_variant_new_array (G_VARIANT_TYPE_VARDICT, (GVariant **) self->differences->pdata, self->differences->len);
}

/* No step of a round interrupts a service. */
void
cs_node_round_return_plan (CsNodeRound *self)
{
  g_autoptr (GVariant) common = g_variant_ref_sink (g_variant_new_parsed (
    "{'steps': %v, 'warnings': %v, 'duration-ms': <@u 0>, 'interruption-ms': <@a{su} {}>, 'unmeasured': <@as []>, "
    "'moves': <@aa{sv} []>, 'revision': <%t>}",
    g_variant_new_array (G_VARIANT_TYPE ("(sossu)"), (GVariant **) self->steps->pdata, self->steps->len),
    list_warnings (self), cs_database_get_revision (self->host.database)));
  g_auto (GVariantDict) plan = G_VARIANT_DICT_INIT (common);

  if (self->differences->len > 0)
    g_variant_dict_insert_value (&plan, "differences", cs_node_round_list_differences (self));
  if (self->differences->len > 0 && self->source != NULL)
    g_variant_dict_insert (&plan, "source", "s", self->source);
  cs_request_return (self->request,
                     g_variant_new_parsed ("(objectpath '/', {'plan': %v})", g_variant_dict_end (&plan)));
}
