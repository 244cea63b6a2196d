/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-log-line.h"
#include "admin-log-text.h"
#include "admin-log-view.h"
#include "admin-moment.h"
#include "admin-nodes.h"
#include "admin-object-drop-down.h"
#include "admin-value.h"
#include "admin-wrap-layout.h"
#include "cluster-problem-list.h"

#define MAX_LINES 2000
#define MAX_KEPT_LINES (5 * MAX_LINES)
#define FOLLOW_INTERVAL_S 2

/**
 * AdminLogView:
 *
 * The newest lines of the service's log on a node, or of the output of a resource. They are read when the view is shown, and then followed.
 */
struct _AdminLogView
{
  AdwBin parent_instance;

  ClusterObject *object;   /* (owned): a node or a resource */
  char *node;              /* (owned) (nullable): path of the node whose output is shown; NULL lets the service choose */
  GPtrArray *lines;        /* (owned) (nullable) (element-type utf8): NULL before the first reply */
  char *cursor;            /* (owned) (nullable): where the lines of a resource end */
  gint64 newest_us;        /* the same for a node */
  GRegex *check;           /* (owned) (nullable): matches the lines of the cluster's own checks */
  guint n_checks;
  gboolean is_cut;         /* earlier lines are missing */
  gboolean seeks_cause;    /* show the last failures if the next read has no lines */
  guint follow_id;
  GCancellable *asking;    /* (owned) (nullable) */
  GListModel *rows;        /* (owned): always empty */
  GtkBox *box;
  GtkBox *bar;
  GtkWidget *nodes;
  GtkToggleButton *failures;
  GtkToggleButton *follows;
  GtkToggleButton *checks;
  GtkLabel *remark;
  AdminLogText *text;      /* (nullable): made when the view is first shown */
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

static void
show_remark (AdminLogView *self,
             const char   *text)
{
  if (!g_str_equal (gtk_label_get_text (self->remark), text))
    gtk_label_set_text (self->remark, text);
  gtk_widget_set_visible (GTK_WIDGET (self->remark), *text != '\0');
}

/* Shows the lines from @first on, and says which are missing. */
static void
show_lines (AdminLogView *self,
            guint         first)
{
  g_autoptr(GString) remark = g_string_new (self->lines->len == 0 ? _("The log is empty.") : "");
  gboolean hides_checks = self->check != NULL && !gtk_toggle_button_get_active (self->checks);

  if (first == 0)
    {
      admin_log_text_clear (self->text);
      self->n_checks = 0;
    }
  for (guint i = first; i < self->lines->len; i++)
    if (hides_checks && g_regex_match (self->check, self->lines->pdata[i], 0, NULL))
      self->n_checks++;
    else
      admin_log_text_append (self->text, self->lines->pdata[i]);
  if (self->n_checks > 0)
    g_string_append_printf (remark, g_dngettext (GETTEXT_PACKAGE, "%u line of a health check is hidden.", "%u lines of health checks are hidden.",
                                                 self->n_checks), self->n_checks);
  if (self->is_cut)
    g_string_append_printf (remark, "%s%s", remark->len > 0 ? " " : "", _("Earlier lines were left out."));
  show_remark (self, remark->str);
}

static void
show_all (AdminLogView *self)
{
  if (self->lines != NULL)
    show_lines (self, 0);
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

/* The cluster database keeps these, so they can be read when their node is down. */
static void
show_failures (AdminLogView *self,
               GVariant     *reply)
{
  g_autoptr(GVariant) result = g_variant_get_child_value (reply, 1);
  g_autoptr(GVariant) failures = g_variant_lookup_value (result, "failures", G_VARIANT_TYPE ("aa{sv}"));

  admin_log_text_clear (self->text);
  show_remark (self, "");
  if (failures == NULL || g_variant_n_children (failures) == 0)
    admin_log_text_append (self->text, _("No failure is recorded."));
  for (gsize i = 0; failures != NULL && i < g_variant_n_children (failures); i++)
    {
      g_autoptr(GVariant) failure = g_variant_get_child_value (failures, i), path = g_variant_lookup_value (failure, "node", NULL);
      g_autofree char *node = path != NULL ? admin_value_format (cluster_object_get_client (self->object), "node", path) : g_strdup (""), *when = NULL;
      g_autofree const char **lines = NULL;
      g_autofree char *heading = NULL;
      guint64 time_us = 0;

      g_variant_lookup (failure, "time", "t", &time_us);
      g_variant_lookup (failure, "lines", "^a&s", &lines);
      when = admin_moment_format (time_us);
      heading = g_strdup_printf ("%s%s · %s\n%s", i > 0 ? "\n" : "", node, when, cluster_problem_field (failure, "message"));
      admin_log_text_append (self->text, heading);
      for (guint j = 0; lines != NULL && lines[j] != NULL; j++)
        admin_log_text_append (self->text, lines[j]);
    }
}

/* A node's log does not say so, and counts as cut when it reaches the limit. */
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

/* A node has no cursor, and repeats its events if it has no new lines. So only later lines count there. */
static void
take_lines (AdminLogView *self,
            GVariant     *reply)
{
  g_autoptr(GVariant) lines = g_variant_get_child_value (reply, 0);
  g_autofree const char **words = g_variant_get_strv (lines, NULL);
  gboolean is_first = self->lines == NULL;
  gint64 known_us = self->newest_us;
  guint first = is_first ? 0 : self->lines->len;

  if (is_first)
    {
      self->lines = g_ptr_array_new_with_free_func (g_free);
      self->is_cut = is_truncated (reply);
    }
  for (guint i = 0; words[i] != NULL; i++)
    {
      gint64 time_us = admin_log_line_get_time (words[i]);

      if (is_first || self->cursor != NULL || time_us > known_us)
        g_ptr_array_add (self->lines, g_strdup (words[i]));
      self->newest_us = MAX (self->newest_us, time_us);
    }
  if (self->lines->len > MAX_KEPT_LINES)
    {
      g_ptr_array_remove_range (self->lines, 0, self->lines->len - MAX_KEPT_LINES / 2);
      self->is_cut = TRUE;
      first = 0;
    }
  if (is_first || first < self->lines->len)
    show_lines (self, first);
}

static void
take_place (AdminLogView *self,
            GVariant     *reply)
{
  g_autoptr(GVariant) place = g_variant_n_children (reply) > 1 ? g_variant_get_child_value (reply, 1) : NULL;
  const char *node, *cursor;

  if (place != NULL && g_variant_lookup (place, "node", "&o", &node))
    admin_log_view_choose_node (self, node);
  if (place != NULL && g_variant_lookup (place, "cursor", "&s", &cursor) && *cursor != '\0')
    {
      g_free (self->cursor);
      self->cursor = g_strdup (cursor);
    }
}

static void
read_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(AdminLogView) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);
  gboolean seeks_cause = self->seeks_cause;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  self->seeks_cause = FALSE;
  if (reply == NULL)
    {
      if (self->lines == NULL)
        admin_log_text_clear (self->text);
      else
        gtk_toggle_button_set_active (self->follows, FALSE);
      show_remark (self, error->message);
      return;
    }
  if (gtk_toggle_button_get_active (self->failures))
    {
      show_failures (self, reply);
      return;
    }
  take_lines (self, reply);
  take_place (self, reply);
  if (seeks_cause && self->lines->len == 0)
    gtk_toggle_button_set_active (self->failures, TRUE);
  else if (gtk_toggle_button_get_active (self->follows))
    self->follow_id = g_timeout_add_seconds (FOLLOW_INTERVAL_S, follow_cb, self);
}

