/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-context.h"
#include "admin-link-bar.h"
#include "admin-settings.h"
#include "admin-toast.h"
#include "admin-undo-dialog.h"
#include "admin-wrap-layout.h"

/**
 * AdminLinkBar:
 *
 * Below a picture of dependencies, while somebody chooses what a resource shall need, or need no more: that as a sentence and as lists, what the service says
 * would happen, and the command. A screen reader says each change.
 */
struct _AdminLinkBar
{
  AdwBin parent_instance;

  AdminConnection *connection;   /* (owned) */
  AdminGraph *graph;             /* beside it */
  AdminDependencyDraft *draft;   /* (owned) (nullable): while something is chosen */
  gboolean is_agreed;            /* before the service had answered */
  gboolean is_updating;
  GtkWidget *revealer;
  GtkWidget *title;
  GtkWidget *effect;
  GtkWidget *command;
  GtkWidget *others;
  GtkWidget *ways;
  GtkWidget *button;
};

G_DEFINE_FINAL_TYPE (AdminLinkBar, admin_link_bar, ADW_TYPE_BIN)

static void
add_toast (AdminLinkBar *self,
           AdwToast     *toast)
{
  AdminContext *context = admin_context_for_widget (GTK_WIDGET (self));

  if (context != NULL)
    admin_context_add_toast (context, toast);
  else
    g_object_unref (toast);
}

/* ---- showing the draft ---- */

static void
show_texts (GtkWidget  *list,
            char      **texts,
            guint       selected)
{
  GListModel *shown = gtk_drop_down_get_model (GTK_DROP_DOWN (list));
  guint n_texts = g_strv_length (texts);
  gboolean is_same = shown != NULL && g_list_model_get_n_items (shown) == n_texts;

  for (guint i = 0; i < n_texts && is_same; i++)
    is_same = g_str_equal (gtk_string_list_get_string (GTK_STRING_LIST (shown), i), texts[i]);
  if (!is_same)
    {
      g_autoptr(GtkStringList) model = gtk_string_list_new ((const char *const *) texts);

      gtk_drop_down_set_model (GTK_DROP_DOWN (list), G_LIST_MODEL (model));
    }
  gtk_drop_down_set_selected (GTK_DROP_DOWN (list), selected);
  gtk_widget_set_sensitive (list, n_texts > 0);
}

static void
show_others (AdminLinkBar *self)
{
  GListModel *others = admin_dependency_draft_get_others (self->draft);
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  g_auto(GStrv) names = NULL;
  guint selected = GTK_INVALID_LIST_POSITION;

  for (guint i = 0; i < g_list_model_get_n_items (others); i++)
    {
      g_autoptr(ClusterObject) other = g_list_model_get_item (others, i);

      g_strv_builder_add (builder, cluster_object_get_name (other));
      if (other == admin_dependency_draft_get_other (self->draft))
        selected = i;
    }
  names = g_strv_builder_end (builder);
  show_texts (self->others, names, selected);
}

static void
set_text (GtkWidget  *label,
          const char *text)
{
  gtk_label_set_text (GTK_LABEL (label), text != NULL ? text : "");
  gtk_widget_set_visible (label, text != NULL && *text != '\0');
}

static void
update (AdminLinkBar *self)
{
  g_auto(GStrv) ways = admin_dependency_draft_list_ways (self->draft);
  g_autofree char *title = admin_dependency_draft_describe (self->draft), *command = admin_dependency_draft_get_command (self->draft);
  const char *effect = admin_dependency_draft_get_effect (self->draft);

  self->is_updating = TRUE;
  show_others (self);
  show_texts (self->ways, ways, admin_dependency_draft_get_way (self->draft));
  self->is_updating = FALSE;
  gtk_widget_set_visible (self->ways, ways[1] != NULL && !admin_dependency_draft_is_removal (self->draft));
  gtk_label_set_text (GTK_LABEL (self->title), title);
  set_text (self->effect, effect != NULL ? effect
                          : admin_dependency_draft_get_other (self->draft) != NULL ? _("Checking…")
                          : g_list_model_get_n_items (admin_dependency_draft_get_others (self->draft)) == 0 ? NULL
                          : _("Select a resource with the arrow keys or from the list. Press Enter to confirm or Escape to cancel."));
  set_text (self->command, admin_settings_get_on ("show-commands", TRUE) ? command : NULL);
  gtk_button_set_label (GTK_BUTTON (self->button), admin_dependency_draft_is_removal (self->draft) ? _("_Remove") : _("_Add"));
  gtk_widget_set_sensitive (self->button, admin_dependency_draft_can_apply (self->draft));
}

