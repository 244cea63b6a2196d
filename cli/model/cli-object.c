/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cli-object.h"

/**
 * cli_object_new:
 * @path: its path
 * @kind: its kind
 * @properties: a{sv}
 *
 * Returns: (transfer full): the object
 */
CliObject *
cli_object_new (const char    *path,
                const CliKind *kind,
                GVariant      *properties)
{
  CliObject *self = g_rc_box_new0 (CliObject);

  self->path = g_strdup (path);
  self->kind = kind;
  self->properties = g_variant_ref_sink (properties);
  return self;
}

gpointer
cli_object_ref (gpointer self)
{
  return g_rc_box_acquire (self);
}

static void
clear (gpointer data)
{
  CliObject *self = data;

  g_free (self->path);
  g_free (self->sort_key);
  g_variant_unref (self->properties);
}

void
cli_object_unref (gpointer self)
{
  g_rc_box_release_full (self, clear);
}

/**
 * cli_object_update:
 * @self: an object
 * @changed: a{sv}, new values of some properties
 * @is_complete: whether @changed has all properties
 *
 * Takes a change over.
 */
void
cli_object_update (CliObject *self,
                   GVariant  *changed,
                   gboolean   is_complete)
{
  g_auto(GVariantDict) dict = G_VARIANT_DICT_INIT (self->properties);
  GVariantIter iter;
  const char *name;
  GVariant *value;

  g_variant_iter_init (&iter, changed);
  while (!is_complete && g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    g_variant_dict_insert_value (&dict, name, value);
  g_clear_pointer (&self->sort_key, g_free);
  g_variant_unref (self->properties);
  self->properties = g_variant_ref_sink (is_complete ? changed : g_variant_dict_end (&dict));
}

/**
 * cli_object_get:
 * @self: an object
 * @property: name of a property as on the bus
 *
 * Returns: (nullable) (transfer full): its value. Of an operation, `Id` is the last part of the path, for it has no such property.
 */
GVariant *
cli_object_get (const CliObject *self,
                const char      *property)
{
  GVariant *value = g_variant_lookup_value (self->properties, property, NULL);

  if (value == NULL && g_str_equal (property, "Id") && !cluster_kind_is_single (self->kind))
    return g_variant_ref_sink (g_variant_new_string (strrchr (self->path, '/') + 1));
  return value;
}

/**
 * cli_object_get_string:
 * @self: an object
 * @property: name of a property
 *
 * Returns: (transfer none): a string or object path; empty when there is none
 */
const char *
cli_object_get_string (const CliObject *self,
                       const char      *property)
{
  const char *text;

  if (g_variant_lookup (self->properties, property, "&s", &text)
      || g_variant_lookup (self->properties, property, "&o", &text))
    return text;
  return "";
}

/**
 * cli_object_get_boolean:
 * @self: an object
 * @property: name of a property
 *
 * Returns: its value, %FALSE when there is none
 */
gboolean
cli_object_get_boolean (const CliObject *self,
                        const char      *property)
{
  gboolean value = FALSE;

  g_variant_lookup (self->properties, property, "b", &value);
  return value;
}

/**
 * cli_object_get_number:
 * @self: an object
 * @property: name of a property
 *
 * Returns: a `u` or `t`; 0 when there is none
 */
guint64
cli_object_get_number (const CliObject *self,
                       const char      *property)
{
  guint64 large = 0;
  guint small = 0;

  if (g_variant_lookup (self->properties, property, "t", &large))
    return large;
  g_variant_lookup (self->properties, property, "u", &small);
  return small;
}

/**
 * cli_object_get_id:
 * @self: an object
 *
 * Returns: (transfer none): its id
 */
const char *
cli_object_get_id (const CliObject *self)
{
  const char *id = cli_object_get_string (self, "Id");

  return *id != '\0' ? id : strrchr (self->path, '/') + 1;
}

/**
 * cli_object_get_name:
 * @self: an object
 *
 * Returns: (transfer none): its name, else its id
 */
const char *
cli_object_get_name (const CliObject *self)
{
  const char *name = cli_object_get_string (self, "Name");

  return *name != '\0' ? name : cli_object_get_id (self);
}

/**
 * cli_object_get_reference:
 * @self: an object
 *
 * Returns: (transfer full): kind and name, as the command line takes them: `group/SQL`
 */
char *
cli_object_get_reference (const CliObject *self)
{
  if (cluster_kind_is_single (self->kind) && !g_str_equal (self->kind->noun, "cluster"))
    return g_strdup (self->kind->noun);
  return g_strdup_printf ("%s/%s", self->kind->noun, cli_object_get_name (self));
}

static const char *
get_sort_key (CliObject *self)
{
  if (self->sort_key == NULL)
    self->sort_key = g_utf8_collate_key_for_filename (cli_object_get_name (self), -1);
  return self->sort_key;
}

/**
 * cli_object_compare:
 * @a: an object
 * @b: an object of the same kind
 *
 * Returns: their order in lists: by name as people sort, so that web2 is before web10
 */
int
cli_object_compare (CliObject *a,
                    CliObject *b)
{
  int order = strcmp (get_sort_key (a), get_sort_key (b));

  return order != 0 ? order : strcmp (a->path, b->path);
}
