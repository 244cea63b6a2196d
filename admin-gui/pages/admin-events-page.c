/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-event-view.h"
#include "admin-events-page.h"
#include "admin-timeline.h"

/**
 * AdminEventsPage:
 *
 * All that happened in a cluster: as a timeline, and as a list.
 */
struct _AdminEventsPage
{
  AdminPage parent_instance;

  GtkWidget *view;
  GtkWidget *timeline; /* holds it */
  GtkWidget *holder;   /* of the view */
};

G_DEFINE_FINAL_TYPE (AdminEventsPage, admin_events_page, ADMIN_TYPE_PAGE)

static void
client_changed_cb (AdminEventsPage *self)
{
  if (admin_page_get_client (ADMIN_PAGE (self)) == NULL)
    return;
  adw_bin_set_child (ADW_BIN (self->timeline), admin_timeline_new (admin_page_get_client (ADMIN_PAGE (self))));
  self->view = admin_event_view_new (ADMIN_PAGE (self));
  adw_bin_set_child (ADW_BIN (self->holder), self->view);
  admin_page_set_rows (ADMIN_PAGE (self), admin_event_view_get_rows (ADMIN_EVENT_VIEW (self->view)));
}

static void
admin_events_page_constructed (GObject *object)
{
  AdminEventsPage *self = ADMIN_EVENTS_PAGE (object);
  AdminConnection *connection = admin_page_get_connection (ADMIN_PAGE (self));
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  G_OBJECT_CLASS (admin_events_page_parent_class)->constructed (object);
  self->holder = adw_bin_new ();
  self->timeline = adw_bin_new ();
  gtk_box_append (GTK_BOX (box), self->timeline);
  gtk_box_append (GTK_BOX (box), self->holder);
  adw_bin_set_child (ADW_BIN (self), box);
  g_signal_connect_object (connection, "notify::client", G_CALLBACK (client_changed_cb), self, G_CONNECT_SWAPPED);
  client_changed_cb (self);
}

static void
find (AdminPage *page)
{
  admin_event_view_find (ADMIN_EVENT_VIEW (ADMIN_EVENTS_PAGE (page)->view));
}

static void
admin_events_page_class_init (AdminEventsPageClass *klass)
{
  G_OBJECT_CLASS (klass)->constructed = admin_events_page_constructed;
  ADMIN_PAGE_CLASS (klass)->find = find;
}

static void
admin_events_page_init (AdminEventsPage *self)
{
}