static void
ask (AdminLogView *self)
{
  g_auto(GVariantDict) options = G_VARIANT_DICT_INIT (NULL);

  stop_asking (self);
  self->asking = g_cancellable_new ();
  g_variant_dict_insert (&options, "limit", "u", (guint32) MAX_LINES);
  if (gtk_toggle_button_get_active (self->failures))
    g_variant_dict_insert (&options, "failures", "b", TRUE);
  else if (self->node != NULL)
    g_variant_dict_insert (&options, "node", "o", self->node);
  if (self->cursor != NULL)
    g_variant_dict_insert (&options, "cursor", "s", self->cursor);
  else if (self->newest_us > 0)
    g_variant_dict_insert (&options, "since", "t", (guint64) self->newest_us);
  cluster_object_query_async (self->object, "ReadLog", NULL, g_variant_dict_end (&options), self->asking, read_cb, g_object_ref (self));
}

static void
read_again (AdminLogView *self)
{
  if (!gtk_widget_get_mapped (GTK_WIDGET (self)))
    return;
  g_clear_pointer (&self->cursor, g_free);
  g_clear_pointer (&self->lines, g_ptr_array_unref);
  g_clear_pointer (&self->check, g_regex_unref);
  self->newest_us = 0;
  if (CLUSTER_IS_RESOURCE_OBJECT (self->object))
    self->check = admin_log_line_match_checks_of (self->object);
  ask (self);
}

