/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-answers.h"
#include "admin-inquiry.h"
#include "cluster-answers.h"
#include "cluster-template-list.h"

/**
 * AdminAnswers:
 *
 * An application that somebody is about to make: the template that was chosen, and the answers to its questions. It outlives the connection.
 *
 * The signal `changed` tells of another template or answer, and of other resource types.
 */
struct _AdminAnswers
{
  GObject parent_instance;

  ClusterClient *client;      /* (owned) (nullable) */
  GPtrArray *templates;       /* (owned) (element-type ClusterTemplate) */
  GPtrArray *problems;        /* (owned) (element-type utf8): of files that are wrong */
  ClusterTemplate *template;  /* (nullable): one of these */
  GHashTable *texts;          /* (owned) (element-type utf8 utf8): of all templates: who chooses another one keeps what both ask */
};

static guint changed_signal;

G_DEFINE_FINAL_TYPE (AdminAnswers, admin_answers, G_TYPE_OBJECT)

static void
admin_answers_dispose (GObject *object)
{
  g_clear_object (&ADMIN_ANSWERS (object)->client);
  G_OBJECT_CLASS (admin_answers_parent_class)->dispose (object);
}

static void
admin_answers_finalize (GObject *object)
{
  AdminAnswers *self = ADMIN_ANSWERS (object);

  g_ptr_array_unref (self->templates);
  g_ptr_array_unref (self->problems);
  g_hash_table_unref (self->texts);
  G_OBJECT_CLASS (admin_answers_parent_class)->finalize (object);
}

