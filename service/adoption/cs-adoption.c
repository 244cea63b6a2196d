/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-adoption-private.h"
#include "cs-level.h"
#include "cs-maintenance.h"
#include "cs-monitor-wire.h"

/* An adoption's memory, and the calls that it makes. It runs in stages, and ends with a stage that names no next one.
 */

#define STEP_TIMEOUT_MS 100000

static void
free_errand (gpointer data)
{
  g_clear_error (&((CsErrand *) data)->error);
  g_free (data);
}

static void
free_adoption (CsAdoption *self)
{
  GPtrArray *arrays[] = { self->addresses, self->mounts,  self->steps,  self->warnings, self->lacks,
                          self->refusals,  self->errands, self->values, self->memory };

  for (guint i = 0; i < G_N_ELEMENTS (arrays); i++)
    g_ptr_array_unref (arrays[i]);
  g_queue_clear (&self->script);
  g_queue_clear (&self->undoing);
  if (self->failure != NULL)
    g_string_free (self->failure, TRUE);
  cs_request_unref (self->request);
  g_object_unref (self->host.service);
  g_free (self);
}

static void
list_nodes (CsAdoption *self)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  self->nodes = cs_adoption_keep (self, g_new0 (CsAdoptionNode, nodes->len + 1));
  self->n_nodes = 1;
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (node->is_local || cs_properties_get_boolean (&node->properties, CS_NODE_CAN_HOST))
        self->nodes[node->is_local ? 0 : self->n_nodes++] = (CsAdoptionNode){
          cs_adoption_format (self, "%s", cs_node_get_name (node)),
          cs_adoption_format (self, "%s", node->path),
        };
    }
}

/* An errand passes the gate like a call from the bus, and its options name its node. */
static void
send_cb (CsRequest *request, const char *node_id, gpointer user_data)
{
  CsAdoption *self = user_data;

  request->reason = g_strdup (self->request->reason);
  request->unchecked = CS_RIGHT_DATABASE | CS_RIGHT_ADMINISTER | CS_RIGHT_FORCE;
  request->new_id = g_strdup_printf ("%08x%08x", g_random_int (), g_random_int ());
  self->host.carry_out (request, self->host.service);
}

static void
begin_stage (CsAdoption *self)
{
  self->round = cs_round_new (&(CsRoute){ send_cb, self, self->host.stop }, self->request, self);
}

/* Returns NULL if it has refused @request. Otherwise, cs_adoption_then() must follow. */
CsAdoption *
cs_adoption_new (const CsAdoptionHost *host, CsRequest *request)
{
  CsModel *model = cs_engine_get_model (host->engine);
  g_autoptr (GError) error = NULL;
  /* A node of 0.5 has no start guards. */
  gboolean needs_guards = g_str_equal (request->method, "Adopt") || g_str_equal (request->method, "CreateApplication")
                          || g_str_equal (request->method, "Replicate");
  CsAdoption *self;

  if (cs_model_get_node (model, cs_model_get_local_node_id (model)) == NULL)
    error =
      g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _ ("This node has not joined the cluster yet"));
  else if (request->expect_revision != 0 && cs_model_get_cluster_revision (model) > request->expect_revision)
    error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT,
                                 _ ("The cluster has changed since the expected revision"));
  else if (cs_cluster_is_maintained (cs_model_get_cluster (model)) && !g_str_equal (request->method, "ListCandidates"))
    error = g_error_new_literal (
      CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
      _ ("The cluster is in maintenance mode, so it takes over nothing. Run: cluster maintenance off"));
  if (error != NULL || (needs_guards && !cs_level_require (model, CS_LEVEL_7, _ ("Adoption"), &error)))
    {
      cs_request_return_error (request, error);
      return NULL;
    }
  self = g_new (CsAdoption, 1);
  *self = (CsAdoption){
    .host = *host,
    .request = cs_request_ref (request),
    .model = model,
    .addresses = g_ptr_array_new (),
    .mounts = g_ptr_array_new (),
    .steps = g_ptr_array_new (),
    .warnings = g_ptr_array_new (),
    .lacks = g_ptr_array_new (),
    .refusals = g_ptr_array_new (),
    .memory = g_ptr_array_new_with_free_func (g_free),
    .values = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref),
    .errands = g_ptr_array_new_with_free_func (free_errand),
  };
  g_object_ref (host->service);
  begin_stage (self);
  list_nodes (self);
  self->volume.properties = cs_adoption_hold (self, g_variant_new ("a{sv}", NULL));
  return self;
}

