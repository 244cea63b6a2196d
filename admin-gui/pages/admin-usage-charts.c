/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-related.h"
#include "admin-usage-charts.h"
#include "admin-usage.h"
#include "admin-value.h"

/* Samples that are further apart are not joined, because nothing is known about the time between them. */
#define GAP_US (50 * G_TIME_SPAN_SECOND)

/* The usage and the addresses of a node or a guest. It appears with the first answer. */
struct _AdminUsageCharts
{
  GtkBox parent_instance;
  ClusterObject *object;   /* (owned): of the page */
  ClusterObject *measured; /* (owned) (nullable): the same, or a resource of that group */
  AdminUsage *usage;       /* (owned) (nullable) */
  GtkWidget *cpu_label, *cpu_chart, *memory_label, *memory_chart;
  GtkWidget *uptime_title, *uptime_label, *addresses_title, *addresses_label;
};

G_DEFINE_FINAL_TYPE (AdminUsageCharts, admin_usage_charts, GTK_TYPE_BOX)

static void
set_color (cairo_t *cr, GdkRGBA color, float alpha)
{
  color.alpha *= alpha;
  gdk_cairo_set_source_rgba (cr, &color);
}

/* The time axis has all its labels if it is as wide as this many labels of the other axis. */
#define ROOM_LABELS 5

static PangoLayout *
new_axis_label (GtkWidget *area, const char *text, int *width, int *height)
{
  PangoLayout *layout = gtk_widget_create_pango_layout (area, text);

  pango_layout_get_pixel_size (layout, width, height);
  return layout;
}

/* @x_share and @y_share say which point of the label is at @x and @y. */
static void
draw_axis_label (GtkWidget *area, cairo_t *cr, const char *text, double x, double y, double x_share, double y_share)
{
  int width, height;
  g_autoptr (PangoLayout) layout = new_axis_label (area, text, &width, &height);

  cairo_move_to (cr, x - width * x_share, y - height * y_share);
  pango_cairo_show_layout (cr, layout);
  cairo_new_path (cr);
}

static char *
format_share (int percent)
{
  /* Translators: a mark on the axis of a chart */
  return g_strdup_printf (_ ("%d %%"), percent);
}

static char *
format_age (int minutes)
{
  /* Translators: a mark on the time axis of a chart, that many minutes ago */
  return minutes == 0 ? g_strdup (_ ("Now")) : g_strdup_printf (_ ("−%d min"), minutes);
}

/* Draws the grid and its labels, and returns the rectangle that is left for the curve. */
static cairo_rectangle_int_t
draw_axes (GtkWidget *area, cairo_t *cr, int width, int height)
{
  g_autofree char *widest = format_share (100);
  int left, line;
  g_autoptr (PangoLayout) layout = new_axis_label (area, widest, &left, &line);
  cairo_rectangle_int_t plot = { left + 4, line / 2, width - left - 5, height - line / 2 - line - 3 };
  GdkRGBA color;

  gtk_style_context_get_color (gtk_widget_get_style_context (gtk_widget_get_parent (area)), &color);
  for (int i = 0; i <= 2; i++)
    {
      g_autofree char *share = format_share (100 - 50 * i), *age = format_age (60 - 30 * i);
      int x = plot.x + plot.width * i / 2, y = plot.y + plot.height * i / 2;

      set_color (cr, color, 0.2F);
      cairo_rectangle (cr, plot.x, y, plot.width, 1);
      cairo_rectangle (cr, x, plot.y, 1, plot.height);
      cairo_fill (cr);
      set_color (cr, color, 0.75F);
      draw_axis_label (area, cr, share, left, y, 1, 0.5);
      if (i == 2 || plot.width >= (i == 1 ? ROOM_LABELS : ROOM_LABELS / 2.0) * left)
        draw_axis_label (area, cr, age, x, height, i / 2.0, 1);
    }
  return plot;
}

