/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-group-links.h"
#include "cs-guest-checks.h"
#include "cs-plan-checks.h"
#include "cs-saved-state.h"

/* Asks the nodes of a planned live migration, or of a guest's planned boot, and adds their objections to the plan. */

#define IN_FLIGHT_MAX 16
#define TIMEOUT_MS 5000
/* No question is asked later than this, so that the answer arrives within the 25 s that D-Bus clients wait. */
#define TOTAL_US (15 * G_TIME_SPAN_SECOND)

typedef struct
{
  CsRequest *request;
  GVariant *result;
  CsEngine *engine; /* the service keeps it alive */
  CsForwardHandle carry_out;
  GObject *service;
  GQueue waiting; /* Question */
  GPtrArray *warnings;
  guint in_flight;
  gboolean is_advancing;
  gint64 deadline_us;
} Review;

typedef struct
{
  Review *review;
  char *type;
  char *name;
  char *node_name;
  char *node_path;
  GVariant *arguments;
} Question;

/* @result is that of a Plan method, or of a changing method with the option `plan`. Returns its plan, or NULL. */
static GVariant *
get_plan (GVariant *result)
{
  g_autoptr(GVariant) values = NULL;

  if (g_variant_is_of_type (result, G_VARIANT_TYPE ("(a{sv})")))
    return g_variant_get_child_value (result, 0);
  if (!g_variant_is_of_type (result, G_VARIANT_TYPE ("(oa{sv})")))
    return NULL;
  values = g_variant_get_child_value (result, 1);
  return g_variant_lookup_value (values, "plan", G_VARIANT_TYPE_VARDICT);
}

static GVariant *
replace (GVariant *values, const char *name, GVariant *value)
{
  GVariantDict changed;

  g_variant_dict_init (&changed, values);
  g_variant_dict_insert_value (&changed, name, value);
  return g_variant_dict_end (&changed);
}

static GVariant *
add_warnings (GVariant *result, const GPtrArray *added)
{
  g_autoptr(GVariant) plan = get_plan (result), values = NULL;
  g_autofree const char **before = NULL;
  GVariantBuilder warnings;
  GVariant *reviewed;

  g_variant_builder_init (&warnings, G_VARIANT_TYPE_STRING_ARRAY);
  g_variant_lookup (plan, "warnings", "^a&s", &before);
  for (guint i = 0; before != NULL && before[i] != NULL; i++)
    g_variant_builder_add (&warnings, "s", before[i]);
  for (guint i = 0; i < added->len; i++)
    g_variant_builder_add (&warnings, "s", added->pdata[i]);
  reviewed = replace (plan, "warnings", g_variant_builder_end (&warnings));
  if (g_variant_n_children (result) == 1)
    return g_variant_new_tuple (&reviewed, 1);
  values = g_variant_get_child_value (result, 1);
  return g_variant_new ("(o@a{sv})", "/", replace (values, "plan", reviewed));
}

static void
question_free (Question *question)
{
  g_free (question->type);
  g_free (question->name);
  g_free (question->node_name);
  g_free (question->node_path);
  g_variant_unref (question->arguments);
  g_free (question);
}

static void
note_silent (Question *question, const char *why)
{
  g_autofree char *text =
    g_strdup_printf (_("Not all resources on node “%s” were checked: %s"), question->node_name, why);

  if (!g_ptr_array_find_with_equal_func (question->review->warnings, text, g_str_equal, NULL))
    g_ptr_array_add (question->review->warnings, g_steal_pointer (&text));
}

static void
compare_disks (Question *question, GVariantIter *disks)
{
  g_autoptr(GHashTable) writers = cs_guest_checks_map_disks (question->review->engine);
  const char *key, *name;

  while (g_variant_iter_next (disks, "(&s&s)", &key, &name))
    cs_guest_checks_compare_disk (writers, question->name, key, name, question->review->warnings);
}

static void advance (Review *self);

static void
answered_cb (CsRequest *request, GVariant *result, const GError *error, gpointer user_data)
{
  Question *question = user_data;
  Review *self = question->review;
  g_autoptr(GVariant) output = result != NULL ? g_variant_get_child_value (result, 0) : NULL;
  g_autoptr(GVariant) problems =
               output != NULL ? g_variant_lookup_value (output, "problems", G_VARIANT_TYPE ("aa{sv}")) : NULL;
  g_autoptr(GVariantIter) disks = NULL;

  if (output != NULL && g_variant_lookup (output, "disk-keys", "a(ss)", &disks)
      && g_variant_iter_n_children (disks) > 0)
    compare_disks (question, disks);
  for (gsize i = 0; problems != NULL && i < g_variant_n_children (problems); i++)
    {
      g_autoptr(GVariant) problem = g_variant_get_child_value (problems, i);
      const char *message = "";

      g_variant_lookup (problem, "message", "&s", &message);
      g_ptr_array_add (self->warnings,
                       g_strdup_printf (_("“%s” on node “%s”: %s"), question->name, question->node_name, message));
    }
  if (error != NULL && !g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED))
    note_silent (question, error->message);
  question_free (question);
  self->in_flight--;
  advance (self);
}

static void
ask (Review *self, Question *question)
{
  g_autoptr(CsRequest) request = cs_request_new (
    CS_OBJECT_RESOURCE_TYPE, question->type, "org.cluster.ResourceType", "Control", question->arguments,
    g_variant_new_parsed ("{'node': <%o>, 'timeout-ms': <%u>}", question->node_path, TIMEOUT_MS), answered_cb,
    question);

  request->author = g_strdup (self->request->author);
  request->uid = self->request->uid;
  self->in_flight++;
  self->carry_out (request, self->service);
}

