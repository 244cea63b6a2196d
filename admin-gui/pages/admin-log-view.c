/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-error-line.h"
#include "admin-log-view.h"
#include "admin-moment.h"
#include "admin-nodes.h"
#include "admin-object-drop-down.h"
#include "admin-value.h"
#include "cluster-problem-list.h"

#define MAX_LINES 500
#define FOLLOW_INTERVAL_S 2

/**
 * AdminLogView:
 *
 * The newest lines of the service's log on a node, or of the output of a resource. They are read when the view is shown. The log of a resource is then followed.
 */
struct _AdminLogView
{
  AdwBin parent_instance;

  ClusterObject *object;   /* (owned): a node or a resource */
  char *node;              /* (owned) (nullable): path of the node whose output is shown; NULL lets the service choose */
  char *cursor;            /* (owned) (nullable): the end of the lines that are shown */
  guint follow_id;
  guint scroll_id;
  gboolean shows_end;      /* until the user scrolls away */
  double end;              /* the scroll position that showed the end last */
  gboolean seeks_cause;    /* show the last failures if the next read has no lines */
  GtkWidget *nodes;
  GtkWidget *failures;
  GtkWidget *remark;       /* visible if earlier lines are missing */
  GCancellable *asking;    /* (owned) (nullable) */
  GtkWidget *text;
};

G_DEFINE_FINAL_TYPE (AdminLogView, admin_log_view, ADW_TYPE_BIN)

static void ask (AdminLogView *self);

static void
stop_asking (AdminLogView *self)
{
  if (self->asking != NULL)
    g_cancellable_cancel (self->asking);
  g_clear_object (&self->asking);
  g_clear_handle_id (&self->follow_id, g_source_remove);
}

static double
get_end (GtkAdjustment *scroll)
{
  return gtk_adjustment_get_upper (scroll) - gtk_adjustment_get_page_size (scroll);
}

static void
scroll_cb (gpointer user_data)
{
  AdminLogView *self = user_data;
  GtkAdjustment *scroll = gtk_scrollable_get_vadjustment (GTK_SCROLLABLE (self->text));

  self->scroll_id = 0;
  self->end = get_end (scroll);
  if (self->shows_end && !gtk_text_buffer_get_has_selection (gtk_text_view_get_buffer (GTK_TEXT_VIEW (self->text))))
    gtk_adjustment_set_value (scroll, self->end);
}

/* GTK measures wrapped lines bit by bit, so the end keeps moving after the text was set. */
static void
keep_end_in_sight (AdminLogView *self)
{
  if (self->scroll_id == 0 && self->object != NULL)
    self->scroll_id = g_idle_add_once (scroll_cb, self);
}

/* While the height changes, it is GTK that scrolls, and not the user. */
static void
scrolled_cb (AdminLogView  *self,
             GtkAdjustment *scroll)
{
  if (self->scroll_id == 0 && ABS (get_end (scroll) - self->end) < 1)
    self->shows_end = gtk_adjustment_get_value (scroll) + 1 >= self->end;
}

/* Appends @text, and highlights the application's errors in it. */
static void
insert_lines (GtkTextBuffer *buffer,
              const char    *text)
{
  g_auto(GStrv) lines = g_strsplit (text, "\n", 0);
  GtkTextIter end;

  gtk_text_buffer_get_end_iter (buffer, &end);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      gtk_text_buffer_insert (buffer, &end, i > 0 ? "\n" : "", -1);
      gtk_text_buffer_insert_with_tags_by_name (buffer, &end, lines[i], -1, admin_error_line_rate (lines[i] + strspn (lines[i], " ")) > 0 ? "error" : NULL, NULL);
    }
}

static void
show_text (AdminLogView *self,
           const char   *text)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (self->text));
  GtkTextIter end;

  gtk_widget_set_visible (self->remark, FALSE);
  gtk_text_buffer_set_text (buffer, "", -1);
  insert_lines (buffer, text);
  gtk_text_buffer_get_end_iter (buffer, &end);
  gtk_text_buffer_place_cursor (buffer, &end);
  self->shows_end = TRUE;
  keep_end_in_sight (self);
}

