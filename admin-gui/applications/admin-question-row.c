/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-question-help.h"
#include "admin-question-row.h"

/**
 * AdminQuestionRow:
 *
 * A question of a template, with what its answer is written with, and what is to be said of it: what is wrong, else what the nodes think, else what it is for.
 * It hides itself while it is not asked.
 */
struct _AdminQuestionRow
{
  AdwPreferencesRow parent_instance;

  AdminAnswers *answers; /* (owned) */
  AdminTrial *trial;     /* (owned) */
  char *id;              /* (owned) */
  char *help;            /* (owned) */

  GtkWidget *hint;
  GtkWidget *verdict;
  GtkWidget *control;
};

G_DEFINE_FINAL_TYPE (AdminQuestionRow, admin_question_row, ADW_TYPE_PREFERENCES_ROW)

static void
admin_question_row_finalize (GObject *object)
{
  AdminQuestionRow *self = ADMIN_QUESTION_ROW (object);

  g_clear_object (&self->answers);
  g_clear_object (&self->trial);
  g_free (self->id);
  g_free (self->help);
  G_OBJECT_CLASS (admin_question_row_parent_class)->finalize (object);
}

static void
admin_question_row_class_init (AdminQuestionRowClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_question_row_finalize;
}

static void
admin_question_row_init (AdminQuestionRow *self)
{
  gtk_widget_set_focusable (GTK_WIDGET (self), FALSE);
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (self), FALSE);
}

/* ---- controls: each shows the answer, and writes it ---- */

static const ClusterTemplateQuestion *
get_question (AdminQuestionRow *self)
{
  return cluster_template_find_question (admin_answers_get_template (self->answers), self->id);
}

static void
editable_changed_cb (AdminQuestionRow *self,
                     GtkEditable      *editable)
{
  admin_answers_set (self->answers, self->id, gtk_editable_get_text (editable));
}

static void
switched_cb (AdminQuestionRow *self,
             GParamSpec       *pspec,
             GtkSwitch        *control)
{
  admin_answers_set (self->answers, self->id, gtk_switch_get_active (control) ? "yes" : "no");
}

static void
chosen_cb (AdminQuestionRow *self,
           GParamSpec       *pspec,
           GtkDropDown      *control)
{
  GPtrArray *choices = get_question (self)->choices;
  guint selected = gtk_drop_down_get_selected (control);

  if (selected < choices->len)
    admin_answers_set (self->answers, self->id, ((ClusterTemplateChoice *) choices->pdata[selected])->value);
}

static void
lines_changed_cb (AdminQuestionRow *self,
                  GtkTextBuffer    *buffer)
{
  g_autofree char *text = NULL;

  g_object_get (buffer, "text", &text, NULL);
  admin_answers_set (self->answers, self->id, text);
}

static void
bind_choice_cb (GtkListItemFactory *factory,
                GtkListItem        *item)
{
  gtk_list_item_set_child (item, g_object_new (GTK_TYPE_LABEL, "label", gtk_string_object_get_string (gtk_list_item_get_item (item)), "xalign", 0.0,
                                               "ellipsize", PANGO_ELLIPSIZE_END, NULL));
}

/* A long label must not widen the wizard. */
static GtkWidget *
new_choice (GPtrArray *choices)
{
  g_autoptr(GtkListItemFactory) factory = gtk_signal_list_item_factory_new ();
  g_autoptr(GtkStringList) labels = gtk_string_list_new (NULL);

  for (guint i = 0; i < choices->len; i++)
    gtk_string_list_append (labels, ((ClusterTemplateChoice *) choices->pdata[i])->label);
  g_signal_connect (factory, "bind", G_CALLBACK (bind_choice_cb), NULL);
  return g_object_new (GTK_TYPE_DROP_DOWN, "factory", factory, "model", labels, NULL);
}

static GtkWidget *
new_lines (AdminQuestionRow *self)
{
  GtkWidget *view = gtk_text_view_new ();

  gtk_text_view_set_accepts_tab (GTK_TEXT_VIEW (view), FALSE);
  gtk_text_view_set_wrap_mode (GTK_TEXT_VIEW (view), GTK_WRAP_WORD_CHAR);
  gtk_widget_add_css_class (view, "admin-lines");
  gtk_widget_set_size_request (view, -1, 54);
  g_signal_connect_object (gtk_text_view_get_buffer (GTK_TEXT_VIEW (view)), "changed", G_CALLBACK (lines_changed_cb), self, G_CONNECT_SWAPPED);
  return view;
}