/* A question may be answered before ask() returns. */
static void
advance (Review *self)
{
  if (self->is_advancing)
    return;
  self->is_advancing = TRUE;
  while (self->in_flight < IN_FLIGHT_MAX && !g_queue_is_empty (&self->waiting))
    {
      Question *question = g_queue_pop_head (&self->waiting);

      if (g_get_monotonic_time () <= self->deadline_us)
        ask (self, question);
      else
        {
          note_silent (question, _("the checks took too long"));
          question_free (question);
        }
    }
  self->is_advancing = FALSE;
  if (self->in_flight > 0)
    return;
  cs_request_return (self->request,
                     self->warnings->len > 0 ? add_warnings (self->result, self->warnings) : self->result);
  cs_request_unref (self->request);
  g_variant_unref (self->result);
  g_ptr_array_unref (self->warnings);
  g_object_unref (self->service);
  g_free (self);
}

/* The node may never have seen the guest, so the input has its saved definition too. */
static GVariant *
build_input (CsModel *model, CsResource *guest)
{
  static const char *const keys[] = { "definition", "cpu", "devices", "places" };
  GVariant *state = cs_saved_state_look_up (model, guest->id, NULL);
  GVariantDict input = G_VARIANT_DICT_INIT (NULL);
  GHashTableIter iter;
  gpointer name, value;

  g_hash_table_iter_init (&iter, guest->private_properties);
  while (g_hash_table_iter_next (&iter, &name, &value))
    g_variant_dict_insert_value (&input, name, value);
  for (guint i = 0; state != NULL && i < G_N_ELEMENTS (keys); i++)
    {
      g_autoptr(GVariant) saved = g_variant_lookup_value (state, keys[i], NULL);

      if (saved != NULL)
        g_variant_dict_insert_value (&input, keys[i], saved);
    }
  g_variant_dict_insert (&input, "may-be-absent", "b",
                         guest->expression != NULL || cs_group_links_has_any (model, guest->group));
  return g_variant_dict_end (&input);
}

static void
add_question (Review *self, CsModel *model, CsResource *guest, const CsNode *node, const char *verb)
{
  Question question;

  if (node == NULL || !node->is_up)
    return;
  question = (Question){ self,
                         g_strdup (cs_resource_get_type_name (guest)),
                         g_strdup (cs_resource_get_name (guest)),
                         g_strdup (cs_node_get_name ((CsNode *) node)),
                         g_strdup (node->path),
                         g_variant_ref_sink (g_variant_new ("(s@a{sv})", verb, build_input (model, guest))) };
  g_queue_push_tail (&self->waiting, g_memdup2 (&question, sizeof question));
}

static void
add_step (Review *self, CsModel *model, GVariant *steps, gsize index)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  const char *action, *path, *target_name;
  const CsNode *target = NULL;
  CsResource *guest;

  g_variant_get_child (steps, index, "(&s&o&s&su)", &action, &path, NULL, &target_name, NULL);
  guest = cs_model_get_resource (model, strrchr (path, '/') + 1);
  if (guest == NULL || guest->group == NULL || guest->type == NULL)
    return;
  for (guint i = 0; i < nodes->len; i++)
    if (g_str_equal (cs_node_get_name (nodes->pdata[i]), target_name))
      target = nodes->pdata[i];
  if (g_str_equal (action, "online") && guest->type->can_migrate && guest->type->migrates_by_default)
    add_question (self, model, guest, target, "check");
  if (!g_str_equal (action, "migrate"))
    return;
  add_question (self, model, guest, target, "check-migration");
  add_question (self, model, guest, cs_model_get_node (model, cs_group_get_owner (guest->group)), "check-departure");
}

static gboolean
has_guests (CsModel *model)
{
  g_autoptr(GPtrArray) types = cs_model_list (model, CS_OBJECT_RESOURCE_TYPE);

  for (guint i = 0; i < types->len; i++)
    if (((CsResourceType *) types->pdata[i])->can_migrate && ((CsResourceType *) types->pdata[i])->resources->len > 0)
      return TRUE;
  return FALSE;
}

/* Answers @request with @result, once the nodes have been asked. @carry_out gets @service, and handles a request on the
 * node that its options name. */
void
cs_plan_checks_review (CsEngine *engine,
                       CsRequest *request,
                       GVariant *result,
                       CsForwardHandle carry_out,
                       GObject *service)
{
  CsModel *model = cs_engine_get_model (engine);
  g_autoptr(GVariant) plan = has_guests (model) ? get_plan (result) : NULL;
  g_autoptr(GVariant) steps =
               plan != NULL ? g_variant_lookup_value (plan, "steps", G_VARIANT_TYPE ("a(sossu)")) : NULL;
  Review *self;

  if (steps == NULL)
    {
      cs_request_return (request, result);
      return;
    }
  self = g_new (Review, 1);
  *self = (Review){ cs_request_ref (request),
                    g_variant_ref (result),
                    engine,
                    carry_out,
                    g_object_ref (service),
                    .warnings = g_ptr_array_new_with_free_func (g_free),
                    .deadline_us = g_get_monotonic_time () + TOTAL_US };
  for (gsize i = 0; i < g_variant_n_children (steps); i++)
    add_step (self, model, steps, i);
  advance (self);
}
