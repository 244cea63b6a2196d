/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-sequence-banner.h"
#include "admin-sequence.h"
#include "cluster-sequence-text.h"

/* Shown above every page while a drill or an update runs, whoever started it. */
struct _AdminSequenceBanner
{
  GtkBox parent_instance;
  GSignalGroup *client_signals;
  GtkWidget *label;
};

G_DEFINE_FINAL_TYPE (AdminSequenceBanner, admin_sequence_banner, GTK_TYPE_BOX)

static void
refresh (AdminSequenceBanner *self, ClusterClient *client)
{
  g_autoptr (AdminSequence) sequence = admin_sequence_read_active (client);
  g_autoptr (GString) text = g_string_new (NULL);

  gtk_widget_set_visible (GTK_WIDGET (self), sequence != NULL);
  if (sequence == NULL)
    return;
  g_string_printf (text, _ ("%s: %s"), cluster_sequence_describe_kind (sequence->kind),
                   cluster_sequence_describe_state (sequence->state));
  for (guint i = 0; i < sequence->steps->len; i++)
    {
      const AdminStep *step = sequence->steps->pdata[i];

      if (g_str_equal (step->state, "running"))
        g_string_append_printf (text, " · %s", step->title);
    }
  gtk_label_set_text (GTK_LABEL (self->label), text->str);
}

static void
object_changed_cb (AdminSequenceBanner *self, ClusterObject *object)
{
  if (CLUSTER_IS_CLUSTER (object))
    refresh (self, cluster_object_get_client (object));
}

static void
admin_sequence_banner_finalize (GObject *object)
{
  g_object_unref (ADMIN_SEQUENCE_BANNER (object)->client_signals);
  G_OBJECT_CLASS (admin_sequence_banner_parent_class)->finalize (object);
}

static void
admin_sequence_banner_class_init (AdminSequenceBannerClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_sequence_banner_finalize;
  g_type_class_unref (g_type_class_ref (CLUSTER_TYPE_CLIENT)); /* registers its signals */
}

static void
admin_sequence_banner_init (AdminSequenceBanner *self)
{
  g_object_set (self, "visible", FALSE, "spacing", 12, NULL);
  gtk_widget_add_css_class (GTK_WIDGET (self), "admin-notice");
  self->label = g_object_new (GTK_TYPE_LABEL, "accessible-role", GTK_ACCESSIBLE_ROLE_STATUS, "ellipsize",
                              PANGO_ELLIPSIZE_END, "xalign", 0.0, "hexpand", TRUE, NULL);
  gtk_box_append (GTK_BOX (self), self->label);
  gtk_box_append (GTK_BOX (self),
                  g_object_new (GTK_TYPE_BUTTON, "label", _ ("Show Progress"), "action-name", "win.sequences", NULL));
  self->client_signals = g_signal_group_new (CLUSTER_TYPE_CLIENT);
  g_signal_group_connect_swapped (self->client_signals, "object-changed", G_CALLBACK (object_changed_cb), self);
}

/* @client: (nullable): the cluster to follow. Set it again when its connection is restored. */
void
admin_sequence_banner_set_client (AdminSequenceBanner *self, ClusterClient *client)
{
  g_signal_group_set_target (self->client_signals, client);
  refresh (self, client);
}