static void
append_text (AdminLogView *self,
             const char   *text)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (self->text));
  GtkTextIter start, end;

  gtk_text_buffer_get_start_iter (buffer, &start);
  gtk_text_buffer_get_iter_at_line (buffer, &end, MAX (gtk_text_buffer_get_line_count (buffer) - 10 * MAX_LINES, 0));
  if (!gtk_text_iter_equal (&start, &end))
    gtk_widget_set_visible (self->remark, TRUE);
  gtk_text_buffer_delete (buffer, &start, &end);
  gtk_text_buffer_get_end_iter (buffer, &end);
  gtk_text_buffer_insert (buffer, &end, "\n", -1);
  insert_lines (buffer, text);
}

/* Following never asks for a password. It ends with an error instead. */
static gboolean
follow_cb (gpointer user_data)
{
  AdminLogView *self = user_data;
  ClusterClient *client = cluster_object_get_client (self->object);
  gboolean may_ask = client != NULL && cluster_client_get_interactive (client);

  self->follow_id = 0;
  if (client == NULL || !gtk_widget_get_mapped (GTK_WIDGET (self)))
    return G_SOURCE_REMOVE;
  cluster_client_set_interactive (client, FALSE);
  ask (self);
  cluster_client_set_interactive (client, may_ask);
  return G_SOURCE_REMOVE;
}

static void
follow (AdminLogView *self,
        GVariant     *reply,
        gboolean      has_lines)
{
  g_autoptr(GVariant) place = g_variant_get_child_value (reply, 1);
  const char *node;

  if (g_variant_lookup (place, "node", "&o", &node))
    admin_log_view_choose_node (self, node);
  if (has_lines)
    {
      g_clear_pointer (&self->cursor, g_free);
      g_variant_lookup (place, "cursor", "s", &self->cursor);
    }
  self->follow_id = g_timeout_add_seconds (FOLLOW_INTERVAL_S, follow_cb, self);
}

/* The cluster database keeps these, so they can be read when their node is down. */
static void
show_failures (AdminLogView *self,
               GVariant     *reply)
{
  g_autoptr(GVariant) result = g_variant_get_child_value (reply, 1);
  g_autoptr(GVariant) failures = g_variant_lookup_value (result, "failures", G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GString) text = g_string_new (NULL);

  for (gsize i = 0; failures != NULL && i < g_variant_n_children (failures); i++)
    {
      g_autoptr(GVariant) failure = g_variant_get_child_value (failures, i), path = g_variant_lookup_value (failure, "node", NULL);
      g_autofree char *node = path != NULL ? admin_value_format (cluster_object_get_client (self->object), "node", path) : g_strdup (""), *when = NULL;
      g_autofree const char **lines = NULL;
      guint64 time_us = 0;

      g_variant_lookup (failure, "time", "t", &time_us);
      g_variant_lookup (failure, "lines", "^a&s", &lines);
      when = admin_moment_format (time_us);
      g_string_append_printf (text, "%s%s · %s\n%s\n", i > 0 ? "\n" : "", node, when, cluster_problem_field (failure, "message"));
      for (guint j = 0; lines != NULL && lines[j] != NULL; j++)
        g_string_append_printf (text, "  %s\n", lines[j]);
    }
  show_text (self, text->len > 0 ? text->str : _("No failure is recorded."));
}

/* A node's log and a service of release 0.3 do not say so, and then count as cut when they reach the limit. */
static gboolean
is_truncated (GVariant *reply)
{
  g_autoptr(GVariant) lines = g_variant_get_child_value (reply, 0);
  g_autoptr(GVariant) result = g_variant_n_children (reply) > 1 ? g_variant_get_child_value (reply, 1) : NULL;
  gboolean is_cut = g_variant_n_children (lines) >= MAX_LINES;

  if (result != NULL)
    g_variant_lookup (result, "truncated", "b", &is_cut);
  return is_cut;
}