static GtkWidget *
new_control (AdminQuestionRow *self)
{
  const ClusterTemplateQuestion *question = get_question (self);
  ClusterTemplateForm form = question != NULL ? question->form : CLUSTER_TEMPLATE_TEXT;
  GtkWidget *control;

  switch (form)
    {
    case CLUSTER_TEMPLATE_SWITCH:
      control = gtk_switch_new ();
      g_signal_connect_object (control, "notify::active", G_CALLBACK (switched_cb), self, G_CONNECT_SWAPPED);
      return control;
    case CLUSTER_TEMPLATE_CHOICE:
      control = new_choice (question->choices);
      g_signal_connect_object (control, "notify::selected", G_CALLBACK (chosen_cb), self, G_CONNECT_SWAPPED);
      return control;
    case CLUSTER_TEMPLATE_LINES:
      return new_lines (self);
    case CLUSTER_TEMPLATE_NUMBER:
    case CLUSTER_TEMPLATE_TEXT:
    case CLUSTER_TEMPLATE_WORDS:
      break;
    }
  control = gtk_entry_new ();
  gtk_entry_set_activates_default (GTK_ENTRY (control), TRUE);
  gtk_entry_set_visibility (GTK_ENTRY (control), question == NULL || !question->is_secret);
  gtk_entry_set_input_purpose (GTK_ENTRY (control), form == CLUSTER_TEMPLATE_NUMBER ? GTK_INPUT_PURPOSE_DIGITS : GTK_INPUT_PURPOSE_FREE_FORM);
  g_signal_connect_object (control, "changed", G_CALLBACK (editable_changed_cb), self, G_CONNECT_SWAPPED);
  return control;
}

static void
show_choice (AdminQuestionRow *self,
             const char       *answer)
{
  GPtrArray *choices = get_question (self)->choices;

  /* Showing the default must not turn it into an answer. */
  g_signal_handlers_block_by_func (self->control, chosen_cb, self);
  for (guint i = 0; i < choices->len; i++)
    if (g_str_equal (((ClusterTemplateChoice *) choices->pdata[i])->value, answer))
      gtk_drop_down_set_selected (GTK_DROP_DOWN (self->control), i);
  g_signal_handlers_unblock_by_func (self->control, chosen_cb, self);
}

static void
show_lines (AdminQuestionRow *self,
            const char       *answer)
{
  GtkTextBuffer *buffer = gtk_text_view_get_buffer (GTK_TEXT_VIEW (self->control));
  g_autofree char *text = NULL;

  g_object_get (buffer, "text", &text, NULL);
  if (!g_str_equal (text, answer))
    gtk_text_buffer_set_text (buffer, answer, -1);
}

/* To set a text is to delete one and to insert one: nobody wrote the nothing between the two. */
static void
show_text (AdminQuestionRow *self,
           const char       *answer,
           const char       *fallback)
{
  g_signal_handlers_block_by_func (self->control, editable_changed_cb, self);
  if (!g_str_equal (gtk_editable_get_text (GTK_EDITABLE (self->control)), answer))
    gtk_editable_set_text (GTK_EDITABLE (self->control), answer);
  g_signal_handlers_unblock_by_func (self->control, editable_changed_cb, self);
  gtk_entry_set_placeholder_text (GTK_ENTRY (self->control), fallback);
}

static void
show_answer (AdminQuestionRow *self)
{
  const char *answer = admin_answers_get (self->answers, self->id);
  g_autofree char *fallback = get_question (self) != NULL ? admin_answers_get_default (self->answers, self->id) : g_strdup ("");

  if (GTK_IS_SWITCH (self->control))
    gtk_switch_set_active (GTK_SWITCH (self->control), g_str_equal (*answer != '\0' ? answer : fallback, "yes"));
  else if (GTK_IS_DROP_DOWN (self->control))
    show_choice (self, *answer != '\0' ? answer : fallback);
  else if (GTK_IS_TEXT_VIEW (self->control))
    show_lines (self, answer);
  else
    show_text (self, answer, fallback);
}

/* ---- what is to be said of it ---- */

static void
set_class (GtkWidget  *widget,
           const char *name,
           gboolean    is_set)
{
  if (is_set)
    gtk_widget_add_css_class (widget, name);
  else
    gtk_widget_remove_css_class (widget, name);
}

/* Nobody is blamed for what he has not come to yet. */
static void
show_hint (AdminQuestionRow *self)
{
  g_autofree char *problem = admin_answers_find_problem (self->answers, self->id);
  gboolean is_wrong = problem != NULL && *admin_answers_get (self->answers, self->id) != '\0';
  g_autofree char *text = problem == NULL ? g_strdup (self->help) : is_wrong || *self->help == '\0' ? g_strdup (problem) : g_strdup_printf ("%s · %s", problem, self->help);

  gtk_label_set_text (GTK_LABEL (self->hint), text);
  gtk_widget_set_visible (self->hint, *text != '\0');
  set_class (self->hint, "error", is_wrong);
  set_class (self->hint, "dim-label", !is_wrong);
  set_class (self->control, "error", is_wrong);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self->control), GTK_ACCESSIBLE_PROPERTY_DESCRIPTION, text, -1);
  gtk_accessible_update_state (GTK_ACCESSIBLE (self->control), GTK_ACCESSIBLE_STATE_INVALID, is_wrong ? GTK_ACCESSIBLE_INVALID_TRUE : GTK_ACCESSIBLE_INVALID_FALSE, -1);
}