static void
admin_answers_class_init (AdminAnswersClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_answers_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_answers_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_ANSWERS, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_answers_init (AdminAnswers *self)
{
  self->problems = g_ptr_array_new_with_free_func (g_free);
  self->templates = cluster_template_list (self->problems);
  self->texts = cluster_answers_new ();
}

/**
 * admin_answers_new:
 * @client: (nullable): the cluster that gets the application
 *
 * Returns: (transfer full): no template and no answers yet
 */
AdminAnswers *
admin_answers_new (ClusterClient *client)
{
  AdminAnswers *self = g_object_new (ADMIN_TYPE_ANSWERS, NULL);

  g_set_object (&self->client, client);
  return self;
}

/**
 * admin_answers_set_client:
 * @self: answers
 * @client: (nullable): another connection to the cluster
 */
void
admin_answers_set_client (AdminAnswers  *self,
                          ClusterClient *client)
{
  if (g_set_object (&self->client, client))
    g_signal_emit (self, changed_signal, 0);
}

ClusterClient *
admin_answers_get_client (AdminAnswers *self)
{
  return self->client;
}

/**
 * admin_answers_get_templates:
 * @self: answers
 *
 * Returns: (transfer none) (element-type ClusterTemplate): what can be chosen from, sorted for people
 */
GPtrArray *
admin_answers_get_templates (AdminAnswers *self)
{
  return self->templates;
}

/**
 * admin_answers_get_problems:
 * @self: answers
 *
 * Returns: (transfer none) (element-type utf8): a sentence for each template that cannot be read
 */
GPtrArray *
admin_answers_get_problems (AdminAnswers *self)
{
  return self->problems;
}

/* What each resource type of the cluster declares, by its name. */
static GHashTable *
list_types (AdminAnswers *self)
{
  GHashTable *types = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  GListModel *objects = self->client != NULL ? cluster_client_get_resource_types (self->client) : NULL;

  for (guint i = 0; objects != NULL && i < g_list_model_get_n_items (objects); i++)
    {
      g_autoptr(ClusterObject) type = g_list_model_get_item (objects, i);
      g_autoptr(GVariant) name = cluster_object_get_value (type, "Name");
      GVariant *table = cluster_object_get_value (type, "Properties");

      if (name != NULL && table != NULL)
        g_hash_table_insert (types, g_variant_dup_string (name, NULL), table);
    }
  return types;
}

/**
 * admin_answers_explain:
 * @self: answers
 * @template: one of the templates
 *
 * Returns: (transfer full) (nullable): why it cannot be chosen; %NULL: it can
 */
char *
admin_answers_explain (AdminAnswers          *self,
                       const ClusterTemplate *template)
{
  g_autoptr(GHashTable) types = list_types (self);
  const char *missing = cluster_template_find_missing (template, types);

  return missing != NULL ? g_strdup_printf (_("Resource type “%s” does not exist in this cluster."), missing) : NULL;
}

const ClusterTemplate *
admin_answers_get_template (AdminAnswers *self)
{
  return self->template;
}

/**
 * admin_answers_choose:
 * @self: answers
 * @id: (nullable): name of a template
 *
 * Goes on with that template. Answers that both ask for stay.
 */
void
admin_answers_choose (AdminAnswers *self,
                      const char   *id)
{
  ClusterTemplate *template = NULL;

  for (guint i = 0; id != NULL && i < self->templates->len; i++)
    if (g_str_equal (((ClusterTemplate *) self->templates->pdata[i])->id, id))
      template = self->templates->pdata[i];
  if (template == self->template)
    return;
  self->template = template;
  g_signal_emit (self, changed_signal, 0);
}

/**
 * admin_answers_get:
 * @self: answers
 * @id: a question
 *
 * Returns: (transfer none): what was typed; empty: nothing
 */
const char *
admin_answers_get (AdminAnswers *self,
                   const char   *id)
{
  const char *text = g_hash_table_lookup (self->texts, id);

  return text != NULL ? text : "";
}

/* The answers that belong to the template, as the library takes them. */
static GHashTable *
collect (AdminAnswers *self)
{
  GHashTable *answers = cluster_answers_new ();
  GHashTableIter iter;
  const char *id, *text;

  g_hash_table_iter_init (&iter, self->texts);
  while (g_hash_table_iter_next (&iter, (gpointer *) &id, (gpointer *) &text))
    if (g_str_equal (id, CLUSTER_TEMPLATE_NAME) || cluster_template_find_question (self->template, id) != NULL)
      g_hash_table_insert (answers, g_strdup (id), g_strdup (text));
  return answers;
}

/**
 * admin_answers_get_default:
 * @self: answers with a template
 * @id: a question
 *
 * Returns: (transfer full): what counts when nothing is typed; may be empty
 */
char *
admin_answers_get_default (AdminAnswers *self,
                           const char   *id)
{
  g_autoptr(GHashTable) answers = collect (self);

  g_hash_table_remove (answers, id);
  return cluster_answers_get (answers, self->template, id);
}

/**
 * admin_answers_set:
 * @self: answers
 * @id: a question
 * @text: its answer; empty: none
 */
void
admin_answers_set (AdminAnswers *self,
                   const char   *id,
                   const char   *text)
{
  if (g_str_equal (admin_answers_get (self, id), text))
    return;
  if (*text != '\0')
    g_hash_table_insert (self->texts, g_strdup (id), g_strdup (text));
  else
    g_hash_table_remove (self->texts, id);
  g_signal_emit (self, changed_signal, 0);
}

/**
 * admin_answers_asks:
 * @self: answers with a template
 * @id: a question
 *
 * Returns: whether it is asked: some are only after certain answers
 */
gboolean
admin_answers_asks (AdminAnswers *self,
                    const char   *id)
{
  const ClusterTemplateQuestion *question = cluster_template_find_question (self->template, id);
  g_autoptr(GHashTable) answers = collect (self);

  return question != NULL && cluster_answers_hold (answers, self->template, question->when);
}

/* Whether the answer to @id is one of the nodes that a placement rule limits the application to. */
gboolean
admin_answers_is_node (AdminAnswers *self,
                       const char   *id)
{
  g_autofree char *comparison = g_strdup_printf ("#uname = '{%s}'", id);

  for (guint i = 0; i < self->template->group_properties->len; i++)
    {
      const ClusterTemplateSetting *setting = self->template->group_properties->pdata[i];

      if (g_str_equal (setting->name, "PlacementRules") && setting->text != NULL && g_str_has_prefix (setting->text, "require ")
          && strstr (setting->text, comparison) != NULL)
        return admin_answers_asks (self, id);
    }
  return FALSE;
}

/* Returns: how many of those answers are @name. With NULL, how many were given. */
guint
admin_answers_count_node (AdminAnswers *self,
                          const char   *name)
{
  guint count = 0;

  for (guint i = 0; i < self->template->questions->len; i++)
    {
      const char *id = ((ClusterTemplateQuestion *) self->template->questions->pdata[i])->id, *answer = admin_answers_get (self, id);

      count += *answer != '\0' && (name == NULL || g_str_equal (answer, name)) && admin_answers_is_node (self, id);
    }
  return count;
}

static char *
find_node_problem (AdminAnswers *self,
                   const char   *name)
{
  if (*name != '\0' && cluster_client_find_node (self->client, name) == NULL)
    return g_strdup_printf (_("“%s” is not a node of this cluster."), name);
  return admin_answers_count_node (self, name) > 1 ? g_strdup (_("Choose different nodes.")) : NULL;
}

/* A group and resources have names that no other has. */
static char *
find_name_problem (AdminAnswers *self)
{
  const char *name = admin_answers_get (self, CLUSTER_TEMPLATE_NAME);
  g_autoptr(ClusterBlueprint) blueprint = NULL;

  if (*name == '\0')
    return g_strdup (_("Required"));
  if (strchr (name, '/') != NULL)
    return g_strdup (_("Names cannot contain “/”."));
  if (self->client == NULL)
    return NULL;
  if (cluster_client_find_group (self->client, name) != NULL)
    return g_strdup_printf (_("Group “%s” already exists."), name);
  blueprint = admin_answers_make_so_far (self);
  for (guint i = 0; i < blueprint->resources->len; i++)
    {
      const ClusterBlueprintResource *resource = blueprint->resources->pdata[i];

      if (cluster_client_find_resource (self->client, resource->name) != NULL)
        return g_strdup_printf (_("This application would create resource “%s”, which already exists."), resource->name);
    }
  return NULL;
}

/* An address that another resource has is an error, not a warning: only one of the two could ever be online. */
static char *
find_duplicate (AdminAnswers *self,
                const char   *id)
{
  g_autoptr(ClusterBlueprint) blueprint = admin_answers_make_so_far (self);

  for (guint i = 0; i < blueprint->resources->len; i++)
    {
      const ClusterBlueprintResource *resource = blueprint->resources->pdata[i];

      for (guint j = 0; j < resource->from->private_properties->len; j++)
        {
          const ClusterTemplateSetting *setting = resource->from->private_properties->pdata[j];
          gboolean is_source = g_str_equal (setting->name, "Address") && setting->text != NULL && cluster_answers_use (setting->text, id);
          char *problem = is_source ? admin_inquiry_find_duplicate (self->client, resource->from->type, resource->private_properties) : NULL;

          if (problem != NULL)
            return problem;
        }
    }
  return NULL;
}

/**
 * admin_answers_find_problem:
 * @self: answers with a template
 * @id: a question
 *
 * Returns: (transfer full) (nullable): what is wrong with the answer, as far as it can be told without asking a node
 */
char *
admin_answers_find_problem (AdminAnswers *self,
                            const char   *id)
{
  g_autoptr(GHashTable) answers = NULL;
  char *problem;

  if (g_str_equal (id, CLUSTER_TEMPLATE_NAME))
    return find_name_problem (self);
  answers = collect (self);
  problem = cluster_answers_find_problem (answers, self->template, cluster_template_find_question (self->template, id));
  if (problem != NULL || self->client == NULL)
    return problem;
  return admin_answers_is_node (self, id) ? find_node_problem (self, admin_answers_get (self, id)) : find_duplicate (self, id);
}

/**
 * admin_answers_make:
 * @self: answers with a template
 * @error: which answer is missing or wrong
 *
 * Returns: (transfer full) (nullable): what would be made
 */
ClusterBlueprint *
admin_answers_make (AdminAnswers  *self,
                    GError       **error)
{
  g_autoptr(GHashTable) answers = collect (self), types = list_types (self);

  return cluster_blueprint_new (self->template, answers, types, error);
}

/**
 * admin_answers_make_so_far:
 * @self: answers with a template
 *
 * Returns: (transfer full): what can be told of it already
 */
ClusterBlueprint *
admin_answers_make_so_far (AdminAnswers *self)
{
  g_autoptr(GHashTable) answers = collect (self), types = list_types (self);

  return cluster_blueprint_new_so_far (self->template, answers, types);
}

/**
 * admin_answers_get_command:
 * @self: answers with a template
 *
 * Returns: (transfer full): the command that makes the same
 */
char *
admin_answers_get_command (AdminAnswers *self)
{
  g_autoptr(GHashTable) answers = collect (self);

  return cluster_answers_make_command (answers, self->template);
}

/* Answers outlive a change of the template, so every template is asked. */
static gboolean
is_secret (AdminAnswers *self,
           const char   *id)
{
  for (guint i = 0; i < self->templates->len; i++)
    {
      const ClusterTemplateQuestion *question = cluster_template_find_question (self->templates->pdata[i], id);

      if (question != NULL && question->is_secret)
        return TRUE;
    }
  return FALSE;
}

/**
 * admin_answers_save:
 * @self: answers
 *
 * Returns: (transfer none): floating: all that was chosen and typed
 */
GVariant *
admin_answers_save (AdminAnswers *self)
{
  g_autoptr(GList) ids = g_list_sort (g_hash_table_get_keys (self->texts), (GCompareFunc) g_strcmp0);
  GVariantBuilder texts;

  g_variant_builder_init (&texts, G_VARIANT_TYPE ("a{ss}"));
  for (GList *l = ids; l != NULL; l = l->next)
    if (!is_secret (self, l->data))
      g_variant_builder_add (&texts, "{ss}", l->data, g_hash_table_lookup (self->texts, l->data));
  return g_variant_new ("(sa{ss})", self->template != NULL ? self->template->id : "", &texts);
}

/**
 * admin_answers_restore:
 * @self: answers
 * @draft: what admin_answers_save() gave, maybe in another version
 */
void
admin_answers_restore (AdminAnswers *self,
                       GVariant     *draft)
{
  g_autoptr(GVariantIter) texts = NULL;
  const char *template, *id, *text;

  if (!g_variant_is_of_type (draft, G_VARIANT_TYPE ("(sa{ss})")))
    return;
  g_variant_get (draft, "(&sa{ss})", &template, &texts);
  while (g_variant_iter_next (texts, "{&s&s}", &id, &text))
    g_hash_table_insert (self->texts, g_strdup (id), g_strdup (text));
  admin_answers_choose (self, template);
  g_signal_emit (self, changed_signal, 0);
}
