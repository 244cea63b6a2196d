/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>

#include "cluster-error.h"
#include "cluster-kind-table.h"
#include "cs-database-calls-private.h"
#include "cs-database-cluster.h"
#include "cs-masked-changes.h"
#include "cs-secret.h"

#define DATABASE "org.cluster.Database"

static const struct
{
  const char *interface;
  const char *method;
  CsDatabaseCallFunction function;
} methods[] = {
#define DATABASE_METHOD(interface, method, arguments, action, flags, options, validation, handler) { interface, method, handler },
#include "cs-method-table.h"
};

/* Below each of these something may have changed since the revision that the caller expects. */
#define TOP_KEY(id, noun, name, element, folder, ...) "/" folder,
static const char *const top_keys[] = { "/applications", "/cluster", CLUSTER_STORED_KINDS (TOP_KEY) };

/**
 * cs_database_calls_new:
 * @database: the database
 * @host: name of this node, for the log
 *
 * Returns: (transfer full): the calls
 */
CsDatabaseCalls *
cs_database_calls_new (CsDatabase *database,
                       const char *host)
{
  CsDatabaseCalls *self = g_new0 (CsDatabaseCalls, 1);

  g_ref_count_init (&self->references);
  self->database = g_object_ref (database);
  self->host = g_strdup (host);
  return self;
}

/**
 * cs_database_calls_free:
 * @self: (transfer full): the calls
 *
 * Frees @self when the last call under way has been answered.
 */
void
cs_database_calls_free (CsDatabaseCalls *self)
{
  if (!g_ref_count_dec (&self->references))
    return;
  g_object_unref (self->database);
  g_free (self->host);
  g_free (self);
}

/**
 * cs_database_calls_set_visible:
 * @self: the calls
 * @visible: says which keys hold secrets (%FALSE): their values are never read out
 * @user_data: for @visible
 *
 * Without it everything may be read.
 */
void
cs_database_calls_set_visible (CsDatabaseCalls   *self,
                               CsDatabaseVisible  visible,
                               gpointer           user_data)
{
  self->visible = visible;
  self->visible_data = user_data;
}

/**
 * cs_database_calls_set_exported:
 * @self: the calls
 * @exported: says which keys are configuration; state (%FALSE) is neither exported nor touched by an import
 * @user_data: for @exported
 *
 * Without it everything that is visible is exported.
 */
void
cs_database_calls_set_exported (CsDatabaseCalls   *self,
                                CsDatabaseVisible  exported,
                                gpointer           user_data)
{
  self->exported = exported;
  self->exported_data = user_data;
}

/**
 * cs_database_calls_set_check:
 * @self: the calls
 * @model: (nullable): declares the properties; must outlive the calls
 * @check: asked before any call changes anything
 * @user_data: for @check
 *
 * Without it every configuration that can be written is taken.
 */
void
cs_database_calls_set_check (CsDatabaseCalls      *self,
                             CsModel              *model,
                             CsDatabaseCallsCheck  check,
                             gpointer              user_data)
{
  self->model = model;
  self->check = check;
  self->check_data = user_data;
}

/**
 * cs_database_calls_set_planner:
 * @self: the calls
 * @planner: asked for the steps of a plan
 * @user_data: for @planner
 *
 * Without it a plan lists only the keys that change.
 */
void
cs_database_calls_set_planner (CsDatabaseCalls        *self,
                               CsDatabaseCallsPlanner  planner,
                               gpointer                user_data)
{
  self->planner = planner;
  self->planner_data = user_data;
}

/**
 * cs_database_calls_set_state:
 * @self: the calls
 * @state: makes objects of a tree, for StateAt
 * @user_data: for @state
 *
 * Without it StateAt is refused as %CLUSTER_ERROR_NOT_READY.
 */
void
cs_database_calls_set_state (CsDatabaseCalls      *self,
                             CsDatabaseCallsState  state,
                             gpointer              user_data)
{
  self->state = state;
  self->state_data = user_data;
}

static CsDatabaseCallFunction
find_function (CsRequest *request)
{
  for (guint i = 0; i < G_N_ELEMENTS (methods); i++)
    if (g_str_equal (methods[i].interface, request->interface) && g_str_equal (methods[i].method, request->method))
      return methods[i].function;
  return NULL;
}