static void
show_verdict (AdminQuestionRow *self)
{
  static const char *const marks[] = { [ADMIN_VERDICT_NONE] = "", [ADMIN_VERDICT_BUSY] = "…", [ADMIN_VERDICT_GOOD] = "✔", [ADMIN_VERDICT_BAD] = "▲" };
  g_autofree char *said = NULL, *text = NULL;
  AdminVerdict verdict = admin_trial_judge (self->trial, self->id, &said);

  text = said != NULL ? g_strdup_printf ("%s %s", marks[verdict], said) : g_strdup ("");
  gtk_label_set_text (GTK_LABEL (self->verdict), text);
  gtk_widget_set_visible (self->verdict, said != NULL && !gtk_widget_has_css_class (self->hint, "error"));
  set_class (self->verdict, "success", verdict == ADMIN_VERDICT_GOOD);
  set_class (self->verdict, "warning", verdict == ADMIN_VERDICT_BAD);
}

static void
update (AdminQuestionRow *self)
{
  gboolean is_name = g_str_equal (self->id, CLUSTER_TEMPLATE_NAME);

  /* The page is about to go: another template was chosen. */
  if (admin_answers_get_template (self->answers) == NULL || (!is_name && get_question (self) == NULL))
    return;
  gtk_widget_set_visible (GTK_WIDGET (self), is_name || admin_answers_asks (self->answers, self->id));
  show_answer (self);
  show_hint (self);
  show_verdict (self);
}

/* ---- widgets ---- */

static GtkWidget *
new_label (const char *text,
           const char *style)
{
  GtkWidget *label = gtk_label_new (text);

  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  if (style != NULL)
    gtk_widget_add_css_class (label, style);
  return label;
}

static void
build (AdminQuestionRow *self,
       const char       *label)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6), *head = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  GtkWidget *texts = gtk_box_new (GTK_ORIENTATION_VERTICAL, 3);
  gboolean is_narrow = GTK_IS_SWITCH (self->control);
  GtkWidget *line = is_narrow ? head : gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);

  gtk_widget_set_hexpand (texts, TRUE);
  gtk_widget_set_hexpand (self->control, !is_narrow);
  gtk_widget_set_valign (self->control, GTK_ALIGN_CENTER);
  gtk_widget_set_margin_start (box, 12);
  gtk_widget_set_margin_end (box, 12);
  gtk_widget_set_margin_top (box, 9);
  gtk_widget_set_margin_bottom (box, 9);
  gtk_box_append (GTK_BOX (texts), new_label (label, NULL));
  gtk_box_append (GTK_BOX (texts), self->hint);
  gtk_box_append (GTK_BOX (head), texts);
  gtk_box_append (GTK_BOX (box), head);
  gtk_box_append (GTK_BOX (line), self->control);
  if (!is_narrow)
    gtk_box_append (GTK_BOX (box), line);
  if (GTK_IS_ENTRY (self->control))
    gtk_box_append (GTK_BOX (line), admin_question_help_new (self->answers, self->id, label));
  gtk_box_append (GTK_BOX (box), self->verdict);
  gtk_list_box_row_set_child (GTK_LIST_BOX_ROW (self), box);
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self), label);
  admin_accessible_set_name (self->control, label);
  /* the button in it takes the focus */
  if (GTK_IS_DROP_DOWN (self->control))
    admin_accessible_set_name (gtk_widget_get_first_child (self->control), label);
}

/**
 * admin_question_row_new:
 * @trial: what the nodes say
 * @answers: answers with a template
 * @id: a question of it, or %CLUSTER_TEMPLATE_NAME
 * @label: what people read
 * @help: a sentence about it; may be empty
 *
 * Returns: (transfer floating): a row that asks it
 */
GtkWidget *
admin_question_row_new (AdminTrial   *trial,
                        AdminAnswers *answers,
                        const char   *id,
                        const char   *label,
                        const char   *help)
{
  AdminQuestionRow *self = g_object_new (ADMIN_TYPE_QUESTION_ROW, NULL);

  self->answers = g_object_ref (answers);
  self->trial = g_object_ref (trial);
  self->id = g_strdup (id);
  self->help = g_strdup (help);
  self->hint = new_label (NULL, "caption");
  self->verdict = new_label (NULL, "caption");
  self->control = new_control (self);
  build (self, label);
  update (self);
  g_signal_connect_object (answers, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (trial, "changed", G_CALLBACK (show_verdict), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}
