/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-group-links.h"
#include "cs-guest-checks.h"
#include "cs-plan-checks.h"
#include "cs-saved-state.h"
#include "cs-traits.h"

/* Asks the nodes about a planned live migration, a guest's boot or the takeover of a server, and adds their answers to
 * the plan. */

#define IN_FLIGHT_MAX 16
#define TIMEOUT_MS 5000
/* No question is asked later than this, so that the answer arrives within the 25 s that D-Bus clients wait. */
#define TOTAL_US (15 * G_TIME_SPAN_SECOND)

typedef struct
{
  CsRequest *request;
  GVariant *result;
  CsEngine *engine;
  const CsRoute *route;
  CsRound *round;
  GStringChunk *names; /* of the resources, as the subjects of the questions */
  GPtrArray *warnings;
  GPtrArray *remarks; /* Remark */
  gint64 deadline_us;
} Review;

/* What one or more nodes have said about a takeover. */
typedef struct
{
  const char *key; /* in the plan */
  char *name;
  char *text;
  GList *nodes; /* their names, sorted */
} Remark;

/* @result is that of a Plan method, or of a changing method with the option `plan`. Returns its plan, or NULL. */
static GVariant *
get_plan (GVariant *result)
{
  g_autoptr (GVariant) values = NULL;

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

static void
remark_free (gpointer data)
{
  Remark *remark = data;

  g_free (remark->name);
  g_free (remark->text);
  g_list_free_full (remark->nodes, g_free);
  g_free (remark);
}

static gboolean
are_remarks_equal (gconstpointer a, gconstpointer b)
{
  const Remark *one = a, *other = b;

  return g_str_equal (one->name, other->name) && g_str_equal (one->text, other->text);
}

static void
add_remarks (Review *self, const CsRoundAnswer *answer, GVariant *output, const char *key)
{
  GPtrArray *remarks = self->remarks;
  g_autofree char **texts = NULL;

  if (output == NULL || !g_variant_lookup (output, key, "^a&s", &texts))
    return;
  for (guint i = 0; texts[i] != NULL; i++)
    {
      guint index = remarks->len;
      Remark *remark;

      if (!g_ptr_array_find_with_equal_func (remarks, &(Remark){ key, answer->subject, texts[i] }, are_remarks_equal,
                                             &index))
        g_ptr_array_add (remarks,
                         g_memdup2 (&(Remark){ key, g_strdup (answer->subject), g_strdup (texts[i]) }, sizeof *remark));
      remark = remarks->pdata[index];
      remark->nodes = g_list_insert_sorted (remark->nodes, g_strdup (answer->node_name), (GCompareFunc) g_strcmp0);
    }
}

/* Returns @plan with a longer list under @key. @added may be NULL. */
static GVariant *
extend (GVariant *plan, const char *key, const GPtrArray *added, const GPtrArray *remarks)
{
  GVariantBuilder texts = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_STRING_ARRAY);
  g_autofree const char **before = NULL;

  g_variant_lookup (plan, key, "^a&s", &before);
  for (guint i = 0; before != NULL && before[i] != NULL; i++)
    g_variant_builder_add (&texts, "s", before[i]);
  for (guint i = 0; added != NULL && i < added->len; i++)
    g_variant_builder_add (&texts, "s", added->pdata[i]);
  for (guint i = 0; i < remarks->len; i++)
    {
      const Remark *remark = remarks->pdata[i];
      g_autoptr (GString) nodes = g_string_new (NULL);

      for (GList *node = remark->nodes; node != NULL; node = node->next)
        g_string_append_printf (nodes, node->prev != NULL ? ", %s" : "%s", (char *) node->data);
      if (g_str_equal (remark->key, key))
        g_variant_builder_add_value (
          &texts, g_variant_new_printf (_ ("“%s” on %s: %s"), remark->name, nodes->str, remark->text));
    }
  return replace (plan, key, g_variant_builder_end (&texts));
}

static GVariant *
add_answers (const Review *self)
{
  GVariant *result = self->result;
  g_autoptr (GVariant) plan = get_plan (result), values = NULL;
  g_autoptr (GVariant) noted = g_variant_ref_sink (extend (plan, "notes", NULL, self->remarks));
  GVariant *reviewed = extend (noted, "warnings", self->warnings, self->remarks);

  if (g_variant_n_children (result) == 1)
    return g_variant_new_tuple (&reviewed, 1);
  values = g_variant_get_child_value (result, 1);
  return g_variant_new ("(o@a{sv})", "/", replace (values, "plan", reviewed));
}

