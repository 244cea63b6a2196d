/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-timeline-chart.h"
#include "admin-timeline-drawing.h"
#include "admin-timeline.h"
#include "admin-wrap-layout.h"

/* The list below is what most people came for. */
#define HEIGHT_MAX 300
#define PERIODS_MAX 10000
#define STEP 1.5

/**
 * AdminTimeline:
 *
 * The record of outages as lanes, with its legend and zoom buttons.
 */
struct _AdminTimeline
{
  AdwBin parent_instance;

  GtkWidget *chart;
  GtkWidget *note;       /* describes the selected outage */
  GtkWidget *all;
  AdminOutages *outages; /* (owned) */
};

G_DEFINE_FINAL_TYPE (AdminTimeline, admin_timeline, ADW_TYPE_BIN)

static char *
describe (AdminTimeline *self)
{
  ClusterOutage *selected = admin_timeline_chart_get_selected (ADMIN_TIMELINE_CHART (self->chart));
  const char *problem = admin_outages_get_problem (self->outages);
  g_autofree char *title = NULL, *details = NULL;

  if (selected == NULL)
    return g_strdup (problem != NULL ? problem : _("Outages, and availability over the last 30 days"));
  title = admin_outage_dup_title (selected);
  details = admin_outage_dup_details (selected);
  return g_strjoin (" · ", title, details, NULL);
}

static void
update (AdminTimeline *self)
{
  guint n_shown, n = admin_timeline_chart_get_n_tracks (ADMIN_TIMELINE_CHART (self->chart), &n_shown);
  g_autofree char *label = g_strdup_printf (ngettext ("Show All (%u)", "Show All (%u)", n), n), *note = describe (self);

  gtk_button_set_label (GTK_BUTTON (self->all), label);
  gtk_widget_set_visible (self->all, n_shown < n || gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (self->all)));
  gtk_label_set_text (GTK_LABEL (self->note), note);
}

static void
toggled_cb (AdminTimeline *self)
{
  admin_timeline_chart_show_all (ADMIN_TIMELINE_CHART (self->chart), gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (self->all)));
}

static void
zoom_cb (GtkWidget  *widget,
         const char *name,
         GVariant   *parameter)
{
  admin_timeline_chart_zoom (ADMIN_TIMELINE_CHART (ADMIN_TIMELINE (widget)->chart), g_str_equal (name, "timeline.closer") ? STEP : 1 / STEP);
}

static void
admin_timeline_dispose (GObject *object)
{
  g_clear_object (&ADMIN_TIMELINE (object)->outages);
  G_OBJECT_CLASS (admin_timeline_parent_class)->dispose (object);
}

static void
admin_timeline_class_init (AdminTimelineClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_timeline_dispose;
  gtk_widget_class_install_action (widget_class, "timeline.closer", NULL, zoom_cb);
  gtk_widget_class_install_action (widget_class, "timeline.farther", NULL, zoom_cb);
}

static void
admin_timeline_init (AdminTimeline *self)
{
}

static GtkWidget *
build_bar (AdminTimeline *self)
{
  GtkWidget *bar = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);

  self->note = g_object_new (GTK_TYPE_LABEL, "accessible-role", GTK_ACCESSIBLE_ROLE_STATUS, NULL);
  self->all = gtk_toggle_button_new ();
  gtk_label_set_ellipsize (GTK_LABEL (self->note), PANGO_ELLIPSIZE_END);
  gtk_label_set_xalign (GTK_LABEL (self->note), 0);
  gtk_widget_set_hexpand (self->note, TRUE);
  gtk_widget_add_css_class (self->all, "flat");
  g_signal_connect_swapped (self->all, "toggled", G_CALLBACK (toggled_cb), self);
  gtk_box_append (GTK_BOX (bar), self->note);
  gtk_box_append (GTK_BOX (bar), self->all);
  gtk_box_append (GTK_BOX (bar), admin_icon_button_new ("admin-zoom-out-symbolic", _("Zoom Out"), "timeline.farther"));
  gtk_box_append (GTK_BOX (bar), admin_icon_button_new ("admin-zoom-in-symbolic", _("Zoom In"), "timeline.closer"));
  gtk_widget_add_css_class (bar, "admin-event-bar");
  return bar;
}

