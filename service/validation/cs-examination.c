/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-error.h"
#include "cluster-excerpt.h"
#include "cs-examination.h"
#include "cs-fence-check.h"
#include "cs-round.h"
#include "cs-secret.h"

/*
 * Asks resource modules and fence agents whether private properties can work on any node. An examiner that fails or
 * does not answer finds no problem: a broken module must not keep an administrator from changing the configuration.
 */

#define MESSAGE_BYTES_MAX 4096
#define QUESTIONS_MAX 8
#define TIMEOUT_MS 15000
#define PROBLEMS_MAX 1000

typedef struct
{
  CsMonitors *monitors;
  CsAgentCalls *agents;
  GPtrArray *subjects;
  GCancellable *cancellable; /* the round keeps it alive */
  CsExaminationDone done;
  gpointer user_data;
  GHashTable *silent; /* examiners that are not asked again */
  GPtrArray *problems;
} Examination;

typedef struct
{
  Examination *examination;
  CsSubject *subject;
} Question;

CsSubject *
cs_subject_new (CsObjectKind kind, const char *id, const char *name, const char *examiner)
{
  CsSubject *self = g_new0 (CsSubject, 1);

  self->kind = kind;
  self->id = g_strdup (id);
  self->name = g_strdup (name);
  self->examiner = g_strdup (examiner);
  self->secrets = g_ptr_array_new_with_free_func (g_free);
  return self;
}

void
cs_subject_free (gpointer data)
{
  CsSubject *self = data;

  g_free (self->id);
  g_free (self->name);
  g_free (self->examiner);
  g_clear_pointer (&self->values, g_variant_unref);
  g_clear_pointer (&self->changed, g_variant_unref);
  g_clear_pointer (&self->former, g_variant_unref);
  g_free (self->level_key);
  g_free (self->shared_level_key);
  g_ptr_array_unref (self->secrets);
  g_free (self);
}

static void
problem_free (gpointer data)
{
  CsProblem *problem = data;

  g_free (problem->id);
  g_free (problem->name);
  g_free (problem->property);
  g_free (problem->message);
  g_free (problem->key);
  g_free (problem);
}

static CsProblem *
add_problem (Question *question, const char *property, const char *message)
{
  CsSubject *subject = question->subject;
  CsProblem *problem = g_new0 (CsProblem, 1);
  g_autofree char *scrubbed = cs_secret_scrub (message, subject->secrets);

  *problem = (CsProblem){ subject->kind, g_strdup (subject->id), g_strdup (subject->name), g_strdup (property),
                          cluster_excerpt_bytes (scrubbed, MESSAGE_BYTES_MAX) };
  g_ptr_array_add (question->examination->problems, problem);
  return problem;
}

/* A resource may be incomplete while it is being set up, and the examiner does not see what stands behind a secret. */
static gboolean
is_reported (CsSubject *subject, const char *property)
{
  g_autoptr (GVariant) value = g_variant_lookup_value (subject->changed, property, NULL);

  return value != NULL
         && (!g_variant_is_of_type (value, G_VARIANT_TYPE_STRING)
             || (!cs_secret_has_file (value) && !cs_secret_has_placeholder (value)));
}

static void
take_problems (Question *question, GVariant *output)
{
  g_autoptr (GVariant) problems =
    output != NULL ? g_variant_lookup_value (output, "problems", G_VARIANT_TYPE ("aa{sv}")) : NULL;

  for (gsize i = 0; problems != NULL && i < g_variant_n_children (problems); i++)
    {
      g_autoptr (GVariant) problem = g_variant_get_child_value (problems, i);
      const char *property, *message;

      if (g_variant_lookup (problem, "property", "&s", &property)
          && g_variant_lookup (problem, "message", "&s", &message) && is_reported (question->subject, property))
        add_problem (question, property, message);
    }
}

static void
add_to_table (GHashTable *table, GVariant *values)
{
  GVariantIter iter;
  GVariant *value;
  char *name;

  g_variant_iter_init (&iter, values);
  while (g_variant_iter_next (&iter, "{sv}", &name, &value))
    g_hash_table_replace (table, name, value);
}

