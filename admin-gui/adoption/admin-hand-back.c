/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-application-groups.h"
#include "admin-clone.h"
#include "admin-hand-back.h"
#include "admin-value.h"
#include "cluster-adoption-text.h"

/* Hands back all groups of an application: first those with its addresses, and then its main group. */

#define NAMES "admin-hand-back-names"

static void
check_probe_port (AdminProcedure *procedure, ClusterObject *object)
{
  g_autoptr (GVariant) port = cluster_object_get_value (object, "ProbePort");

  if (port != NULL && g_variant_is_of_type (port, G_VARIANT_TYPE_UINT32) && g_variant_get_uint32 (port) != 0)
    admin_procedure_refuse (
      procedure,
      _ (
        "The probe port of “%s” would close, and the load balancer would stop sending clients. Let it probe the server’s own port, and set the probe port to 0."),
      cluster_object_get_name (object));
}

/* The service plans nothing for a group that has dependents. These checks keep the addresses in the cluster if it
 * would refuse their clone afterward. */
static void
check_clone (AdminProcedure *procedure, GPtrArray *groups)
{
  g_autoptr (GPtrArray) dependents = admin_value_list_objects (groups->pdata[0], "Dependents");
  g_autoptr (GPtrArray) resources = admin_value_list_objects (groups->pdata[0], "Resources");

  for (guint i = 0; i < dependents->len; i++)
    if (!g_ptr_array_find (groups, dependents->pdata[i], NULL))
      admin_procedure_refuse (procedure, _ ("Group “%s” depends on “%s”. Hand it back first."),
                              cluster_object_get_name (dependents->pdata[i]),
                              cluster_object_get_name (groups->pdata[0]));
  check_probe_port (procedure, groups->pdata[0]);
  for (guint i = 0; i < resources->len; i++)
    {
      g_autoptr (GPtrArray) instances = admin_clone_list_instances (resources->pdata[i]);

      check_probe_port (procedure, resources->pdata[i]);
      for (guint j = 0; j < instances->len; j++)
        {
          const AdminInstance *instance = instances->pdata[j];

          if (g_str_equal (instance->state, "online"))
            admin_procedure_add_control (procedure, resources->pdata[i], instance->node, "hand-back",
                                         g_variant_new_parsed ("{'plan': <true>, 'at-boot': <true>}"), 0);
          else if (!g_str_equal (instance->state, "offline") && !g_str_equal (instance->state, "failed"))
            admin_procedure_refuse (
              procedure, _ ("“%s” is starting, stopping or unreachable on node “%s”. Try again later."),
              cluster_object_get_name (resources->pdata[i]), cluster_object_get_name (instance->node));
        }
    }
}

/* The service warns that the clone stays behind its addresses, which is not so here. */
static gboolean
is_moot (const char *warning, GPtrArray *names)
{
  for (guint i = 1; i < names->len; i++)
    {
      g_autofree char *moot = g_strdup_printf (_ ("Group “%s” stays in the cluster, and may move or stop without “%s”"),
                                               (char *) names->pdata[0], (char *) names->pdata[i]);

      if (g_str_equal (warning, moot))
        return TRUE;
    }
  return FALSE;
}

static void
take_lines (GPtrArray *lines, GVariant *reply, const char *key, GPtrArray *names)
{
  g_autoptr (GPtrArray) items = cluster_adoption_get_list (reply, key);

  for (guint i = 0; i < items->len; i++)
    if (!is_moot (g_variant_get_string (items->pdata[i], NULL), names))
      g_ptr_array_add (lines, g_variant_dup_string (items->pdata[i], NULL));
}

/* @group is any group of the application. */
void
admin_hand_back_add (AdminProcedure *procedure, ClusterGroup *group, gboolean is_plan)
{
  g_autoptr (GPtrArray) groups = admin_application_groups_list (group);
  GPtrArray *names = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < groups->len; i++)
    g_ptr_array_add (names, g_strdup (cluster_object_get_name (groups->pdata[i])));
  g_object_set_data_full (G_OBJECT (procedure), NAMES, names, (GDestroyNotify) g_ptr_array_unref);
  if (groups->len > 1)
    check_clone (procedure, groups);
  for (guint i = groups->len; i-- > 0;)
    {
      const char *name = names->pdata[i];

      admin_procedure_add_command (
        procedure, (const char *[]){ "group", "delete", *name == '-' ? cluster_object_get_id (groups->pdata[i]) : name,
                                     "--keep-running", NULL });
      if (!is_plan || i > 0 || groups->len == 1)
        admin_procedure_add (procedure, groups->pdata[i], "Delete",
                             g_variant_new_parsed ("({'keep-running': <true>, 'plan': <%b>},)", is_plan), 0);
    }
}

/* Describes the plan, or what was done. */
AdminOutlook *
admin_hand_back_describe (AdminProcedure *procedure, GPtrArray *replies)
{
  GPtrArray *names = g_object_get_data (G_OBJECT (procedure), NAMES);
  AdminOutlook *outlook = admin_outlook_new ();

  for (guint i = names->len; i-- > 0;)
    g_ptr_array_add (outlook->steps, g_strdup_printf (_ ("Delete group “%s”, and leave its resources running"),
                                                      (char *) names->pdata[i]));
  for (guint i = 0; i < replies->len; i++)
    {
      g_autoptr (GVariant) plan = g_variant_lookup_value (replies->pdata[i], "plan", G_VARIANT_TYPE_VARDICT);

      if (plan == NULL && !g_variant_lookup (replies->pdata[i], "revision", "t", NULL))
        continue;
      take_lines (outlook->steps, plan != NULL ? plan : replies->pdata[i], "notes", names);
      take_lines (outlook->warnings, plan != NULL ? plan : replies->pdata[i], "warnings", names);
    }
  return outlook;
}
