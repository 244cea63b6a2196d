/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-comparison.h"
#include "admin-fact.h"
#include "admin-snapshot.h"
#include "admin-value.h"
#include "cluster-comparison.h"

/* How the objects of a kind are called; a kind that is not here is told of elsewhere. */
static const struct
{
  const char *interface;
  const char *title;
} kinds[] = {
  { "org.cluster.Cluster", N_("Cluster “%s”") },
  { "org.cluster.Node", N_("Node “%s”") },
  { "org.cluster.Group", N_("Group “%s”") },
  { "org.cluster.Resource", N_("Resource “%s”") },
  { "org.cluster.ResourceType", N_("Resource type “%s”") },
  { "org.cluster.Network", N_("Network “%s”") },
  { "org.cluster.NetworkInterface", N_("Network interface “%s”") },
  { "org.cluster.FenceDevice", N_("Fence device “%s”") },
  { "org.cluster.Alert", N_("Alert “%s”") },
};

static void
add_change (GString    *text,
            const char *title,
            const char *before,
            const char *after)
{
  if (g_str_equal (before, after))
    return;
  if (text->len > 0)
    g_string_append_c (text, '\n');
  /* Translators: a property, its value before, and that after. */
  g_string_append_printf (text, _("%s: %s → %s"), title, before, after);
}

static void
add_private (GString                  *text,
             const ClusterValueChange *change,
             ClusterObject            *before,
             ClusterObject            *after)
{
  g_autofree char *old = change->before != NULL ? admin_value_format (cluster_object_get_client (before), change->name, change->before) : g_strdup ("—");
  g_autofree char *new = change->after != NULL ? admin_value_format (cluster_object_get_client (after), change->name, change->after) : g_strdup ("—");

  add_change (text, change->name, old, new);
}

/* The facts of the pages, in their order and words. */
static char *
describe (const ClusterObjectChange *change,
          ClusterObject             *before,
          ClusterObject             *after)
{
  GString *text = g_string_new (NULL);

  add_change (text, _("Name"), cluster_object_get_name (before), cluster_object_get_name (after));
  add_change (text, _("State"), admin_state_get_word (admin_state_of (before)), admin_state_get_word (admin_state_of (after)));
  for (const AdminFact *fact = admin_fact_next (change->interface, NULL); fact != NULL; fact = admin_fact_next (change->interface, fact))
    if (!g_str_equal (fact->property, "Name") && cluster_object_change_find (change, fact->property) != NULL)
      {
        g_autofree char *old = admin_value_of (before, fact->property), *new = admin_value_of (after, fact->property);

        add_change (text, admin_fact_get_title (fact), old, new);
      }
  for (guint i = 0; i < change->values->len; i++)
    if (((ClusterValueChange *) change->values->pdata[i])->is_private)
      add_private (text, change->values->pdata[i], before, after);
  return g_string_free (text, FALSE);
}

static const char *
find_title (const char *interface)
{
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (g_str_equal (kinds[i].interface, interface))
      return _(kinds[i].title);
  return NULL;
}

/**
 * admin_comparison_make:
 * @before: a cluster at one time
 * @after: at another
 *
 * Returns: (transfer full) (element-type AdminRemark): each object that is new, gone, or different
 */
GPtrArray *
admin_comparison_make (ClusterClient *before,
                       ClusterClient *after)
{
  GPtrArray *remarks = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr(GVariant) old_objects = admin_snapshot_collect (before), new_objects = admin_snapshot_collect (after);
  g_autoptr(GPtrArray) changes = cluster_comparison_make (old_objects, new_objects);

  for (guint i = 0; i < changes->len; i++)
    {
      const ClusterObjectChange *change = changes->pdata[i];
      const char *title = find_title (change->interface);
      ClusterObject *old = cluster_client_get_object (before, change->path), *new = cluster_client_get_object (after, change->path);
      ClusterObject *shown = new != NULL ? new : old;
      g_autofree char *text = title == NULL ? g_strdup ("") : change->is_new ? g_strdup (_("Added"))
                              : change->is_gone ? g_strdup (_("Removed")) : describe (change, old, new);

      if (*text != '\0')
        {
          g_auto(GStrv) parts = g_strsplit (title, "%s", 2);
          g_autofree char *named = g_strconcat (parts[0], cluster_object_get_name (shown), parts[1], NULL);

          g_ptr_array_add (remarks, admin_remark_new (shown, admin_state_of (shown), named, text));
        }
    }
  return remarks;
}