static GHashTable *
new_table (GVariant *values)
{
  GHashTable *table = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);

  add_to_table (table, values);
  return table;
}

static gboolean
check_parameters (Question *question, GVariant *rows)
{
  CsSubject *subject = question->subject;
  g_autoptr (GHashTable) all = new_table (subject->values);
  g_autoptr (GError) error = NULL;

  for (gsize i = 0; i < g_variant_n_children (subject->changed); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (subject->changed, i);
      g_autoptr (GVariant) one = g_variant_ref_sink (g_variant_new_array (NULL, &entry, 1)), value = NULL;
      const char *name;

      g_variant_get (entry, "{&sv}", &name, &value);
      if (cs_secret_has_placeholder (value) || cs_fence_check_values (subject->examiner, rows, all, one, &error))
        continue;
      add_problem (question, name, error->message);
      return FALSE;
    }
  return TRUE;
}

static gboolean
check_removals (Question *question, GVariant *rows)
{
  CsSubject *subject = question->subject;
  g_autoptr (GHashTable) kept = new_table (subject->values), all = new_table (subject->former);
  g_autoptr (GPtrArray) removed = g_ptr_array_new ();
  g_autoptr (GError) error = NULL;
  GVariantIter iter;
  const char *name;

  /* A parameter may be replaced by its other name. */
  add_to_table (all, subject->values);
  g_variant_iter_init (&iter, subject->former);
  while (g_variant_iter_next (&iter, "{&sv}", &name, NULL))
    if (!g_hash_table_contains (kept, name))
      g_ptr_array_add (removed, (char *) name);
  g_ptr_array_add (removed, NULL);
  if (cs_fence_check_removal (subject->examiner, rows, all, (const char *const *) removed->pdata, &error))
    return TRUE;
  add_problem (question, "", error->message)->key = g_strconcat ("/fence-devices/", subject->id, "/Name", NULL);
  return FALSE;
}

/* An export has no secrets and must be importable into an empty cluster, so a missing secret does not count. */
static GVariant *
drop_secret_rows (GVariant *rows)
{
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE ("aa{sv}"));
  for (gsize i = 0; i < g_variant_n_children (rows); i++)
    {
      g_autoptr (GVariant) row = g_variant_get_child_value (rows, i);
      g_autofree const char **flags = NULL;

      if (!g_variant_lookup (row, "flags", "^a&s", &flags) || !g_strv_contains (flags, "secret"))
        g_variant_builder_add_value (&builder, row);
    }
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

static void
check_levels (Question *question, GVariant *schema, GVariant *rows)
{
  CsSubject *subject = question->subject;
  g_autoptr (GVariant) visible = drop_secret_rows (rows);
  gboolean is_shared = subject->shared_level_key != NULL;
  g_autoptr (GError) error = NULL;

  if (!cs_fence_check_actions (subject->examiner, schema, is_shared, &error))
    add_problem (question, "", error->message)->key =
      g_strdup (is_shared ? subject->shared_level_key : subject->level_key);
  else if (!cs_fence_check_complete (subject->examiner, visible, NULL, subject->values, subject->name, &error))
    add_problem (question, "", error->message)->key = g_strdup (subject->level_key);
}

static void
check_device (Question *question, GVariant *schema, GVariant *rows)
{
  if (check_parameters (question, rows) && check_removals (question, rows) && question->subject->level_key != NULL)
    check_levels (question, schema, rows);
}

