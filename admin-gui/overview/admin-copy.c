/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-action-state.h"
#include "admin-clone.h"
#include "admin-copy.h"
#include "admin-health.h"
#include "cluster-duration.h"
#include "cluster-problem-list.h"

/* Reads the copies of a replicated database from InstanceStates and Health. A missing figure is left out. */

static void
free_copy (gpointer data)
{
  AdminCopy *self = data;

  g_free (self->node);
  g_free (self->title);
  g_string_free (self->text, TRUE);
  g_free (self);
}

/* Returns: the figures that @resource reports on @node, or on any node if that is NULL. Empty if there are none. */
static GVariant *
dup_figures (ClusterObject *resource, ClusterObject *node)
{
  g_autoptr (GVariant) health = resource != NULL ? cluster_object_get_value (resource, "Health") : NULL;

  for (gsize i = 0; health != NULL && i < g_variant_n_children (health); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (health, i);
      g_autoptr (GVariant) figures = g_variant_lookup_value (entry, "figures", G_VARIANT_TYPE_VARDICT);

      if (figures != NULL && g_variant_n_children (figures) > 0
          && (node == NULL || g_str_equal (cluster_problem_field (entry, "node"), cluster_object_get_path (node))))
        return g_steal_pointer (&figures);
    }
  return g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
}

/* Takes @part. */
static void
add_part (GString *text, const char *separator, char *part)
{
  if (*part != '\0')
    g_string_append_printf (text, "%s%s", text->len > 0 ? separator : "", part);
  g_free (part);
}

static const char *
describe_link (const char *link, GVariant *figures)
{
  gboolean is_synchronous;

  if (g_str_equal (link, "streaming") && g_variant_lookup (figures, "synchronous", "b", &is_synchronous))
    return is_synchronous ? _ ("Streaming synchronously") : _ ("Streaming asynchronously");
  if (g_str_equal (link, "streaming"))
    return _ ("Streaming");
  if (g_str_equal (link, "copying"))
    return _ ("Copying from the primary");
  if (g_str_equal (link, "waiting"))
    return _ ("Waiting for a primary");
  return g_str_equal (link, "disconnected") ? _ ("Disconnected") : link;
}

static char *
describe_lag (GVariant *figures)
{
  g_autoptr (GString) lag = g_string_new (NULL);
  guint64 bytes = 0;
  double seconds = 0;

  if (g_variant_lookup (figures, "lag-bytes", "t", &bytes))
    add_part (lag, ", ", g_format_size (bytes));
  if (g_variant_lookup (figures, "lag-seconds", "d", &seconds))
    add_part (lag, ", ",
              seconds >= 60 && seconds < G_MAXINT ? cluster_duration_format_spaced ((guint64) seconds * 1000)
                                                  : g_strdup_printf ("%.1f s", seconds));
  if (lag->len == 0)
    return g_strdup ("");
  return bytes > 0 || seconds > 0 ? g_strdup_printf (_ ("Lag: %s"), lag->str) : g_strdup (_ ("No lag"));
}

