/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-explanation.h"
#include "admin-moment.h"
#include "admin-value.h"

/**
 * AdminExplanation:
 *
 * Why an object is in its state, which steps led there, and what could be done: in the words of the service.
 */
struct _AdminExplanation
{
  AdwPreferencesGroup parent_instance;

  ClusterObject *object;   /* (owned) */
  GVariant *shown;         /* (owned) (nullable): the last answer */
  gboolean is_asking;
  gboolean is_old;         /* the answer that is on its way */
  GtkWidget *since;
  GtkWidget *text;
  GtkWidget *advice;
  GtkWidget *details; /* an expander */
  GtkWidget *expander;
  GtkWidget *steps;
};

G_DEFINE_FINAL_TYPE (AdminExplanation, admin_explanation, ADW_TYPE_PREFERENCES_GROUP)

static GtkWidget *
add_text (GtkWidget  *box,
          const char *text,
          const char *style)
{
  g_autofree char *flat = admin_value_flatten (g_strdup (text));
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "label", flat, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, "xalign", 0.0, NULL);

  if (style != NULL)
    gtk_widget_add_css_class (label, style);
  gtk_box_append (GTK_BOX (box), label);
  return label;
}

static void
empty (GtkWidget *box)
{
  GtkWidget *child;

  while ((child = gtk_widget_get_first_child (box)) != NULL)
    gtk_box_remove (GTK_BOX (box), child);
}

/* Each by itself: in a narrow column they would be a wall of text. */
static void
show_sentences (AdminExplanation *self,
                const char       *text)
{
  int n_places = (int) g_utf8_strlen (text, -1) + 1;
  g_autofree PangoLogAttr *places = g_new0 (PangoLogAttr, n_places);
  g_autoptr(GString) markup = g_string_new (NULL);
  const char *start = text, *end = text;

  pango_get_log_attrs (text, -1, -1, pango_language_get_default (), places, n_places);
  for (int i = 1; i < n_places; i++)
    {
      g_autofree char *sentence = NULL;

      end = g_utf8_next_char (end);
      /* Pango begins none with a small letter, as most names have; and it ends one inside “web.Shop”. */
      if (*end != '\0' && !(end - start > 2 && (g_str_has_prefix (end - 2, ". “") || (places[i].is_sentence_boundary && end[-1] != '.'))))
        continue;
      sentence = g_markup_escape_text (start, end - start);
      g_string_append_printf (markup, "%s%s", start != text ? "\n<span size='40%'> \n</span>" : "", g_strchomp (sentence));
      start = end;
    }
  gtk_label_set_markup (GTK_LABEL (self->text), markup->str);
}

static void
show_since (AdminExplanation *self)
{
  g_autofree char *time = NULL, *text = NULL;
  guint64 since_us = 0;

  g_variant_lookup (self->shown, "since", "t", &since_us);
  time = admin_moment_format (since_us);
  text = g_strdup_printf (_("Since %s"), time);
  gtk_label_set_text (GTK_LABEL (self->since), text);
  gtk_widget_set_visible (self->since, since_us != 0);
}

/* Whether the hint at @index only gives a command. The object's actions do the same. */
static gboolean
is_command (AdminExplanation *self,
            guint             index)
{
  g_autoptr(GVariantIter) commands = NULL;
  guint32 command;

  g_variant_lookup (self->shown, "commands", "au", &commands);
  while (commands != NULL && g_variant_iter_next (commands, "u", &command))
    if (command == index)
      return TRUE;
  return FALSE;
}

static void
show_advice (AdminExplanation *self)
{
  g_autofree const char **advice = NULL;

  g_variant_lookup (self->shown, "advice", "^a&s", &advice);
  empty (self->advice);
  add_text (self->advice, _("Suggested Actions"), "heading");
  for (guint i = 0; advice != NULL && advice[i] != NULL; i++)
    if (!is_command (self, i))
      add_text (self->advice, advice[i], NULL);
  gtk_widget_set_visible (self->advice, gtk_widget_get_first_child (self->advice) != gtk_widget_get_last_child (self->advice));
}

static void
show_details (AdminExplanation *self)
{
  GtkWidget *box = gtk_expander_get_child (GTK_EXPANDER (self->details));
  g_autofree const char **details = NULL;

  g_variant_lookup (self->shown, "details", "^a&s", &details);
  empty (box);
  for (guint i = 0; details != NULL && details[i] != NULL; i++)
    gtk_widget_set_margin_top (add_text (box, details[i], NULL), 9);
  gtk_widget_set_visible (self->details, gtk_widget_get_first_child (box) != NULL);
}

