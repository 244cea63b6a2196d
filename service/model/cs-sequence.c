/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-sequence.h"

/* The fields of CsSequence and CsStep, in their order. */
#define STEP_TYPE "(sssusua{sv})"
#define SEQUENCE_TYPE "(susttbsa{sv}a" STEP_TYPE ")"

static const char *const kinds[] = { "drill", "fence-drill", "update" };
static const char *const step_states[] = { "pending", "running", "done", "failed", "skipped" };

static void
step_free (gpointer data)
{
  CsStep *step = data;

  g_free (step->action);
  g_free (step->node);
  g_free (step->group);
  g_free (step->message);
  g_variant_dict_unref (step->data);
  g_free (step);
}

static int
compare_entries (gconstpointer a, gconstpointer b)
{
  g_autoptr (GVariant) one = g_variant_get_child_value (*(GVariant *const *) a, 0);
  g_autoptr (GVariant) other = g_variant_get_child_value (*(GVariant *const *) b, 0);

  return g_variant_compare (one, other);
}

/* Returns a floating copy of @dict. It is sorted, so that equal contents give equal values. */
static GVariant *
serialize_data (GVariantDict **dict)
{
  g_autoptr (GVariant) all = g_variant_ref_sink (g_variant_dict_end (*dict));
  g_autoptr (GPtrArray) entries = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);

  g_variant_dict_unref (*dict);
  *dict = g_variant_dict_new (all);
  for (gsize i = 0; i < g_variant_n_children (all); i++)
    g_ptr_array_add (entries, g_variant_get_child_value (all, i));
  g_ptr_array_sort (entries, compare_entries);
  return g_variant_new_array (G_VARIANT_TYPE ("{sv}"), (GVariant **) entries->pdata, entries->len);
}

static CsStep *
read_step (GVariant *steps, gsize index)
{
  CsStep *step = g_new0 (CsStep, 1);
  g_autoptr (GVariant) data = NULL;
  guint state;

  g_variant_get_child (steps, index, "(sssusu@a{sv})", &step->action, &step->node, &step->group, &state, &step->message,
                       &step->timeout_ms, &data);
  step->state = MIN (state, CS_STEP_SKIPPED);
  step->data = g_variant_dict_new (data);
  return step;
}

static GVariant *
show_step (const CsStep *step, CsModel *model)
{
  CsNode *node = cs_model_get_node (model, step->node);
  CsGroup *group = cs_model_get_group (model, step->group);
  const char *node_name = "", *group_name = "";
  GVariantDict shown;
  guint outage_ms;

  g_variant_dict_lookup (step->data, "node-name", "&s", &node_name);
  g_variant_dict_lookup (step->data, "group-name", "&s", &group_name);
  g_variant_dict_init (&shown, NULL);
  g_variant_dict_insert (&shown, "action", "s", step->action);
  g_variant_dict_insert (&shown, "state", "s", step_states[step->state]);
  g_variant_dict_insert (&shown, "message", "s", step->message);
  g_variant_dict_insert (&shown, "node", "o", node != NULL ? node->path : "/");
  g_variant_dict_insert (&shown, "group", "o", group != NULL ? group->path : "/");
  g_variant_dict_insert (&shown, "node-name", "s", node_name);
  g_variant_dict_insert (&shown, "group-name", "s", group_name);
  if (g_variant_dict_lookup (step->data, "outage-ms", "u", &outage_ms))
    g_variant_dict_insert (&shown, "outage-ms", "u", outage_ms);
  if (g_variant_dict_contains (step->data, "live"))
    g_variant_dict_insert (&shown, "live", "b", TRUE);
  return g_variant_dict_end (&shown);
}

CsSequence *
cs_sequence_new (CsSequenceKind kind)
{
  CsSequence *self = g_new0 (CsSequence, 1);

  self->id = g_strdup ("");
  self->kind = kind;
  self->user = g_strdup ("");
  self->failure = g_strdup ("");
  self->data = g_variant_dict_new (NULL);
  self->steps = g_ptr_array_new_with_free_func (step_free);
  return self;
}

void
cs_sequence_free (CsSequence *self)
{
  g_free (self->id);
  g_free (self->user);
  g_free (self->failure);
  g_variant_dict_unref (self->data);
  g_ptr_array_unref (self->steps);
  g_free (self);
}

/* Appends a pending step. @node and @group may be NULL. Their names are kept, because the record outlives them. */
CsStep *
cs_sequence_add (CsSequence *self, const char *action, CsNode *node, CsGroup *group, guint timeout_ms)
{
  CsStep *step = g_new0 (CsStep, 1);

  step->action = g_strdup (action);
  step->node = g_strdup (node != NULL ? node->id : "");
  step->group = g_strdup (group != NULL ? group->id : "");
  step->message = g_strdup ("");
  step->timeout_ms = timeout_ms;
  step->data = g_variant_dict_new (NULL);
  if (node != NULL)
    g_variant_dict_insert (step->data, "node-name", "s", cs_node_get_name (node));
  if (group != NULL)
    g_variant_dict_insert (step->data, "group-name", "s", cs_group_get_name (group));
  g_ptr_array_add (self->steps, step);
  return step;
}

/* Returns the first step with @action on the node with the id @node, or NULL. */
CsStep *
cs_sequence_find (const CsSequence *self, const char *action, const char *node)
{
  for (guint i = 0; i < self->steps->len; i++)
    {
      CsStep *step = self->steps->pdata[i];

      if (g_str_equal (step->action, action) && g_str_equal (step->node, node))
        return step;
    }
  return NULL;
}