static void
draw_sample_cb (GtkDrawingArea *area,
                cairo_t        *cairo,
                int             width,
                int             height,
                gpointer        kind)
{
  AdminTimelineDrawing drawing = { .widget = GTK_WIDGET (area), .cairo = cairo, .width = width,
                                   .is_reversed = gtk_widget_get_direction (GTK_WIDGET (area)) == GTK_TEXT_DIR_RTL };

  admin_timeline_drawing_sample (&drawing, kind, height);
}

static GtkWidget *
build_legend (void)
{
  static const char *const kinds[][2] = {
    { "online", N_("Online") }, { "unplanned", N_("Unplanned") }, { "planned", N_("Planned") }, { "unknown", N_("Unknown") },
  };
  GtkWidget *legend = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0);

  gtk_widget_set_layout_manager (legend, admin_wrap_layout_new (12));
  gtk_widget_add_css_class (legend, "admin-event-bar");
  gtk_widget_add_css_class (legend, "caption");
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      GtkWidget *entry = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 4);
      GtkWidget *sample = g_object_new (GTK_TYPE_DRAWING_AREA, "content-width", 16, "content-height", 16, NULL);

      gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (sample), draw_sample_cb, (gpointer) kinds[i][0], NULL);
      gtk_box_append (GTK_BOX (entry), sample);
      gtk_box_append (GTK_BOX (entry), gtk_label_new (_(kinds[i][1])));
      gtk_box_append (GTK_BOX (legend), entry);
    }
  return legend;
}

/* Wherever the focus is while it can be seen. */
static void
add_keys (AdminTimeline *self)
{
  static const struct { const char *trigger; const char *action; } keys[] = {
    { "<Control>plus|<Control>equal|<Control>KP_Add", "timeline.closer" },
    { "<Control>minus|<Control>KP_Subtract", "timeline.farther" },
  };
  GtkEventController *controller = gtk_shortcut_controller_new ();

  gtk_shortcut_controller_set_scope (GTK_SHORTCUT_CONTROLLER (controller), GTK_SHORTCUT_SCOPE_GLOBAL);
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    gtk_shortcut_controller_add_shortcut (GTK_SHORTCUT_CONTROLLER (controller),
                                          gtk_shortcut_new (gtk_shortcut_trigger_parse_string (keys[i].trigger), gtk_named_action_new (keys[i].action)));
  gtk_widget_add_controller (GTK_WIDGET (self), controller);
}

/**
 * admin_timeline_new:
 * @client: a cluster
 *
 * Returns: (transfer floating): its timeline
 */
GtkWidget *
admin_timeline_new (ClusterClient *client)
{
  AdminTimeline *self = g_object_new (ADMIN_TYPE_TIMELINE, NULL);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *scrolled = gtk_scrolled_window_new ();

  self->outages = admin_outages_new (client, PERIODS_MAX, TRUE);
  self->chart = admin_timeline_chart_new (self->outages, gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (scrolled)));
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_propagate_natural_height (GTK_SCROLLED_WINDOW (scrolled), TRUE);
  gtk_scrolled_window_set_max_content_height (GTK_SCROLLED_WINDOW (scrolled), HEIGHT_MAX);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), self->chart);
  admin_accessible_set_name (scrolled, _("Timeline"));
  gtk_box_append (GTK_BOX (box), build_bar (self));
  gtk_box_append (GTK_BOX (box), scrolled);
  gtk_box_append (GTK_BOX (box), build_legend ());
  adw_bin_set_child (ADW_BIN (self), box);
  add_keys (self);
  g_signal_connect_object (self->chart, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
