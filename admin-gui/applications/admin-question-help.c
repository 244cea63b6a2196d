/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-accessible.h"
#include "admin-free-address.h"
#include "admin-nodes.h"
#include "admin-question-help.h"
#include "admin-stock.h"

/**
 * AdminQuestionHelp:
 *
 * Stands beside an entry when the nodes can help with the answer: a list of what they have, or a button that finds a free address.
 */
struct _AdminQuestionHelp
{
  AdwBin parent_instance;

  AdminAnswers *answers;     /* (owned) */
  GCancellable *cancellable; /* (owned) */
  char *id;                  /* (owned) */
  char *label;               /* (owned) */
  GPtrArray *items;          /* (owned) (nullable) (element-type AdminStockItem) */
  gboolean is_asked;
  GtkWidget *list;
};

G_DEFINE_FINAL_TYPE (AdminQuestionHelp, admin_question_help, ADW_TYPE_BIN)

static void ask (AdminQuestionHelp *self);

static void
admin_question_help_dispose (GObject *object)
{
  g_cancellable_cancel (ADMIN_QUESTION_HELP (object)->cancellable);
  G_OBJECT_CLASS (admin_question_help_parent_class)->dispose (object);
}

static void
admin_question_help_finalize (GObject *object)
{
  AdminQuestionHelp *self = ADMIN_QUESTION_HELP (object);

  g_clear_object (&self->answers);
  g_clear_object (&self->cancellable);
  g_clear_pointer (&self->items, g_ptr_array_unref);
  g_free (self->id);
  g_free (self->label);
  G_OBJECT_CLASS (admin_question_help_parent_class)->finalize (object);
}

static void
admin_question_help_class_init (AdminQuestionHelpClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_question_help_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_question_help_finalize;
}

static void
admin_question_help_init (AdminQuestionHelp *self)
{
  self->cancellable = g_cancellable_new ();
  gtk_widget_set_visible (GTK_WIDGET (self), FALSE);
}

/* ---- what there is ---- */

static void
row_activated_cb (AdminQuestionHelp *self,
                  GtkListBoxRow     *row)
{
  const AdminStockItem *item = self->items->pdata[gtk_list_box_row_get_index (row)];

  admin_answers_set (self->answers, self->id, item->value);
  gtk_menu_button_popdown (GTK_MENU_BUTTON (adw_bin_get_child (ADW_BIN (self))));
}

static void
add_item (AdminQuestionHelp    *self,
          const AdminStockItem *item,
          guint                 n_nodes)
{
  GtkWidget *row = adw_action_row_new ();
  g_autofree char *missing = item->n_nodes < n_nodes ? g_strdup_printf (_("only on %u of %u nodes"), item->n_nodes, n_nodes) : NULL;
  g_autofree char *text = missing == NULL ? g_strdup (item->description) : *item->description != '\0' ? g_strdup_printf ("%s, %s", item->description, missing) : g_strdup (missing);

  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (row), FALSE);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), item->value);
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), text);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (row), TRUE);
  gtk_list_box_append (GTK_LIST_BOX (self->list), row);
}

static gboolean
filter_cb (GtkListBoxRow *row,
           gpointer       user_data)
{
  g_autofree char *wanted = g_utf8_casefold (gtk_editable_get_text (GTK_EDITABLE (user_data)), -1);
  g_autofree char *title = g_utf8_casefold (adw_preferences_row_get_title (ADW_PREFERENCES_ROW (row)), -1);

  return strstr (title, wanted) != NULL;
}

static GtkWidget *
build_popover (AdminQuestionHelp *self)
{
  GtkWidget *popover = gtk_popover_new (), *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6), *scrolled = gtk_scrolled_window_new ();
  GtkWidget *search = gtk_search_entry_new ();

  self->list = gtk_list_box_new ();
  gtk_list_box_set_selection_mode (GTK_LIST_BOX (self->list), GTK_SELECTION_NONE);
  gtk_list_box_set_filter_func (GTK_LIST_BOX (self->list), filter_cb, search, NULL);
  admin_accessible_set_name (self->list, self->label);
  admin_accessible_set_name (search, _("Search"));
  g_signal_connect_object (search, "search-changed", G_CALLBACK (gtk_list_box_invalidate_filter), self->list, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->list, "row-activated", G_CALLBACK (row_activated_cb), self, G_CONNECT_SWAPPED);
  gtk_scrolled_window_set_policy (GTK_SCROLLED_WINDOW (scrolled), GTK_POLICY_NEVER, GTK_POLICY_AUTOMATIC);
  gtk_scrolled_window_set_propagate_natural_height (GTK_SCROLLED_WINDOW (scrolled), TRUE);
  gtk_scrolled_window_set_max_content_height (GTK_SCROLLED_WINDOW (scrolled), 320);
  gtk_scrolled_window_set_child (GTK_SCROLLED_WINDOW (scrolled), self->list);
  gtk_widget_set_size_request (box, 280, -1);
  gtk_box_append (GTK_BOX (box), search);
  gtk_box_append (GTK_BOX (box), scrolled);
  gtk_popover_set_child (GTK_POPOVER (popover), box);
  return popover;
}

