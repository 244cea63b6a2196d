/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-choices.h"
#include "admin-dependency-choice.h"
#include "admin-dependency-draft.h"
#include "admin-needs.h"

/**
 * AdminDependencyDraft:
 *
 * Something that a resource shall need, or need no more, while somebody still chooses what. The service is asked what is possible, and what would happen.
 *
 * The signal `changed` tells of everything that can be read here.
 */
struct _AdminDependencyDraft
{
  GObject parent_instance;

  AdminConnection *connection;   /* (owned) */
  ClusterObject *resource;       /* (owned) */
  gboolean is_removal;
  AdminDependencyChoice *choice; /* (owned) */
  ClusterObject *other;          /* (owned) (nullable): what is chosen */
  guint way;
  AdminEditor *editor;           /* (owned) (nullable): what would do it */
  GCancellable *planning;        /* (owned) (nullable): while the service is asked */
  char *effect;                  /* (owned) (nullable) */
  gboolean is_fine;              /* the service would do it */
  gboolean is_harmless;          /* and nothing else would happen */
  gboolean is_busy;
};

G_DEFINE_FINAL_TYPE (AdminDependencyDraft, admin_dependency_draft, G_TYPE_OBJECT)

static guint changed_signal;

static void
stop_planning (AdminDependencyDraft *self)
{
  if (self->planning != NULL)
    g_cancellable_cancel (self->planning);
  g_clear_object (&self->planning);
}

static void
admin_dependency_draft_dispose (GObject *object)
{
  AdminDependencyDraft *self = ADMIN_DEPENDENCY_DRAFT (object);

  stop_planning (self);
  g_clear_object (&self->editor);
  G_OBJECT_CLASS (admin_dependency_draft_parent_class)->dispose (object);
}

static void
admin_dependency_draft_finalize (GObject *object)
{
  AdminDependencyDraft *self = ADMIN_DEPENDENCY_DRAFT (object);

  g_clear_object (&self->connection);
  g_clear_object (&self->resource);
  g_clear_object (&self->other);
  g_clear_object (&self->choice);
  g_free (self->effect);
  G_OBJECT_CLASS (admin_dependency_draft_parent_class)->finalize (object);
}

static void
admin_dependency_draft_class_init (AdminDependencyDraftClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_dependency_draft_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_dependency_draft_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_DEPENDENCY_DRAFT, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_dependency_draft_init (AdminDependencyDraft *self)
{
}

static void
emit_changed (AdminDependencyDraft *self)
{
  g_signal_emit (self, changed_signal, 0);
}

/* All that the resource would need. */
static GPtrArray *
build_needs (AdminDependencyDraft *self)
{
  GPtrArray *needs = admin_needs_read (self->resource);

  if (self->other != NULL && self->is_removal)
    admin_needs_remove (needs, self->other);
  else if (self->other != NULL)
    admin_needs_add (needs, self->other, self->way);
  return needs;
}

static char *
describe_plan (AdminPlan *plan)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < plan->effects->len; i++)
    g_string_append_printf (text, "%s%s", text->len > 0 ? "\n" : "", (char *) plan->effects->pdata[i]);
  for (guint i = 0; i < plan->warnings->len; i++)
    g_string_append_printf (text, "%s%s", text->len > 0 ? "\n" : "", (char *) plan->warnings->pdata[i]);
  if (text->len == 0)
    g_string_append (text, _("No downtime is expected."));
  return g_string_free (text, FALSE);
}

static void
planned_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) answer = admin_editor_plan_finish (ADMIN_EDITOR (source), result, &error);
  g_autoptr(AdminPlan) plan = NULL;
  AdminDependencyDraft *self = user_data;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  plan = answer != NULL ? admin_plan_new (answer, cluster_object_get_client (self->resource)) : NULL;
  g_free (self->effect);
  self->effect = plan != NULL ? describe_plan (plan) : g_strdup (error->message);
  self->is_fine = plan != NULL;
  self->is_harmless = plan != NULL && plan->effects->len + plan->warnings->len == 0;
  emit_changed (self);
}

static void
propose (AdminDependencyDraft *self)
{
  g_autoptr(GListStore) objects = g_list_store_new (CLUSTER_TYPE_OBJECT);
  g_autoptr(GPtrArray) needs = build_needs (self);
  g_autofree char *expression = admin_needs_write (needs);

  stop_planning (self);
  g_clear_object (&self->editor);
  g_clear_pointer (&self->effect, g_free);
  self->is_fine = self->is_harmless = FALSE;
  if (self->other != NULL && admin_dependency_draft_get_obstacle (self, self->other) == NULL && cluster_object_get_client (self->resource) != NULL)
    {
      g_list_store_append (objects, self->resource);
      self->editor = admin_editor_new (self->connection, G_LIST_MODEL (objects));
      admin_property_set_text (admin_form_find (admin_editor_get_form (self->editor), "DependencyExpression"), expression);
      self->planning = g_cancellable_new ();
      admin_editor_plan_async (self->editor, self->planning, planned_cb, self);
    }
  emit_changed (self);
}