/* Frees @memory with @self. */
gpointer
cs_adoption_keep (CsAdoption *self, gpointer memory)
{
  g_ptr_array_add (self->memory, memory);
  return memory;
}

/* Takes the full or floating reference to @value (nullable), and drops it with @self. */
GVariant *
cs_adoption_hold (CsAdoption *self, GVariant *value)
{
  if (value == NULL)
    return NULL;
  g_ptr_array_add (self->values, g_variant_take_ref (value));
  /* Serializing it later would invalidate the strings that were borrowed from it. */
  g_variant_get_data (value);
  return value;
}

const char *
cs_adoption_format (CsAdoption *self, const char *format, ...)
{
  va_list arguments;
  char *text;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  return cs_adoption_keep (self, text);
}

/* The getters treat a missing key as empty. */
const char *
cs_adoption_get_text (GVariant *dictionary, const char *key)
{
  const char *text = "";

  g_variant_lookup (dictionary, key, "&s", &text);
  return text;
}

gboolean
cs_adoption_get_flag (GVariant *dictionary, const char *key)
{
  gboolean flag = FALSE;

  g_variant_lookup (dictionary, key, "b", &flag);
  return flag;
}

const char **
cs_adoption_get_texts (CsAdoption *self, GVariant *dictionary, const char *key)
{
  const char **texts;

  return cs_adoption_keep (self, g_variant_lookup (dictionary, key, "^a&s", &texts) ? texts : g_new0 (const char *, 1));
}

GVariant **
cs_adoption_get_entries (CsAdoption *self, GVariant *dictionary, const char *key)
{
  g_autoptr (GVariant) list = g_variant_lookup_value (dictionary, key, G_VARIANT_TYPE ("aa{sv}"));
  gsize count = list != NULL ? g_variant_n_children (list) : 0;
  GVariant **entries = cs_adoption_keep (self, g_new0 (GVariant *, count + 1));

  for (gsize i = 0; i < count; i++)
    entries[i] = cs_adoption_hold (self, g_variant_get_child_value (list, i));
  return entries;
}

/* @arguments: (nullable): floating */
CsErrand *
cs_errand_new (CsAdoption *self, CsObjectKind kind, const char *name, const char *method, GVariant *arguments)
{
  CsErrand *errand = g_new (CsErrand, 1);

  *errand = (CsErrand){ self, kind, name, method,
                        cs_adoption_hold (self, arguments != NULL ? arguments : g_variant_new ("()")) };
  g_ptr_array_add (self->errands, errand);
  return errand;
}

/* Sends a verb to a resource type on @node. */
CsErrand *
cs_errand_new_control (CsAdoption *self, guint node, const char *type, const char *verb, GVariant *input)
{
  CsErrand *errand =
    cs_errand_new (self, CS_OBJECT_RESOURCE_TYPE, type, "Control", g_variant_new ("(s@a{sv})", verb, input));

  errand->node = self->nodes[node].name;
  errand->options = cs_adoption_hold (
    self, g_variant_new_parsed ("{'node': <%o>, 'timeout-ms': <%u>}", self->nodes[node].path, STEP_TIMEOUT_MS));
  return errand;
}

/* Has a resource monitor of @node take a step of CS_WIRE_CONFIGURATION_VERB, as if the units were one resource. */
CsErrand *
cs_errand_new_step (CsAdoption *self, guint node, const char *step, GVariant *input)
{
  CsErrand *errand = cs_errand_new_control (
    self, node, CS_ADOPTION_UNIT_TYPE, step,
    g_variant_new_parsed ("{'step': <%s>, 'config': %v, 'input': %v}", step, self->declarations, input));

  errand->method = "TakeStep";
  return errand;
}

static gboolean
advance_cb (gpointer user_data)
{
  CsAdoption *self = user_data;

  if (self->next == NULL || g_cancellable_is_cancelled (self->host.stop))
    {
      free_adoption (self);
      return G_SOURCE_REMOVE;
    }
  begin_stage (self);
  self->next (self);
  if (self->delay_id == 0)
    cs_adoption_then (self, 0, NULL);
  return G_SOURCE_REMOVE;
}

/* This may be called inside the engine, which the next stage must not enter again. */
static void
answered_cb (const GPtrArray *answers, gboolean is_stopped, gpointer user_data)
{
  g_timeout_add (0, advance_cb, user_data);
}

