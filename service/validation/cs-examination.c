/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-error.h"
#include "cluster-excerpt.h"
#include "cs-examination.h"
#include "cs-fence-check.h"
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
  GCancellable *cancellable;
  CsExaminationDone done;
  gpointer user_data;
  guint next;
  guint busy;
  gboolean is_asking;
  GHashTable *silent; /* examiners that are not asked again */
  GPtrArray *problems;
} Examination;

typedef struct
{
  Examination *examination;
  CsSubject *subject;
} Question;

static void go_on (Examination *self);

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
finish_question (Question *question, const GError *error)
{
  Examination *self = question->examination;

  if (error != NULL && g_hash_table_add (self->silent, question->subject->examiner)
      && !g_cancellable_is_cancelled (self->cancellable)
      && !g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED))
    g_message ("Properties were not checked by %s: %s", question->subject->examiner, error->message);
  g_free (question);
  self->busy--;
  go_on (self);
}

static void
module_answered_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  Question *question = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) output = cs_monitors_control_finish (CS_MONITORS (source), result, &error);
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
  finish_question (question, error);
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
agent_answered_cb (CsRequest *request, GVariant *result, const GError *error, gpointer user_data)
{
  Question *question = user_data;
  g_autoptr (GVariant) schema = result != NULL ? g_variant_get_child_value (result, 0) : NULL;
  g_autoptr (GVariant) rows =
    schema != NULL ? g_variant_lookup_value (schema, "properties", G_VARIANT_TYPE ("aa{sv}")) : NULL;
  const char *why;

  if (question->subject->needs_examiner && schema != NULL && g_variant_lookup (schema, "unusable", "&s", &why))
    add_problem (question, "", why);
  else if (rows != NULL)
    check_device (question, schema, rows);
  else if (question->subject->needs_examiner && g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    add_problem (question, "", error->message);
  finish_question (question, error);
}

static void
ask (Examination *self, CsSubject *subject)
{
  Question *question = g_new0 (Question, 1);
  g_autoptr (CsRequest) request = NULL;

  *question = (Question){ self, subject };
  self->busy++;
  if (subject->kind == CS_OBJECT_RESOURCE)
    {
      /* The verb `validate` of OCF resources runs the agent, whose answer depends on what is installed and mounted on
       * this node. */
      const char *verb = g_str_equal (subject->examiner, "ocf-agent") ? "validate-syntax" : "validate";

      cs_monitors_control_async (self->monitors, subject->examiner, NULL, NULL, verb, subject->values, TIMEOUT_MS,
                                 self->cancellable, module_answered_cb, question);
      return;
    }
  request = cs_request_new (CS_OBJECT_CLUSTER, "", "org.cluster.Cluster", "DescribeFenceAgent",
                            g_variant_new ("(s)", subject->examiner), NULL, agent_answered_cb, question);
  cs_agent_calls_submit (self->agents, request);
}

static void
go_on (Examination *self)
{
  if (self->is_asking) /* a question was answered at once */
    return;
  self->is_asking = TRUE;
  while (self->next < self->subjects->len && self->busy < QUESTIONS_MAX && self->problems->len < PROBLEMS_MAX
         && !g_cancellable_is_cancelled (self->cancellable))
    {
      CsSubject *subject = self->subjects->pdata[self->next++];

      if (!g_hash_table_contains (self->silent, subject->examiner))
        ask (self, subject);
    }
  self->is_asking = FALSE;
  if (self->busy > 0)
    return;
  self->done (g_cancellable_is_cancelled (self->cancellable) ? NULL : self->problems, self->user_data);
  g_hash_table_unref (self->silent);
  g_ptr_array_unref (self->problems);
  g_ptr_array_unref (self->subjects);
  g_object_unref (self->cancellable);
  g_free (self);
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

  self->monitors = monitors;
  self->agents = agents;
  self->subjects = g_ptr_array_ref (subjects);
  self->cancellable = g_object_ref (cancellable);
  self->done = done;
  self->user_data = user_data;
  self->silent = g_hash_table_new (g_str_hash, g_str_equal);
  self->problems = g_ptr_array_new_with_free_func (problem_free);
  go_on (self);
}
