/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-context.h"
#include "admin-extension-list.h"
#include "admin-extension-menu.h"
#include "admin-toast.h"
#include "cluster-admin-request-private.h"

/*
 * The part of a menu that belongs to extensions. It is made anew each time the menu opens: what there is depends on the types of what is selected, and
 * nobody else needs to know whether it is possible.
 */

static gboolean
has_type (ClusterResourceObject *resource,
          const char            *name)
{
  ClusterResourceType *type = cluster_resource_object_get_resource_type (resource);

  return type != NULL && g_str_equal (cluster_object_get_name (CLUSTER_OBJECT (type)), name);
}

static gboolean
has_resource (ClusterGroup *group,
              const char   *type)
{
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (group));
  GListModel *resources = client != NULL ? cluster_client_get_resources (client) : NULL;

  for (guint i = 0; resources != NULL && i < g_list_model_get_n_items (resources); i++)
    {
      g_autoptr(ClusterResourceObject) resource = g_list_model_get_item (resources, i);

      if (cluster_resource_object_get_group (resource) == group && has_type (resource, type))
        return TRUE;
    }
  return FALSE;
}

/* Returns: what @object is for the extension of a type; 0: nothing */
static guint
find_scope (ClusterObject *object,
            const char    *type)
{
  if (CLUSTER_IS_RESOURCE_OBJECT (object))
    return has_type (CLUSTER_RESOURCE_OBJECT (object), type) ? CLUSTER_ADMIN_SCOPE_RESOURCES : 0;
  if (CLUSTER_IS_RESOURCE_TYPE (object))
    return g_str_equal (cluster_object_get_name (object), type) ? CLUSTER_ADMIN_SCOPE_TYPE : 0;
  return CLUSTER_IS_GROUP (object) && has_resource (CLUSTER_GROUP (object), type) ? CLUSTER_ADMIN_SCOPE_GROUPS : 0;
}

/* What all of them are. */
static guint
find_common_scope (GListModel *objects,
                   const char *type)
{
  guint scope = G_MAXUINT;

  for (guint i = 0; i < g_list_model_get_n_items (objects) && scope != 0; i++)
    {
      g_autoptr(ClusterObject) object = g_list_model_get_item (objects, i);

      scope &= find_scope (object, type);
    }
  return scope != G_MAXUINT ? scope : 0;
}

static void
told_cb (AdminContext        *context,
         const char          *sentence,
         gboolean             is_problem,
         ClusterAdminRequest *request)
{
  admin_context_add_toast (context, is_problem ? admin_toast_new_problem (sentence) : admin_toast_new (sentence));
}

static void
activated_cb (GSimpleAction *item,
              GVariant      *parameter,
              gpointer       user_data)
{
  AdminContext *context = admin_context_for_widget (user_data);
  g_autoptr(ClusterAdminRequest) request = cluster_admin_request_new (admin_context_get_selection (context), admin_context_get_window (context));
  const char *type, *name;
  AdminExtension *extension;
  const ClusterAdminAction *action;

  g_variant_get (parameter, "(&s&s)", &type, &name);
  extension = admin_extension_list_find_type (type);
  action = admin_extension_get_actions (extension);
  while (!g_str_equal (action->name, name))
    action++;
  g_signal_connect_object (request, "told", G_CALLBACK (told_cb), context, G_CONNECT_SWAPPED);
  admin_extension_activate (extension, action, request);
}

/* The menu below in which the action stands, made when it is the first there. */
static GMenu *
find_place (GMenu                    *section,
            GHashTable               *submenus,
            const ClusterAdminAction *action)
{
  GMenu *submenu = action->submenu != NULL ? g_hash_table_lookup (submenus, action->submenu) : section;

  if (submenu != NULL)
    return submenu;
  submenu = g_menu_new ();
  g_menu_append_submenu (section, action->submenu, G_MENU_MODEL (submenu));
  g_hash_table_insert (submenus, (gpointer) action->submenu, submenu);
  return submenu;
}

static void
add_actions (GMenu          *section,
             AdminExtension *extension,
             GListModel     *objects,
             guint           scope)
{
  g_autoptr(GHashTable) submenus = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_object_unref);

  for (const ClusterAdminAction *action = admin_extension_get_actions (extension); action != NULL && action->name != NULL; action++)
    {
      g_autoptr(GMenuItem) item = NULL;

      if (!(action->scope & scope) || !admin_extension_is_possible (extension, action, objects))
        continue;
      item = g_menu_item_new (action->label, NULL);
      g_menu_item_set_action_and_target (item, "extension.activate", "(ss)", admin_extension_get_name (extension), action->name);
      g_menu_append_item (find_place (section, submenus, action), item);
    }
}

/**
 * admin_extension_menu_add:
 * @menu: a menu for what is selected
 * @widget: what it pops up at, in a main window
 *
 * Adds, before its last section, what extensions have for the same; empty until admin_extension_menu_update().
 */
void
admin_extension_menu_add (GMenu     *menu,
                          GtkWidget *widget)
{
  static const GActionEntry entries[] = { { "activate", activated_cb, "(ss)", NULL, NULL } };
  g_autoptr(GSimpleActionGroup) group = g_simple_action_group_new ();
  GMenu *section = g_menu_new ();

  g_action_map_add_action_entries (G_ACTION_MAP (group), entries, G_N_ELEMENTS (entries), widget);
  gtk_widget_insert_action_group (widget, "extension", G_ACTION_GROUP (group));
  g_menu_insert_section (menu, g_menu_model_get_n_items (G_MENU_MODEL (menu)) - 1, NULL, G_MENU_MODEL (section));
  g_object_set_data_full (G_OBJECT (widget), "extension-menu", section, g_object_unref);
}

/**
 * admin_extension_menu_update:
 * @widget: where admin_extension_menu_add() added something
 *
 * Call it before the menu opens.
 */
void
admin_extension_menu_update (GtkWidget *widget)
{
  GMenu *section = g_object_get_data (G_OBJECT (widget), "extension-menu");
  GListModel *extensions = admin_extension_list_get (), *objects = admin_context_get_selection (admin_context_for_widget (widget));

  g_menu_remove_all (section);
  for (guint i = 0; i < g_list_model_get_n_items (extensions); i++)
    {
      g_autoptr(AdminExtension) extension = g_list_model_get_item (extensions, i);
      guint scope = find_common_scope (objects, admin_extension_get_name (extension));

      if (scope != 0 && admin_extension_load (extension))
        add_actions (section, extension, objects, scope);
    }
}