static void
take_schema (Question *question, GVariant *schema, const GError *error)
{
  g_autoptr (GVariant) rows =
    schema != NULL ? g_variant_lookup_value (schema, "properties", G_VARIANT_TYPE ("aa{sv}")) : NULL;
  const char *why;

  if (question->subject->needs_examiner && schema != NULL && g_variant_lookup (schema, "unusable", "&s", &why))
    add_problem (question, "", why);
  else if (rows != NULL)
    check_device (question, schema, rows);
  else if (question->subject->needs_examiner && g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    add_problem (question, "", error->message);
}

static void
take_answer_cb (const CsRoundAnswer *answer, gpointer user_data)
{
  Examination *self = user_data;
  Question question = { self, answer->subject };
  g_autoptr (GVariant) output = cs_round_answer_dup_output (answer);

  if (question.subject->kind == CS_OBJECT_RESOURCE)
    take_problems (&question, output);
  else
    take_schema (&question, output, answer->error);
  if (answer->error != NULL && g_hash_table_add (self->silent, question.subject->examiner)
      && !g_error_matches (answer->error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED))
    g_message ("Properties were not checked by %s: %s", question.subject->examiner, answer->error->message);
}

static void
module_answered_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (CsRequest) request = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) output = cs_monitors_control_finish (CS_MONITORS (source), result, &error);

  if (output != NULL)
    cs_request_return (request, g_variant_new_tuple (&output, 1));
  else
    cs_request_return_error (request, error);
}

static void
ask_module (Examination *self, CsRequest *request)
{
  g_autoptr (GVariant) values = NULL;
  const char *verb;

  g_variant_get (request->parameters, "(&s@a{sv})", &verb, &values);
  cs_monitors_control_async (self->monitors, request->object_id, NULL, NULL, verb, values, request->timeout_ms,
                             self->cancellable, module_answered_cb, cs_request_ref (request));
}

/* The object of @request is its examiner. One that is skipped finds nothing. */
static void
send_cb (CsRequest *request, const char *node_id, gpointer user_data)
{
  Examination *self = user_data;

  if (self->problems->len >= PROBLEMS_MAX || g_hash_table_contains (self->silent, request->object_id))
    cs_request_return (request, g_variant_new ("()"));
  else if (request->kind == CS_OBJECT_RESOURCE_TYPE)
    ask_module (self, request);
  else
    cs_agent_calls_submit (self->agents, request);
}

static void
answered_cb (const GPtrArray *answers, gboolean is_stopped, gpointer user_data)
{
  g_autofree Examination *self = user_data;

  self->done (is_stopped ? NULL : self->problems, self->user_data);
  g_hash_table_unref (self->silent);
  g_ptr_array_unref (self->problems);
  g_ptr_array_unref (self->subjects);
}

static void
ask (CsRound *round, CsSubject *subject)
{
  /* The verb `validate` of OCF resources runs the agent, whose answer depends on what is installed and mounted on this
   * node. */
  const char *verb = g_str_equal (subject->examiner, "ocf-agent") ? "validate-syntax" : "validate";
  CsQuestion question = subject->kind == CS_OBJECT_RESOURCE
                          ? cs_question_for_module (subject->examiner, verb, subject->values, TIMEOUT_MS)
                          : (CsQuestion){ CS_OBJECT_CLUSTER, subject->examiner, "org.cluster.Cluster",
                                          "DescribeFenceAgent", g_variant_new ("(s)", subject->examiner) };

  question.subject = subject;
  question.take = take_answer_cb;
  cs_round_ask_by_id (round, NULL, &question);
}

/**
 * cs_examination_run:
 * @monitors: reach the resource modules; not used once @cancellable is cancelled
 * @agents: reach the fence agents; likewise
 * @subjects: (element-type CsSubject): what to examine
 * @cancellable: ends the examination
 * @done: called once, perhaps before this returns
 * @user_data: for @done
 */
void
cs_examination_run (CsMonitors *monitors,
                    CsAgentCalls *agents,
                    GPtrArray *subjects,
                    GCancellable *cancellable,
                    CsExaminationDone done,
                    gpointer user_data)
{
  Examination *self = g_new0 (Examination, 1);
  CsRound *round = cs_round_new (&(CsRoute){ send_cb, self, cancellable, QUESTIONS_MAX }, NULL, self);

  self->monitors = monitors;
  self->agents = agents;
  self->subjects = g_ptr_array_ref (subjects);
  self->cancellable = cancellable;
  self->done = done;
  self->user_data = user_data;
  self->silent = g_hash_table_new (g_str_hash, g_str_equal);
  self->problems = g_ptr_array_new_with_free_func (problem_free);
  for (guint i = 0; i < subjects->len; i++)
    ask (round, subjects->pdata[i]);
  cs_round_then (round, answered_cb);
}