/* ---- doing it ---- */

static void
undone_cb (GObject      *source,
           GAsyncResult *result,
           gpointer      user_data)
{
  g_autoptr(AdminLinkBar) self = user_data;
  AdminEditor *editor = ADMIN_EDITOR (source);
  g_autoptr(GError) error = NULL;
  g_autofree char *text = NULL;

  if (admin_editor_undo_finish (editor, result, &error))
    {
      text = admin_request_dup_done (admin_editor_get_undo (editor));
      add_toast (self, admin_toast_new (text));
    }
  else if (error != NULL)
    add_toast (self, admin_toast_new_problem (error->message));
  else
    admin_undo_dialog_show (admin_editor_get_undo (editor), admin_editor_get_connection (editor), GTK_WIDGET (self));
}

typedef struct
{
  AdminLinkBar *bar;     /* (owned) */
  AdminEditor *editor;   /* (owned) */
} Way;

static void
way_free (gpointer  data,
          GClosure *closure)
{
  Way *way = data;

  g_object_unref (way->bar);
  g_object_unref (way->editor);
  g_free (way);
}

static void
undo_cb (AdwToast *toast,
         gpointer  user_data)
{
  Way *way = user_data;

  admin_editor_undo_async (way->editor, NULL, undone_cb, g_object_ref (way->bar));
}

static void
offer_undo (AdminLinkBar         *self,
            AdminDependencyDraft *draft)
{
  ClusterObject *resource = admin_dependency_draft_get_resource (draft), *other = admin_dependency_draft_get_other (draft);
  g_autofree char *text = g_strdup_printf (admin_dependency_draft_is_removal (draft) ? _("“%s” no longer depends on “%s”") : _("“%s” now depends on “%s”"),
                                           cluster_object_get_name (resource), cluster_object_get_name (other));
  AdwToast *toast = admin_toast_new (text);
  Way *way = g_new0 (Way, 1);

  way->bar = g_object_ref (self);
  way->editor = g_object_ref (admin_dependency_draft_get_editor (draft));
  adw_toast_set_button_label (toast, _("_Undo"));
  g_signal_connect_data (toast, "button-clicked", G_CALLBACK (undo_cb), way, way_free, 0);
  add_toast (self, toast);
}

static void
applied_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(AdminLinkBar) self = user_data;
  AdminDependencyDraft *draft = ADMIN_DEPENDENCY_DRAFT (source);
  g_autoptr(GError) error = NULL;

  if (!admin_dependency_draft_apply_finish (draft, result, &error))
    {
      add_toast (self, admin_toast_new_problem (error->message));
      if (draft == self->draft)
        update (self);
      return;
    }
  offer_undo (self, draft);
  if (draft == self->draft)
    admin_link_bar_cancel (self);
}

static void
draft_changed_cb (AdminLinkBar *self)
{
  update (self);
  if (!self->is_agreed || admin_dependency_draft_get_effect (self->draft) == NULL)
    return;
  self->is_agreed = FALSE;
  /* Whoever agreed had not read anything else. */
  if (admin_dependency_draft_is_harmless (self->draft))
    admin_link_bar_accept (self);
}

static void
forget_draft (AdminLinkBar *self)
{
  if (self->draft != NULL)
    g_signal_handlers_disconnect_by_data (self->draft, self);
  g_clear_object (&self->draft);
  self->is_agreed = FALSE;
}

/* ---- choosing ---- */