static gboolean
delayed_cb (gpointer user_data)
{
  CsAdoption *self = user_data;

  self->delay_id = 0;
  cs_round_then (g_steal_pointer (&self->round), answered_cb);
  return G_SOURCE_REMOVE;
}

static void
take_answer_cb (const CsRoundAnswer *answer, gpointer user_data)
{
  CsErrand *errand = answer->subject;
  GVariant *result = answer->result;

  if (result != NULL)
    errand->output =
      cs_adoption_hold (user_data, g_variant_get_child_value (result, g_variant_n_children (result) - 1));
  else
    errand->error = g_error_copy (answer->error);
}

static void
call (CsErrand *errand, const char *id)
{
  static const char *const interfaces[] = {
    [CS_OBJECT_CLUSTER] = "org.cluster.Cluster",
    [CS_OBJECT_GROUP] = "org.cluster.Group",
    [CS_OBJECT_RESOURCE] = "org.cluster.Resource",
    [CS_OBJECT_RESOURCE_TYPE] = "org.cluster.ResourceType",
  };
  guint64 revision = 0;

  if (errand->until_s != 0)
    errand->options = cs_adoption_hold (
      errand->adoption,
      g_variant_new_parsed ("{'until': <%t>}", g_get_real_time () + errand->until_s * G_TIME_SPAN_SECOND));
  if (errand->reverts != NULL && g_variant_lookup (errand->reverts->output, "revision", "t", &revision))
    errand->arguments = cs_adoption_hold (errand->adoption, g_variant_new ("(t)", revision));
  cs_round_ask_by_id (errand->adoption->round, NULL,
                      &(CsQuestion){ errand->kind, id, interfaces[errand->kind], errand->method, errand->arguments,
                                     errand->options, .subject = errand, .take = take_answer_cb });
}

/* The next stage finds the outcome in @errand. */
CsErrand *
cs_errand_send (CsErrand *errand)
{
  CsAdoption *self = errand->adoption;
  gboolean has_id = errand->kind == CS_OBJECT_GROUP || errand->kind == CS_OBJECT_RESOURCE;
  g_autofree char *id = has_id ? cs_model_find (self->model, errand->kind, errand->name) : g_strdup (errand->name);
  const char *fault = id != NULL && errand->test != NULL ? errand->test (self, id) : NULL;

  g_clear_error (&errand->error);
  if (id == NULL)
    g_set_error (&errand->error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("“%s” no longer exists"), errand->name);
  else if (fault != NULL)
    g_set_error_literal (&errand->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, fault);
  else if (errand->method != NULL)
    call (errand, id);
  return errand;
}

/* Runs @next (nullable) when all errands have been answered and @delay_ms have passed. */
void
cs_adoption_then (CsAdoption *self, guint delay_ms, CsAdoptionStage next)
{
  self->next = next;
  g_clear_handle_id (&self->delay_id, g_source_remove);
  self->delay_id = g_timeout_add (delay_ms, delayed_cb, self);
}

/* Answers the request with the first error of a node, and returns whether there is one. */
gboolean
cs_adoption_fail_if_unanswered (CsAdoption *self)
{
  for (guint i = 0; i < self->errands->len; i++)
    {
      const CsErrand *errand = self->errands->pdata[i];

      if (errand->error == NULL || errand->node == NULL)
        continue;
      cs_request_return_new_error (
        self->request, errand->error->domain == CLUSTER_ERROR ? errand->error->code : CLUSTER_ERROR_MODULE_FAILED,
        _ ("The inspection failed on node “%s”, so nothing was changed: %s"), errand->node, errand->error->message);
      return TRUE;
    }
  return FALSE;
}

static void
served_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (CsRequest) request = user_data;
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) output = cs_monitors_control_finish (CS_MONITORS (source), result, &error);

  if (output != NULL)
    cs_request_return (request, g_variant_new_tuple (&output, 1));
  else
    cs_request_return_error (request, error);
}

/* The receiving end of cs_errand_new_step(). */
void
cs_adoption_serve_step (CsMonitors *monitors, CsRequest *request)
{
  g_autoptr (GVariant) input = g_variant_get_child_value (request->parameters, 1);

  cs_monitors_control_async (monitors, request->object_id, NULL, NULL, CS_WIRE_CONFIGURATION_VERB, input,
                             STEP_TIMEOUT_MS, NULL, served_cb, cs_request_ref (request));
}