/* The scale is always 0 to 100 %, so that charts can be compared. */
static void
draw_cb (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  AdminUsageCharts *self = user_data;
  g_autoptr (GArray) array = admin_usage_dup_samples (self->usage);
  const AdminUsageSample *samples = (const AdminUsageSample *) (gpointer) array->data;
  cairo_rectangle_int_t plot = draw_axes (GTK_WIDGET (area), cr, width, height);
  gint64 now_us = g_get_monotonic_time ();
  double first_x = 0;
  GdkRGBA color;

  gtk_style_context_get_color (gtk_widget_get_style_context (GTK_WIDGET (area)), &color);
  cairo_translate (cr, plot.x, plot.y);
  cairo_rectangle (cr, 0, -1, plot.width + 1, plot.height + 2);
  cairo_clip (cr);
  cairo_set_line_width (cr, 1.5);
  for (guint i = 0; i < array->len; i++)
    {
      double x = plot.width * (1 - (double) (now_us - samples[i].time_us) / G_TIME_SPAN_HOUR);
      double share = GTK_WIDGET (area) == self->cpu_chart ? samples[i].cpu : samples[i].memory;

      if (!cairo_has_current_point (cr))
        first_x = x;
      cairo_line_to (cr, x, plot.height * (1 - CLAMP (share, 0, 1)));
      if (i + 1 < array->len && samples[i + 1].time_us - samples[i].time_us <= GAP_US)
        continue;
      set_color (cr, color, 1);
      cairo_stroke_preserve (cr);
      cairo_line_to (cr, x, plot.height);
      cairo_line_to (cr, first_x, plot.height);
      set_color (cr, color, 0.25F);
      cairo_fill (cr);
    }
}

static void
take_text (GtkWidget *label, char *text)
{
  gtk_label_set_text (GTK_LABEL (label), text != NULL ? text : _ ("Unknown"));
  gtk_widget_set_tooltip_text (label, text);
  g_free (text);
}

static char *
dup_addresses (ClusterObject *object)
{
  g_autoptr (GListModel) interfaces = CLUSTER_IS_NODE (object) ? admin_related_new (object, "Interfaces") : NULL;
  g_autoptr (GVariant) figures =
    interfaces == NULL ? cluster_resource_object_dup_figures (CLUSTER_RESOURCE_OBJECT (object), NULL) : NULL;
  GString *list = g_string_new (NULL);
  const char *reported;

  if (figures != NULL && g_variant_lookup (figures, "addresses", "&s", &reported))
    g_string_append (list, reported);
  for (guint i = 0; interfaces != NULL && i < g_list_model_get_n_items (interfaces); i++)
    {
      g_autoptr (ClusterObject) interface = g_list_model_get_item (interfaces, i);
      g_autofree char *address = admin_value_of (interface, "Address");

      g_string_append_printf (list, "%s%s", i > 0 ? ", " : "", address);
    }
  return admin_value_flatten (g_string_free (list, FALSE));
}

static void
usage_changed_cb (AdminUsageCharts *self)
{
  const AdminUsageNow *now = admin_usage_get_now (self->usage);
  char *addresses = dup_addresses (self->measured);

  if (now != NULL)
    gtk_widget_set_visible (GTK_WIDGET (self), TRUE);
  take_text (self->cpu_label, now != NULL ? admin_usage_format_cpu (now) : NULL);
  take_text (self->memory_label, now != NULL ? admin_usage_format_memory (now) : NULL);
  take_text (self->uptime_label, now != NULL ? admin_usage_format_uptime (now) : NULL);
  gtk_widget_set_visible (self->addresses_title, *addresses != '\0');
  gtk_widget_set_visible (self->addresses_label, *addresses != '\0');
  take_text (self->addresses_label, addresses);
  gtk_widget_queue_draw (self->cpu_chart);
  gtk_widget_queue_draw (self->memory_chart);
}

static gboolean
is_measured (ClusterObject *object)
{
  g_autoptr (GVariant) figures = CLUSTER_IS_RESOURCE_OBJECT (object)
                                   ? cluster_resource_object_dup_figures (CLUSTER_RESOURCE_OBJECT (object), NULL)
                                   : NULL;

  return CLUSTER_IS_NODE (object) || (figures != NULL && g_variant_lookup (figures, "process-id", "u", NULL));
}