/* The best that the nodes have is written there, until somebody writes something else. */
static void
take_suggestion (AdminQuestionHelp *self)
{
  const ClusterTemplateQuestion *question = cluster_template_find_question (admin_answers_get_template (self->answers), self->id);

  if (*admin_answers_get (self->answers, self->id) != '\0')
    return;
  for (guint i = 0; question->suggestions[i] != NULL; i++)
    for (guint j = 0; j < self->items->len; j++)
      if (g_str_equal (((AdminStockItem *) self->items->pdata[j])->value, question->suggestions[i]))
        {
          admin_answers_set (self->answers, self->id, question->suggestions[i]);
          return;
        }
}

static void
show_items (AdminQuestionHelp *self,
            const char        *text,
            guint              n_nodes)
{
  GtkWidget *button = gtk_menu_button_new ();

  gtk_menu_button_set_popover (GTK_MENU_BUTTON (button), build_popover (self));
  gtk_widget_set_tooltip_text (button, text);
  admin_accessible_set_name (button, text);
  for (guint i = 0; i < self->items->len; i++)
    add_item (self, self->items->pdata[i], n_nodes);
  adw_bin_set_child (ADW_BIN (self), button);
  gtk_widget_set_visible (GTK_WIDGET (self), TRUE);
  take_suggestion (self);
}

static void
listed_cb (GObject      *source,
           GAsyncResult *result,
           gpointer      user_data)
{
  g_autoptr(AdminQuestionHelp) self = user_data;
  guint n_nodes = 0;
  g_autoptr(GPtrArray) items = admin_stock_list_finish (result, &n_nodes, NULL);
  g_autofree char *text = g_strdup_printf (_("Available on the Nodes: %s"), self->label);

  if (items == NULL || items->len == 0 || admin_answers_get_template (self->answers) == NULL
      || cluster_template_find_question (admin_answers_get_template (self->answers), self->id) == NULL)
    return;
  self->items = g_steal_pointer (&items);
  show_items (self, text, n_nodes);
}

/* ---- a free address ---- */

static void
found_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autoptr(AdminQuestionHelp) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autofree char *address = admin_free_address_find_finish (result, &error);
  GtkWidget *button = adw_bin_get_child (ADW_BIN (self));

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED) || button == NULL)
    return;
  gtk_widget_set_sensitive (button, TRUE);
  gtk_widget_set_tooltip_text (button, error != NULL ? error->message : NULL);
  gtk_button_set_label (GTK_BUTTON (button), error != NULL ? _("None Found") : _("_Suggest"));
  if (address != NULL)
    admin_answers_set (self->answers, self->id, address);
}

static void
search_in_cb (AdminQuestionHelp *self,
              const char        *subnet)
{
  GtkWidget *button = adw_bin_get_child (ADW_BIN (self));
  ClusterResourceType *type;
  const char *property;

  if (button == NULL || g_str_equal (subnet, "cancel") || !admin_stock_find_property (self->answers, self->id, &type, &property))
    return;
  gtk_widget_set_sensitive (button, FALSE);
  gtk_button_set_label (GTK_BUTTON (button), _("Searching…"));
  admin_free_address_find_async (type, subnet, self->cancellable, found_cb, g_object_ref (self));
}