/* A read that reflects all that was done before it; and the call that asks for nothing else. */
static gboolean
is_linearizable (CsRequest *request)
{
  gboolean is_asked = FALSE;

  g_variant_lookup (request->options, "linearizable", "b", &is_asked);
  return g_str_equal (request->interface, DATABASE) && (is_asked || g_str_equal (request->method, "Flush"));
}

static void
read_index_cb (guint64       revision,
               const GError *error,
               gpointer      user_data)
{
  CsDatabaseCall *call = user_data;

  if (error == NULL)
    find_function (call->request) (call->calls, call->request);
  else if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT))
    cs_request_return_new_error (call->request, CLUSTER_ERROR_TIMED_OUT,
                                 _("A majority of the voters did not respond in time, so this node's data may be out of date. Try again, or read the local copy by omitting "
                                   "“linearizable”"));
  else
    cs_request_return_error (call->request, error);
  cs_database_call_free (call);
}

/**
 * cs_database_calls_dispatch:
 * @self: the calls
 * @request: a call of a DATABASE_METHOD in cs-method-table.h; its signature is that of the contract
 *
 * Carries it out and answers it, now or later. Never waits.
 */
void
cs_database_calls_dispatch (CsDatabaseCalls *self,
                            CsRequest       *request)
{
  CsDatabaseCallFunction function = find_function (request);

  if (function != NULL && is_linearizable (request))
    cs_database_read_index (self->database, request->timeout_ms, read_index_cb, cs_database_call_new (self, request));
  else if (function != NULL)
    function (self, request);
  else
    cs_request_return_new_error (request, CLUSTER_ERROR_UNSUPPORTED, _("%s.%s is not a database method"), request->interface, request->method);
}

CsDatabaseCall *
cs_database_call_new (CsDatabaseCalls *self,
                      CsRequest       *request)
{
  CsDatabaseCall *call = g_new0 (CsDatabaseCall, 1);

  g_ref_count_inc (&self->references);
  call->calls = self;
  call->request = cs_request_ref (request);
  return call;
}

void
cs_database_call_free (CsDatabaseCall *call)
{
  cs_request_unref (call->request);
  cs_database_calls_free (call->calls);
  g_free (call->summary);
  g_free (call);
}

gboolean
cs_database_calls_is_visible (CsDatabaseCalls *self,
                              const char      *key)
{
  return self->visible == NULL || self->visible (key, self->visible_data);
}

gboolean
cs_database_calls_is_exported (const char *key,
                               gpointer    user_data)
{
  CsDatabaseCalls *self = user_data;

  return cs_database_calls_is_visible (self, key) && (self->exported == NULL || self->exported (key, self->exported_data));
}

/* A request that was done under the same id is answered with what it came to then, whatever it would come to now. */
gboolean
cs_database_calls_is_known (CsDatabaseCalls *self,
                            CsRequest       *request)
{
  guint64 revision;

  if (request->request_id == NULL || request->plan)
    return FALSE;
  switch (cs_database_get_request (self->database, request->request_id, &revision))
    {
    case CS_REQUEST_STATE_COMMITTED:
      cs_request_return_changed (request, NULL, revision, NULL);
      return TRUE;
    case CS_REQUEST_STATE_REFUSED:
      cs_request_return_new_error (request, CLUSTER_ERROR_CONFLICT, _("Request %s was rejected at revision %" PRIu64 " because a condition was not met. To try again, use a new request "
                                                                      "ID"), request->request_id, revision);
      return TRUE;
    case CS_REQUEST_STATE_CANCELLED:
      cs_request_return_new_error (request, CLUSTER_ERROR_NOT_COMMITTED, _("Request %s was canceled. Nothing was changed"), request->request_id);
      return TRUE;
    case CS_REQUEST_STATE_UNKNOWN:
    case CS_REQUEST_STATE_PENDING:
    default:
      return FALSE;
    }
}

