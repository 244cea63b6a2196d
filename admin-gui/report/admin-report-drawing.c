/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-report-drawing.h"

/* A report on paper, in points. Text is broken between its lines only when it does not fit on a page of its own. */

#define FONT "Sans 10"
#define FOOT 24.0
#define INDENT 10.0
#define GAP 8.0

/* Lines of a text that stand together on a page. */
typedef struct
{
  PangoLayout *layout;       /* (owned) */
  int first_line;
  int end_line;              /* behind the last one */
  guint page;
  double y;                  /* of the first line */
  const char *style;         /* (nullable): of how bad it is, for the bar beside it */
} Fragment;

struct _AdminReportDrawing
{
  PangoContext *context;     /* (owned) */
  double width;
  double height;
  guint page;                /* the one that is being filled */
  double y;                  /* how far it is */
  GArray *fragments;         /* (owned) (element-type Fragment) */
};

static void
fragment_clear (gpointer data)
{
  g_object_unref (((Fragment *) data)->layout);
}

static void
add_attribute (PangoAttrList  *attributes,
               PangoAttribute *attribute,
               guint           start,
               guint           end)
{
  attribute->start_index = start;
  attribute->end_index = end;
  pango_attr_list_insert (attributes, attribute);
}

/* (transfer full): @text, the first @n_strong bytes of it bold */
static PangoLayout *
new_text (AdminReportDrawing *self,
          const char         *text,
          gsize               n_strong,
          double              scale,
          gboolean            is_struck)
{
  PangoLayout *layout = pango_layout_new (self->context);
  g_autoptr(PangoAttrList) attributes = pango_attr_list_new ();
  g_autoptr(PangoFontDescription) font = pango_font_description_from_string (FONT);

  pango_layout_set_font_description (layout, font);
  pango_layout_set_text (layout, text, -1);
  pango_layout_set_width (layout, (int) ((self->width - INDENT) * PANGO_SCALE));
  pango_layout_set_wrap (layout, PANGO_WRAP_WORD_CHAR);
  add_attribute (attributes, pango_attr_weight_new (PANGO_WEIGHT_BOLD), 0, (guint) n_strong);
  add_attribute (attributes, pango_attr_scale_new (scale), 0, G_MAXUINT);
  /* A path or a command with one would be another. */
  add_attribute (attributes, pango_attr_insert_hyphens_new (FALSE), 0, G_MAXUINT);
  if (is_struck)
    add_attribute (attributes, pango_attr_strikethrough_new (TRUE), 0, G_MAXUINT);
  pango_layout_set_attributes (layout, attributes);
  return layout;
}

static double
get_height (PangoLayout *layout)
{
  int height;

  pango_layout_get_size (layout, NULL, &height);
  return (double) height / PANGO_SCALE;
}

static void
turn_page (AdminReportDrawing *self)
{
  self->page++;
  self->y = 0;
}

/* Top and bottom of the line that an iterator is at. */
static void
get_line (PangoLayoutIter *iter,
          double          *top,
          double          *bottom)
{
  int from, to;

  pango_layout_iter_get_line_yrange (iter, &from, &to);
  *top = (double) from / PANGO_SCALE;
  *bottom = (double) to / PANGO_SCALE;
}

/* Takes @layout. @n_below: points that have to fit below it on the same page */
static void
place (AdminReportDrawing *self,
       PangoLayout        *layout,
       const char         *style,
       double              n_below)
{
  double room = self->height - FOOT, height = get_height (layout), first_top = 0;
  Fragment fragment = { layout, 0, 0, 0, 0, style };
  g_autoptr(PangoLayoutIter) iter = pango_layout_get_iter (layout);

  if (self->y > 0 && self->y + MIN (height + n_below, room) > room)
    turn_page (self);
  fragment.page = self->page;
  fragment.y = self->y;
  do
    {
      double top, bottom;

      get_line (iter, &top, &bottom);
      if (self->y + bottom - first_top > room && fragment.end_line > fragment.first_line)
        {
          g_array_append_val (self->fragments, fragment);
          turn_page (self);
          fragment = (Fragment) { g_object_ref (layout), fragment.end_line, fragment.end_line, self->page, self->y, style };
          first_top = top;
        }
      fragment.end_line++;
    }
  while (pango_layout_iter_next_line (iter));
  g_array_append_val (self->fragments, fragment);
  self->y += height - first_top + GAP;
}

static PangoLayout *
new_finding (AdminReportDrawing *self,
             AdminFinding       *finding)
{
  const char *news = admin_finding_get_news_word (finding), *why = admin_finding_get_why (finding), *advice = admin_finding_get_advice (finding);
  g_autofree char *head = g_strconcat (admin_state_get_word (admin_finding_get_state (finding)), *news != '\0' ? ", " : "", news, " — ", admin_finding_get_what (finding), NULL);
  g_autofree char *text = g_strconcat (head, *why != '\0' ? "\n" : "", why, *advice != '\0' ? "\n" : "", advice, NULL);

  return new_text (self, text, strlen (head), 1, admin_finding_get_news (finding) == ADMIN_NEWS_GONE);
}

static void
add_head (AdminReportDrawing *self,
          AdminReport        *report)
{
  g_autofree char *title = g_strdup_printf (_("Validation of “%s”"), admin_report_get_cluster (report));
  g_autofree char *time = admin_report_dup_time (report), *summary = admin_report_dup_summary (report), *comparison = admin_report_dup_comparison (report);
  g_autofree char *text = g_strjoin ("\n", time, summary, comparison, NULL);

  place (self, new_text (self, title, strlen (title), 1.6, FALSE), NULL, 0);
  place (self, new_text (self, text, 0, 1, FALSE), NULL, 0);
  if (!admin_report_get_is_finished (report))
    place (self, new_text (self, _("The validation is incomplete."), 0, 1, FALSE), NULL, 0);
}