static void
other_chosen_cb (AdminLinkBar *self)
{
  guint position = gtk_drop_down_get_selected (GTK_DROP_DOWN (self->others));
  g_autoptr(ClusterObject) other = NULL;

  if (self->is_updating || self->draft == NULL)
    return;
  other = g_list_model_get_item (admin_dependency_draft_get_others (self->draft), position);
  admin_dependency_draft_set_other (self->draft, other);
}

static void
way_chosen_cb (AdminLinkBar *self)
{
  if (!self->is_updating && self->draft != NULL)
    admin_dependency_draft_set_way (self->draft, gtk_drop_down_get_selected (GTK_DROP_DOWN (self->ways)));
}

/* ---- the widget ---- */

static void
admin_link_bar_dispose (GObject *object)
{
  AdminLinkBar *self = ADMIN_LINK_BAR (object);

  forget_draft (self);
  g_clear_object (&self->connection);
  G_OBJECT_CLASS (admin_link_bar_parent_class)->dispose (object);
}

static void
admin_link_bar_class_init (AdminLinkBarClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_link_bar_dispose;
  gtk_widget_class_add_binding_action (GTK_WIDGET_CLASS (klass), GDK_KEY_Escape, 0, "graph.cancel", NULL);
}

static GtkWidget *
add_label (GtkWidget         *box,
           GtkAccessibleRole  role,
           const char        *style)
{
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "accessible-role", role, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, "xalign", 0.0, NULL);

  gtk_widget_add_css_class (label, style);
  gtk_box_append (GTK_BOX (box), label);
  return label;
}

static void
setup_cb (GtkSignalListItemFactory *factory,
          GtkListItem              *item)
{
  gtk_list_item_set_child (item, g_object_new (GTK_TYPE_LABEL, "xalign", 0.0, "ellipsize", PANGO_ELLIPSIZE_END, NULL));
}

static void
bind_cb (GtkSignalListItemFactory *factory,
         GtkListItem              *item)
{
  gtk_label_set_text (GTK_LABEL (gtk_list_item_get_child (item)), gtk_string_object_get_string (gtk_list_item_get_item (item)));
}

/* Names may be longer than a narrow window. */
static GtkWidget *
add_list (GtkWidget    *box,
          AdminLinkBar *self,
          const char   *name,
          GCallback     chosen)
{
  GtkWidget *list = gtk_drop_down_new (NULL, NULL);
  g_autoptr(GtkListItemFactory) factory = gtk_signal_list_item_factory_new ();

  g_signal_connect (factory, "setup", G_CALLBACK (setup_cb), NULL);
  g_signal_connect (factory, "bind", G_CALLBACK (bind_cb), NULL);
  gtk_drop_down_set_factory (GTK_DROP_DOWN (list), factory);
  admin_accessible_set_name_of_parts (list, name);
  gtk_widget_set_tooltip_text (list, name);
  g_signal_connect_object (list, "notify::selected", chosen, self, G_CONNECT_SWAPPED);
  gtk_box_append (GTK_BOX (box), list);
  return list;
}

static GtkWidget *
build_choice (AdminLinkBar *self)
{
  GtkWidget *line = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0), *cancel = admin_text_button_new (_("_Cancel"));

  gtk_widget_set_layout_manager (line, admin_wrap_layout_new (6));
  self->others = add_list (line, self, _("Resource"), G_CALLBACK (other_chosen_cb));
  self->ways = add_list (line, self, _("Dependency Type"), G_CALLBACK (way_chosen_cb));
  self->button = admin_text_button_new (_("_Add"));
  gtk_actionable_set_action_name (GTK_ACTIONABLE (cancel), "graph.cancel");
  g_signal_connect_object (self->button, "clicked", G_CALLBACK (admin_link_bar_accept), self, G_CONNECT_SWAPPED);
  gtk_widget_add_css_class (self->button, "suggested-action");
  gtk_box_append (GTK_BOX (line), cancel);
  gtk_box_append (GTK_BOX (line), self->button);
  return line;
}

