/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-agent.h"
#include "admin-aim.h"
#include "admin-change.h"
#include "admin-editor-private.h"
#include "admin-standing.h"
#include "admin-revision.h"
#include "admin-value.h"
#include "cluster-kind.h"

/**
 * AdminEditor:
 *
 * The form of some objects, tied to their cluster: it follows what others change, lets the service look at what is written, and has it carried out.
 * It outlives a lost connection, with all that was written.
 *
 * The signal `changed` tells of a change of the form or of whether it can be applied.
 */
G_DEFINE_FINAL_TYPE (AdminEditor, admin_editor, G_TYPE_OBJECT)

static guint changed_signal;

static void
admin_editor_dispose (GObject *object)
{
  AdminEditor *self = ADMIN_EDITOR (object);

  g_cancellable_cancel (self->cancellable);
  g_clear_handle_id (&self->check_id, g_source_remove);
  g_clear_object (&self->client);
  g_clear_object (&self->connection);
  G_OBJECT_CLASS (admin_editor_parent_class)->dispose (object);
}

static void
admin_editor_finalize (GObject *object)
{
  AdminEditor *self = ADMIN_EDITOR (object);

  g_clear_object (&self->form);
  g_object_unref (self->cancellable);
  g_hash_table_unref (self->nodes);
  g_hash_table_unref (self->unchecked);
  g_array_unref (self->revisions);
  g_clear_object (&self->inverse);
  g_free (self->rival);
  g_free (self->parent);
  g_free (self->type);
  g_free (self->agent);
  g_free (self->request_id);
  G_OBJECT_CLASS (admin_editor_parent_class)->finalize (object);
}