static void
read_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(AdminLogView) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error), lines = NULL;
  g_autofree const char **words = NULL;
  g_autofree char *text = NULL;
  gboolean seeks_cause = self->seeks_cause && self->cursor == NULL;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  self->seeks_cause = FALSE;
  if (reply != NULL && gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (self->failures)))
    {
      show_failures (self, reply);
      return;
    }
  if (reply != NULL)
    {
      lines = g_variant_get_child_value (reply, 0);
      words = g_variant_get_strv (lines, NULL);
      text = g_strjoinv ("\n", (char **) words);
    }
  if (seeks_cause && text != NULL && *text == '\0')
    {
      gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (self->failures), TRUE);
      return;
    }
  if (self->cursor == NULL)
    show_text (self, text == NULL ? error->message : *text != '\0' ? text : _("The log is empty."));
  else if (text == NULL || *text != '\0')
    append_text (self, text != NULL ? text : error->message);
  if (self->cursor == NULL && reply != NULL && is_truncated (reply))
    gtk_widget_set_visible (self->remark, TRUE);
  if (reply != NULL && g_variant_is_of_type (reply, G_VARIANT_TYPE ("(asa{sv})")))
    follow (self, reply, *text != '\0');
}

static void
ask (AdminLogView *self)
{
  g_auto(GVariantDict) options = G_VARIANT_DICT_INIT (NULL);

  stop_asking (self);
  self->asking = g_cancellable_new ();
  g_variant_dict_insert (&options, "limit", "u", (guint32) MAX_LINES);
  if (gtk_toggle_button_get_active (GTK_TOGGLE_BUTTON (self->failures)))
    g_variant_dict_insert (&options, "failures", "b", TRUE);
  else if (self->node != NULL)
    g_variant_dict_insert (&options, "node", "o", self->node);
  if (self->cursor != NULL)
    g_variant_dict_insert (&options, "cursor", "s", self->cursor);
  cluster_object_query_async (self->object, "ReadLog", NULL, g_variant_dict_end (&options), self->asking, read_cb, g_object_ref (self));
}

static void
read_again (AdminLogView *self)
{
  g_clear_pointer (&self->cursor, g_free);
  ask (self);
}

static void
node_chosen_cb (AdminLogView *self)
{
  ClusterObject *node = gtk_drop_down_get_selected_item (GTK_DROP_DOWN (self->nodes));

  if (node == NULL || !gtk_widget_get_mapped (GTK_WIDGET (self)) || g_strcmp0 (cluster_object_get_path (node), self->node) == 0)
    return;
  admin_log_view_choose_node (self, cluster_object_get_path (node));
  read_again (self);
}

static void
admin_log_view_map (GtkWidget *widget)
{
  GTK_WIDGET_CLASS (admin_log_view_parent_class)->map (widget);
  read_again (ADMIN_LOG_VIEW (widget));
}

static void
admin_log_view_dispose (GObject *object)
{
  AdminLogView *self = ADMIN_LOG_VIEW (object);

  stop_asking (self);
  g_clear_handle_id (&self->scroll_id, g_source_remove);
  g_clear_object (&self->object);
  g_clear_pointer (&self->node, g_free);
  g_clear_pointer (&self->cursor, g_free);
  G_OBJECT_CLASS (admin_log_view_parent_class)->dispose (object);
}

static void
admin_log_view_class_init (AdminLogViewClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_log_view_dispose;
  GTK_WIDGET_CLASS (klass)->map = admin_log_view_map;
}