static void
note_silent (Review *self, const CsRoundAnswer *answer)
{
  g_autofree char *text =
    g_strdup_printf (_ ("Not all resources on node “%s” were checked: %s"), answer->node_name, answer->error->message);

  if (!g_ptr_array_find_with_equal_func (self->warnings, text, g_str_equal, NULL))
    g_ptr_array_add (self->warnings, g_steal_pointer (&text));
}

static void
compare_disks (Review *self, const char *guest, GVariantIter *disks)
{
  g_autoptr (GHashTable) writers = cs_guest_checks_map_disks (self->engine);
  const char *key, *name;

  while (g_variant_iter_next (disks, "(&s&s)", &key, &name))
    cs_guest_checks_compare_disk (writers, guest, key, name, self->warnings);
}

static void
take_answer_cb (const CsRoundAnswer *answer, gpointer user_data)
{
  Review *self = user_data;
  const char *name = answer->subject;
  g_autoptr (GVariant) output = cs_round_answer_dup_output (answer);
  g_autoptr (GVariant) problems =
    output != NULL ? g_variant_lookup_value (output, "problems", G_VARIANT_TYPE ("aa{sv}")) : NULL;
  g_autoptr (GVariantIter) disks = NULL;

  if (output != NULL && g_variant_lookup (output, "disk-keys", "a(ss)", &disks)
      && g_variant_iter_n_children (disks) > 0)
    compare_disks (self, name, disks);
  for (gsize i = 0; problems != NULL && i < g_variant_n_children (problems); i++)
    {
      g_autoptr (GVariant) problem = g_variant_get_child_value (problems, i);
      const char *message = "";

      g_variant_lookup (problem, "message", "&s", &message);
      g_ptr_array_add (self->warnings, g_strdup_printf (_ ("“%s” on node “%s”: %s"), name, answer->node_name, message));
    }
  add_remarks (self, answer, output, "notes");
  add_remarks (self, answer, output, "warnings");
  if (answer->error != NULL && !g_error_matches (answer->error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED))
    note_silent (self, answer);
}

static void
send_cb (CsRequest *request, const char *node_id, gpointer user_data)
{
  Review *self = user_data;

  if (g_get_monotonic_time () <= self->deadline_us)
    self->route->send (request, node_id, self->route->user_data);
  else
    cs_request_return_new_error (request, CLUSTER_ERROR_TIMED_OUT, _ ("the checks took too long"));
}

/* A plan that lacks the nodes' objections is not returned. */
static void
answered_cb (const GPtrArray *answers, gboolean is_stopped, gpointer user_data)
{
  g_autofree Review *self = user_data;

  if (is_stopped)
    cs_request_return_new_error (self->request, CLUSTER_ERROR_NOT_READY, _ ("The cluster service is stopping"));
  else
    cs_request_return (self->request, self->warnings->len + self->remarks->len > 0 ? add_answers (self) : self->result);
  cs_request_unref (self->request);
  g_variant_unref (self->result);
  g_string_chunk_free (self->names);
  g_ptr_array_unref (self->warnings);
  g_ptr_array_unref (self->remarks);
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
      g_autoptr (GVariant) saved = g_variant_lookup_value (state, keys[i], NULL);

      if (saved != NULL)
        g_variant_dict_insert_value (&input, keys[i], saved);
    }
  g_variant_dict_insert (&input, "may-be-absent", "b",
                         guest->expression != NULL || cs_group_links_has_any (model, guest->group));
  return g_variant_dict_end (&input);
}

static void
ask (Review *self, const char *type, const char *name, CsNode *node, const char *verb, GVariant *input)
{
  CsQuestion question = cs_question_for_module (type, verb, input, TIMEOUT_MS);

  question.subject = g_string_chunk_insert_const (self->names, name);
  question.take = take_answer_cb;
  cs_round_ask (self->round, node, &question);
}

