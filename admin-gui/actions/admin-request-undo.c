/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-request-private.h"
#include "cluster-undo-summary.h"

/* The inverse of a request, and what the history says about the revisions that it undoes. */

/**
 * admin_request_new_undo:
 * @client: a client
 * @revisions: (element-type guint64): revisions that belong together, in their order; at least one
 *
 * Returns: (transfer full): a request to take them back, the last one first
 */
AdminRequest *
admin_request_new_undo (ClusterClient *client, GArray *revisions)
{
  g_autoptr (GPtrArray) objects = g_ptr_array_new ();
  g_autoptr (GPtrArray) taken_back = g_ptr_array_new_with_free_func (g_free);
  AdminRequest *self;

  for (guint i = revisions->len; i > 0; i--)
    {
      g_ptr_array_add (objects, cluster_client_get_cluster (client));
      g_ptr_array_add (taken_back, g_strdup_printf ("%" G_GUINT64_FORMAT, g_array_index (revisions, guint64, i - 1)));
    }
  self = admin_request_new (admin_action_find ("undo"), objects);
  self->taken_back = g_steal_pointer (&taken_back);
  self->is_joint = revisions->len > 1;
  admin_request_choose (self, 0);
  return self;
}

/* Undoing any other action has an effect that needs a dialog when it is asked for directly. */
static gboolean
is_harmless_to_undo (const AdminAction *action)
{
  return g_str_equal (action->method, "Rename") || g_str_equal (action->method, "Delete");
}

/* Replacing a witness is undone by setting the previous one again. */
static const AdminAction *
find_inverse (AdminRequest *self)
{
  if (self->action->argument == ADMIN_ARGUMENT_WITNESS && self->origin != NULL)
    return self->action;
  return self->action->inverse != NULL ? admin_action_find (self->action->inverse) : NULL;
}

/**
 * admin_request_make_inverse:
 * @self: a request that was carried out
 *
 * Returns: (transfer full) (nullable): what takes it back; %NULL when nothing does
 */
AdminRequest *
admin_request_make_inverse (AdminRequest *self)
{
  const AdminAction *action = find_inverse (self);
  ClusterClient *client = cluster_object_get_client (admin_request_get_object (self));
  AdminRequest *inverse;

  if (action == NULL || client == NULL)
    return NULL;
  if (action->argument == ADMIN_ARGUMENT_REVISION)
    {
      inverse = self->made->len > 0 ? admin_request_new_undo (client, self->made) : NULL;
      if (inverse == NULL)
        return NULL;
      inverse->action = action;
      inverse->fuss = MAX (inverse->fuss, is_harmless_to_undo (self->action) ? ADMIN_FUSS_QUIET : self->fuss);
      inverse->change = self->taken_back != NULL ? g_strdup (self->change) : NULL;
      /* An object that a redo creates may be running by the time of the next undo. */
      inverse->created = g_strdup (self->stopped);
      inverse->stopped = g_strdup (self->created);
      return inverse;
    }
  if ((action->argument == ADMIN_ARGUMENT_NODE || action->argument == ADMIN_ARGUMENT_WITNESS) && self->origin == NULL)
    return NULL;
  /* A witness server has no path, and returning to one needs a new token. */
  if (action->argument == ADMIN_ARGUMENT_WITNESS && *self->origin == '\0')
    return NULL;
  inverse = admin_request_new (action, self->objects);
  if (action->argument == ADMIN_ARGUMENT_NODE)
    inverse->choices.values[ADMIN_CHOICE_NODE] = g_strdup (self->origin);
  if (action->argument == ADMIN_ARGUMENT_WITNESS)
    inverse->choices.values[ADMIN_CHOICE_TEXT] = g_strdup (self->origin);
  if (g_strcmp0 (self->action->option, "drain") == 0)
    inverse->choices.values[ADMIN_CHOICE_FAILBACK] = g_strdup ("immediately");
  return inverse;
}

/* Returns: (transfer floating): the options of the next call. Without @id, the call asks for a plan. */
GVariant *
admin_request_build_options (AdminRequest *self, const char *id)
{
  g_autoptr (GVariant) common = g_variant_ref_sink (admin_choices_get_options (&self->choices, self->action, id));
  g_auto (GVariantDict) options = G_VARIANT_DICT_INIT (common);
  GVariantBuilder earlier;

  if (!self->is_joint)
    return g_variant_dict_end (&options);
  g_variant_builder_init (&earlier, G_VARIANT_TYPE ("at"));
  for (guint i = self->taken_back->len - 1; i > 0; i--)
    g_variant_builder_add (&earlier, "t", g_ascii_strtoull (self->taken_back->pdata[i], NULL, 10));
  g_variant_dict_insert_value (&options, "earlier", g_variant_builder_end (&earlier));
  return g_variant_dict_end (&options);
}

