/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-choice-button.h"
#include "admin-finding-group.h"
#include "admin-form-page.h"
#include "admin-inquiry.h"
#include "admin-property-row.h"
#include "admin-property-section.h"
#include "admin-vendor-group.h"

/**
 * AdminFormPage:
 *
 * A part of the properties of an object that is still to be made. Those of its resource type are looked at by the nodes before people go on, and what the
 * nodes have for them can be chosen.
 */
struct _AdminFormPage
{
  AdminWizardPage parent_instance;

  AdminFormPart part;
  AdminEditor *editor;         /* (owned) (nullable) */
  char *type;                  /* (owned) (nullable): name of the resource type */
  GPtrArray *sections;         /* (owned) (element-type GtkWidget) */
  GPtrArray *found;            /* (owned) (nullable) (element-type AdminObjection): what the nodes have against what is written */
  GtkWidget *findings;
  GtkWidget *vendor;           /* what an extension shows for the type */
  GCancellable *cancellable;   /* (owned): of the choices that the nodes are asked for */
};

G_DEFINE_FINAL_TYPE (AdminFormPage, admin_form_page, ADMIN_TYPE_WIZARD_PAGE)

static ClusterClient *
get_client (AdminFormPage *self)
{
  return admin_connection_get_live_client (admin_editor_get_connection (self->editor));
}

static ClusterResourceType *
find_type (AdminFormPage *self)
{
  return self->type != NULL && get_client (self) != NULL ? cluster_client_find_resource_type (get_client (self), self->type) : NULL;
}

/* The nodes that are there, and may run it. */
static GPtrArray *
list_nodes (AdminFormPage *self)
{
  AdminProperty *owners = admin_form_find (admin_editor_get_form (self->editor), "PossibleOwners");
  g_auto(GStrv) names = g_strsplit (owners != NULL ? admin_property_get_text (owners) : "", "\n", -1);
  GListModel *all = cluster_client_get_nodes (get_client (self));
  GPtrArray *nodes = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < g_list_model_get_n_items (all); i++)
    {
      g_autoptr(ClusterNode) node = g_list_model_get_item (all, i);
      gboolean is_possible = names[0] == NULL || g_strv_contains ((const char *const *) names, cluster_object_get_name (CLUSTER_OBJECT (node)));

      if (is_possible && (g_strcmp0 (cluster_node_get_state (node), "up") == 0 || g_strcmp0 (cluster_node_get_state (node), "paused") == 0))
        g_ptr_array_add (nodes, g_steal_pointer (&node));
    }
  return nodes;
}

/* ---- what can be chosen ---- */

static GtkWidget *
find_row (GtkWidget     *widget,
          AdminProperty *property)
{
  GtkWidget *found = NULL;

  if (ADMIN_IS_PROPERTY_ROW (widget) && admin_property_row_get_property (ADMIN_PROPERTY_ROW (widget)) == property)
    return widget;
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL; child = gtk_widget_get_next_sibling (child))
    found = find_row (child, property);
  return found;
}

typedef struct
{
  AdminFormPage *page;     /* (owned) */
  AdminProperty *property; /* (owned) */
  char *node;              /* (owned) */
} Question;

/* Most properties have nothing to choose from, and most modules know no such verb. */
static void
chosen_cb (GObject      *source,
           GAsyncResult *result,
           gpointer      user_data)
{
  Question *question = user_data;
  g_autoptr(GVariant) choices = admin_inquiry_choices_finish (result, NULL);
  GtkWidget *row = choices != NULL && g_variant_n_children (choices) > 0 ? find_row (GTK_WIDGET (question->page), question->property) : NULL;

  if (row != NULL && !admin_vendor_group_has_choices (ADMIN_VENDOR_GROUP (question->page->vendor), admin_property_get_field (question->property)->name))
    admin_property_row_add_tool (ADMIN_PROPERTY_ROW (row), admin_choice_button_new (question->property, choices, question->node));
  g_object_unref (question->page);
  g_object_unref (question->property);
  g_free (question->node);
  g_free (question);
}

