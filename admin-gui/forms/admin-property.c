/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-property.h"
#include "admin-field-text.h"

/**
 * AdminProperty:
 *
 * A property of one object, or the same of several, while somebody edits it: what the cluster has, what was written instead, and what is
 * wrong with that. What was written stays whatever the cluster says meanwhile; a property that nobody touched follows the cluster.
 *
 * The signal `changed` tells of anything that a getter would answer otherwise; `written` comes after it when somebody wrote what looks right.
 */
struct _AdminProperty
{
  GObject parent_instance;

  AdminField *field;   /* (owned) */
  GPtrArray *before;   /* (owned) (element-type GVariant) (nullable elements): of each object what the cluster has */
  char *text;          /* (owned): what stands in the entry */
  char *problem;       /* (owned) (nullable): what is wrong with it */
  char *refusal;       /* (owned) (nullable): what the service has against it */
  GVariant *value;     /* (owned) (nullable): what @text means; %NULL: the default */
  gboolean is_edited;
  gboolean is_disputed;
};

G_DEFINE_FINAL_TYPE (AdminProperty, admin_property, G_TYPE_OBJECT)

static guint changed_signal, written_signal;

static void
clear_variant (gpointer value)
{
  if (value != NULL)
    g_variant_unref (value);
}

static void
admin_property_finalize (GObject *object)
{
  AdminProperty *self = ADMIN_PROPERTY (object);

  admin_field_free (self->field);
  g_ptr_array_unref (self->before);
  g_free (self->text);
  g_free (self->problem);
  g_free (self->refusal);
  g_clear_pointer (&self->value, g_variant_unref);
  G_OBJECT_CLASS (admin_property_parent_class)->finalize (object);
}