/* The newest or the oldest of the revisions that @self undoes. */
static guint64
get_revision (AdminRequest *self, gboolean is_newest)
{
  if (self->taken_back == NULL)
    return g_ascii_strtoull (self->choices.values[ADMIN_CHOICE_TEXT], NULL, 10);
  return g_ascii_strtoull (self->taken_back->pdata[is_newest ? 0 : self->taken_back->len - 1], NULL, 10);
}

static gboolean
undoes (AdminRequest *self, guint64 revision)
{
  g_autofree char *text = g_strdup_printf ("%" G_GUINT64_FORMAT, revision);

  if (self->taken_back == NULL)
    return g_strcmp0 (self->choices.values[ADMIN_CHOICE_TEXT], text) == 0;
  return g_ptr_array_find_with_equal_func (self->taken_back, text, g_str_equal, NULL);
}

/* Adds the changes of @revision, with `before` and `after` exchanged. */
static void
add_reverts (GVariantBuilder *reverts, GVariant *revision)
{
  g_autoptr (GVariant) changes = g_variant_lookup_value (revision, "changes", G_VARIANT_TYPE ("aa{sv}"));

  for (gsize i = 0; changes != NULL && i < g_variant_n_children (changes); i++)
    {
      g_autoptr (GVariant) change = g_variant_get_child_value (changes, i);
      GVariantIter iter;
      const char *name;
      GVariant *value;

      g_variant_builder_open (reverts, G_VARIANT_TYPE_VARDICT);
      g_variant_iter_init (&iter, change);
      while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
        g_variant_builder_add (reverts, "{sv}",
                               g_str_equal (name, "before")  ? "after"
                               : g_str_equal (name, "after") ? "before"
                                                             : name,
                               value);
      g_variant_builder_close (reverts);
    }
}

static void
history_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GTask) task = user_data;
  AdminRequest *self = g_task_get_source_object (task);
  g_autoptr (GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, NULL);
  g_autoptr (GVariant) revisions = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
  g_auto (GVariantBuilder) reverts = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  for (gsize i = 0; revisions != NULL && self->reverts == NULL && i < g_variant_n_children (revisions); i++)
    {
      g_autoptr (GVariant) revision = g_variant_get_child_value (revisions, i);
      guint64 number = 0;

      if (!g_variant_lookup (revision, "revision", "t", &number) || !undoes (self, number))
        continue;
      add_reverts (&reverts, revision);
      if (number != get_revision (self, FALSE))
        continue;
      self->reverts = g_variant_ref_sink (g_variant_builder_end (&reverts));
      if (self->change == NULL)
        g_variant_lookup (revision, "summary", "s", &self->change);
    }
  g_task_return_boolean (task, TRUE);
}

/**
 * admin_request_read_history_async:
 * @self: an undo or a redo whose revisions are chosen
 * @callback: called when the request has its name and its changes, or when the history cannot be read
 * @user_data: for @callback
 *
 * Until then, the subject of the request is the number of a revision.
 */
void
admin_request_read_history_async (AdminRequest *self, GAsyncReadyCallback callback, gpointer user_data)
{
  GVariant *filter = g_variant_new_parsed ("{'after': <%t>, 'before': <%t>}", MAX (get_revision (self, FALSE), 1) - 1,
                                           get_revision (self, TRUE) + 1);

  cluster_object_query_async (admin_request_get_object (self), "History", NULL, filter, NULL, history_cb,
                              g_task_new (self, NULL, callback, user_data));
}

/**
 * admin_request_dup_done:
 * @self: a request that was carried out
 *
 * Returns: (transfer full): the text of its toast
 */
char *
admin_request_dup_done (AdminRequest *self)
{
  g_autofree char *subject = admin_request_get_subject (self);
  gboolean is_redo = g_str_equal (self->action->name, "redo");
  const char *change;
  ClusterSummaryKind kind = cluster_undo_summary_read (subject, &change);

  /* The history can also undo an undo or a redo. */
  if (self->change == NULL || kind == CLUSTER_SUMMARY_OF_CHANGE)
    return g_strdup_printf (_ (self->action->done), subject);
  return g_strdup_printf (is_redo != (kind == CLUSTER_SUMMARY_OF_UNDO) ? _ ("Redone: %s") : _ ("Undone: %s"), change);
}