static void
submitted_cb (guint64       index,
              const GError *error,
              gpointer      user_data)
{
  CsDatabaseCall *call = user_data;

  if (error != NULL)
    cs_request_return_error (call->request, error);
  else
    cs_request_return_changed (call->request, NULL, index, NULL);
  cs_database_call_free (call);
}

/* The model does not know a resource that the plan creates, so its type in @after says what is secret. */
static gboolean
is_plain_value_of_new_resource (CsDatabaseCalls       *self,
                                CsTree                *after,
                                const CsAppliedChange *change)
{
  g_autoptr(GVariant) shown = NULL;
  g_autofree char *type_key = NULL;
  GVariant *type;
  CsKey parts;

  if (self->model == NULL || change->before != NULL || change->after == NULL || !cs_key_parse (change->key, &parts)
      || parts.kind != CS_OBJECT_RESOURCE || !parts.is_private || cs_model_get_resource (self->model, parts.id) != NULL)
    return FALSE;
  type_key = cs_key_sibling (change->key, &parts, "Type");
  type = cs_tree_lookup (after, type_key, NULL);
  shown = cs_secret_show (after, change->key, change->after, FALSE);
  return shown != NULL && g_variant_equal (shown, change->after) && type != NULL && g_variant_is_of_type (type, G_VARIANT_TYPE_STRING)
         && !cs_resource_type_is_secret (cs_model_get_type_by_name (self->model, g_variant_get_string (type, NULL)), parts.property);
}

static GVariant *
render_changes (CsDatabaseCalls *self,
                CsTree          *after,
                CsApplied       *applied)
{
  GVariantBuilder changes;

  g_variant_builder_init (&changes, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < applied->changes->len; i++)
    {
      CsAppliedChange *change = applied->changes->pdata[i];
      gboolean is_visible = cs_database_calls_is_visible (self, change->key) || is_plain_value_of_new_resource (self, after, change);

      g_variant_builder_open (&changes, G_VARIANT_TYPE_VARDICT);
      g_variant_builder_add (&changes, "{sv}", "action", g_variant_new_string (change->after != NULL ? "set" : "delete"));
      g_variant_builder_add (&changes, "{sv}", "key", g_variant_new_string (change->key));
      if (is_visible && change->before != NULL)
        g_variant_builder_add (&changes, "{sv}", "before", change->before);
      if (is_visible && change->after != NULL)
        g_variant_builder_add (&changes, "{sv}", "after", change->after);
      if (!is_visible)
        g_variant_builder_add (&changes, "{sv}", "secret", g_variant_new_boolean (TRUE));
      g_variant_builder_close (&changes);
    }
  return g_variant_builder_end (&changes);
}

/* Adds the handler's warnings, such as those about an imported file, to those of the plan. */
static void
add_warnings (GVariantDict *plan,
              CsRequest    *request)
{
  g_autoptr(GStrvBuilder) all = g_strv_builder_new ();
  g_auto(GStrv) of_file = NULL, of_plan = NULL, joined = NULL;

  if (request->result == NULL || !g_variant_lookup (request->result, "warnings", "^as", &of_file))
    return;
  g_strv_builder_addv (all, (const char **) of_file);
  if (g_variant_dict_lookup (plan, "warnings", "^as", &of_plan))
    g_strv_builder_addv (all, (const char **) of_plan);
  joined = g_strv_builder_end (all);
  g_variant_dict_insert (plan, "warnings", "^as", joined);
}

static void
return_plan (CsDatabaseCalls *self,
             CsRequest       *request,
             CsTransaction   *transaction,
             CsTree          *after,
             CsApplied       *applied)
{
  static const char no_steps[] = "{'steps': <@a(sossu) []>, 'duration-ms': <uint32 0>, 'interruption-ms': <@a{su} {}>, 'warnings': <@as []>}";
  g_autoptr(GVariant) effects = g_variant_ref_sink (self->planner != NULL ? self->planner (transaction, self->planner_data) : g_variant_new_parsed (no_steps));
  static const char *const of_undo[] = { "summary", "confirmation" };
  GVariantDict plan, result;
  const char *text;

  g_variant_dict_init (&plan, effects);
  g_variant_dict_insert_value (&plan, "changes", cs_masked_changes_new (after, render_changes (self, after, applied)));
  add_warnings (&plan, request);
  for (guint i = 0; request->result != NULL && i < G_N_ELEMENTS (of_undo); i++)
    if (g_variant_lookup (request->result, of_undo[i], "&s", &text))
      g_variant_dict_insert (&plan, of_undo[i], "s", text);
  g_variant_dict_insert (&plan, "revision", "t", cs_database_get_revision (self->database));
  g_variant_dict_init (&result, NULL);
  g_variant_dict_insert_value (&result, "plan", g_variant_dict_end (&plan));
  cs_request_return (request, g_variant_new ("(o@a{sv})", "/", g_variant_dict_end (&result)));
}

