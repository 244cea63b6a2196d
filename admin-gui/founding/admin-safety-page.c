/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-safety-page.h"

/**
 * AdminSafetyPage:
 *
 * What may fail with so many nodes, whether a witness votes, and what keeps a node that failed away from what it owned.
 */
struct _AdminSafetyPage
{
  AdminWizardPage parent_instance;

  AdminFounding *founding;   /* (owned) */
  AdwPreferencesGroup *votes;
  AdwPreferencesGroup *choice;   /* of the witness */
  GtkWidget *witness;
};

G_DEFINE_FINAL_TYPE (AdminSafetyPage, admin_safety_page, ADMIN_TYPE_WIZARD_PAGE)

static void
changed_cb (AdminSafetyPage *self)
{
  const char *path = gtk_editable_get_text (GTK_EDITABLE (self->witness));
  gboolean is_path = *path == '\0' || *path == '/';

  admin_founding_set_witness (self->founding, is_path ? path : "");
  if (is_path)
    gtk_widget_remove_css_class (self->witness, "error");
  else
    gtk_widget_add_css_class (self->witness, "error");
  admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), is_path);
}

static void
admin_safety_page_entered (AdminWizardPage *page)
{
  AdminSafetyPage *self = ADMIN_SAFETY_PAGE (page);
  guint n = admin_founding_count_nodes (self->founding);
  g_autofree char *votes = admin_founding_describe_votes (self->founding);

  adw_preferences_group_set_description (self->votes, votes);
  /* An odd number needs none. */
  gtk_widget_set_visible (GTK_WIDGET (self->choice), n % 2 == 0 || *admin_founding_get_witness (self->founding) != '\0');
  gtk_editable_set_text (GTK_EDITABLE (self->witness), admin_founding_get_witness (self->founding));
}

static void
admin_safety_page_dispose (GObject *object)
{
  g_clear_object (&ADMIN_SAFETY_PAGE (object)->founding);
  G_OBJECT_CLASS (admin_safety_page_parent_class)->dispose (object);
}

static void
admin_safety_page_class_init (AdminSafetyPageClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_safety_page_dispose;
  ADMIN_WIZARD_PAGE_CLASS (klass)->entered = admin_safety_page_entered;
}

static void
admin_safety_page_init (AdminSafetyPage *self)
{
  AdwPreferencesGroup *fencing = ADW_PREFERENCES_GROUP (adw_preferences_group_new ());

  self->votes = ADW_PREFERENCES_GROUP (adw_preferences_group_new ());
  self->choice = ADW_PREFERENCES_GROUP (adw_preferences_group_new ());
  self->witness = adw_entry_row_new ();
  adw_preferences_group_set_title (self->votes, _("Quorum"));
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self->witness), _("Witness: shared disk or file (optional)"));
  adw_preferences_group_set_description (self->choice, _("Without a shared disk, use a witness server on another machine: choose Set Witness once the nodes are running."));
  adw_preferences_group_add (self->choice, self->witness);
  adw_preferences_group_set_title (fencing, _("Fencing"));
  adw_preferences_group_set_description (fencing, _("With three nodes, virtual IP addresses, load balancers and "
                                                    "replicated PostgreSQL fail over without fencing. Virtual "
                                                    "machines, shared disks and Redis need a watchdog on each node or "
                                                    "a fence device, which you can set up once the nodes are running. "
                                                    "The overview then says which applications need it."));
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), self->votes);
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), self->choice);
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), fencing);
  g_signal_connect_object (self->witness, "changed", G_CALLBACK (changed_cb), self, G_CONNECT_SWAPPED);
}

/**
 * admin_safety_page_new:
 * @founding: what is filled
 *
 * Returns: (transfer floating): the page
 */
AdminWizardPage *
admin_safety_page_new (AdminFounding *founding)
{
  AdminSafetyPage *self = g_object_new (ADMIN_TYPE_SAFETY_PAGE, "title", _("Protection"), NULL);

  self->founding = g_object_ref (founding);
  return ADMIN_WIZARD_PAGE (self);
}