/* Returns the first step that has not ended, or NULL. */
CsStep *
cs_sequence_get_current (const CsSequence *self)
{
  for (guint i = 0; i < self->steps->len; i++)
    if (((CsStep *) self->steps->pdata[i])->state <= CS_STEP_RUNNING)
      return self->steps->pdata[i];
  return NULL;
}

gboolean
cs_sequence_is_pause_reason (const char *reason)
{
  return g_str_equal (reason, CS_PAUSED_BY_UPDATE) || g_str_equal (reason, CS_PAUSED_BY_DRILL);
}

gboolean
cs_sequence_is_stopping (const CsSequence *self)
{
  return self->is_cancelled || *self->failure != '\0';
}

const char *
cs_sequence_get_state (const CsSequence *self)
{
  if (self->finished_us == 0)
    return self->is_cancelled ? "cancelling" : "running";
  if (*self->failure != '\0')
    return "failed";
  return self->is_cancelled ? "cancelled" : "done";
}

const char *
cs_sequence_get_key (const CsSequence *self)
{
  return self->kind == CS_SEQUENCE_UPDATE ? CS_SEQUENCE_UPDATE_KEY : CS_SEQUENCE_DRILL_KEY;
}

/* Returns NULL if @key holds no sequence that this version knows. */
CsSequence *
cs_sequence_read (CsTree *tree, const char *key)
{
  GVariant *value = cs_tree_lookup (tree, key, NULL);
  g_autoptr (GVariant) data = NULL, steps = NULL;
  CsSequence *self;
  guint kind;

  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE (SEQUENCE_TYPE)))
    return NULL;
  g_variant_get_child (value, 1, "u", &kind);
  if (kind >= G_N_ELEMENTS (kinds))
    return NULL;
  self = g_new0 (CsSequence, 1);
  g_variant_get (value, "(susttbs@a{sv}*)", &self->id, NULL, &self->user, &self->started_us, &self->finished_us,
                 &self->is_cancelled, &self->failure, &data, &steps);
  self->kind = kind;
  self->data = g_variant_dict_new (data);
  self->steps = g_ptr_array_new_with_free_func (step_free);
  for (gsize i = 0; i < g_variant_n_children (steps); i++)
    g_ptr_array_add (self->steps, read_step (steps, i));
  return self;
}

CsSequence *
cs_sequence_read_active (CsTree *tree)
{
  static const char *const keys[] = { CS_SEQUENCE_DRILL_KEY, CS_SEQUENCE_UPDATE_KEY };

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      g_autoptr (CsSequence) self = cs_sequence_read (tree, keys[i]);

      if (self != NULL && self->finished_us == 0)
        return g_steal_pointer (&self);
    }
  return NULL;
}

/* Returns the floating value to store. */
GVariant *
cs_sequence_serialize (CsSequence *self)
{
  GVariantBuilder steps;

  g_variant_builder_init (&steps, G_VARIANT_TYPE ("a" STEP_TYPE));
  for (guint i = 0; i < self->steps->len; i++)
    {
      CsStep *step = self->steps->pdata[i];

      g_variant_builder_add (&steps, "(sssusu@a{sv})", step->action, step->node, step->group, step->state,
                             step->message, step->timeout_ms, serialize_data (&step->data));
    }
  return g_variant_new ("(susttbs@a{sv}*)", self->id, self->kind, self->user, self->started_us, self->finished_us,
                        self->is_cancelled, self->failure, serialize_data (&self->data),
                        g_variant_builder_end (&steps));
}

/* Returns a floating value in the format of Cluster.LastDrill. @self may be NULL. */
GVariant *
cs_sequence_show (const CsSequence *self, CsModel *model)
{
  g_autoptr (GVariant) notes = self != NULL ? g_variant_dict_lookup_value (self->data, "notes", NULL) : NULL;
  GVariantBuilder steps;
  GVariantDict shown;

  g_variant_dict_init (&shown, NULL);
  if (self == NULL)
    return g_variant_dict_end (&shown);
  g_variant_builder_init (&steps, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; i < self->steps->len; i++)
    g_variant_builder_add_value (&steps, show_step (self->steps->pdata[i], model));
  g_variant_dict_insert (&shown, "id", "s", self->id);
  g_variant_dict_insert (&shown, "kind", "s", kinds[self->kind]);
  g_variant_dict_insert (&shown, "state", "s", cs_sequence_get_state (self));
  g_variant_dict_insert (&shown, "started", "t", self->started_us);
  g_variant_dict_insert (&shown, "finished", "t", self->finished_us);
  g_variant_dict_insert (&shown, "user", "s", self->user);
  g_variant_dict_insert (&shown, "message", "s", self->failure);
  if (notes != NULL)
    g_variant_dict_insert_value (&shown, "notes", notes);
  g_variant_dict_insert_value (&shown, "steps", g_variant_builder_end (&steps));
  return g_variant_dict_end (&shown);
}

/* Makes @change store @self, on the condition that nothing about sequences has changed since @model. */
void
cs_sequence_write (CsSequence *self, CsModel *model, CsTransaction *change)
{
  cs_transaction_add_condition (change, CS_CONDITION_UNCHANGED_SINCE, "/sequences", NULL,
                                cs_model_get_revision (model));
  cs_transaction_set (change, cs_sequence_get_key (self), cs_sequence_serialize (self));
}