static void
make_choice (AdminDependencyDraft *self)
{
  g_clear_object (&self->choice);
  self->choice = admin_dependency_choice_new (self->resource, self->is_removal);
  g_signal_connect_object (self->choice, "changed", G_CALLBACK (emit_changed), self, G_CONNECT_SWAPPED);
}

/* Somebody else changed what it needs: all begins anew. */
static void
needs_changed_cb (AdminDependencyDraft *self)
{
  g_autoptr(ClusterObject) other = g_steal_pointer (&self->other);

  if (self->is_busy)
    {
      self->other = g_steal_pointer (&other);
      return;
    }
  make_choice (self);
  self->way = 0;
  if (other != NULL && admin_dependency_choice_has (self->choice, other))
    self->other = g_steal_pointer (&other);
  propose (self);
}

/**
 * admin_dependency_draft_new:
 * @connection: the connection to its cluster
 * @resource: a resource
 * @is_removal: whether it shall need something no more
 *
 * Returns: (transfer full): a draft in which nothing is chosen yet; of one that can be given up that one
 */
AdminDependencyDraft *
admin_dependency_draft_new (AdminConnection *connection,
                            ClusterObject   *resource,
                            gboolean         is_removal)
{
  AdminDependencyDraft *self = g_object_new (ADMIN_TYPE_DEPENDENCY_DRAFT, NULL);

  self->connection = g_object_ref (connection);
  self->resource = g_object_ref (resource);
  self->is_removal = is_removal;
  make_choice (self);
  g_signal_connect_object (resource, "changed::DependencyExpression", G_CALLBACK (needs_changed_cb), self, G_CONNECT_SWAPPED);
  if (is_removal && g_list_model_get_n_items (admin_dependency_choice_get_others (self->choice)) == 1)
    self->other = g_list_model_get_item (admin_dependency_choice_get_others (self->choice), 0);
  propose (self);
  return self;
}

/**
 * admin_dependency_draft_get_resource:
 * @self: a draft
 *
 * Returns: (transfer none): the resource whose needs are changed
 */
ClusterObject *
admin_dependency_draft_get_resource (AdminDependencyDraft *self)
{
  return self->resource;
}

gboolean
admin_dependency_draft_is_removal (AdminDependencyDraft *self)
{
  return self->is_removal;
}

/**
 * admin_dependency_draft_get_others:
 * @self: a draft
 *
 * Returns: (transfer none) (element-type ClusterObject): what can be chosen from, also what is not possible
 */
GListModel *
admin_dependency_draft_get_others (AdminDependencyDraft *self)
{
  return admin_dependency_choice_get_others (self->choice);
}

/**
 * admin_dependency_draft_get_obstacle:
 * @self: a draft
 * @other: any resource
 *
 * Returns: (transfer none) (nullable): why it cannot be chosen; %NULL when it can, or while the service has not answered
 */
const char *
admin_dependency_draft_get_obstacle (AdminDependencyDraft *self,
                                     ClusterObject        *other)
{
  return other != self->resource ? admin_dependency_choice_get_obstacle (self->choice, other) : NULL;
}

/**
 * admin_dependency_draft_get_other:
 * @self: a draft
 *
 * Returns: (transfer none) (nullable): what is chosen
 */
ClusterObject *
admin_dependency_draft_get_other (AdminDependencyDraft *self)
{
  return self->other;
}

/**
 * admin_dependency_draft_set_other:
 * @self: a draft
 * @other: (nullable): a resource; the one whose needs are changed counts as none
 *
 * Chooses it, and asks the service what would happen.
 */
void
admin_dependency_draft_set_other (AdminDependencyDraft *self,
                                  ClusterObject        *other)
{
  ClusterObject *chosen = other != self->resource ? other : NULL;

  if (!self->is_busy && g_set_object (&self->other, chosen))
    propose (self);
}

/**
 * admin_dependency_draft_list_ways:
 * @self: a draft
 *
 * Returns: (transfer full): how the new one can join what is needed already: first besides all that, then instead of each
 */
char **
admin_dependency_draft_list_ways (AdminDependencyDraft *self)
{
  g_autoptr(GPtrArray) needs = admin_needs_read (self->resource);

  return admin_needs_list_ways (needs);
}

guint
admin_dependency_draft_get_way (AdminDependencyDraft *self)
{
  return self->way;
}

/**
 * admin_dependency_draft_set_way:
 * @self: a draft
 * @way: which of admin_dependency_draft_list_ways()
 *
 * Chooses whether it is needed besides the others, or one of them is enough.
 */