static void
follow_toggled_cb (AdminLogView *self)
{
  g_clear_handle_id (&self->follow_id, g_source_remove);
  if (gtk_toggle_button_get_active (self->follows))
    read_again (self);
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
  AdminLogView *self = ADMIN_LOG_VIEW (widget);

  if (self->text == NULL)
    {
      self->text = g_object_new (ADMIN_TYPE_LOG_TEXT, NULL);
      gtk_box_insert_child_after (self->box, GTK_WIDGET (self->text), GTK_WIDGET (self->bar));
    }
  GTK_WIDGET_CLASS (admin_log_view_parent_class)->map (widget);
  read_again (self);
}

static void
admin_log_view_dispose (GObject *object)
{
  AdminLogView *self = ADMIN_LOG_VIEW (object);

  stop_asking (self);
  g_clear_pointer (&self->lines, g_ptr_array_unref);
  g_clear_pointer (&self->check, g_regex_unref);
  g_clear_object (&self->object);
  g_clear_object (&self->rows);
  g_clear_pointer (&self->node, g_free);
  g_clear_pointer (&self->cursor, g_free);
  G_OBJECT_CLASS (admin_log_view_parent_class)->dispose (object);
}

static void
admin_log_view_class_init (AdminLogViewClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_log_view_dispose;
  widget_class->map = admin_log_view_map;
  gtk_widget_class_set_template_from_resource (widget_class, "/org/cluster/Administrator/pages/admin-log-view.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminLogView, box);
  gtk_widget_class_bind_template_child (widget_class, AdminLogView, bar);
  gtk_widget_class_bind_template_child (widget_class, AdminLogView, failures);
  gtk_widget_class_bind_template_child (widget_class, AdminLogView, follows);
  gtk_widget_class_bind_template_child (widget_class, AdminLogView, checks);
  gtk_widget_class_bind_template_child (widget_class, AdminLogView, remark);
  gtk_widget_class_bind_template_callback (widget_class, read_again);
  gtk_widget_class_bind_template_callback (widget_class, follow_toggled_cb);
  gtk_widget_class_bind_template_callback (widget_class, show_all);
}

static void
admin_log_view_init (AdminLogView *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
  gtk_widget_set_layout_manager (GTK_WIDGET (self->bar), admin_wrap_layout_new (6));
  self->rows = G_LIST_MODEL (g_list_store_new (CLUSTER_TYPE_OBJECT));
  self->nodes = admin_object_drop_down_new ();
  admin_accessible_set_name_of_parts (self->nodes, _("Node"));
  g_object_bind_property (self->failures, "active", self->nodes, "sensitive", G_BINDING_INVERT_BOOLEAN);
  gtk_box_prepend (self->bar, self->nodes);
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
  gtk_widget_set_visible (GTK_WIDGET (self->failures), !CLUSTER_IS_NODE (self->object));
  gtk_widget_set_visible (GTK_WIDGET (self->checks), !CLUSTER_IS_NODE (self->object));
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
  gtk_toggle_button_set_active (self->failures, FALSE);
  read_again (self);
}

/* A log selects no objects, but only a page with rows can be searched. */
GListModel *
admin_log_view_get_rows (AdminLogView *self)
{
  return self->rows;
}

/* Puts the focus into the search field. */
void
admin_log_view_find (AdminLogView *self)
{
  if (self->text != NULL)
    admin_log_text_find (self->text);
}
