/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-clone.h"
#include "admin-health.h"
#include "admin-instance-group.h"
#include "admin-remark-list.h"
#include "admin-remark.h"
#include "admin-service.h"
#include "admin-value.h"

/* The score that agents write as INFINITY. */
#define SCORE_INFINITY 1000000

/* The state, role and promotion score of a clone, or of one of its resources, on each node. Hidden for other objects.
 */
struct _AdminInstanceGroup
{
  AdwPreferencesGroup parent_instance;
  ClusterObject *object; /* (owned) */
  GListStore *rows;      /* (owned) (element-type AdminRemark) */
};

G_DEFINE_FINAL_TYPE (AdminInstanceGroup, admin_instance_group, ADW_TYPE_PREFERENCES_GROUP)

static AdminRemark *
describe (ClusterObject *object, const AdminInstance *instance)
{
  const AdminState *state = admin_health_get_instance_state (object, instance);
  g_autofree char *fault = admin_service_dup_fault (object, instance->node);
  const char *role = admin_clone_get_role_word (instance->role);
  g_autoptr (GString) text = g_string_new (admin_state_get_word (state));

  if (role != NULL)
    g_string_append_printf (text, " · %s", role);
  if (instance->has_score)
    {
      g_autofree char *score = ABS (instance->score) < SCORE_INFINITY
                                 ? g_strdup_printf ("%d", instance->score)
                                 : g_strdup (instance->score > 0 ? "INFINITY" : "-INFINITY");

      g_string_append_c (text, '\n');
      g_string_append_printf (text, _ ("Promotion score %s"), score);
    }
  if (fault != NULL || *instance->reason != '\0')
    g_string_append_printf (text, "\n%s", fault != NULL ? fault : instance->reason);
  return admin_remark_new (instance->node, state, cluster_object_get_name (instance->node),
                           admin_value_flatten (text->str));
}

static void
update (AdminInstanceGroup *self)
{
  g_autoptr (GPtrArray) instances = admin_clone_list_instances (self->object);
  g_autoptr (GPtrArray) rows = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < instances->len; i++)
    g_ptr_array_add (rows, describe (self->object, instances->pdata[i]));
  admin_remark_fill (self->rows, rows);
  gtk_widget_set_visible (GTK_WIDGET (self), rows->len > 0);
}

static void
admin_instance_group_finalize (GObject *object)
{
  g_clear_object (&ADMIN_INSTANCE_GROUP (object)->object);
  g_clear_object (&ADMIN_INSTANCE_GROUP (object)->rows);
  G_OBJECT_CLASS (admin_instance_group_parent_class)->finalize (object);
}

static void
admin_instance_group_class_init (AdminInstanceGroupClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_instance_group_finalize;
  gtk_widget_class_set_template_from_resource (GTK_WIDGET_CLASS (klass),
                                               "/org/cluster/Administrator/pages/admin-instance-group.ui");
}

static void
admin_instance_group_init (AdminInstanceGroup *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  self->rows = g_list_store_new (ADMIN_TYPE_REMARK);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), admin_remark_list_new (self->rows, _ ("Instances")));
}

GtkWidget *
admin_instance_group_new (ClusterObject *object)
{
  AdminInstanceGroup *self = g_object_new (ADMIN_TYPE_INSTANCE_GROUP, NULL);

  self->object = g_object_ref (object);
  g_signal_connect_object (admin_health_get_source (object), "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
