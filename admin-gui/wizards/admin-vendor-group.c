/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-covered-problems.h"
#include "admin-vendor-group.h"

/**
 * AdminVendorGroup:
 *
 * What an extension shows for a new resource of its type, with what it has against what is written there.
 *
 * The signal `changed` tells that it has something else against it, or nothing any more.
 */
struct _AdminVendorGroup
{
  AdwPreferencesGroup parent_instance;

  ClusterAdminPage *page; /* (owned) (nullable) */
  GtkWidget *place;       /* of what the extension made */
  GtkWidget *problem;
  GtkWidget *covered;     /* holds the problems of the properties that it covers */
};

G_DEFINE_FINAL_TYPE (AdminVendorGroup, admin_vendor_group, ADW_TYPE_PREFERENCES_GROUP)

static guint changed_signal;

static void
admin_vendor_group_dispose (GObject *object)
{
  AdminVendorGroup *self = ADMIN_VENDOR_GROUP (object);

  if (self->page != NULL)
    g_signal_handlers_disconnect_by_data (self->page, self);
  g_clear_object (&self->page);
  G_OBJECT_CLASS (admin_vendor_group_parent_class)->dispose (object);
}

static void
admin_vendor_group_class_init (AdminVendorGroupClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_vendor_group_dispose;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_VENDOR_GROUP, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_vendor_group_init (AdminVendorGroup *self)
{
  self->place = adw_bin_new ();
  self->problem = g_object_new (GTK_TYPE_LABEL, "accessible-role", GTK_ACCESSIBLE_ROLE_ALERT, "wrap", TRUE, "xalign", 0.0, "visible", FALSE, NULL);
  gtk_widget_add_css_class (self->problem, "error");
  gtk_widget_add_css_class (self->problem, "admin-link");
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), self->place);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), self->problem);
  self->covered = adw_bin_new ();
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), self->covered);
  gtk_widget_set_visible (GTK_WIDGET (self), FALSE);
}

/**
 * admin_vendor_group_new:
 *
 * Returns: (transfer floating): a group that is not to be seen
 */
GtkWidget *
admin_vendor_group_new (void)
{
  return g_object_new (ADMIN_TYPE_VENDOR_GROUP, NULL);
}

static void
problem_changed_cb (AdminVendorGroup *self)
{
  const char *problem = self->page != NULL ? cluster_admin_page_get_problem (self->page) : NULL;

  gtk_label_set_text (GTK_LABEL (self->problem), problem != NULL ? problem : "");
  gtk_widget_set_visible (self->problem, problem != NULL);
  g_signal_emit (self, changed_signal, 0);
}

/**
 * admin_vendor_group_set:
 * @self: a group
 * @page: (nullable): what the extension made; %NULL: the group is not to be seen
 */
void
admin_vendor_group_set (AdminVendorGroup *self,
                        ClusterAdminPage *page)
{
  g_autofree char *title = g_markup_escape_text (page != NULL ? cluster_admin_page_get_title (page) : "", -1);

  if (self->page != NULL)
    g_signal_handlers_disconnect_by_data (self->page, self);
  adw_bin_set_child (ADW_BIN (self->place), page != NULL ? cluster_admin_page_get_widget (page) : NULL);
  g_set_object (&self->page, page);
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (self), title);
  gtk_widget_set_visible (GTK_WIDGET (self), page != NULL);
  if (page != NULL)
    g_signal_connect_object (page, "notify::problem", G_CALLBACK (problem_changed_cb), self, G_CONNECT_SWAPPED);
  problem_changed_cb (self);
}

/* @form is what the page of the extension writes into. */
void
admin_vendor_group_set_form (AdminVendorGroup *self,
                             AdminForm        *form)
{
  adw_bin_set_child (ADW_BIN (self->covered), admin_covered_problems_new (form));
}

/**
 * admin_vendor_group_is_complete:
 * @self: a group
 *
 * Returns: whether the extension has nothing against what is written
 */
gboolean
admin_vendor_group_is_complete (AdminVendorGroup *self)
{
  return self->page == NULL || cluster_admin_page_get_problem (self->page) == NULL;
}

static gboolean
is_called (GtkWidget  *widget,
           const char *name)
{
  gboolean is_found = g_str_equal (gtk_widget_get_name (widget), name);

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && !is_found; child = gtk_widget_get_next_sibling (child))
    is_found = is_called (child, name);
  return is_found;
}

/**
 * admin_vendor_group_has_choices:
 * @self: a group
 * @property: name of a property
 *
 * Returns: whether the extension lets people choose a value for it: then a widget of it has the name of the property, as each cluster_admin_chooser_new()
 */
gboolean
admin_vendor_group_has_choices (AdminVendorGroup *self,
                                const char       *property)
{
  return is_called (self->place, property);
}
