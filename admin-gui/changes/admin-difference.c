/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-difference.h"

/**
 * AdminDifference:
 *
 * What is different of one object between two configurations, in words of people.
 */
struct _AdminDifference
{
  GObject parent_instance;

  char *title;      /* (owned): the object */
  GString *text;    /* (owned): a line for each property */
  guint n_lines;
  gboolean is_new;
  gboolean is_gone; /* then its values do not matter */
};

G_DEFINE_FINAL_TYPE (AdminDifference, admin_difference, G_TYPE_OBJECT)

static void
admin_difference_finalize (GObject *object)
{
  AdminDifference *self = ADMIN_DIFFERENCE (object);

  g_free (self->title);
  g_string_free (self->text, TRUE);
  G_OBJECT_CLASS (admin_difference_parent_class)->finalize (object);
}

static void
admin_difference_class_init (AdminDifferenceClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_difference_finalize;
}

static void
admin_difference_init (AdminDifference *self)
{
  self->text = g_string_new (NULL);
}

/**
 * admin_difference_new:
 * @title: (transfer full): the object
 *
 * Returns: (transfer full): nothing different yet
 */
AdminDifference *
admin_difference_new (char *title)
{
  AdminDifference *self = g_object_new (ADMIN_TYPE_DIFFERENCE, NULL);

  self->title = title;
  return self;
}

static void
add_line (AdminDifference *self,
          const char      *line)
{
  g_string_append_printf (self->text, "%s%s", self->n_lines > 0 ? "\n" : "", line);
  self->n_lines++;
}

/**
 * admin_difference_set_fate:
 * @self: a difference
 * @is_gone: whether the object is gone; else it is new
 */
void
admin_difference_set_fate (AdminDifference *self,
                           gboolean         is_gone)
{
  self->is_gone = is_gone;
  self->is_new = !is_gone;
  add_line (self, is_gone ? _("Deleted") : _("Created"));
}

/**
 * admin_difference_add:
 * @self: a difference
 * @label: a property
 * @before: (nullable): what it was; %NULL: tell only what it is
 * @after: what it is
 */
void
admin_difference_add (AdminDifference *self,
                      const char      *label,
                      const char      *before,
                      const char      *after)
{
  g_autofree char *line = NULL;

  if (before == NULL)
    /* Translators: a property and its value: “Priority: 3000” */
    line = g_strdup_printf (_("%s: %s"), label, after);
  else
    /* Translators: a property, and its value before and after a change: “Priority: 2000 → 3000” */
    line = g_strdup_printf (_("%s: %s → %s"), label, before, after);
  add_line (self, line);
}

/**
 * admin_difference_add_value:
 * @self: a difference
 * @lexicon: knows the words
 * @kind: kind of the object
 * @id: the object
 * @property: one of its properties
 * @before: (nullable): its value before; %NULL: none of its own
 * @after: (nullable): its value afterwards
 *
 * Adds a line unless people would see no difference, or do not care.
 */
void
admin_difference_add_value (AdminDifference *self,
                            AdminLexicon    *lexicon,
                            const char      *kind,
                            const char      *id,
                            const char      *property,
                            GVariant        *before,
                            GVariant        *after)
{
  g_autofree char *label = admin_lexicon_dup_label (lexicon, kind, id, property);
  g_autofree char *old = NULL, *new = NULL;

  if (label == NULL || self->is_gone || (self->is_new && g_str_equal (property, "Name")))
    return;
  old = admin_lexicon_dup_value (lexicon, kind, id, property, before);
  new = admin_lexicon_dup_value (lexicon, kind, id, property, after);
  if (!g_str_equal (old, new))
    admin_difference_add (self, label, self->is_new ? NULL : old, new);
}

gboolean
admin_difference_is_gone (AdminDifference *self)
{
  return self->is_gone;
}

const char *
admin_difference_get_title (AdminDifference *self)
{
  return self->title;
}

/**
 * admin_difference_get_text:
 * @self: a difference
 *
 * Returns: (transfer none): a line for each property
 */
const char *
admin_difference_get_text (AdminDifference *self)
{
  return self->text->str;
}

/**
 * admin_difference_count:
 * @self: a difference
 *
 * Returns: how many lines it has
 */
guint
admin_difference_count (AdminDifference *self)
{
  return self->n_lines;
}

/**
 * admin_difference_mentions:
 * @self: a difference
 * @folded: text, as g_utf8_casefold() gives it
 *
 * Returns: whether the text is in it
 */
gboolean
admin_difference_mentions (AdminDifference *self,
                           const char      *folded)
{
  g_autofree char *all = g_strconcat (self->title, "\n", self->text->str, NULL), *own = g_utf8_casefold (all, -1);

  return strstr (own, folded) != NULL;
}