static void
admin_property_class_init (AdminPropertyClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_property_finalize;
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_PROPERTY, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  written_signal = g_signal_new ("written", ADMIN_TYPE_PROPERTY, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_property_init (AdminProperty *self)
{
  self->before = g_ptr_array_new_with_free_func (clear_variant);
  self->text = g_strdup ("");
}

static void
emit_changed (AdminProperty *self)
{
  g_signal_emit (self, changed_signal, 0);
}

static gboolean
is_same (AdminProperty *self,
         GVariant      *a,
         GVariant      *b)
{
  GVariant *first = a != NULL ? a : self->field->fallback, *second = b != NULL ? b : self->field->fallback;

  /* Nobody is shown a secret: what is written is always something else. */
  if (self->field->form == ADMIN_FIELD_SECRET)
    return a == NULL && b == NULL;
  return first == second || (first != NULL && second != NULL && g_variant_equal (first, second));
}

static gboolean
is_equal (GVariant *a,
          GVariant *b)
{
  return a == b || (a != NULL && b != NULL && g_variant_equal (a, b));
}

/* What the entry shows when nobody writes into it. */
static void
show_before (AdminProperty *self)
{
  g_free (self->text);
  self->text = admin_property_is_mixed (self) ? g_strdup ("") : admin_field_format (self->field, admin_property_get_before (self, 0));
  g_clear_pointer (&self->value, g_variant_unref);
  g_clear_pointer (&self->problem, g_free);
  g_clear_pointer (&self->refusal, g_free);
  self->is_edited = FALSE;
  self->is_disputed = FALSE;
}

/**
 * admin_property_new:
 * @field: (transfer full): what is known of it
 *
 * Returns: (transfer full): the property, of no object yet
 */
AdminProperty *
admin_property_new (AdminField *field)
{
  AdminProperty *self = g_object_new (ADMIN_TYPE_PROPERTY, NULL);

  self->field = field;
  return self;
}

/**
 * admin_property_get_field:
 * @self: a property
 *
 * Returns: (transfer none): what is known of it
 */
const AdminField *
admin_property_get_field (AdminProperty *self)
{
  return self->field;
}

/* Replaces the default of a property that nobody has edited. A floating @fallback is taken over. */
void
admin_property_set_fallback (AdminProperty *self,
                             GVariant      *fallback)
{
  g_clear_pointer (&self->field->fallback, g_variant_unref);
  self->field->fallback = g_variant_ref_sink (fallback);
  if (admin_property_get_n_objects (self) > 0)
    show_before (self);
}

/**
 * admin_property_get_text:
 * @self: a property
 *
 * Returns: (transfer none): what its entry shows; empty when the objects differ
 */
const char *
admin_property_get_text (AdminProperty *self)
{
  return self->text;
}

/**
 * admin_property_get_problem:
 * @self: a property
 *
 * Returns: (transfer none) (nullable): a sentence about what is wrong with what was written
 */
const char *
admin_property_get_problem (AdminProperty *self)
{
  return self->problem != NULL ? self->problem : self->refusal;
}

/**
 * admin_property_get_value:
 * @self: a property that was edited, and has no problem
 *
 * Returns: (transfer none) (nullable): what was written; %NULL: the default
 */
GVariant *
admin_property_get_value (AdminProperty *self)
{
  return self->value;
}

/**
 * admin_property_get_before:
 * @self: a property
 * @index: one of the objects
 *
 * Returns: (transfer none) (nullable): what the cluster has; %NULL: it is not set
 */
GVariant *
admin_property_get_before (AdminProperty *self,
                           guint          index)
{
  return index < self->before->len ? self->before->pdata[index] : NULL;
}

/**
 * admin_property_get_n_objects:
 * @self: a property
 *
 * Returns: how many objects have it
 */
guint
admin_property_get_n_objects (AdminProperty *self)
{
  return self->before->len;
}

/**
 * admin_property_is_edited:
 * @self: a property
 *
 * Returns: whether something was written that the cluster does not have
 */
gboolean
admin_property_is_edited (AdminProperty *self)
{
  return self->is_edited;
}

/**
 * admin_property_is_mixed:
 * @self: a property
 *
 * Returns: whether the cluster has not the same for all objects
 */
gboolean
admin_property_is_mixed (AdminProperty *self)
{
  for (guint i = 1; i < self->before->len; i++)
    if (!is_same (self, self->before->pdata[0], self->before->pdata[i]))
      return TRUE;
  return FALSE;
}

/**
 * admin_property_is_default:
 * @self: a property
 *
 * Returns: whether the entry stands for the default
 */
gboolean
admin_property_is_default (AdminProperty *self)
{
  if (self->is_edited)
    return self->problem == NULL && is_same (self, self->value, NULL);
  return !admin_property_is_mixed (self) && is_same (self, admin_property_get_before (self, 0), NULL);
}

/**
 * admin_property_is_disputed:
 * @self: a property
 *
 * Returns: whether somebody else changed it after this one was written
 */
gboolean
admin_property_is_disputed (AdminProperty *self)
{
  return self->is_disputed;
}

/**
 * admin_property_changes:
 * @self: a property
 * @index: one of the objects
 *
 * Returns: whether what was written is another value than that object has
 */
gboolean
admin_property_changes (AdminProperty *self,
                        guint          index)
{
  return self->is_edited && self->problem == NULL && !is_same (self, self->value, admin_property_get_before (self, index));
}

/* Nothing was edited when the cluster has it everywhere. */
static void
compare (AdminProperty *self)
{
  gboolean differs = self->problem != NULL;

  for (guint i = 0; i < self->before->len && !differs; i++)
    differs = !is_same (self, self->value, self->before->pdata[i]);
  self->is_edited = differs;
  if (!differs)
    self->is_disputed = FALSE;
}

static void
tell_written (AdminProperty *self)
{
  compare (self);
  emit_changed (self);
  if (self->is_edited && self->problem == NULL)
    g_signal_emit (self, written_signal, 0);
}

/**
 * admin_property_set_text:
 * @self: a property
 * @text: what somebody wrote
 *
 * Takes it, right or wrong. An empty text leaves a secret, and what differs between objects, as it is.
 */
void
admin_property_set_text (AdminProperty *self,
                         const char    *text)
{
  if (g_str_equal (self->text, text))
    return;
  if (*text == '\0' && (self->field->form == ADMIN_FIELD_SECRET || admin_property_is_mixed (self)))
    {
      admin_property_reset (self);
      return;
    }
  g_free (self->text);
  self->text = g_strdup (text);
  g_clear_pointer (&self->value, g_variant_unref);
  g_clear_pointer (&self->problem, g_free);
  g_clear_pointer (&self->refusal, g_free);
  admin_field_parse (self->field, text, &self->value, &self->problem);
  tell_written (self);
}

/**
 * admin_property_set_default:
 * @self: a property
 *
 * Writes the default; a secret is to be forgotten.
 */
void
admin_property_set_default (AdminProperty *self)
{
  g_free (self->text);
  self->text = admin_field_format (self->field, NULL);
  g_clear_pointer (&self->value, g_variant_unref);
  g_clear_pointer (&self->problem, g_free);
  g_clear_pointer (&self->refusal, g_free);
  tell_written (self);
}

/**
 * admin_property_set_refusal:
 * @self: a property
 * @sentence: (nullable): what the service says against what was written; forgotten when something else is written
 *
 * Shows what this program could not know.
 */
void
admin_property_set_refusal (AdminProperty *self,
                            const char    *sentence)
{
  if (g_strcmp0 (self->refusal, sentence) == 0)
    return;
  g_free (self->refusal);
  self->refusal = g_strdup (sentence);
  emit_changed (self);
}

/**
 * admin_property_reset:
 * @self: a property
 *
 * Forgets what was written.
 */
void
admin_property_reset (AdminProperty *self)
{
  show_before (self);
  emit_changed (self);
}

/**
 * admin_property_settle:
 * @self: a property
 *
 * What was written is in force now; the cluster will tell the same in a moment.
 */
void
admin_property_settle (AdminProperty *self)
{
  g_autoptr(GVariant) value = self->value != NULL ? g_variant_ref (self->value) : NULL;

  if (!self->is_edited || self->problem != NULL)
    return;
  if (value != NULL && self->field->form == ADMIN_FIELD_SECRET)
    {
      g_variant_unref (value);
      value = g_variant_ref_sink (g_variant_new_boolean (TRUE));
    }
  for (guint i = 0; i < self->before->len; i++)
    {
      clear_variant (self->before->pdata[i]);
      self->before->pdata[i] = value != NULL ? g_variant_ref (value) : NULL;
    }
  show_before (self);
  emit_changed (self);
}

/**
 * admin_property_keep:
 * @self: a disputed property
 *
 * Insists on what was written.
 */
void
admin_property_keep (AdminProperty *self)
{
  self->is_disputed = FALSE;
  emit_changed (self);
}

/**
 * admin_property_update:
 * @self: a property
 * @index: one of the objects; the next one when it is new
 * @value: (nullable): what the cluster has now
 *
 * Follows the cluster, unless something was written: that stays, and is disputed when the cluster has neither what it had before nor this.
 */
void
admin_property_update (AdminProperty *self,
                       guint          index,
                       GVariant      *value)
{
  gboolean is_new = index >= self->before->len;

  if (!is_new && is_equal (self->before->pdata[index], value))
    return;
  if (is_new)
    g_ptr_array_set_size (self->before, (int) index + 1);
  clear_variant (self->before->pdata[index]);
  self->before->pdata[index] = value != NULL ? g_variant_ref (value) : NULL;
  if (self->is_edited)
    {
      self->is_disputed = self->is_disputed || !is_new;
      compare (self);
    }
  if (!self->is_edited)
    show_before (self);
  emit_changed (self);
}

/* Sections that are built from now on leave the property out, because another widget edits it. */
void
admin_property_cover (AdminProperty *self)
{
  self->field->flags |= ADMIN_FIELD_COVERED;
}