static void
ask_for_subnet (AdminQuestionHelp *self,
                GPtrArray         *subnets)
{
  GtkWidget *dialog = adw_message_dialog_new (GTK_WINDOW (gtk_widget_get_root (GTK_WIDGET (self))), _("Which Network?"),
                                              _("The nodes are in several networks. Choose the one that clients use."));

  adw_message_dialog_add_response (ADW_MESSAGE_DIALOG (dialog), "cancel", _("_Cancel"));
  adw_message_dialog_set_close_response (ADW_MESSAGE_DIALOG (dialog), "cancel");
  /* Stacked buttons are shown in reverse order. */
  for (guint i = subnets->len; i-- > 0;)
    {
      const AdminStockItem *item = subnets->pdata[i];
      g_autoptr(GString) label = g_string_new (item->value);

      if (*item->description != '\0')
        g_string_append_printf (label, " (%s)", item->description);
      g_string_replace (label, "_", "__", 0);
      adw_message_dialog_add_response (ADW_MESSAGE_DIALOG (dialog), item->value, label->str);
    }
  g_signal_connect_object (dialog, "response", G_CALLBACK (search_in_cb), self, G_CONNECT_SWAPPED);
  gtk_window_present (GTK_WINDOW (dialog));
}

static void
subnets_listed_cb (GObject      *source,
                   GAsyncResult *result,
                   gpointer      user_data)
{
  g_autoptr(AdminQuestionHelp) self = user_data;
  GtkWidget *button = adw_bin_get_child (ADW_BIN (self));
  guint n_nodes = 0;
  g_autoptr(GPtrArray) subnets = admin_stock_list_finish (result, &n_nodes, NULL);

  if (button == NULL || gtk_widget_get_root (button) == NULL)
    return;
  gtk_widget_set_sensitive (button, TRUE);
  if (subnets != NULL)
    admin_free_address_filter_subnets (subnets, n_nodes);
  if (subnets == NULL || subnets->len == 0)
    {
      gtk_button_set_label (GTK_BUTTON (button), _("None Found"));
      gtk_widget_set_tooltip_text (button, _("The nodes do not share an IPv4 subnet. Ask your network administrator for an address."));
    }
  else if (subnets->len == 1)
    search_in_cb (self, ((AdminStockItem *) subnets->pdata[0])->value);
  else
    ask_for_subnet (self, subnets);
}

static void
suggest_cb (AdminQuestionHelp *self,
            GtkWidget         *button)
{
  ClusterResourceType *type;
  const char *property;

  if (!admin_stock_find_property (self->answers, self->id, &type, &property))
    return;
  gtk_widget_set_sensitive (button, FALSE);
  admin_stock_list_async (type, property, self->cancellable, subnets_listed_cb, g_object_ref (self));
}

static void
show_suggest (AdminQuestionHelp *self)
{
  GtkWidget *button = admin_text_button_new (_("_Suggest"));

  g_signal_connect_object (button, "clicked", G_CALLBACK (suggest_cb), self, G_CONNECT_SWAPPED);
  adw_bin_set_child (ADW_BIN (self), button);
  gtk_widget_set_visible (GTK_WIDGET (self), TRUE);
}

/* Once there is a connection, and nobody waits for it. */
static void
ask (AdminQuestionHelp *self)
{
  ClusterResourceType *type;
  const char *property;

  if (self->is_asked || admin_answers_get_template (self->answers) == NULL || admin_answers_get_client (self->answers) == NULL)
    return;
  if (admin_answers_is_node (self->answers, self->id))
    {
      self->is_asked = TRUE;
      self->items = admin_stock_of_objects (admin_nodes_by_name (admin_answers_get_client (self->answers)));
      show_items (self, _("Choose a Node"), 0);
      return;
    }
  if (!admin_stock_find_property (self->answers, self->id, &type, &property))
    return;
  self->is_asked = TRUE;
  if (type == cluster_client_find_resource_type (admin_answers_get_client (self->answers), "ip-address") && g_str_equal (property, "Address"))
    show_suggest (self);
  else
    admin_stock_list_async (type, property, self->cancellable, listed_cb, g_object_ref (self));
}

/**
 * admin_question_help_new:
 * @answers: answers with a template
 * @id: a question
 * @label: what it asks, for people
 *
 * Returns: (transfer floating): the help there is; invisible while there is none
 */
GtkWidget *
admin_question_help_new (AdminAnswers *answers,
                         const char   *id,
                         const char   *label)
{
  AdminQuestionHelp *self = g_object_new (ADMIN_TYPE_QUESTION_HELP, NULL);

  self->answers = g_object_ref (answers);
  self->id = g_strdup (id);
  self->label = g_strdup (label);
  g_signal_connect_object (answers, "changed", G_CALLBACK (ask), self, G_CONNECT_SWAPPED);
  ask (self);
  return GTK_WIDGET (self);
}
