/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-needs.h"
#include "admin-node-check.h"
#include "cluster-translate.h"

static void
check_free (gpointer data)
{
  AdminNodeCheck *self = data;

  g_object_unref (self->resource);
  g_object_unref (self->type);
  g_object_unref (self->node);
  g_free (self);
}

static void
report (AdminReport   *into,
        const char    *severity,
        ClusterObject *about,
        char          *owned_what,
        ClusterObject *node,
        const char    *advice)
{
  g_autofree char *what = owned_what;
  g_autofree char *why = node != NULL ? g_strdup_printf (_("On node “%s”"), cluster_object_get_name (node)) : g_strdup ("");
  g_autoptr(AdminFinding) finding = admin_finding_new (severity, cluster_object_get_path (about), what, why, advice);

  admin_report_add (into, finding);
}

static gboolean
has_path (ClusterObject *object,
          const char    *property,
          ClusterObject *wanted)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, property);
  g_autofree const char **paths = value != NULL ? g_variant_get_objv (value, NULL) : NULL;

  return paths != NULL && (wanted != NULL ? g_strv_contains (paths, cluster_object_get_path (wanted)) : paths[0] != NULL);
}

static gboolean
is_in_state (ClusterObject *object,
             const char    *state)
{
  g_autoptr(GVariant) value = cluster_object_get_value (object, "State");

  return value != NULL && g_str_equal (g_variant_get_string (value, NULL), state);
}

static gboolean
can_host (ClusterObject *node)
{
  g_autoptr(GVariant) value = cluster_object_get_value (node, "CanHost");

  return value == NULL || g_variant_get_boolean (value);
}

static gboolean
runs_on (ClusterObject *resource,
         ClusterObject *node)
{
  ClusterNode *owner = cluster_resource_object_get_owner (CLUSTER_RESOURCE_OBJECT (resource));

  return is_in_state (resource, "online") && owner != NULL && CLUSTER_OBJECT (owner) == node;
}

/* Nodes that answer, and may run groups; of the others it is said that nothing was looked at there. */
static GPtrArray *
list_nodes (ClusterClient *client,
            AdminReport   *into)
{
  GListModel *all = cluster_client_get_nodes (client);
  GPtrArray *nodes = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < g_list_model_get_n_items (all); i++)
    {
      g_autoptr(ClusterObject) node = g_list_model_get_item (all, i);

      if (!can_host (node))
        continue;
      if (is_in_state (node, "up") || is_in_state (node, "paused"))
        g_ptr_array_add (nodes, g_object_ref (node));
      else
        report (into, "warning", node, g_strdup_printf (_("Node “%s” is not responding and could not be checked"), cluster_object_get_name (node)), NULL,
                _("Start the node and validate again."));
    }
  return nodes;
}

static void
add_checks (GPtrArray     *checks,
            ClusterObject *resource,
            GPtrArray     *nodes)
{
  ClusterResourceType *type = cluster_resource_object_get_resource_type (CLUSTER_RESOURCE_OBJECT (resource));
  gboolean is_anywhere = !has_path (resource, "PossibleOwners", NULL);

  for (guint i = 0; type != NULL && i < nodes->len; i++)
    {
      AdminNodeCheck check = { resource, CLUSTER_OBJECT (type), nodes->pdata[i] };

      /* What runs there has all that it needs. */
      if ((!is_anywhere && !has_path (resource, "PossibleOwners", check.node)) || runs_on (resource, check.node))
        continue;
      g_object_ref (check.resource);
      g_object_ref (check.type);
      g_object_ref (check.node);
      g_ptr_array_add (checks, g_memdup2 (&check, sizeof check));
    }
}

/**
 * admin_node_check_list:
 * @client: a cluster
 * @into: gets what is known without asking a node
 *
 * Returns: (transfer full) (element-type AdminNodeCheck): what the nodes are to be asked
 */
GPtrArray *
admin_node_check_list (ClusterClient *client,
                       AdminReport   *into)
{
  GPtrArray *checks = g_ptr_array_new_with_free_func (check_free);
  GListModel *resources = cluster_client_get_resources (client);
  g_autoptr(GPtrArray) nodes = list_nodes (client, into);

  for (guint i = 0; i < g_list_model_get_n_items (resources); i++)
    {
      g_autoptr(ClusterObject) resource = g_list_model_get_item (resources, i);

      add_checks (checks, resource, nodes);
    }
  return checks;
}