static AdminCopy *
new_copy (ClusterObject *group, const AdminInstance *instance, ClusterObject *database)
{
  g_autoptr (GVariant) figures = dup_figures (database, instance->node);
  const char *link = cluster_problem_field (figures, "replication"),
             *position = cluster_problem_field (figures, "position");
  const char *error = cluster_problem_field (figures, "connection-error"),
             *role = admin_clone_get_role_word (instance->role);
  AdminCopy *self = g_new0 (AdminCopy, 1);

  self->node = g_strdup (cluster_object_get_name (instance->node));
  self->is_primary = g_str_equal (instance->role, "primary") || g_str_equal (instance->role, "promoting");
  self->is_reachable = admin_state_of (instance->node)->severity != ADMIN_SEVERITY_ERROR;
  self->awaits_fencing = admin_action_can_confirm_down (instance->node);
  self->is_streaming = g_str_equal (link, "streaming") || g_str_equal (link, "verifying");
  self->state = admin_health_get_instance_state (group, instance);
  self->title = g_strdup_printf ("%s · %s", self->node, role != NULL ? role : admin_state_get_word (self->state));
  if (!self->is_primary && *link != '\0' && !self->is_streaming && g_str_equal (self->state->name, "online"))
    self->state = admin_state_find ("warning");
  self->has_data = TRUE;
  g_variant_lookup (figures, "has-data", "b", &self->has_data);
  self->progress = -1;
  g_variant_lookup (figures, "copy-progress", "d", &self->progress);
  g_variant_lookup (figures, "position-bytes", "t", &self->position_bytes);
  self->text = g_string_new (describe_link (link, figures));
  add_part (self->text, " · ", describe_lag (figures));
  if (!self->is_reachable)
    add_part (self->text, "\n", g_strdup (_ ("The node is unreachable.")));
  else if (*link == '\0')
    add_part (self->text, "\n", g_strdup (instance->reason));
  else if (*error != '\0' && !g_str_equal (link, "waiting"))
    add_part (self->text, "\n", g_strdup_printf (_ ("Cannot reach the primary: %s"), error));
  if (*position != '\0')
    add_part (self->text, "\n", g_strdup_printf (_ ("Position %s"), position));
  return self;
}

/* Without a primary there is no lag, so the copies are compared with each other. */
static void
compare_positions (GPtrArray *copies)
{
  guint64 furthest = 0;
  guint n_known = 0;

  for (guint i = 0; i < copies->len; i++)
    {
      const AdminCopy *copy = copies->pdata[i];

      if (copy->is_primary)
        return;
      furthest = MAX (furthest, copy->position_bytes);
      n_known += copy->position_bytes > 0;
    }
  for (guint i = 0; n_known > 1 && i < copies->len; i++)
    {
      AdminCopy *copy = copies->pdata[i];
      g_autofree char *gap = g_format_size (furthest - copy->position_bytes);

      if (copy->position_bytes > 0)
        add_part (copy->text, " · ",
                  copy->position_bytes == furthest ? g_strdup (_ ("Furthest ahead"))
                                                   : g_strdup_printf (_ ("%s behind"), gap));
    }
}

/* Returns: (transfer none) (nullable): the database in @group, or another resource that reports a replication role */
ClusterObject *
admin_copy_find_database (ClusterObject *group)
{
  ClusterClient *client = cluster_object_get_client (group);
  g_autoptr (GVariant) resources = client != NULL ? cluster_object_get_value (group, "Resources") : NULL;
  g_autofree const char **paths = resources != NULL ? g_variant_get_objv (resources, NULL) : NULL;

  for (guint i = 0; paths != NULL && paths[i] != NULL; i++)
    {
      ClusterObject *resource = cluster_client_get_object (client, paths[i]);
      g_autoptr (GVariant) figures = dup_figures (resource, NULL);
      g_autoptr (GVariant) type = resource != NULL ? cluster_object_get_value (resource, "Type") : NULL;

      /* The bundled databases also take their commands while no copy is running. */
      if (g_variant_lookup (figures, "role", "&s", NULL)
          || (type != NULL && g_str_has_suffix (g_variant_get_string (type, NULL), "-replicated")))
        return resource;
    }
  return NULL;
}

/* Returns: (element-type AdminCopy): the instances of the clone @group, the primary first. @database may be NULL. */
GPtrArray *
admin_copy_list (ClusterObject *group, ClusterObject *database)
{
  g_autoptr (GPtrArray) instances = admin_clone_list_instances (group);
  GPtrArray *copies = g_ptr_array_new_with_free_func (free_copy);

  for (guint i = 0; i < instances->len; i++)
    {
      AdminCopy *copy = new_copy (group, instances->pdata[i], database);

      g_ptr_array_insert (copies, copy->is_primary ? 0 : -1, copy);
    }
  compare_positions (copies);
  return copies;
}