static void
admin_editor_class_init (AdminEditorClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_editor_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_editor_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_EDITOR, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_editor_init (AdminEditor *self)
{
  self->nodes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->unchecked = g_hash_table_new_full (NULL, NULL, g_object_unref, NULL);
  self->revisions = g_array_new (FALSE, FALSE, sizeof (guint64));
  self->cancellable = g_cancellable_new ();
}

static void
emit_changed (AdminEditor *self)
{
  g_signal_emit (self, changed_signal, 0);
}

void
admin_editor_set_busy (AdminEditor *self,
                       gboolean     is_busy)
{
  self->is_busy = is_busy;
  emit_changed (self);
}

ClusterObject *
admin_editor_find_object (AdminEditor *self,
                          const char  *path)
{
  return self->client != NULL ? cluster_client_get_object (self->client, path) : NULL;
}

static void
read_nodes (AdminEditor *self)
{
  GListModel *nodes = cluster_client_get_nodes (self->client);

  g_hash_table_remove_all (self->nodes);
  for (guint i = 0; i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr(ClusterObject) node = g_list_model_get_item (nodes, i);

      g_hash_table_insert (self->nodes, g_strdup (cluster_object_get_name (node)), g_strdup (cluster_object_get_path (node)));
    }
}

/* People read names. A node that is not there any more has none. */
static void
replace_paths (AdminEditor  *self,
               GVariantDict *values,
               const char   *name)
{
  g_autoptr(GVariant) paths = g_variant_dict_lookup_value (values, name, G_VARIANT_TYPE_OBJECT_PATH_ARRAY);
  GVariantBuilder names;

  if (paths == NULL)
    return;
  g_variant_builder_init (&names, G_VARIANT_TYPE_STRING_ARRAY);
  for (gsize i = 0; i < g_variant_n_children (paths); i++)
    {
      g_autoptr(GVariant) path = g_variant_get_child_value (paths, i);
      ClusterObject *node = admin_editor_find_object (self, g_variant_get_string (path, NULL));

      if (node != NULL)
        g_variant_builder_add (&names, "s", cluster_object_get_name (node));
    }
  g_variant_dict_insert_value (values, name, g_variant_builder_end (&names));
}

static void
read_object (AdminEditor   *self,
             ClusterObject *object)
{
  g_autoptr(GVariant) all = cluster_object_get_values (object);
  g_auto(GVariantDict) values = G_VARIANT_DICT_INIT (all);

  replace_paths (self, &values, "PreferredOwners");
  replace_paths (self, &values, "PossibleOwners");
  admin_form_put (self->form, cluster_object_get_path (object), g_variant_dict_end (&values));
}

static void
read_objects (AdminEditor *self)
{
  self->is_gone = FALSE;
  read_nodes (self);
  for (guint i = 0; i < admin_form_get_n_objects (self->form); i++)
    {
      ClusterObject *object = admin_editor_find_object (self, self->parent != NULL ? self->parent : admin_form_get_path (self->form, i));

      if (object == NULL)
        self->is_gone = TRUE;
      else if (self->parent == NULL)
        read_object (self, object);
    }
}

static gboolean
is_mine (AdminEditor   *self,
         ClusterObject *object)
{
  for (guint i = 0; i < admin_form_get_n_objects (self->form); i++)
    if (g_str_equal (admin_form_get_path (self->form, i), cluster_object_get_path (object)))
      return TRUE;
  return FALSE;
}

static void
object_changed_cb (AdminEditor    *self,
                   ClusterObject  *object,
                   char          **names)
{
  if (CLUSTER_IS_NODE (object) && g_strv_contains ((const char *const *) names, "Name"))
    read_objects (self);
  else if (is_mine (self, object))
    read_object (self, object);
}

static void
objects_changed_cb (AdminEditor   *self,
                    ClusterObject *object)
{
  if (!CLUSTER_IS_NODE (object) && !is_mine (self, object) && g_strcmp0 (self->parent, cluster_object_get_path (object)) != 0)
    return;
  read_objects (self);
  emit_changed (self);
}

/* The same objects of another client, or of none. */
static void
client_changed_cb (AdminEditor *self)
{
  ClusterClient *client = admin_connection_get_live_client (self->connection);

  if (self->client != NULL)
    g_signal_handlers_disconnect_by_data (self->client, self);
  if (g_set_object (&self->client, client) && client != NULL)
    {
      g_signal_connect_object (client, "object-changed", G_CALLBACK (object_changed_cb), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (client, "object-added", G_CALLBACK (objects_changed_cb), self, G_CONNECT_SWAPPED);
      g_signal_connect_object (client, "object-removed", G_CALLBACK (objects_changed_cb), self, G_CONNECT_SWAPPED);
      read_objects (self);
    }
  emit_changed (self);
}

static void
told_rival_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autoptr(GVariant) answer = cluster_object_query_finish (CLUSTER_OBJECT (source), result, NULL);
  g_autoptr(GVariant) revisions = answer != NULL ? g_variant_get_child_value (answer, 0) : NULL;
  g_autoptr(GVariant) last = revisions != NULL && g_variant_n_children (revisions) > 0 ? g_variant_get_child_value (revisions, 0) : NULL;
  g_autoptr(AdminEditor) self = user_data;
  const char *author = NULL;

  if (last == NULL || !g_variant_lookup (last, "author", "&s", &author) || *author == '\0')
    return;
  g_free (self->rival);
  self->rival = admin_value_dup_person (author);
  emit_changed (self);
}

static void
ask_for_rival (AdminEditor *self)
{
  self->rival = g_strdup ("");
  if (self->client != NULL)
    cluster_object_query_async (CLUSTER_OBJECT (cluster_client_get_cluster (self->client)), "History",
                                g_variant_new_parsed ("({'object': <%o>, 'limit': <@u 1>},)", admin_form_get_path (self->form, 0)), NULL,
                                self->cancellable, told_rival_cb, g_object_ref (self));
}

static void
form_changed_cb (AdminEditor *self)
{
  gboolean is_disputed = admin_form_find_dispute (self->form) != NULL;

  g_clear_pointer (&self->request_id, g_free);
  if (is_disputed && self->rival == NULL)
    ask_for_rival (self);
  else if (!is_disputed)
    g_clear_pointer (&self->rival, g_free);
  emit_changed (self);
}

static const char *
get_kind (ClusterObject *object)
{
  const ClusterKindInfo *kind = object != NULL ? cluster_kind_find_for_path (cluster_object_get_path (object)) : NULL;

  return kind != NULL && kind->folder != NULL ? kind->noun : "cluster";
}

/* The type that all the resources have. */
static ClusterResourceType *
find_type (GListModel *objects)
{
  ClusterResourceType *type = NULL;

  for (guint i = 0; i < g_list_model_get_n_items (objects); i++)
    {
      g_autoptr(ClusterObject) object = g_list_model_get_item (objects, i);
      ClusterResourceType *its = CLUSTER_IS_RESOURCE_OBJECT (object) ? cluster_resource_object_get_resource_type (CLUSTER_RESOURCE_OBJECT (object)) : NULL;

      if (its == NULL || (type != NULL && its != type))
        return NULL;
      type = its;
    }
  return type;
}

/* The default of SafeWithoutFencing depends on the @type (nullable). Call this before the form is shown. */
void
admin_editor_take_defaults (AdminEditor         *self,
                            ClusterResourceType *type)
{
  g_autoptr(GVariant) traits = type != NULL ? cluster_object_get_value (CLUSTER_OBJECT (type), "Traits") : NULL;
  AdminProperty *property = admin_form_find (self->form, "SafeWithoutFencing");

  if (property != NULL && traits != NULL && g_variant_lookup (traits, "SafeWithoutFencing", "&s", NULL))
    admin_property_set_fallback (property, g_variant_new_string ("auto"));
}

/*
 * admin_editor_follow:
 * @self: an editor with its form and its connection
 *
 * From now on it knows what others change.
 */
void
admin_editor_follow (AdminEditor *self)
{
  GPtrArray *properties = admin_form_get_properties (self->form);

  for (guint i = 0; i < properties->len; i++)
    g_signal_connect_object (properties->pdata[i], "written", G_CALLBACK (admin_editor_check), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->form, "changed", G_CALLBACK (form_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->connection, "notify::live-client", G_CALLBACK (client_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->connection, "notify::state", G_CALLBACK (emit_changed), self, G_CONNECT_SWAPPED);
  g_clear_object (&self->client);
  client_changed_cb (self);
}

/**
 * admin_editor_new:
 * @connection: the connection to their cluster
 * @objects: (element-type ClusterObject): at least one, all of one kind
 *
 * Returns: (transfer full): an editor for their properties
 */
AdminEditor *
admin_editor_new (AdminConnection *connection,
                  GListModel      *objects)
{
  AdminEditor *self = g_object_new (ADMIN_TYPE_EDITOR, NULL);
  g_autoptr(ClusterObject) first = g_list_model_get_item (objects, 0);
  ClusterResourceType *type = find_type (objects);
  g_autoptr(GVariant) declared = type != NULL ? cluster_object_get_value (CLUSTER_OBJECT (type), "Properties") : admin_agent_dup_declared (objects);

  self->connection = g_object_ref (connection);
  self->client = g_object_ref (cluster_object_get_client (first));
  self->form = admin_form_new (get_kind (first), declared, type != NULL ? cluster_resource_type_get_display_name (type) : "");
  admin_editor_take_defaults (self, type);
  read_nodes (self);
  for (guint i = 0; i < g_list_model_get_n_items (objects); i++)
    {
      g_autoptr(ClusterObject) object = g_list_model_get_item (objects, i);

      read_object (self, object);
    }
  admin_editor_follow (self);
  return self;
}

/**
 * admin_editor_get_form:
 * @self: an editor
 *
 * Returns: (transfer none): what is written into
 */
AdminForm *
admin_editor_get_form (AdminEditor *self)
{
  return self->form;
}

/**
 * admin_editor_get_connection:
 * @self: an editor
 *
 * Returns: (transfer none): the connection to its cluster
 */
AdminConnection *
admin_editor_get_connection (AdminEditor *self)
{
  return self->connection;
}

/**
 * admin_editor_get_obstacle:
 * @self: an editor
 *
 * Returns: (transfer none) (nullable): a sentence about why nothing can be applied now, whatever is written
 */
const char *
admin_editor_get_obstacle (AdminEditor *self)
{
  if (self->client == NULL || admin_connection_get_state (self->connection) != ADMIN_CONNECTION_CONNECTED)
    return _("The connection was lost. Your changes have been kept and can be applied when it is restored.");
  if (admin_standing_has (self->client, ADMIN_STANDING_READ_ONLY))
    return _("You have read-only access. To make changes, choose Unlock in the main window.");
  if (self->is_gone)
    return _("Another user deleted this item. It can no longer be edited.");
  return NULL;
}

/**
 * admin_editor_get_rival:
 * @self: an editor with a disputed property
 *
 * Returns: (transfer none): who changed it last; empty while nobody knows
 */
const char *
admin_editor_get_rival (AdminEditor *self)
{
  return self->rival != NULL ? self->rival : "";
}

/**
 * admin_editor_list_nodes:
 * @self: an editor
 *
 * Returns: (transfer full): the names of all nodes, sorted
 */
char **
admin_editor_list_nodes (AdminEditor *self)
{
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  g_autoptr(GList) names = g_list_sort (g_hash_table_get_keys (self->nodes), (GCompareFunc) g_utf8_collate);

  for (GList *l = names; l != NULL; l = l->next)
    g_strv_builder_add (builder, l->data);
  return g_strv_builder_end (builder);
}

/**
 * admin_editor_list_providers:
 * @self: an editor
 *
 * Returns: (transfer full): the names of the resources that the first object, a resource, could depend on: the others of its group
 */
char **
admin_editor_list_providers (AdminEditor *self)
{
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  ClusterObject *object = admin_editor_find_object (self, self->parent != NULL ? self->parent : admin_form_get_path (self->form, 0));
  ClusterGroup *group = CLUSTER_IS_GROUP (object) ? CLUSTER_GROUP (object)
                        : CLUSTER_IS_RESOURCE_OBJECT (object) ? cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (object)) : NULL;
  GListModel *resources = group != NULL ? cluster_client_get_resources (self->client) : NULL;

  for (guint i = 0; resources != NULL && i < g_list_model_get_n_items (resources); i++)
    {
      g_autoptr(ClusterResourceObject) other = g_list_model_get_item (resources, i);

      if (CLUSTER_OBJECT (other) != object && cluster_resource_object_get_group (other) == group)
        g_strv_builder_add (builder, cluster_object_get_name (CLUSTER_OBJECT (other)));
    }
  return g_strv_builder_end (builder);
}

/**
 * admin_editor_get_command:
 * @self: an editor
 *
 * Returns: (transfer full): the commands that do what applying would; empty when nothing is changed
 */
char *
admin_editor_get_command (AdminEditor *self)
{
  return admin_aim_commands (self->client, admin_change_list_command (self->form, self->nodes));
}

/**
 * admin_editor_can_apply:
 * @self: an editor
 *
 * Returns: whether something was written, nothing of it is wrong or disputed, and the cluster can be reached
 */
gboolean
admin_editor_can_apply (AdminEditor *self)
{
  return !self->is_busy && admin_editor_get_obstacle (self) == NULL && admin_form_count_edited (self->form) > 0
         && admin_form_find_problem (self->form) == NULL && admin_form_find_dispute (self->form) == NULL;
}