static void
add_question (Review *self, CsModel *model, CsResource *guest, CsNode *node, const char *verb)
{
  if (node != NULL && node->is_up)
    ask (self, cs_resource_get_type_name (guest), cs_resource_get_name (guest), node, verb, build_input (model, guest));
}

static gboolean
takes_over (const CsResourceType *type)
{
  return type != NULL && type->traits != NULL
         && g_strcmp0 (g_hash_table_lookup (type->traits, CS_TRAIT_TAKES_OVER), "true") == 0;
}

static gboolean
is_mount (const CsResourceType *type)
{
  return type != NULL && type->traits != NULL
         && g_strcmp0 (g_hash_table_lookup (type->traits, CS_TRAIT_MOUNTS), "true") == 0
         && g_hash_table_contains (type->traits, CS_TRAIT_MOUNT_POINT);
}

static void
add_takeover (Review *self,
              const CsResourceType *type,
              const char *name,
              CsNode *node,
              GVariant *properties,
              guint n_copies)
{
  g_autoptr (GVariant) owned = g_variant_ref_sink (properties);

  if (node != NULL && node->is_up)
    ask (self, type->name, name, node, "plan-takeover", replace (owned, "copies", g_variant_new_uint32 (n_copies)));
}

/* The resources of CreateApplication are not in the model yet. */
static void
add_application (Review *self, CsModel *model)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  g_autoptr (GVariantIter) resources = NULL;
  g_autoptr (GVariant) group = NULL;
  const char *name, *type_name;
  GVariant *properties;
  guint n_copies = 0;

  g_variant_get (self->request->parameters, "(&s@a{sv}a(sssa{sv}a{sv}))", NULL, &group, &resources);
  g_variant_lookup (group, "InstanceCount", "u", &n_copies);
  while (g_variant_iter_loop (resources, "(&s&s&s@a{sv}@a{sv})", &name, &type_name, NULL, NULL, &properties))
    {
      const CsResourceType *type = cs_model_get_type_by_name (model, type_name);

      for (guint i = 0; (takes_over (type) || is_mount (type)) && i < nodes->len; i++)
        add_takeover (self, type, name, nodes->pdata[i], properties, n_copies != 0 ? n_copies : nodes->len);
    }
}

static void
add_step (Review *self, CsModel *model, GVariant *steps, gsize index)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  const char *action, *path, *target_name;
  CsNode *target = NULL;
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
  if (g_str_equal (action, "online") && takes_over (guest->type))
    add_takeover (self, guest->type, cs_resource_get_name (guest), target, build_input (model, guest),
                  guest->group->instances != NULL ? guest->group->instances->len : 1);
  if (!g_str_equal (action, "migrate"))
    return;
  add_question (self, model, guest, target, "check-migration");
  add_question (self, model, guest, cs_model_get_node (model, cs_group_get_owner (guest->group)), "check-departure");
}

static gboolean
has_subjects (CsModel *model)
{
  g_autoptr (GPtrArray) types = cs_model_list (model, CS_OBJECT_RESOURCE_TYPE);

  for (guint i = 0; i < types->len; i++)
    if ((((CsResourceType *) types->pdata[i])->can_migrate || takes_over (types->pdata[i]))
        && ((CsResourceType *) types->pdata[i])->resources->len > 0)
      return TRUE;
  return FALSE;
}

/* Answers @request with @result, once the nodes have been asked. */
void
cs_plan_checks_review (CsEngine *engine, CsRequest *request, GVariant *result, const CsRoute *route)
{
  CsModel *model = cs_engine_get_model (engine);
  gboolean is_creation = g_str_equal (request->method, "CreateApplication");
  g_autoptr (GVariant) plan = is_creation || has_subjects (model) ? get_plan (result) : NULL;
  g_autoptr (GVariant) steps =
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
                    route,
                    cs_round_new (&(CsRoute){ send_cb, self, route->stop, IN_FLIGHT_MAX }, request, self),
                    g_string_chunk_new (256),
                    .warnings = g_ptr_array_new_with_free_func (g_free),
                    .remarks = g_ptr_array_new_with_free_func (remark_free),
                    .deadline_us = g_get_monotonic_time () + TOTAL_US };
  for (gsize i = 0; i < g_variant_n_children (steps); i++)
    add_step (self, model, steps, i);
  if (is_creation)
    add_application (self, model);
  cs_round_then (self->round, answered_cb);
}
