/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-extension-private.h"

/* What an extension is asked; each question is written down before, so that a crash is known at the next start. */

/* As long as its widget is there, a crash may be the extension's. */
static GtkWidget *
watch_widget (AdminExtension *self,
              GtkWidget      *widget)
{
  if (widget != NULL)
    {
      admin_extension_record_hold (self->record);
      g_signal_connect_swapped (widget, "destroy", G_CALLBACK (admin_extension_record_release), self->record);
    }
  return widget;
}

/**
 * admin_extension_create_properties:
 * @self: a loaded extension
 * @form: what it may write into
 * @error: what it says
 *
 * Returns: (transfer floating) (nullable): what it shows in the window with the properties; %NULL without @error: nothing
 */
GtkWidget *
admin_extension_create_properties (AdminExtension    *self,
                                   ClusterAdminForm  *form,
                                   GError           **error)
{
  gboolean is_resource = cluster_admin_form_get_resource_type (form) != NULL;
  GtkWidget *(*create) (ClusterAdminForm *, GError **) = is_resource ? self->table->create_properties : self->table->create_object_properties;
  AdminExtensionRecord *before;
  GtkWidget *widget;

  if (create == NULL)
    return NULL;
  before = admin_extension_record_enter (self->record, is_resource ? "create_properties" : "create_object_properties");
  widget = watch_widget (self, create (form, error));
  admin_extension_record_leave (self->record, before);
  return widget;
}

/* Returns: whether the extension has a page for @object, which is not a resource. It is loaded to find that out. */
gboolean
admin_extension_extends (AdminExtension *self,
                         ClusterObject  *object)
{
  guint kind = CLUSTER_IS_GROUP (object) ? CLUSTER_ADMIN_OBJECT_GROUP
               : CLUSTER_IS_NODE (object) ? CLUSTER_ADMIN_OBJECT_NODE
               : CLUSTER_IS_NETWORK (object) ? CLUSTER_ADMIN_OBJECT_NETWORK : 0;

  return kind != 0 && admin_extension_load (self) && (self->table->object_kinds & kind) != 0;
}

/* What it shows of a resource does for a new one. */
static GListModel *
create_page (AdminExtension    *self,
             ClusterAdminForm  *form,
             GError           **error)
{
  GtkWidget *widget = admin_extension_create_properties (self, form, error);
  g_autoptr(ClusterAdminPage) page = widget != NULL ? cluster_admin_page_new (self->table->title, widget) : NULL;
  GListStore *pages = page != NULL ? g_list_store_new (CLUSTER_TYPE_ADMIN_PAGE) : NULL;

  if (page != NULL)
    g_list_store_append (pages, page);
  return G_LIST_MODEL (pages);
}

/**
 * admin_extension_create_pages:
 * @self: a loaded extension
 * @form: what it may write into
 * @error: what it says
 *
 * Returns: (transfer full) (nullable) (element-type ClusterAdminPage): what it adds to the wizard for new resources; %NULL without @error: nothing
 */
GListModel *
admin_extension_create_pages (AdminExtension    *self,
                              ClusterAdminForm  *form,
                              GError           **error)
{
  AdminExtensionRecord *before;
  GListModel *pages;

  if (self->table->create_pages == NULL)
    return create_page (self, form, error);
  before = admin_extension_record_enter (self->record, "create_pages");
  pages = self->table->create_pages (form, error);
  for (guint i = 0; pages != NULL && i < g_list_model_get_n_items (pages); i++)
    {
      g_autoptr(ClusterAdminPage) page = g_list_model_get_item (pages, i);

      watch_widget (self, cluster_admin_page_get_widget (page));
    }
  admin_extension_record_leave (self->record, before);
  return pages;
}

/**
 * admin_extension_validate:
 * @self: a loaded extension
 * @form: the form
 * @name: a property
 * @value: (nullable): what somebody wrote
 *
 * Returns: (transfer full) (nullable): what is wrong with it
 */
char *
admin_extension_validate (AdminExtension   *self,
                          ClusterAdminForm *form,
                          const char       *name,
                          GVariant         *value)
{
  AdminExtensionRecord *before;
  char *problem;

  if (self->table->validate == NULL)
    return NULL;
  before = admin_extension_record_enter (self->record, "validate");
  problem = self->table->validate (form, name, value);
  admin_extension_record_leave (self->record, before);
  return problem;
}

/**
 * admin_extension_create_status:
 * @self: a loaded extension
 * @resource: a resource of its type
 * @error: what it says
 *
 * Returns: (transfer floating) (nullable): what it shows on the page of the resource; %NULL without @error: nothing
 */
GtkWidget *
admin_extension_create_status (AdminExtension         *self,
                               ClusterResourceObject  *resource,
                               GError                **error)
{
  AdminExtensionRecord *before;
  GtkWidget *widget;

  if (self->table->create_status == NULL)
    return NULL;
  before = admin_extension_record_enter (self->record, "create_status");
  widget = watch_widget (self, self->table->create_status (resource, error));
  admin_extension_record_leave (self->record, before);
  return widget;
}

/**
 * admin_extension_get_actions:
 * @self: a loaded extension
 *
 * Returns: (transfer none) (nullable) (array): what it adds to the menus; the last one has no name
 */
const ClusterAdminAction *
admin_extension_get_actions (AdminExtension *self)
{
  return self->table->actions;
}

/**
 * admin_extension_is_possible:
 * @self: a loaded extension
 * @action: one of its actions
 * @objects: (element-type ClusterObject): what is selected, of a kind that the action is for
 *
 * Returns: whether it can be done to them now
 */
gboolean
admin_extension_is_possible (AdminExtension           *self,
                             const ClusterAdminAction *action,
                             GListModel               *objects)
{
  AdminExtensionRecord *before;
  gboolean is_possible;

  if (action->is_possible == NULL)
    return TRUE;
  before = admin_extension_record_enter (self->record, action->name);
  is_possible = action->is_possible (objects);
  admin_extension_record_leave (self->record, before);
  return is_possible;
}

static void
forgotten_cb (gpointer  record,
              GObject  *request)
{
  admin_extension_record_release (record);
}

/**
 * admin_extension_activate:
 * @self: a loaded extension
 * @action: one of its actions
 * @request: what it is to be done to; as long as somebody keeps it, a crash may be the extension's
 *
 * Has it done.
 */
void
admin_extension_activate (AdminExtension           *self,
                          const ClusterAdminAction *action,
                          ClusterAdminRequest      *request)
{
  AdminExtensionRecord *before = admin_extension_record_enter (self->record, action->name);

  admin_extension_record_hold (self->record);
  g_object_weak_ref (G_OBJECT (request), forgotten_cb, self->record);
  action->activate (request);
  admin_extension_record_leave (self->record, before);
}
