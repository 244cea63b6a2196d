/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-application-groups.h"
#include "admin-clone.h"
#include "admin-group-chip.h"
#include "admin-health.h"
#include "admin-migration.h"
#include "admin-page.h"
#include "admin-service.h"

/* A group on the card of a node. It opens the group's page. */
struct _AdminGroupChip
{
  GtkButton parent_instance;

  ClusterGroup *group; /* (owned) */
  char *shown;         /* (owned) (nullable): changes with everything that is displayed */
  GtkImage *icon;
  GtkLabel *name;
  GtkLabel *note;
};

G_DEFINE_FINAL_TYPE (AdminGroupChip, admin_group_chip, GTK_TYPE_BUTTON)

static void
admin_group_chip_clicked (GtkButton *button)
{
  admin_page_show_object (GTK_WIDGET (button), CLUSTER_OBJECT (ADMIN_GROUP_CHIP (button)->group));
}

static void
admin_group_chip_finalize (GObject *object)
{
  AdminGroupChip *self = ADMIN_GROUP_CHIP (object);

  g_clear_object (&self->group);
  g_free (self->shown);
  G_OBJECT_CLASS (admin_group_chip_parent_class)->finalize (object);
}

static void
admin_group_chip_class_init (AdminGroupChipClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_group_chip_finalize;
  GTK_BUTTON_CLASS (klass)->clicked = admin_group_chip_clicked;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/cluster/Administrator/overview/admin-group-chip.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminGroupChip, icon);
  gtk_widget_class_bind_template_child (widget_class, AdminGroupChip, name);
  gtk_widget_class_bind_template_child (widget_class, AdminGroupChip, note);
}

static void
admin_group_chip_init (AdminGroupChip *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
}

/**
 * admin_group_chip_find_state:
 * @group: a group
 * @node: (nullable): a node that it runs on or migrates to
 * @role: (out) (nullable): the translated role of the group on that node
 *
 * Returns: the state of the group, or of its instance, on that node
 */
const AdminState *
admin_group_chip_find_state (ClusterGroup *group, ClusterNode *node, const char **role)
{
  g_autoptr (GPtrArray) instances = admin_clone_list_instances (CLUSTER_OBJECT (group));
  const AdminInstance *instance = admin_clone_find_instance (instances, node);

  *role = instance != NULL ? admin_clone_get_role_word (instance->role) : NULL;
  if (instance != NULL)
    return admin_health_get_instance_state (CLUSTER_OBJECT (group), instance);
  if (node == NULL || cluster_group_get_owner (group) == node)
    return admin_health_get_named_state (CLUSTER_OBJECT (group));
  *role = _ ("Migrating Here");
  return admin_state_find ("pending");
}

AdminGroupChip *
admin_group_chip_new (ClusterGroup *group)
{
  AdminGroupChip *self = g_object_new (ADMIN_TYPE_GROUP_CHIP, NULL);

  self->group = g_object_ref (group);
  return self;
}

ClusterGroup *
admin_group_chip_get_group (AdminGroupChip *self)
{
  return self->group;
}

static char *
describe (const AdminState *state, const char *role)
{
  if (role == NULL)
    return g_strdup (admin_state_get_word (state));
  if (g_str_equal (state->name, "online") || g_str_equal (state->name, "pending"))
    return g_strdup (role);
  return g_strdup_printf (_ ("%s, %s"), role, admin_state_get_word (state));
}

/* Returns: (nullable): @role (nullable), followed by the addresses that follow the clone @group and are on @node */
static char *
add_addresses (ClusterGroup *group, ClusterNode *node, const char *role)
{
  g_autoptr (GPtrArray) parts = admin_application_groups_list_parts (group);
  GString *text = g_string_new (role);

  for (guint i = 0; i < parts->len; i++)
    {
      g_autoptr (GPtrArray) nodes = admin_service_list_nodes (parts->pdata[i]);
      g_autofree char *addresses = admin_application_groups_dup_addresses (parts->pdata[i], FALSE);

      if (g_ptr_array_find (nodes, node, NULL) && *addresses != '\0')
        g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", addresses);
    }
  return g_string_free (text, text->len == 0);
}

/* The color is that of the whole application, unless its instance on this node is worse off. */
static const AdminState *
choose_icon (ClusterGroup *group, const AdminState *here)
{
  const AdminState *whole = admin_health_get_state (CLUSTER_OBJECT (group));

  if (whole->severity <= here->severity)
    return here;
  if (whole->severity == ADMIN_SEVERITY_ERROR)
    return whole;
  return g_str_equal (here->name, "online") ? admin_state_find ("warning") : here;
}

/* Shows the current state on @node (nullable). Nothing is redrawn if that has not changed. */
void
admin_group_chip_update (AdminGroupChip *self, ClusterNode *node)
{
  const char *role, *name = cluster_object_get_name (CLUSTER_OBJECT (self->group));
  const AdminState *state = admin_group_chip_find_state (self->group, node, &role);
  gboolean is_online = g_str_equal (state->name, "online");
  const AdminState *icon = choose_icon (self->group, state);
  g_autofree char *duty = add_addresses (self->group, node, role);
  g_autofree char *text = describe (is_online && icon->severity == ADMIN_SEVERITY_ERROR ? icon : state, duty);
  g_autofree char *spoken =
    node == NULL ? g_strdup_printf (_ ("%s, %s"), name, text)
                 /* Translators: a group, a node, and the state of the group there: “web on alpha: Online” */
                 : g_strdup_printf (_ ("%s on %s: %s"), name, cluster_object_get_name (CLUSTER_OBJECT (node)), text);
  g_autofree char *shown = g_strconcat (icon->name, spoken, NULL);

  if (g_strcmp0 (shown, self->shown) == 0)
    return;
  g_free (self->shown);
  self->shown = g_steal_pointer (&shown);
  gtk_image_set_from_icon_name (self->icon, icon->icon_name);
  gtk_widget_set_css_classes (GTK_WIDGET (self->icon), (const char *[]){ icon->style, NULL });
  gtk_widget_set_css_classes (
    GTK_WIDGET (self),
    (const char *[]){ "admin-chip", icon->severity == ADMIN_SEVERITY_ERROR ? "admin-failed" : NULL, NULL });
  gtk_label_set_text (self->name, name);
  gtk_label_set_text (self->note, text);
  gtk_widget_set_visible (GTK_WIDGET (self->note),
                          duty != NULL || !is_online || icon->severity == ADMIN_SEVERITY_ERROR);
  gtk_widget_set_tooltip_text (GTK_WIDGET (self), spoken);
  admin_accessible_set_name (GTK_WIDGET (self), spoken);
}