static void
admin_link_bar_init (AdminLinkBar *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);

  self->title = add_label (box, GTK_ACCESSIBLE_ROLE_STATUS, "heading");
  self->effect = add_label (box, GTK_ACCESSIBLE_ROLE_STATUS, "body");
  self->command = add_label (box, GTK_ACCESSIBLE_ROLE_LABEL, "monospace");
  gtk_widget_add_css_class (self->command, "caption");
  gtk_label_set_selectable (GTK_LABEL (self->command), TRUE);
  gtk_box_append (GTK_BOX (box), build_choice (self));
  gtk_widget_add_css_class (box, "admin-apply-bar");
  self->revealer = gtk_revealer_new ();
  gtk_revealer_set_transition_type (GTK_REVEALER (self->revealer), GTK_REVEALER_TRANSITION_TYPE_SLIDE_UP);
  gtk_revealer_set_child (GTK_REVEALER (self->revealer), box);
  adw_bin_set_child (ADW_BIN (self), self->revealer);
}

/**
 * admin_link_bar_new:
 * @connection: the connection to the cluster
 * @graph: the picture in which somebody chooses
 *
 * Returns: (transfer floating): the bar, which is seen only while that lasts
 */
GtkWidget *
admin_link_bar_new (AdminConnection *connection,
                    AdminGraph      *graph)
{
  AdminLinkBar *self = g_object_new (ADMIN_TYPE_LINK_BAR, NULL);

  self->connection = g_object_ref (connection);
  self->graph = graph;
  return GTK_WIDGET (self);
}

/**
 * admin_link_bar_begin:
 * @self: a bar
 * @is_removal: whether something shall be needed no more
 *
 * Lets what the selected resource needs be chosen. The second time it leads to the list.
 */
void
admin_link_bar_begin (AdminLinkBar *self,
                      gboolean      is_removal)
{
  g_autoptr(ClusterObject) resource = g_list_model_get_item (admin_graph_get_selected (self->graph), 0);

  if (resource == NULL)
    return;
  if (self->draft != NULL && admin_dependency_draft_is_removal (self->draft) == is_removal)
    {
      gtk_widget_grab_focus (self->others);
      return;
    }
  forget_draft (self);
  self->draft = admin_dependency_draft_new (self->connection, resource, is_removal);
  g_signal_connect_object (self->draft, "changed", G_CALLBACK (draft_changed_cb), self, G_CONNECT_SWAPPED);
  admin_graph_set_draft (self->graph, self->draft);
  update (self);
  gtk_revealer_set_reveal_child (GTK_REVEALER (self->revealer), TRUE);
}

/**
 * admin_link_bar_turn:
 * @self: a bar
 *
 * Goes on to the next way in which the resource can be needed: in any case, or as an alternative.
 */
void
admin_link_bar_turn (AdminLinkBar *self)
{
  g_auto(GStrv) ways = self->draft != NULL ? admin_dependency_draft_list_ways (self->draft) : NULL;

  if (ways != NULL && !admin_dependency_draft_is_removal (self->draft))
    admin_dependency_draft_set_way (self->draft, (admin_dependency_draft_get_way (self->draft) + 1) % g_strv_length (ways));
}

/**
 * admin_link_bar_accept:
 * @self: a bar
 *
 * Does what is chosen: at once, or when the service has said that nothing else would happen.
 */
void
admin_link_bar_accept (AdminLinkBar *self)
{
  if (self->draft == NULL)
    return;
  if (admin_dependency_draft_can_apply (self->draft))
    admin_dependency_draft_apply_async (self->draft, applied_cb, g_object_ref (self));
  else
    self->is_agreed = admin_dependency_draft_get_other (self->draft) != NULL && admin_dependency_draft_get_effect (self->draft) == NULL;
}

/**
 * admin_link_bar_cancel:
 * @self: a bar
 *
 * Leaves all as it is.
 */
void
admin_link_bar_cancel (AdminLinkBar *self)
{
  gtk_revealer_set_reveal_child (GTK_REVEALER (self->revealer), FALSE);
  admin_graph_set_draft (self->graph, NULL);
  forget_draft (self);
}
