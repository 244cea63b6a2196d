/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-duration.h"
#include "cluster-plain-list.h"
#include "pcmk-section.h"

#define WORD_CHARACTERS G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "-_"

static void
append_quoted (GString *text, const char *value)
{
  g_string_append_c (text, '"');
  for (const char *c = value; *c != '\0'; c++)
    if (*c == '"' || *c == '\\')
      g_string_append_printf (text, "\\%c", *c);
    else if (g_ascii_iscntrl (*c))
      g_string_append_printf (text, "\\u%04x", *c);
    else
      g_string_append_c (text, *c);
  g_string_append_c (text, '"');
}

static void
append_name (GString *text, const char *name, const char *plain_characters)
{
  if (*name != '\0' && name[strspn (name, plain_characters)] == '\0')
    g_string_append (text, name);
  else
    append_quoted (text, name);
}

static gboolean
needs_quotes (const char *value)
{
  for (const char *c = value; *c != '\0'; c++)
    if (g_ascii_iscntrl (*c) || (*c == '#' && (c[1] == ' ' || c[1] == '\0')))
      return TRUE;
  return *value == '\0' || strchr (" \"'", *value) != NULL || g_str_has_suffix (value, " ");
}

PcmkSection *
pcmk_section_new (const char *kind, const char *name)
{
  PcmkSection *self = g_new0 (PcmkSection, 1);

  self->kind = kind;
  self->name = g_strdup (name);
  self->keys = g_ptr_array_new_with_free_func (g_free);
  self->values = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  return self;
}

void
pcmk_section_free (PcmkSection *self)
{
  g_free (self->name);
  g_ptr_array_unref (self->keys);
  g_hash_table_unref (self->values);
  g_free (self);
}

const char *
pcmk_section_get (PcmkSection *self, const char *property)
{
  return g_hash_table_lookup (self->values, property);
}

/* A NULL value leaves the property as it is. */
void
pcmk_section_set (PcmkSection *self, const char *property, const char *value)
{
  if (value != NULL && g_hash_table_insert (self->values, g_strdup (property), g_strdup (value)))
    g_ptr_array_add (self->keys, g_strdup (property));
}

void
pcmk_section_set_number (PcmkSection *self, const char *property, gint64 value)
{
  g_autofree char *text = g_strdup_printf ("%" G_GINT64_FORMAT, value);

  pcmk_section_set (self, property, text);
}

/* A duration that is not positive leaves the default. */
void
pcmk_section_set_duration (PcmkSection *self, const char *property, gint64 milliseconds)
{
  g_autofree char *text = milliseconds > 0 ? cluster_duration_format (milliseconds * 1000) : NULL;

  pcmk_section_set (self, property, text);
}

/* An empty list leaves the default. */
void
pcmk_section_set_list (PcmkSection *self, const char *property, GPtrArray *items)
{
  g_autoptr (GVariant) list = g_variant_ref_sink (g_variant_new_strv ((const char *const *) items->pdata, items->len));
  g_autofree char *text = items->len > 0 ? cluster_plain_list_format (list) : NULL;

  pcmk_section_set (self, property, text);
}

static char *
format_entry (const char *property, const char *key)
{
  GString *name = g_string_new (property);

  append_name (g_string_append_c (name, '.'), key, WORD_CHARACTERS);
  return g_string_free (name, FALSE);
}

const char *
pcmk_section_get_entry (PcmkSection *self, const char *property, const char *key)
{
  g_autofree char *name = format_entry (property, key);

  return pcmk_section_get (self, name);
}

void
pcmk_section_set_entry (PcmkSection *self, const char *property, const char *key, const char *value)
{
  g_autofree char *name = format_entry (property, key);

  pcmk_section_set (self, name, value);
}

void
pcmk_section_print (PcmkSection *self, GString *text)
{
  g_string_append_printf (text, "\n[%s", self->kind);
  if (self->name != NULL)
    append_name (g_string_append_c (text, ' '), self->name, WORD_CHARACTERS ".");
  g_string_append (text, "]\n");
  for (guint i = 0; i < self->keys->len; i++)
    {
      const char *value = pcmk_section_get (self, self->keys->pdata[i]);

      g_string_append_printf (text, "%s = ", (const char *) self->keys->pdata[i]);
      if (needs_quotes (value))
        append_quoted (text, value);
      else
        g_string_append (text, value);
      g_string_append_c (text, '\n');
    }
}
