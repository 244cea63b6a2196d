/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-exposition.h"

static void
add_label (GString *text, JsonObject *labels, const char *name, const char *value)
{
  g_string_append_printf (text, "%s%s=\"", text->len > 0 ? "," : "", name);
  for (const char *at = value; *at != '\0'; at++)
    {
      if (*at == '\\' || *at == '"' || *at == '\n')
        g_string_append_c (text, '\\');
      g_string_append_c (text, *at == '\n' ? 'n' : *at);
    }
  g_string_append_c (text, '"');
  if (labels != NULL)
    json_object_set_string_member (labels, name, value);
}

/* All samples of a metric must follow its beginning. @name must stay valid until then. */
void
cli_exposition_begin (CliExposition *self, const char *name, const char *type, const char *help)
{
  self->name = name;
  g_string_append_printf (self->text, "# HELP %s %s\n# TYPE %s %s\n", name, help, name, type);
}

/* Adds a sample of the current metric. @suffix is "", "_sum" or "_count". Pairs of label names and values follow. */
void
cli_exposition_add (CliExposition *self, const char *suffix, double value, ...)
{
  g_autofree char *name = g_strconcat (self->name, suffix, NULL);
  g_autoptr (GString) text = g_string_new (NULL);
  JsonObject *labels = self->samples != NULL ? json_object_new () : NULL, *sample;
  char number[G_ASCII_DTOSTR_BUF_SIZE];
  va_list arguments;

  if (self->cluster != NULL)
    add_label (text, labels, "cluster", self->cluster);
  va_start (arguments, value);
  for (const char *label = va_arg (arguments, const char *); label != NULL; label = va_arg (arguments, const char *))
    add_label (text, labels, label, va_arg (arguments, const char *));
  va_end (arguments);
  g_ascii_formatd (number, sizeof number, "%.15g", value);
  g_string_append_printf (self->text, text->len > 0 ? "%s{%s} %s\n" : "%s%s %s\n", name, text->str, number);
  if (labels == NULL)
    return;
  sample = json_object_new ();
  json_object_set_string_member (sample, "name", name);
  json_object_set_object_member (sample, "labels", labels);
  json_object_set_double_member (sample, "value", value);
  json_array_add_object_element (self->samples, sample);
}
