/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "volume-record.h"

static const char *const formats[] = { "1", NULL };
static const char *const phases[] = { "new", "ready", NULL };
static const char *const requests[] = { "none", "verify", "repair", NULL };
static const char *const states[] = { "unknown", "failed", "discarded", "replaced", "blank",
                                      "partial", "whole",  "diverged",  "live",     NULL };

typedef struct
{
  char **words;
  const char *suffix;
  gboolean is_valid;
} Reader;

static const char *
read_word (Reader *reader, const char *key)
{
  g_autofree char *name = g_strconcat (key, reader->suffix, NULL);
  const char *value = g_environ_getenv (reader->words, name);

  reader->is_valid &= value != NULL;
  return value != NULL ? value : "";
}

static void
read_text (Reader *reader, const char *key, char *value)
{
  g_autofree char *text = g_uri_unescape_string (read_word (reader, key), NULL);

  if (text == NULL || !g_utf8_validate (text, -1, NULL)
      || g_strlcpy (value, text, VOLUME_WORD_SIZE) >= VOLUME_WORD_SIZE)
    reader->is_valid = FALSE;
}

static guint64
read_number (Reader *reader, const char *key, guint64 min, guint64 max)
{
  guint64 value = 0;

  if (!g_ascii_string_to_unsigned (read_word (reader, key), 10, min, max, &value, NULL))
    reader->is_valid = FALSE;
  return value;
}

static int
read_choice (Reader *reader, const char *key, const char *const *choices)
{
  const char *value = read_word (reader, key);

  for (int i = 0; choices[i] != NULL; i++)
    if (g_str_equal (choices[i], value))
      return i;
  reader->is_valid = FALSE;
  return 0;
}

static guint
read_nodes (Reader *reader, const char *key, const VolumeRecord *record)
{
  g_auto (GStrv) names = g_strsplit (read_word (reader, key), "/", -1);
  guint slots = 0;

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *name = g_uri_unescape_string (names[i], NULL);
      int slot = volume_record_find (record, name);

      if (slot == VOLUME_NOBODY)
        reader->is_valid = FALSE;
      else
        slots |= VOLUME_ONLY (slot);
    }
  return slots;
}

static void
write_nodes (GString *text, const char *key, const VolumeRecord *record, guint slots)
{
  g_string_append_printf (text, " %s=", key);
  for (int i = 0; i < 2; i++)
    if ((slots & VOLUME_ONLY (i)) != 0)
      {
        g_string_append (text, i == 1 && slots == VOLUME_BOTH ? "/" : "");
        g_string_append_uri_escaped (text, record->slots[i].node, NULL, TRUE);
      }
}

gboolean
volume_record_parse (VolumeRecord *self, const char *text, GError **error)
{
  g_auto (GStrv) words = text != NULL ? g_strsplit (text, " ", -1) : NULL;
  Reader reader = { words, "", TRUE };
  guint writers;

  *self = (VolumeRecord){ .writer = VOLUME_NOBODY };
  if (text == NULL)
    return TRUE;
  for (int i = 0; i < 2; i++)
    {
      reader.suffix = i == 0 ? "0" : "1";
      read_text (&reader, "node", self->slots[i].node);
      read_text (&reader, "address", self->slots[i].address);
      self->slots[i].state = read_choice (&reader, "state", states);
      self->slots[i].size = read_number (&reader, "size", 0, G_MAXINT64);
      self->slots[i].order = read_number (&reader, "order", 0, G_MAXINT64);
    }
  reader.suffix = "";
  read_choice (&reader, "format", formats);
  self->generation = read_number (&reader, "generation", 1, G_MAXINT64);
  self->port = read_number (&reader, "port", 1, G_MAXUINT16);
  self->is_ready = read_choice (&reader, "phase", phases);
  self->current = read_nodes (&reader, "current", self);
  self->is_sealed = read_number (&reader, "sealed", 0, 1) == 1;
  self->capacity = read_number (&reader, "capacity", 0, G_MAXINT64);
  self->request = read_choice (&reader, "request", requests);
  self->verified_at = read_number (&reader, "verified", 0, G_MAXINT64);
  writers = read_nodes (&reader, "writer", self);
  self->writer = g_bit_nth_lsf (writers, -1);
  if (reader.is_valid && writers != VOLUME_BOTH)
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE,
                       _ ("The volume's record is damaged, or a later release wrote it"));
  return FALSE;
}

char *
volume_record_format (const VolumeRecord *self)
{
  GString *text = g_string_new (NULL);

  g_string_printf (text, "format=1 generation=%" G_GUINT64_FORMAT " port=%u phase=%s", self->generation, self->port,
                   phases[self->is_ready]);
  write_nodes (text, "writer", self, self->writer != VOLUME_NOBODY ? VOLUME_ONLY (self->writer) : 0);
  write_nodes (text, "current", self, self->current);
  g_string_append_printf (text, " sealed=%d capacity=%" G_GUINT64_FORMAT " request=%s verified=%" G_GUINT64_FORMAT,
                          self->is_sealed, self->capacity, requests[self->request], self->verified_at);
  for (int i = 0; i < 2; i++)
    {
      const VolumeSlot *slot = &self->slots[i];

      write_nodes (text, i == 0 ? "node0" : "node1", self, VOLUME_ONLY (i));
      g_string_append_printf (text,
                              " state%d=%s size%d=%" G_GUINT64_FORMAT " order%d=%" G_GUINT64_FORMAT " address%d=", i,
                              states[slot->state], i, slot->size, i, slot->order, i);
      g_string_append_uri_escaped (text, slot->address, ":", TRUE);
    }
  return g_string_free (text, FALSE);
}

gboolean
volume_record_equal (const VolumeRecord *self, const VolumeRecord *other)
{
  g_autofree char *text = volume_record_format (self);
  g_autofree char *other_text = volume_record_format (other);

  return g_str_equal (text, other_text);
}

int
volume_record_find (const VolumeRecord *self, const char *node)
{
  for (int i = 0; i < 2; i++)
    if (g_strcmp0 (self->slots[i].node, node) == 0)
      return i;
  return VOLUME_NOBODY;
}

void
volume_record_order (VolumeRecord *self, int slot, VolumeCopyState order)
{
  self->slots[slot].state = order;
  self->slots[slot].order = self->generation + 1;
}

gboolean
volume_record_has_order (const VolumeRecord *self, int slot)
{
  return self->slots[slot].state == VOLUME_COPY_DISCARDED || self->slots[slot].state == VOLUME_COPY_REPLACED;
}