void
admin_dependency_draft_set_way (AdminDependencyDraft *self,
                                guint                 way)
{
  if (self->way == way || self->is_busy)
    return;
  self->way = way;
  propose (self);
}

/**
 * admin_dependency_draft_describe:
 * @self: a draft
 *
 * Returns: (transfer full): what the resource would need, in a sentence; or what is to be chosen
 */
char *
admin_dependency_draft_describe (AdminDependencyDraft *self)
{
  const char *name = cluster_object_get_name (self->resource);
  g_autoptr(GPtrArray) needs = build_needs (self);
  g_autofree char *words = admin_needs_describe_list (needs);

  if (g_list_model_get_n_items (admin_dependency_choice_get_others (self->choice)) == 0)
    return self->is_removal ? g_strdup_printf (_("“%s” has no dependencies"), name) : g_strdup (_("The group has no other resources"));
  if (self->other == NULL)
    return g_strdup_printf (self->is_removal ? _("Select the dependency to remove from “%s”") : _("Select a dependency for “%s”"), name);
  if (admin_dependency_draft_get_obstacle (self, self->other) != NULL)
    return g_strdup_printf (_("Cannot select “%s”"), cluster_object_get_name (self->other));
  /* Translators: the second %s is a list of resources, as “disk and either address-1 or address-2” */
  return words != NULL ? g_strdup_printf (_("“%s” will depend on %s"), name, words) : g_strdup_printf (_("“%s” will have no dependencies"), name);
}

/**
 * admin_dependency_draft_get_effect:
 * @self: a draft
 *
 * Returns: (transfer none) (nullable): what would happen, or why it is refused; %NULL while nobody knows
 */
const char *
admin_dependency_draft_get_effect (AdminDependencyDraft *self)
{
  const char *obstacle = self->other != NULL ? admin_dependency_draft_get_obstacle (self, self->other) : NULL;

  return obstacle != NULL ? obstacle : self->effect;
}

/**
 * admin_dependency_draft_get_command:
 * @self: a draft
 *
 * Returns: (transfer full) (nullable): the command that does it; %NULL while nothing possible is chosen
 */
char *
admin_dependency_draft_get_command (AdminDependencyDraft *self)
{
  const AdminAction verb = { .command = self->is_removal ? "%k undepend %o %n" : "%k depend %o %n" };
  AdminChoices choices = { .until_us = 0 };

  if (self->editor == NULL)
    return NULL;
  if (self->way > 0)
    return admin_editor_get_command (self->editor);
  choices.values[ADMIN_CHOICE_NODE] = (char *) cluster_object_get_path (self->other);
  return admin_choices_get_command (&choices, &verb, self->resource);
}

/**
 * admin_dependency_draft_can_apply:
 * @self: a draft
 *
 * Returns: whether something is chosen of which the service has said what would happen
 */
gboolean
admin_dependency_draft_can_apply (AdminDependencyDraft *self)
{
  return self->is_fine && !self->is_busy && admin_editor_can_apply (self->editor);
}

/**
 * admin_dependency_draft_is_harmless:
 * @self: a draft
 *
 * Returns: whether the service has said that nothing would happen beyond what was chosen
 */
gboolean
admin_dependency_draft_is_harmless (AdminDependencyDraft *self)
{
  return self->is_harmless && admin_dependency_draft_can_apply (self);
}

/**
 * admin_dependency_draft_get_editor:
 * @self: a draft that was applied
 *
 * Returns: (transfer none): what can take it back
 */
AdminEditor *
admin_dependency_draft_get_editor (AdminDependencyDraft *self)
{
  return self->editor;
}

static void
applied_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  AdminDependencyDraft *self = g_task_get_source_object (task);
  GError *error = NULL;

  admin_editor_apply_finish (ADMIN_EDITOR (source), result, &error);
  self->is_busy = FALSE;
  if (error != NULL)
    g_task_return_error (task, error);
  else
    g_task_return_boolean (task, TRUE);
}

/**
 * admin_dependency_draft_apply_async:
 * @self: a draft that can be applied
 * @callback: called when it is done or refused
 * @user_data: for @callback
 *
 * Does it. Undo takes it back.
 */
void
admin_dependency_draft_apply_async (AdminDependencyDraft *self,
                                    GAsyncReadyCallback   callback,
                                    gpointer              user_data)
{
  GTask *task = g_task_new (self, NULL, callback, user_data);

  g_task_set_source_tag (task, admin_dependency_draft_apply_async);
  self->is_busy = TRUE;
  admin_editor_apply_async (self->editor, NULL, applied_cb, task);
  emit_changed (self);
}

/**
 * admin_dependency_draft_apply_finish:
 * @self: a draft
 * @result: what the callback was given
 * @error: as the service words it
 *
 * Returns: whether it is done
 */
gboolean
admin_dependency_draft_apply_finish (AdminDependencyDraft *self,
                                     GAsyncResult         *result,
                                     GError              **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}
