/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-group-web.h"
#include "admin-health.h"
#include "admin-needs.h"
#include "admin-remark.h"

/* Reads the dependencies between groups. */

/* A larger diagram cannot be read. The list of direct dependencies has no limit. */
#define MAX_GROUPS 40

/* The words of DependsOn. */
/* clang-format off */
static const struct
{
  const char *word;
  const char *text;
} kinds[] = {
  { "anywhere", N_("On any node") },
  { "same-node", N_("On the same node") },
  { "primary", N_("Needs the primary") },
  { "optional", N_("Optional") },
  { "start-only", N_("Only to start") },
  { "follow-only", N_("Never moves the primary") },
  { "prefer-node", N_("Prefers its node") },
  { "for-primary", N_("Applies to the primary") },
};
/* clang-format on */

static GPtrArray *
list_providers (ClusterObject *group)
{
  GPtrArray *providers = g_ptr_array_new_with_free_func (g_object_unref);
  ClusterClient *client = cluster_object_get_client (group);
  g_autoptr (GVariant) links = cluster_object_get_value (group, "DependsOn");

  for (gsize i = 0; client != NULL && links != NULL && i < g_variant_n_children (links); i++)
    {
      const char *path;

      g_variant_get_child (links, i, "{&o&s}", &path, NULL);
      if (cluster_client_get_object (client, path) != NULL)
        g_ptr_array_add (providers, g_object_ref (cluster_client_get_object (client, path)));
    }
  return providers;
}

static GPtrArray *
list_dependents (ClusterObject *group)
{
  return admin_needs_get_resources (group, "Dependents");
}

static AdminRemark *
new_link (ClusterObject *other, const char *title, ClusterObject *dependent, ClusterObject *provider)
{
  g_autoptr (GVariant) links = cluster_object_get_value (dependent, "DependsOn");
  g_autoptr (GString) text = g_string_new (NULL);
  g_auto (GStrv) words = NULL;
  const char *kind = "";

  if (links != NULL)
    g_variant_lookup (links, cluster_object_get_path (provider), "&s", &kind);
  words = g_strsplit (kind, " ", -1);
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (g_strv_contains ((const char *const *) words, kinds[i].word))
      g_string_append_printf (text, "%s%s", text->len > 0 ? " · " : "", _ (kinds[i].text));
  return admin_remark_new (other, admin_state_find ("info"), title, text->str);
}

/* Returns: (element-type AdminRemark): the direct providers, each with the action that removes it, then the dependents
 */
GPtrArray *
admin_group_web_list_links (ClusterObject *group)
{
  g_autoptr (GPtrArray) providers = list_providers (group), dependents = list_dependents (group);
  GPtrArray *links = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < providers->len; i++)
    {
      g_autofree char *title = g_strdup_printf (_ ("Depends on %s"), cluster_object_get_name (providers->pdata[i]));
      AdminRemark *link = new_link (providers->pdata[i], title, group, providers->pdata[i]);

      admin_remark_set_remedy (link, "undepend", group);
      g_ptr_array_add (links, link);
    }
  for (guint i = 0; i < dependents->len; i++)
    {
      g_autofree char *title = g_strdup_printf (_ ("Required by %s"), cluster_object_get_name (dependents->pdata[i]));

      g_ptr_array_add (links, new_link (dependents->pdata[i], title, dependents->pdata[i], group));
    }
  return links;
}

static void
collect (GPtrArray *groups, ClusterObject *from, GPtrArray *(*list) (ClusterObject *group))
{
  g_autoptr (GPtrArray) next = list (from);

  for (guint i = 0; i < next->len && groups->len <= MAX_GROUPS; i++)
    if (!g_ptr_array_find (groups, next->pdata[i], NULL))
      {
        g_ptr_array_add (groups, g_object_ref (next->pdata[i]));
        collect (groups, next->pdata[i], list);
      }
}

static void
add_group (AdminGroupWeb *self, GPtrArray *groups, ClusterObject *group, GString *spoken)
{
  g_autoptr (GPtrArray) providers = list_providers (group);
  GPtrArray *clauses = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);
  char *state = admin_health_dup_headline (group);

  g_ptr_array_add (self->names, g_strdup (cluster_object_get_name (group)));
  g_ptr_array_add (self->states, state);
  g_ptr_array_add (self->needs, clauses);
  g_string_append_printf (spoken, "%s%s, %s", spoken->len > 0 ? ". " : "", cluster_object_get_name (group), state);
  for (guint i = 0; i < providers->len; i++)
    {
      guint position;

      if (!g_ptr_array_find (groups, providers->pdata[i], &position))
        continue;
      g_ptr_array_add (clauses, g_array_append_val (g_array_new (FALSE, FALSE, sizeof (guint)), position));
      g_string_append (spoken, ", ");
      g_string_append_printf (spoken, _ ("depends on %s"), cluster_object_get_name (providers->pdata[i]));
    }
}

/* Returns: (nullable): NULL if @group is linked to no other group, or to too many for a diagram */
AdminGroupWeb *
admin_group_web_new (ClusterObject *group)
{
  g_autoptr (GPtrArray) groups = g_ptr_array_new_with_free_func (g_object_unref);
  AdminGroupWeb *self;
  GString *spoken;

  g_ptr_array_add (groups, g_object_ref (group));
  collect (groups, group, list_providers);
  collect (groups, group, list_dependents);
  if (groups->len == 1 || groups->len > MAX_GROUPS)
    return NULL;
  self = g_new0 (AdminGroupWeb, 1);
  self->names = g_ptr_array_new_with_free_func (g_free);
  self->states = g_ptr_array_new_with_free_func (g_free);
  self->needs = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);
  spoken = g_string_new (NULL);
  for (guint i = 0; i < groups->len; i++)
    add_group (self, groups, groups->pdata[i], spoken);
  self->spoken = g_string_free (spoken, FALSE);
  return self;
}

void
admin_group_web_free (AdminGroupWeb *self)
{
  g_ptr_array_unref (self->names);
  g_ptr_array_unref (self->states);
  g_ptr_array_unref (self->needs);
  g_free (self->spoken);
  g_free (self);
}
