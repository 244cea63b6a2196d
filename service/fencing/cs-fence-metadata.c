/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-fence-device.h"
#include "cs-fence-metadata.h"

/* The XML that `-o metadata` of a fence agent prints; unknown elements are passed over. */

#define PARAMETERS_MAX 500

typedef struct
{
  CsFenceMetadata *metadata;
  CsFenceParameter *parameter; /* that is being read */
  GString *text;               /* (nullable): of a description */
} Reader;

static void
parameter_free (gpointer data)
{
  CsFenceParameter *parameter = data;

  g_free (parameter->name);
  g_free (parameter->type);
  g_free (parameter->fallback);
  g_free (parameter->description);
  g_free (parameter->obsoletes);
  g_ptr_array_unref (parameter->choices);
  g_free (parameter);
}

static const char *
attribute (const char **names,
           const char **values,
           const char  *name)
{
  for (guint i = 0; names[i] != NULL; i++)
    if (g_str_equal (names[i], name))
      return values[i];
  return NULL;
}

static void
begin_parameter (Reader      *self,
                 const char **names,
                 const char **values)
{
  const char *name = attribute (names, values, "name"), *required = attribute (names, values, "required");

  self->parameter = NULL;
  if (name == NULL || *name == '\0' || g_str_equal (name, "action") || self->metadata->parameters->len >= PARAMETERS_MAX || cs_fence_metadata_find (self->metadata, name) != NULL)
    return;
  self->parameter = g_new0 (CsFenceParameter, 1);
  self->parameter->name = g_strdup (name);
  self->parameter->type = g_strdup ("string");
  self->parameter->obsoletes = g_strdup (attribute (names, values, "obsoletes"));
  self->parameter->choices = g_ptr_array_new_with_free_func (g_free);
  self->parameter->is_required = g_strcmp0 (required, "1") == 0;
  self->parameter->is_secret = cs_fence_device_is_secret (name);
  g_ptr_array_add (self->metadata->parameters, self->parameter);
}

static void
take_content (Reader      *self,
              const char **names,
              const char **values)
{
  const char *type = attribute (names, values, "type"), *fallback = attribute (names, values, "default");

  if (self->parameter == NULL)
    return;
  if (type != NULL)
    {
      g_free (self->parameter->type);
      self->parameter->type = g_strdup (type);
    }
  g_free (self->parameter->fallback);
  self->parameter->fallback = g_strdup (fallback);
}

static void
take_action (Reader      *self,
             const char **names,
             const char **values)
{
  const char *name = attribute (names, values, "name"), *timeout = attribute (names, values, "timeout");

  g_ptr_array_add (self->metadata->actions, g_strdup (name));
  if (g_str_equal (name, "on"))
    self->metadata->needs_unfencing = g_strcmp0 (attribute (names, values, "automatic"), "1") == 0 || g_strcmp0 (attribute (names, values, "on_target"), "1") == 0;
  if (timeout != NULL && (g_str_equal (name, "off") || g_str_equal (name, "reboot")))
    {
      char *unit;
      guint64 number = g_ascii_strtoull (timeout, &unit, 10);
      guint unit_ms = g_str_has_prefix (unit, "ms") ? 1 : *unit == 'm' ? 60000 : *unit == 'h' ? 3600000 : 1000;

      self->metadata->fence_timeout_s = MAX (self->metadata->fence_timeout_s, MIN (number, 1000000) * unit_ms / 1000);
    }
}

