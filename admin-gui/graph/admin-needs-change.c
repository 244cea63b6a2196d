/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-clauses.h"
#include "admin-needs.h"
#include "cluster-expression.h"

/* What a resource needs, as admin_needs_read() gives it, is changed and written down again. */

/**
 * admin_needs_add:
 * @needs: (element-type GPtrArray): what is needed
 * @other: what shall be needed, too
 * @way: 0: in any case; else which of @needs, from 1, it can stand in for
 *
 * Adds it.
 */
void
admin_needs_add (GPtrArray     *needs,
                 ClusterObject *other,
                 guint          way)
{
  if (way == 0 || way > needs->len)
    {
      g_ptr_array_add (needs, g_ptr_array_new_with_free_func (g_object_unref));
      way = needs->len;
    }
  g_ptr_array_add (needs->pdata[way - 1], g_object_ref (other));
}

/**
 * admin_needs_remove:
 * @needs: (element-type GPtrArray): what is needed
 * @other: what shall be needed no more
 *
 * Removes it. Of several of which one is enough the others stay.
 */
void
admin_needs_remove (GPtrArray     *needs,
                    ClusterObject *other)
{
  for (guint i = needs->len; i-- > 0;)
    {
      GPtrArray *need = needs->pdata[i];

      g_ptr_array_remove (need, other);
      if (need->len == 0)
        g_ptr_array_remove_index (needs, i);
    }
}

/**
 * admin_needs_list_ways:
 * @needs: (element-type GPtrArray): what is needed
 *
 * Returns: (transfer full): in words, each way in which admin_needs_add() can add to it
 */
char **
admin_needs_list_ways (GPtrArray *needs)
{
  g_autoptr(GStrvBuilder) ways = g_strv_builder_new ();

  g_strv_builder_add (ways, _("Always required"));
  for (guint i = 0; i < needs->len; i++)
    {
      g_autoptr(GPtrArray) one = g_ptr_array_new ();
      g_autofree char *names = NULL, *text = NULL;

      g_ptr_array_add (one, needs->pdata[i]);
      names = admin_needs_describe_list (one);
      /* Translators: %s is a resource, or “either disk-1 or disk-2”. One more is added of which one is enough. */
      text = g_strdup_printf (_("As an alternative to %s"), names);
      g_strv_builder_add (ways, text);
    }
  return g_strv_builder_end (ways);
}

static char *
write_need (GPtrArray *need)
{
  GString *clause = g_string_new (NULL);

  for (guint i = 0; i < need->len; i++)
    {
      g_autofree char *name = cluster_expression_quote (cluster_object_get_name (need->pdata[i]));

      g_string_append_printf (clause, "%s%s", i > 0 ? " | " : "", name);
    }
  return g_string_free (clause, FALSE);
}

/**
 * admin_needs_write:
 * @needs: (element-type GPtrArray): what is needed
 *
 * Returns: (transfer full): the expression that says so, for the service
 */
char *
admin_needs_write (GPtrArray *needs)
{
  g_autoptr(GPtrArray) clauses = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < needs->len; i++)
    g_ptr_array_add (clauses, write_need (needs->pdata[i]));
  g_ptr_array_add (clauses, NULL);
  return admin_clauses_join ((const char *const *) clauses->pdata);
}