static void
add_findings (AdminReportDrawing *self,
              GListModel         *findings)
{
  AdminTopic topic = ADMIN_N_TOPICS;

  for (guint i = 0; i < g_list_model_get_n_items (findings); i++)
    {
      g_autoptr(AdminFinding) finding = g_list_model_get_item (findings, i);
      PangoLayout *layout = new_finding (self, finding);

      /* A title never ends a page. */
      if (admin_finding_get_topic (finding) != topic)
        {
          const char *title = admin_topic_get_title (topic = admin_finding_get_topic (finding));

          self->y += self->y > 0 ? GAP : 0;
          place (self, new_text (self, title, strlen (title), 1.25, FALSE), NULL, GAP + get_height (layout));
        }
      place (self, layout, admin_finding_get_state (finding)->style, 0);
    }
}

/**
 * admin_report_drawing_new:
 * @report: a report
 * @context: (transfer full): for text, with the resolution of points
 * @width: of what can be drawn on, in points
 * @height: of the same
 *
 * Returns: (transfer full): the report on pages
 */
AdminReportDrawing *
admin_report_drawing_new (AdminReport  *report,
                          PangoContext *context,
                          double        width,
                          double        height)
{
  AdminReportDrawing *self = g_new0 (AdminReportDrawing, 1);

  self->context = context;
  self->width = width;
  self->height = height;
  self->fragments = g_array_new (FALSE, FALSE, sizeof (Fragment));
  g_array_set_clear_func (self->fragments, fragment_clear);
  add_head (self, report);
  add_findings (self, admin_report_get_findings (report));
  return self;
}

/**
 * admin_report_drawing_free:
 * @self: (transfer full): a drawing
 */
void
admin_report_drawing_free (AdminReportDrawing *self)
{
  g_array_unref (self->fragments);
  g_object_unref (self->context);
  g_free (self);
}

/**
 * admin_report_drawing_get_n_pages:
 * @self: a drawing
 *
 * Returns: how many there are, at least 1
 */
guint
admin_report_drawing_get_n_pages (const AdminReportDrawing *self)
{
  return self->page + 1;
}

static void
draw_bar (const AdminReportDrawing *self,
          cairo_t                  *cr,
          const char               *style,
          double                    top,
          double                    bottom)
{
  gboolean is_right_to_left = pango_context_get_base_dir (self->context) == PANGO_DIRECTION_RTL;

  cairo_save (cr);
  if (g_str_equal (style, "error"))
    cairo_set_source_rgb (cr, 0.75, 0.11, 0.16);
  else if (g_str_equal (style, "warning"))
    cairo_set_source_rgb (cr, 0.90, 0.65, 0.04);
  else
    cairo_set_source_rgb (cr, 0.6, 0.6, 0.6);
  cairo_rectangle (cr, is_right_to_left ? self->width - 3 : 0, top, 3, bottom - top);
  cairo_fill (cr);
  cairo_restore (cr);
}

static void
draw_fragment (const AdminReportDrawing *self,
               cairo_t                  *cr,
               const Fragment           *fragment)
{
  gboolean is_right_to_left = pango_context_get_base_dir (self->context) == PANGO_DIRECTION_RTL;
  g_autoptr(PangoLayoutIter) iter = pango_layout_get_iter (fragment->layout);
  double first_top = 0, top, bottom = 0;
  int line = 0;

  do
    {
      PangoRectangle extents;

      if (line < fragment->first_line || line >= fragment->end_line)
        continue;
      get_line (iter, &top, &bottom);
      first_top = line == fragment->first_line ? top : first_top;
      pango_layout_iter_get_line_extents (iter, NULL, &extents);
      /* Pango would put a line that is written the other way to the other side, away from its bar. */
      cairo_move_to (cr, is_right_to_left ? self->width - INDENT - (double) extents.width / PANGO_SCALE : INDENT,
                     fragment->y - first_top + (double) pango_layout_iter_get_baseline (iter) / PANGO_SCALE);
      pango_cairo_show_layout_line (cr, pango_layout_iter_get_line_readonly (iter));
    }
  while (++line < fragment->end_line && pango_layout_iter_next_line (iter));
  if (fragment->style != NULL)
    draw_bar (self, cr, fragment->style, fragment->y, fragment->y + bottom - first_top);
}

/**
 * admin_report_drawing_draw_page:
 * @self: a drawing
 * @cr: where to
 * @page: which, from 0
 */
void
admin_report_drawing_draw_page (const AdminReportDrawing *self,
                                cairo_t                  *cr,
                                guint                     page)
{
  /* Translators: at the foot of a page: its number, and how many there are */
  g_autofree char *text = g_strdup_printf (_("%u of %u"), page + 1, self->page + 1);
  g_autoptr(PangoLayout) foot = new_text ((AdminReportDrawing *) self, text, 0, 0.9, FALSE);

  cairo_set_source_rgb (cr, 0, 0, 0);
  for (guint i = 0; i < self->fragments->len; i++)
    if (g_array_index (self->fragments, Fragment, i).page == page)
      draw_fragment (self, cr, &g_array_index (self->fragments, Fragment, i));
  pango_layout_set_alignment (foot, PANGO_ALIGN_CENTER);
  cairo_move_to (cr, INDENT / 2, self->height - get_height (foot));
  pango_cairo_show_layout (cr, foot);
}