static void
admin_log_view_init (AdminLogView *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *scrolled = gtk_scrolled_window_new ();
  GtkWidget *bar = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  GtkWidget *again = admin_icon_button_new ("view-refresh-symbolic", _("Reload Log"), NULL);
  GtkAdjustment *scroll = gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (scrolled));

  self->text = gtk_text_view_new ();
  gtk_text_buffer_create_tag (gtk_text_view_get_buffer (GTK_TEXT_VIEW (self->text)), "error", "weight", PANGO_WEIGHT_BOLD, "background", "rgba(224,27,36,0.15)", NULL);
  gtk_text_view_set_editable (GTK_TEXT_VIEW (self->text), FALSE);
  gtk_text_view_set_monospace (GTK_TEXT_VIEW (self->text), TRUE);
  gtk_text_view_set_wrap_mode (GTK_TEXT_VIEW (self->text), GTK_WRAP_WORD_CHAR);
  gtk_text_view_set_left_margin (GTK_TEXT_VIEW (self->text), 12);
  gtk_text_view_set_right_margin (GTK_TEXT_VIEW (self->text), 12);
  gtk_text_view_set_accepts_tab (GTK_TEXT_VIEW (self->text), FALSE);
  admin_accessible_set_name (self->text, _("Log"));
  admin_accessible_set_name (scrolled, _("Log"));
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), self->text);
  g_signal_connect_object (scroll, "changed", G_CALLBACK (keep_end_in_sight), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (scroll, "value-changed", G_CALLBACK (scrolled_cb), self, G_CONNECT_SWAPPED);
  gtk_widget_set_vexpand (scrolled, TRUE);
  gtk_widget_add_css_class (again, "flat");
  gtk_widget_set_halign (again, GTK_ALIGN_END);
  g_signal_connect_object (again, "clicked", G_CALLBACK (read_again), self, G_CONNECT_SWAPPED);
  self->nodes = admin_object_drop_down_new ();
  admin_accessible_set_name_of_parts (self->nodes, _("Node"));
  gtk_widget_set_hexpand (again, TRUE);
  gtk_widget_add_css_class (bar, "admin-event-bar");
  gtk_box_append (GTK_BOX (bar), self->nodes);
  self->failures = gtk_toggle_button_new_with_label (_("Last Failures"));
  g_object_bind_property (self->failures, "active", self->nodes, "sensitive", G_BINDING_INVERT_BOOLEAN);
  g_signal_connect_object (self->failures, "toggled", G_CALLBACK (read_again), self, G_CONNECT_SWAPPED);
  gtk_box_append (GTK_BOX (bar), self->failures);
  self->remark = g_object_new (GTK_TYPE_LABEL, "label", _("Earlier lines were left out."), "wrap", TRUE, "margin-start", 6, "visible", FALSE, NULL);
  gtk_box_append (GTK_BOX (bar), self->remark);
  gtk_box_append (GTK_BOX (bar), again);
  gtk_box_append (GTK_BOX (box), bar);
  gtk_box_append (GTK_BOX (box), scrolled);
  adw_bin_set_child (ADW_BIN (self), box);
}

/**
 * admin_log_view_new:
 * @page: the page of a node or resource
 *
 * Returns: (transfer floating): the view
 */
GtkWidget *
admin_log_view_new (AdminPage *page)
{
  AdminLogView *self = g_object_new (ADMIN_TYPE_LOG_VIEW, NULL);

  self->object = g_object_ref (admin_page_get_object (page));
  gtk_widget_set_visible (self->failures, !CLUSTER_IS_NODE (self->object));
  gtk_widget_set_visible (self->nodes, !CLUSTER_IS_NODE (self->object));
  if (!CLUSTER_IS_NODE (self->object))
    gtk_drop_down_set_model (GTK_DROP_DOWN (self->nodes), admin_nodes_by_name (admin_page_get_client (page)));
  g_signal_connect_object (self->nodes, "notify::selected-item", G_CALLBACK (node_chosen_cb), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}

/* Selects the node whose output of the resource is read next. An unknown path changes nothing. */
void
admin_log_view_choose_node (AdminLogView *self,
                            const char   *node)
{
  GListModel *nodes = gtk_drop_down_get_model (GTK_DROP_DOWN (self->nodes));

  for (guint i = 0; nodes != NULL && i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr(ClusterObject) one = g_list_model_get_item (nodes, i);

      if (!g_str_equal (cluster_object_get_path (one), node))
        continue;
      g_free (self->node);
      self->node = g_strdup (node);
      gtk_drop_down_set_selected (GTK_DROP_DOWN (self->nodes), i);
    }
}

/* Selects @node for a problem's Show Log button. If its log is empty, the last failures are shown instead. */
void
admin_log_view_seek_cause (AdminLogView *self,
                           const char   *node)
{
  self->seeks_cause = !CLUSTER_IS_NODE (self->object);
  admin_log_view_choose_node (self, node);
}