static void
ask_for_choices (AdminFormPage *self)
{
  GPtrArray *properties = admin_form_get_properties (admin_editor_get_form (self->editor));
  ClusterResourceType *type = find_type (self);
  g_autoptr(GPtrArray) nodes = type != NULL ? list_nodes (self) : NULL;

  for (guint i = 0; i < properties->len && nodes != NULL && nodes->len > 0; i++)
    {
      const AdminField *field = admin_property_get_field (properties->pdata[i]);
      Question *question;

      if (field->road != ADMIN_ROAD_PRIVATE || field->form != ADMIN_FIELD_TEXT)
        continue;
      question = g_new (Question, 1);
      question->page = g_object_ref (self);
      question->property = g_object_ref (properties->pdata[i]);
      question->node = g_strdup (cluster_object_get_name (nodes->pdata[0]));
      admin_inquiry_choices_async (type, admin_form_get_private (admin_editor_get_form (self->editor)), field->name, nodes->pdata[0], self->cancellable,
                                   chosen_cb, question);
    }
}

/* ---- what the nodes say ---- */

static void
set_found (AdminFormPage *self,
           GPtrArray     *found)
{
  g_autoptr(GPtrArray) none = g_ptr_array_new ();

  g_clear_pointer (&self->found, g_ptr_array_unref);
  self->found = found != NULL ? g_ptr_array_ref (found) : NULL;
  admin_finding_group_show (ADMIN_FINDING_GROUP (self->findings), found != NULL ? found : none, admin_editor_get_form (self->editor));
}

static void
checked_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  AdminFormPage *self = g_task_get_source_object (task);
  GError *error = NULL;
  g_autoptr(GPtrArray) findings = admin_inquiry_check_finish (result, &error);
  const AdminObjection *first = findings != NULL && findings->len > 0 ? findings->pdata[0] : NULL;

  if (findings == NULL)
    {
      g_task_return_error (task, error);
      return;
    }
  set_found (self, findings);
  if (first == NULL)
    g_task_return_boolean (task, TRUE);
  else
    /* Translators: the first %s is a node, the second a sentence about what is wrong there */
    g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("On %s: %s"), first->node, first->message);
}

static gboolean
admin_form_page_needs_check (AdminWizardPage *page)
{
  return ADMIN_FORM_PAGE (page)->part == ADMIN_FORM_BEHAVIOUR && find_type (ADMIN_FORM_PAGE (page)) != NULL;
}

static void
admin_form_page_check_async (AdminWizardPage     *page,
                             GCancellable        *cancellable,
                             GAsyncReadyCallback  callback,
                             gpointer             user_data)
{
  AdminFormPage *self = ADMIN_FORM_PAGE (page);
  GTask *task = g_task_new (self, cancellable, callback, user_data);
  g_autoptr(GPtrArray) nodes = list_nodes (self);

  admin_inquiry_check_async (find_type (self), admin_form_get_private (admin_editor_get_form (self->editor)), nodes, cancellable, checked_cb, task);
}

static gboolean
admin_form_page_check_finish (AdminWizardPage  *page,
                              GAsyncResult     *result,
                              GError          **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}

/* ---- the page ---- */

static void
stop_asking (AdminFormPage *self)
{
  if (self->cancellable != NULL)
    g_cancellable_cancel (self->cancellable);
  g_clear_object (&self->cancellable);
}

static void
admin_form_page_dispose (GObject *object)
{
  AdminFormPage *self = ADMIN_FORM_PAGE (object);

  stop_asking (self);
  g_clear_object (&self->editor);
  G_OBJECT_CLASS (admin_form_page_parent_class)->dispose (object);
}

static void
admin_form_page_finalize (GObject *object)
{
  g_ptr_array_unref (ADMIN_FORM_PAGE (object)->sections);
  g_clear_pointer (&ADMIN_FORM_PAGE (object)->found, g_ptr_array_unref);
  g_free (ADMIN_FORM_PAGE (object)->type);
  G_OBJECT_CLASS (admin_form_page_parent_class)->finalize (object);
}

static void
admin_form_page_class_init (AdminFormPageClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_form_page_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_form_page_finalize;
  ADMIN_WIZARD_PAGE_CLASS (klass)->needs_check = admin_form_page_needs_check;
  ADMIN_WIZARD_PAGE_CLASS (klass)->check_async = admin_form_page_check_async;
  ADMIN_WIZARD_PAGE_CLASS (klass)->check_finish = admin_form_page_check_finish;
}

static void
admin_form_page_init (AdminFormPage *self)
{
  self->sections = g_ptr_array_new ();
  self->findings = admin_finding_group_new ();
  self->vendor = admin_vendor_group_new ();
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), ADW_PREFERENCES_GROUP (self->findings));
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), ADW_PREFERENCES_GROUP (self->vendor));
}

/**
 * admin_form_page_new:
 * @title: (translatable): title of the step
 * @part: what stands on it
 *
 * Returns: (transfer floating): a page that is empty until it has an editor
 */