/* What the service does not tell cannot be checked. */
static gboolean
is_secret (ClusterObject *type,
           const char    *property)
{
  g_autoptr(GVariant) declared = cluster_object_get_value (type, "Properties");

  for (gsize i = 0; declared != NULL && i < g_variant_n_children (declared); i++)
    {
      g_autoptr(GVariant) row = g_variant_get_child_value (declared, i);
      g_autofree const char **flags = NULL;
      const char *name = "";

      if (g_variant_lookup (row, "name", "&s", &name) && g_str_equal (name, property))
        return g_variant_lookup (row, "flags", "^a&s", &flags) && g_strv_contains (flags, "secret");
    }
  return FALSE;
}

/**
 * admin_node_check_get_input:
 * @self: a check
 *
 * Returns: (transfer floating): the parameters of ResourceType.Control but its options
 */
GVariant *
admin_node_check_get_input (const AdminNodeCheck *self)
{
  g_autoptr(GVariant) properties = cluster_object_get_value (self->resource, "PrivateProperties");
  GVariantBuilder input;

  g_variant_builder_init (&input, G_VARIANT_TYPE_VARDICT);
  for (gsize i = 0; properties != NULL && i < g_variant_n_children (properties); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (properties, i);
      const char *name;

      g_variant_get_child (entry, 0, "&s", &name);
      if (!is_secret (self->type, name))
        g_variant_builder_add_value (&input, entry);
    }
  return g_variant_new ("(s@a{sv})", "check", g_variant_builder_end (&input));
}

/* A directory may be on the disk that comes first, a program in it. */
static gboolean
lacks_provider (const AdminNodeCheck *self)
{
  g_autoptr(GPtrArray) providers = admin_needs_get_resources (self->resource, "Dependencies");

  for (guint i = 0; i < providers->len; i++)
    if (!runs_on (providers->pdata[i], self->node))
      return TRUE;
  return FALSE;
}

static void
add_problem (const AdminNodeCheck *self,
             const char           *message,
             AdminReport          *into)
{
  gboolean is_unsure = lacks_provider (self);
  g_autofree char *text = cluster_translate_text (message);

  /* Translators: a resource, then what is wrong with it on some nodes */
  report (into, is_unsure ? "info" : "warning", self->resource, g_strdup_printf (_("“%s”: %s"), cluster_object_get_name (self->resource), text), self->node,
          is_unsure ? _("This may be because its dependencies are not online on that node. If not, fix the problem before the group fails over to that node.")
                    : _("Fix the problem before the group fails over to that node, or remove the node from the possible owners."));
}

/**
 * admin_node_check_take_answer:
 * @self: a check
 * @output: `a{sv}`, what the type answered
 * @into: gets what is wrong
 *
 * Returns: whether nothing is wrong
 */
gboolean
admin_node_check_take_answer (const AdminNodeCheck *self,
                              GVariant             *output,
                              AdminReport          *into)
{
  g_autoptr(GVariant) problems = g_variant_lookup_value (output, "problems", G_VARIANT_TYPE ("aa{sv}"));
  const char *message = NULL;
  gboolean is_free = TRUE, has_passed = TRUE;

  for (gsize i = 0; problems != NULL && i < g_variant_n_children (problems); i++)
    {
      g_autoptr(GVariant) problem = g_variant_get_child_value (problems, i);
      const char *property = "", *text = "";

      g_variant_lookup (problem, "property", "&s", &property);
      g_variant_lookup (problem, "message", "&s", &text);
      if (is_secret (self->type, property))
        continue;
      add_problem (self, text, into);
      has_passed = FALSE;
    }
  /* Of an address that is online it is the resource itself that answers. */
  if (is_in_state (self->resource, "offline") && g_variant_lookup (output, "free", "b", &is_free) && !is_free && g_variant_lookup (output, "message", "&s", &message))
    {
      add_problem (self, message, into);
      has_passed = FALSE;
    }
  return has_passed;
}

/**
 * admin_node_check_take_error:
 * @self: a check
 * @error: why there is no answer
 * @into: gets that, unless the type has no such check, or cannot be there anyway
 */
void
admin_node_check_take_error (const AdminNodeCheck *self,
                             const GError         *error,
                             AdminReport          *into)
{
  /* Where nobody chose the nodes, those without the type are none of the possible owners. */
  gboolean is_impossible = g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED) && !has_path (self->resource, "PossibleOwners", NULL);

  if (is_impossible || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED))
    return;
  report (into, "warning", self->resource, g_strdup_printf (_("“%s” could not be checked: %s"), cluster_object_get_name (self->resource), error->message), self->node,
          _("Fix the problem on that node and validate again, or remove the node from the possible owners."));
}