static void
start_element (GMarkupParseContext *context,
               const char          *element,
               const char         **names,
               const char         **values,
               gpointer             user_data,
               GError             **error)
{
  Reader *self = user_data;
  const char *name = attribute (names, values, "name"), *description = attribute (names, values, "shortdesc");

  if (g_str_equal (element, "resource-agent") && self->metadata->name == NULL)
    {
      self->metadata->name = g_strdup (name);
      self->metadata->description = g_strdup (description);
    }
  else if (g_str_equal (element, "parameter"))
    begin_parameter (self, names, values);
  else if (g_str_equal (element, "content"))
    take_content (self, names, values);
  else if (g_str_equal (element, "option") && self->parameter != NULL && attribute (names, values, "value") != NULL)
    g_ptr_array_add (self->parameter->choices, g_strdup (attribute (names, values, "value")));
  else if (g_str_equal (element, "action") && name != NULL && self->metadata->actions->len < PARAMETERS_MAX)
    take_action (self, names, values);
  else if (g_str_equal (element, "shortdesc") && self->parameter != NULL && self->parameter->description == NULL && self->text == NULL)
    self->text = g_string_new (NULL);
}

static void
end_element (GMarkupParseContext *context,
             const char          *element,
             gpointer             user_data,
             GError             **error)
{
  Reader *self = user_data;

  if (g_str_equal (element, "shortdesc") && self->text != NULL && self->parameter != NULL)
    self->parameter->description = g_strstrip (g_string_free (g_steal_pointer (&self->text), FALSE));
  else if (g_str_equal (element, "parameter"))
    self->parameter = NULL;
}

static void
take_text (GMarkupParseContext *context,
           const char          *text,
           gsize                length,
           gpointer             user_data,
           GError             **error)
{
  Reader *self = user_data;

  if (self->text != NULL)
    g_string_append_len (self->text, text, length);
}

/**
 * cs_fence_metadata_parse:
 * @text: what the agent printed
 * @size: bytes of it, or -1
 * @error: it is no metadata of a fence agent
 *
 * Returns: (transfer full) (nullable): what it says
 */
CsFenceMetadata *
cs_fence_metadata_parse (const char  *text,
                         gssize       size,
                         GError     **error)
{
  const GMarkupParser parser = { start_element, end_element, take_text };
  g_autoptr(CsFenceMetadata) metadata = g_new0 (CsFenceMetadata, 1);
  Reader reader = { metadata };
  g_autoptr(GMarkupParseContext) context = g_markup_parse_context_new (&parser, G_MARKUP_IGNORE_QUALIFIED, &reader, NULL);
  g_autoptr(GError) problem = NULL;
  gboolean is_read;

  metadata->parameters = g_ptr_array_new_with_free_func (parameter_free);
  metadata->actions = g_ptr_array_new_with_free_func (g_free);
  is_read = g_markup_parse_context_parse (context, text, size, &problem) && g_markup_parse_context_end_parse (context, &problem);
  if (reader.text != NULL)
    g_string_free (reader.text, TRUE);
  if (is_read && metadata->name != NULL && metadata->actions->len > 0)
    return g_steal_pointer (&metadata);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Cannot parse the fence agent's metadata: %s"),
               problem != NULL ? problem->message : _("the agent name or the list of actions is missing"));
  return NULL;
}

/**
 * cs_fence_metadata_free:
 * @self: (transfer full): metadata
 *
 * Frees @self.
 */
void
cs_fence_metadata_free (CsFenceMetadata *self)
{
  g_ptr_array_unref (self->parameters);
  g_ptr_array_unref (self->actions);
  g_free (self->name);
  g_free (self->description);
  g_free (self);
}

/**
 * cs_fence_metadata_find:
 * @self: metadata
 * @name: of a parameter
 *
 * Returns: (transfer none) (nullable): the parameter
 */
CsFenceParameter *
cs_fence_metadata_find (CsFenceMetadata *self,
                        const char      *name)
{
  for (guint i = 0; i < self->parameters->len; i++)
    if (g_str_equal (((CsFenceParameter *) self->parameters->pdata[i])->name, name))
      return self->parameters->pdata[i];
  return NULL;
}

/**
 * cs_fence_metadata_has_action:
 * @self: metadata
 * @action: `status`, …
 *
 * Returns: whether the agent has it
 */
gboolean
cs_fence_metadata_has_action (CsFenceMetadata *self,
                              const char      *action)
{
  return g_ptr_array_find_with_equal_func (self->actions, action, g_str_equal, NULL);
}