AdminFormPage *
admin_form_page_new (const char    *title,
                     AdminFormPart  part)
{
  AdminFormPage *self = g_object_new (ADMIN_TYPE_FORM_PAGE, "title", title, NULL);

  self->part = part;
  return self;
}

/* A section with the name, nodes, dependencies or joint properties in it tells what the object is. */
static AdminFormPart
get_part (GPtrArray  *properties,
          const char *section)
{
  for (guint i = 0; i < properties->len; i++)
    {
      const AdminField *field = admin_property_get_field (properties->pdata[i]);

      if (g_str_equal (field->section, section)
          && ((field->road != ADMIN_ROAD_COMMON && field->road != ADMIN_ROAD_PRIVATE) || (field->flags & ADMIN_FIELD_JOINT)))
        return ADMIN_FORM_IDENTITY;
    }
  return ADMIN_FORM_BEHAVIOUR;
}

static void
form_changed_cb (AdminFormPage *self)
{
  GPtrArray *properties = admin_form_get_properties (admin_editor_get_form (self->editor));
  gboolean is_complete = admin_vendor_group_is_complete (ADMIN_VENDOR_GROUP (self->vendor));

  for (guint i = 0; i < properties->len; i++)
    {
      const AdminField *field = admin_property_get_field (properties->pdata[i]);
      gboolean is_gap = (field->flags & ADMIN_FIELD_REQUIRED) && *admin_property_get_text (properties->pdata[i]) == '\0';

      if ((is_gap || admin_property_get_problem (properties->pdata[i]) != NULL) && get_part (properties, field->section) == self->part)
        is_complete = FALSE;
    }
  if (self->found != NULL)
    set_found (self, NULL);
  admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), is_complete);
}

/**
 * admin_form_page_set_editor:
 * @self: a page
 * @editor: the editor of an object that is still to be made
 * @type: (nullable): name of its resource type
 *
 * Shows the properties of another object.
 */
void
admin_form_page_set_editor (AdminFormPage *self,
                            AdminEditor   *editor,
                            const char    *type)
{
  GPtrArray *properties = admin_form_get_properties (admin_editor_get_form (editor));
  g_autoptr(GPtrArray) titles = admin_property_section_list (admin_editor_get_form (editor));

  stop_asking (self);
  g_signal_handlers_disconnect_by_func (self->vendor, form_changed_cb, self);
  self->cancellable = g_cancellable_new ();
  for (guint i = 0; i < self->sections->len; i++)
    adw_preferences_page_remove (ADW_PREFERENCES_PAGE (self), self->sections->pdata[i]);
  g_ptr_array_set_size (self->sections, 0);
  if (self->editor != NULL)
    g_signal_handlers_disconnect_by_data (admin_editor_get_form (self->editor), self);
  g_set_object (&self->editor, editor);
  g_free (self->type);
  self->type = g_strdup (type);
  set_found (self, NULL);
  for (guint i = 0; i < titles->len; i++)
    if (get_part (properties, titles->pdata[i]) == self->part)
      {
        GtkWidget *section = admin_property_section_new (editor, titles->pdata[i]);

        adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), ADW_PREFERENCES_GROUP (section));
        g_ptr_array_add (self->sections, section);
      }
  if (self->part == ADMIN_FORM_BEHAVIOUR)
    ask_for_choices (self);
  g_signal_connect_object (admin_editor_get_form (editor), "changed", G_CALLBACK (form_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->vendor, "changed", G_CALLBACK (form_changed_cb), self, G_CONNECT_SWAPPED);
  form_changed_cb (self);
}

/**
 * admin_form_page_set_vendor:
 * @self: a page with an editor
 * @page: (nullable): what an extension shows for its type
 *
 * Puts it above the rows of the properties that it does not cover, as in the window with the properties.
 */
void
admin_form_page_set_vendor (AdminFormPage    *self,
                            ClusterAdminPage *page)
{
  admin_vendor_group_set_form (ADMIN_VENDOR_GROUP (self->vendor), admin_editor_get_form (self->editor));
  admin_vendor_group_set (ADMIN_VENDOR_GROUP (self->vendor), page);
}

/**
 * admin_form_page_get_found:
 * @self: a page
 *
 * Returns: (transfer none) (nullable) (element-type AdminObjection): what the nodes have against what is written; %NULL: they were not asked
 */
GPtrArray *
admin_form_page_get_found (AdminFormPage *self)
{
  return self->found;
}