/* Returns: (transfer full) (nullable): @object, or the only measured resource of that group */
static ClusterObject *
find_measured (ClusterObject *object)
{
  g_autoptr (GListModel) resources = CLUSTER_IS_GROUP (object) ? admin_related_new (object, "Resources") : NULL;
  g_autoptr (ClusterObject) found = is_measured (object) ? g_object_ref (object) : NULL;

  for (guint i = 0; resources != NULL && i < g_list_model_get_n_items (resources); i++)
    {
      g_autoptr (ClusterObject) resource = g_list_model_get_item (resources, i);

      if (!is_measured (resource))
        continue;
      if (found != NULL)
        return NULL;
      found = g_steal_pointer (&resource);
    }
  return g_steal_pointer (&found);
}

/* The charts of a guest stay when it stops. */
static void
begin (AdminUsageCharts *self)
{
  GtkWidget *head = gtk_widget_get_parent (GTK_WIDGET (self));

  if (self->measured != NULL || head == NULL || (self->measured = find_measured (self->object)) == NULL)
    return;
  if (!CLUSTER_IS_NODE (self->measured))
    gtk_label_set_text (GTK_LABEL (self->uptime_title), _ ("Time on This Node"));
  self->usage = admin_usage_new (self->measured, head, TRUE);
  g_signal_connect_object (self->usage, "changed", G_CALLBACK (usage_changed_cb), self, G_CONNECT_SWAPPED);
}

static void
object_changed_cb (AdminUsageCharts *self, ClusterObject *object)
{
  if (CLUSTER_IS_RESOURCE_OBJECT (object)
      && (object == self->object
          || (gpointer) cluster_resource_object_get_group (CLUSTER_RESOURCE_OBJECT (object)) == self->object)
      && is_measured (object))
    begin (self);
}

static void
admin_usage_charts_finalize (GObject *object)
{
  AdminUsageCharts *self = ADMIN_USAGE_CHARTS (object);

  g_clear_object (&self->usage);
  g_clear_object (&self->measured);
  g_clear_object (&self->object);
  G_OBJECT_CLASS (admin_usage_charts_parent_class)->finalize (object);
}

static void
admin_usage_charts_class_init (AdminUsageChartsClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_usage_charts_finalize;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/cluster/Administrator/pages/admin-usage-charts.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminUsageCharts, cpu_label);
  gtk_widget_class_bind_template_child (widget_class, AdminUsageCharts, cpu_chart);
  gtk_widget_class_bind_template_child (widget_class, AdminUsageCharts, memory_label);
  gtk_widget_class_bind_template_child (widget_class, AdminUsageCharts, memory_chart);
  gtk_widget_class_bind_template_child (widget_class, AdminUsageCharts, uptime_title);
  gtk_widget_class_bind_template_child (widget_class, AdminUsageCharts, uptime_label);
  gtk_widget_class_bind_template_child (widget_class, AdminUsageCharts, addresses_title);
  gtk_widget_class_bind_template_child (widget_class, AdminUsageCharts, addresses_label);
}

static void
admin_usage_charts_init (AdminUsageCharts *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (self->cpu_chart), draw_cb, self, NULL);
  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (self->memory_chart), draw_cb, self, NULL);
}

/* Appends the charts to @head, if @object is of a kind that can have them. */
void
admin_usage_charts_add (GtkBox *head, ClusterObject *object)
{
  ClusterClient *client = cluster_object_get_client (object);
  AdminUsageCharts *self;

  if (client == NULL || !(CLUSTER_IS_NODE (object) || CLUSTER_IS_GROUP (object) || CLUSTER_IS_RESOURCE_OBJECT (object)))
    return;
  self = g_object_new (ADMIN_TYPE_USAGE_CHARTS, NULL);
  self->object = g_object_ref (object);
  gtk_box_append (head, GTK_WIDGET (self));
  g_signal_connect_object (client, "object-changed", G_CALLBACK (object_changed_cb), self, G_CONNECT_SWAPPED);
  begin (self);
}
