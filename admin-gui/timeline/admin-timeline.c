/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-moment.h"
#include "admin-timeline-chart.h"
#include "admin-timeline-drawing.h"
#include "admin-timeline.h"
#include "admin-wrap-layout.h"

/* The list below is what most people came for. */
#define HEIGHT_MAX 300
#define STEP 1.5

/**
 * AdminTimeline:
 *
 * What happened to the cluster, its nodes and its groups, as lanes, with the buttons for them.
 */
struct _AdminTimeline
{
  AdwBin parent_instance;

  GtkWidget *chart;
  GtkWidget *note;       /* says how far back it goes */
  GtkWidget *all;
  AdminReplay *replay;   /* (owned) */
};

G_DEFINE_FINAL_TYPE (AdminTimeline, admin_timeline, ADW_TYPE_BIN)

static char *
describe_reach (AdminTimeline *self)
{
  AdminStory *story = admin_replay_get_story (self->replay);
  const AdminMoment *first = story != NULL ? admin_story_get (story, 0) : NULL;
  const char *problem = story != NULL ? admin_story_get_problem (story) : NULL;
  g_autofree char *when = first != NULL ? admin_moment_format ((guint64) first->time_us) : NULL;

  if (problem != NULL)
    return g_strdup_printf (_("Could not load events: %s"), problem);
  if (when == NULL || !admin_story_is_complete (story))
    return g_strdup ("");
  /* Translators: a date and a time. */
  return g_strdup_printf (_("The event log starts at %s"), when);
}

static void
update (AdminTimeline *self)
{
  guint n_shown, n = admin_timeline_chart_get_n_tracks (ADMIN_TIMELINE_CHART (self->chart), &n_shown);
  g_autofree char *label = g_strdup_printf (ngettext ("Show All (%u)", "Show All (%u)", n), n), *note = describe_reach (self);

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
  g_clear_object (&ADMIN_TIMELINE (object)->replay);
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

  self->note = gtk_label_new (NULL);
  self->all = gtk_toggle_button_new ();
  gtk_label_set_ellipsize (GTK_LABEL (self->note), PANGO_ELLIPSIZE_END);
  gtk_label_set_xalign (GTK_LABEL (self->note), 0);
  gtk_widget_set_hexpand (self->note, TRUE);
  gtk_widget_add_css_class (self->note, "dim-label");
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
                gpointer        mark)
{
  AdminTimelineDrawing drawing = { .widget = GTK_WIDGET (area), .cairo = cairo, .width = width,
                                   .is_reversed = gtk_widget_get_direction (GTK_WIDGET (area)) == GTK_TEXT_DIR_RTL };

  admin_timeline_drawing_sample (&drawing, GPOINTER_TO_INT (mark), height);
}

static GtkWidget *
build_legend (void)
{
  GtkWidget *legend = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0);

  gtk_widget_set_layout_manager (legend, admin_wrap_layout_new (12));
  gtk_widget_add_css_class (legend, "admin-event-bar");
  gtk_widget_add_css_class (legend, "caption");
  for (int mark = ADMIN_MARK_FAILURE; mark >= ADMIN_MARK_NONE; mark--)
    {
      GtkWidget *entry = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 4);
      GtkWidget *sample = g_object_new (GTK_TYPE_DRAWING_AREA, "content-width", 16, "content-height", 16, NULL);

      gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (sample), draw_sample_cb, GINT_TO_POINTER (mark), NULL);
      gtk_box_append (GTK_BOX (entry), sample);
      gtk_box_append (GTK_BOX (entry), gtk_label_new (mark == ADMIN_MARK_NONE ? _("Problem") : admin_mark_get_word (mark)));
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
 * @connection: a cluster
 *
 * Returns: (transfer floating): its timeline
 */
GtkWidget *
admin_timeline_new (AdminConnection *connection)
{
  AdminTimeline *self = g_object_new (ADMIN_TYPE_TIMELINE, NULL);
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *scrolled = gtk_scrolled_window_new ();

  self->replay = g_object_ref (admin_replay_of (connection));
  self->chart = admin_timeline_chart_new (self->replay, gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (scrolled)));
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
