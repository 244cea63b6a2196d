/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-dependency-choice.h"
#include "admin-needs.h"

/**
 * AdminDependencyChoice:
 *
 * What a resource could depend on, or could depend on no more. The service says what is not possible, and why.
 *
 * The signal `changed` tells that it has said something.
 */
struct _AdminDependencyChoice
{
  GObject parent_instance;

  ClusterObject *resource;   /* (owned) */
  gboolean is_removal;
  GListStore *others;        /* (owned) (element-type ClusterObject) */
  GHashTable *obstacles;     /* (owned): why not, by resource */
  GCancellable *asking;      /* (owned) */
};

G_DEFINE_FINAL_TYPE (AdminDependencyChoice, admin_dependency_choice, G_TYPE_OBJECT)

static guint changed_signal;

static void
admin_dependency_choice_dispose (GObject *object)
{
  g_cancellable_cancel (ADMIN_DEPENDENCY_CHOICE (object)->asking);
  G_OBJECT_CLASS (admin_dependency_choice_parent_class)->dispose (object);
}

static void
admin_dependency_choice_finalize (GObject *object)
{
  AdminDependencyChoice *self = ADMIN_DEPENDENCY_CHOICE (object);

  g_clear_object (&self->resource);
  g_object_unref (self->others);
  g_object_unref (self->asking);
  g_hash_table_unref (self->obstacles);
  G_OBJECT_CLASS (admin_dependency_choice_parent_class)->finalize (object);
}

static void
admin_dependency_choice_class_init (AdminDependencyChoiceClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_dependency_choice_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_dependency_choice_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_DEPENDENCY_CHOICE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_dependency_choice_init (AdminDependencyChoice *self)
{
  self->others = g_list_store_new (CLUSTER_TYPE_OBJECT);
  self->obstacles = g_hash_table_new_full (NULL, NULL, g_object_unref, g_free);
  self->asking = g_cancellable_new ();
}

static void
set_obstacle (AdminDependencyChoice *self,
              ClusterObject        *other,
              const char           *reason)
{
  g_hash_table_replace (self->obstacles, g_object_ref (other), g_strdup (reason));
}

typedef struct
{
  AdminDependencyChoice *choice;   /* not owned: it cancels what it asks */
  ClusterObject *other;          /* (owned) */
} Question;

static void
answered_cb (GObject      *source,
             GAsyncResult *result,
             gpointer      user_data)
{
  Question *question = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  gboolean is_possible = FALSE;
  const char *reason = "";

  if (reply != NULL)
    g_variant_get (reply, "(b&s)", &is_possible, &reason);
  if (!g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED) && !is_possible)
    {
      set_obstacle (question->choice, question->other, error != NULL ? error->message : reason);
      g_signal_emit (question->choice, changed_signal, 0);
    }
  g_object_unref (question->other);
  g_free (question);
}

static void
ask (AdminDependencyChoice *self,
     ClusterObject        *other)
{
  Question *question = g_new0 (Question, 1);

  question->choice = self;
  question->other = g_object_ref (other);
  cluster_object_query_async (self->resource, "CanDependOn", g_variant_new ("(o)", cluster_object_get_path (other)), NULL, self->asking, answered_cb, question);
}

static int
compare_names (gconstpointer a,
               gconstpointer b,
               gpointer      user_data)
{
  return g_utf8_collate (cluster_object_get_name ((ClusterObject *) a), cluster_object_get_name ((ClusterObject *) b));
}

/* The others of its group; of them only what it needs, when it shall need one no more. */
static void
list_others (AdminDependencyChoice *self)
{
  ClusterGroup *group = cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (self->resource));
  g_autoptr(GPtrArray) needed = admin_needs_get_resources (self->resource, "Dependencies");
  g_autoptr(GPtrArray) all = group != NULL ? admin_needs_get_resources (CLUSTER_OBJECT (group), "Resources") : g_ptr_array_new ();
  GPtrArray *listed = self->is_removal ? needed : all;

  for (guint i = 0; i < listed->len; i++)
    {
      ClusterObject *other = listed->pdata[i];

      if (other == self->resource)
        continue;
      g_list_store_insert_sorted (self->others, other, compare_names, NULL);
      if (self->is_removal)
        continue;
      if (g_ptr_array_find (needed, other, NULL))
        {
          g_autofree char *reason = g_strdup_printf (_("“%s” already depends on this resource."), cluster_object_get_name (self->resource));

          set_obstacle (self, other, reason);
        }
      else
        ask (self, other);
    }
}

/**
 * admin_dependency_choice_new:
 * @resource: a resource
 * @is_removal: whether it shall depend on something no more
 *
 * Returns: (transfer full): what there is to choose from
 */
AdminDependencyChoice *
admin_dependency_choice_new (ClusterObject *resource,
                             gboolean       is_removal)
{
  AdminDependencyChoice *self = g_object_new (ADMIN_TYPE_DEPENDENCY_CHOICE, NULL);

  self->resource = g_object_ref (resource);
  self->is_removal = is_removal;
  list_others (self);
  return self;
}

/**
 * admin_dependency_choice_get_others:
 * @self: a choice
 *
 * Returns: (transfer none) (element-type ClusterObject): the resources, also those that are not possible
 */
GListModel *
admin_dependency_choice_get_others (AdminDependencyChoice *self)
{
  return G_LIST_MODEL (self->others);
}

gboolean
admin_dependency_choice_has (AdminDependencyChoice *self,
                             ClusterObject         *other)
{
  return g_list_store_find (self->others, other, NULL);
}

/**
 * admin_dependency_choice_get_obstacle:
 * @self: a choice
 * @other: any resource
 *
 * Returns: (transfer none) (nullable): why it is not possible; %NULL when it is, or while the service has not answered
 */
const char *
admin_dependency_choice_get_obstacle (AdminDependencyChoice *self,
                                      ClusterObject         *other)
{
  if (!admin_dependency_choice_has (self, other))
    return self->is_removal ? _("This resource is not a dependency.") : _("This resource is in another group.");
  return g_hash_table_lookup (self->obstacles, other);
}