/* What the transaction would do now. Answers the request, and returns %FALSE, when that is enough or it may not be done. */
static gboolean
try_out (CsDatabaseCalls *self,
         CsRequest       *request,
         CsTransaction   *transaction)
{
  g_autoptr(CsTree) after = cs_tree_copy (cs_database_get_tree (self->database));
  g_autoptr(CsApplied) applied = NULL;

  applied = cs_transaction_apply (transaction, after, cs_database_get_revision (self->database) + 1, request->time_us);
  if (applied->failed_condition >= 0)
    {
      CsCondition *condition = transaction->conditions->pdata[applied->failed_condition];

      cs_request_return_new_error (request, CLUSTER_ERROR_CONFLICT,
                                   _("Condition %d on %s is not met. Nothing was changed. Read the current values and try again"),
                                   applied->failed_condition + 1, condition->key);
      return FALSE;
    }
  if (request->plan)
    return_plan (self, request, transaction, after, applied);
  return !request->plan;
}

static void
expect_revision (CsRequest     *request,
                 CsTransaction *transaction,
                 gboolean       is_checked)
{
  guint count = transaction->changes->len;

  if (request->expect_revision == 0)
    return;
  for (guint i = 0; i < (is_checked ? G_N_ELEMENTS (top_keys) : count); i++)
    cs_transaction_add_condition (transaction, CS_CONDITION_UNCHANGED_SINCE,
                                  is_checked ? top_keys[i] : ((CsChange *) transaction->changes->pdata[i])->key, NULL,
                                  request->expect_revision);
}

/* Whether @transaction may be submitted. If not, @request has been answered or will be dispatched again. */
gboolean
cs_database_calls_admit (CsDatabaseCalls *self,
                         CsRequest       *request,
                         CsTransaction   *transaction,
                         gboolean         is_checked)
{
  expect_revision (request, transaction, is_checked);
  if (self->check != NULL && !self->check (request, transaction, self->check_data))
    return FALSE;
  return !((is_checked && transaction->conditions->len > 0) || request->plan) || try_out (self, request, transaction);
}

/*
 * cs_database_calls_finish:
 * @transaction: (transfer full): what to do
 * @summary: (nullable): for History
 * @is_checked: it is about the configuration as a whole
 *
 * Completes a changing call: the common options, the check, the plan or the submission, the answer.
 */
void
cs_database_calls_finish (CsDatabaseCalls *self,
                          CsRequest       *request,
                          CsTransaction   *transaction,
                          const char      *summary,
                          gboolean         is_checked)
{
  g_autoptr(CsTransaction) owned = transaction;

  if (!cs_database_calls_admit (self, request, owned, is_checked))
    return;
  if (is_checked)
    cs_request_add_result (request, "changed", g_variant_new_boolean (owned->changes->len > 0));
  if (cs_transaction_is_empty (owned) && request->request_id == NULL)
    {
      cs_request_return_changed (request, NULL, cs_database_get_revision (self->database), NULL);
      return;
    }
  owned->author = g_strdup (request->author != NULL ? request->author : request->caller);
  if (owned->author == NULL)
    owned->author = g_strdup ("-");
  owned->host = g_strdup (self->host);
  owned->reason = g_strdup (request->reason);
  owned->request_id = g_strdup (request->request_id);
  owned->summary = g_strdup (summary);
  cs_database_submit (self->database, g_steal_pointer (&owned), request->timeout_ms, submitted_cb, cs_database_call_new (self, request));
}