static void
show_steps (AdminExplanation *self)
{
  g_autoptr(GVariant) steps = g_variant_lookup_value (self->shown, "steps", G_VARIANT_TYPE ("aa{sv}"));

  empty (self->steps);
  for (gsize i = 0; steps != NULL && i < g_variant_n_children (steps); i++)
    {
      g_autoptr(GVariant) step = g_variant_get_child_value (steps, i);
      g_autofree char *time = NULL;
      const char *message = "";
      guint64 time_us = 0;

      g_variant_lookup (step, "message", "&s", &message);
      g_variant_lookup (step, "time", "t", &time_us);
      time = admin_moment_format (time_us);
      gtk_widget_set_margin_top (add_text (self->steps, time, "dim-label"), 9);
      add_text (self->steps, message, NULL);
    }
  gtk_widget_set_visible (self->expander, gtk_widget_get_first_child (self->steps) != NULL);
}

static void
show (AdminExplanation *self,
      GVariant         *explanation)
{
  g_autofree const char **summary = NULL;
  g_autofree char *flat = NULL;
  const char *text = "";
  gboolean restates = FALSE;

  /* Somebody may be selecting it. */
  if (self->shown != NULL && g_variant_equal (self->shown, explanation))
    return;
  g_clear_pointer (&self->shown, g_variant_unref);
  self->shown = g_variant_ref (explanation);
  g_variant_lookup (explanation, "text", "&s", &text);
  g_variant_lookup (explanation, "summary", "^a&s", &summary);
  /* The headline of the page or of the inspector already shows the state. */
  g_variant_lookup (explanation, "restates", "b", &restates);
  flat = admin_value_flatten (summary != NULL ? g_strjoinv ("\n", (char **) summary + (restates && summary[0] != NULL)) : g_strdup (text));
  show_sentences (self, flat);
  gtk_widget_set_visible (self->text, *flat != '\0');
  show_since (self);
  show_advice (self);
  show_details (self);
  show_steps (self);
}

static void
explained_cb (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  g_autoptr(AdminExplanation) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error), explanation = NULL;

  self->is_asking = FALSE;
  if (gtk_widget_get_root (GTK_WIDGET (self)) == NULL)
    return;
  explanation = reply != NULL ? g_variant_get_child_value (reply, 0) : g_variant_ref_sink (g_variant_new_parsed ("{'text': <%s>}", error->message));
  show (self, explanation);
  if (self->is_old)
    admin_explanation_ask (self);
}

static void
admin_explanation_finalize (GObject *object)
{
  AdminExplanation *self = ADMIN_EXPLANATION (object);

  g_clear_object (&self->object);
  g_clear_pointer (&self->shown, g_variant_unref);
  G_OBJECT_CLASS (admin_explanation_parent_class)->finalize (object);
}

static void
admin_explanation_class_init (AdminExplanationClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_explanation_finalize;
}

static void
admin_explanation_init (AdminExplanation *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 12);

  self->since = add_text (box, "", "dim-label");
  gtk_widget_set_visible (self->since, FALSE);
  self->text = add_text (box, _("Loading…"), NULL);
  gtk_label_set_selectable (GTK_LABEL (self->text), TRUE);
  self->advice = g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", 6, "visible", FALSE, NULL);
  self->steps = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);
  self->expander = g_object_new (GTK_TYPE_EXPANDER, "label", _("Related Events"), "child", self->steps, "visible", FALSE, NULL);
  admin_accessible_set_name (self->expander, _("Related Events"));
  gtk_box_append (GTK_BOX (box), self->advice);
  self->details = g_object_new (GTK_TYPE_EXPANDER, "label", _("More Details"), "child", gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), "visible", FALSE, NULL);
  admin_accessible_set_name (self->details, _("More Details"));
  gtk_box_append (GTK_BOX (box), self->details);
  gtk_box_append (GTK_BOX (box), self->expander);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), box);
}

/**
 * admin_explanation_is_for:
 * @object: an object
 *
 * Returns: whether the service explains the state of such objects
 */
gboolean
admin_explanation_is_for (ClusterObject *object)
{
  /* The overview explains the cluster. */
  return CLUSTER_IS_NODE (object) || CLUSTER_IS_GROUP (object) || CLUSTER_IS_RESOURCE_OBJECT (object);
}

/**
 * admin_explanation_new:
 * @object: the cluster, a node, a group or a resource
 *
 * Returns: (transfer floating): an explanation that was not asked for yet
 */
GtkWidget *
admin_explanation_new (ClusterObject *object)
{
  AdminExplanation *self = g_object_new (ADMIN_TYPE_EXPLANATION, NULL);

  self->object = g_object_ref (object);
  return GTK_WIDGET (self);
}

/**
 * admin_explanation_ask:
 * @self: an explanation
 *
 * Asks the service, one question at a time. The last answer stays until the next is there.
 */
void
admin_explanation_ask (AdminExplanation *self)
{
  self->is_old = self->is_asking;
  if (self->is_asking)
    return;
  self->is_asking = TRUE;
  cluster_object_query_async (self->object, "Explain", NULL, NULL, NULL, explained_cb, g_object_ref (self));
}
