/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-table.h"
#include "cs-dictionary.h"

/* The cluster is org.cluster.Quorum, too. */
#define INTERFACES_MAX 2

typedef struct
{
  const char *name;
  GVariant *value;
  gboolean is_changed;
} Row;

struct _CsBusTable
{
  const char *interfaces[INTERFACES_MAX + 1]; /* ended by NULL */
  GArray *rows[INTERFACES_MAX + 1];           /* Row, for each of them */
  GArray *filled;                             /* one of those */
  guint next;                                 /* in it */
};

/* Returns: its position, or the first that is free */
static guint
find (CsBusTable *self,
      const char *interface)
{
  guint i = 0;

  while (self->interfaces[i] != NULL && !g_str_equal (self->interfaces[i], interface))
    i++;
  return i;
}

static void
row_clear (gpointer row)
{
  g_variant_unref (((Row *) row)->value);
}

/**
 * cs_bus_table_new:
 *
 * Returns: (transfer full): a table without interfaces
 */
CsBusTable *
cs_bus_table_new (void)
{
  return g_new0 (CsBusTable, 1);
}

/**
 * cs_bus_table_free:
 * @self: (transfer full): a table
 *
 * Frees @self.
 */
void
cs_bus_table_free (CsBusTable *self)
{
  for (guint i = 0; self->rows[i] != NULL; i++)
    g_array_unref (self->rows[i]);
  g_free (self);
}

/**
 * cs_bus_table_begin:
 * @self: a table
 * @interface: a static string
 *
 * All properties of @interface follow.
 */
void
cs_bus_table_begin (CsBusTable *self,
                    const char *interface)
{
  guint i = find (self, interface);

  g_assert (i < INTERFACES_MAX);
  if (self->interfaces[i] == NULL)
    {
      self->interfaces[i] = interface;
      self->rows[i] = g_array_new (FALSE, FALSE, sizeof (Row));
      g_array_set_clear_func (self->rows[i], row_clear);
    }
  self->filled = self->rows[i];
  self->next = 0;
}

/**
 * cs_bus_table_peek:
 * @self: a table that is being filled
 *
 * Returns: (transfer none) (nullable): what the next property was the time before; to add that very value again is cheapest
 */
GVariant *
cs_bus_table_peek (CsBusTable *self)
{
  return self->next < self->filled->len ? g_array_index (self->filled, Row, self->next).value : NULL;
}

/**
 * cs_bus_table_add:
 * @self: a table that is being filled
 * @name: a static string
 * @value: its value; a floating reference is taken over
 *
 * Adds the next property.
 */
void
cs_bus_table_add (CsBusTable *self,
                  const char *name,
                  GVariant   *value)
{
  Row *row;

  if (self->next == self->filled->len)
    g_array_append_vals (self->filled, &(Row) { .name = name }, 1);
  row = &g_array_index (self->filled, Row, self->next++);
  g_warn_if_fail (row->name == name || g_str_equal (row->name, name));
  row->is_changed = FALSE;
  if (row->value == value)
    return;
  g_variant_ref_sink (value);
  g_variant_get_data (value); /* in one piece it takes a tenth of the memory of a tree of values */
  row->is_changed = row->value == NULL || !g_variant_equal (row->value, value);
  g_clear_pointer (&row->value, g_variant_unref);
  row->value = value;
}

/**
 * cs_bus_table_get_interface:
 * @self: a table
 * @position: from 0 on
 *
 * Returns: (nullable): its name; %NULL behind the last
 */
const char *
cs_bus_table_get_interface (CsBusTable *self,
                            guint       position)
{
  return self->interfaces[MIN (position, INTERFACES_MAX)];
}

/**
 * cs_bus_table_lookup:
 * @self: a table
 * @interface: an interface
 * @name: a property
 *
 * Returns: (transfer none) (nullable): its value
 */
GVariant *
cs_bus_table_lookup (CsBusTable *self,
                     const char *interface,
                     const char *name)
{
  GArray *rows = self->rows[find (self, interface)];

  for (guint i = 0; rows != NULL && i < rows->len; i++)
    if (g_str_equal (g_array_index (rows, Row, i).name, name))
      return g_array_index (rows, Row, i).value;
  return NULL;
}

static GVariant *
collect (GArray   *rows,
         gboolean  only_changed)
{
  g_auto(GVariantBuilder) values = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  gboolean has_any = FALSE;

  for (guint i = 0; rows != NULL && i < rows->len; i++)
    {
      const Row *row = &g_array_index (rows, Row, i);

      if (only_changed && !row->is_changed)
        continue;
      cs_dictionary_add (&values, row->name, row->value);
      has_any = TRUE;
    }
  return has_any ? g_variant_builder_end (&values) : NULL;
}

/**
 * cs_bus_table_get_changed:
 * @self: a table
 * @interface: an interface
 *
 * Returns: (transfer floating) (nullable): what differed when it was filled last, `a{sv}`; %NULL: nothing
 */
GVariant *
cs_bus_table_get_changed (CsBusTable *self,
                          const char *interface)
{
  return collect (self->rows[find (self, interface)], TRUE);
}

/**
 * cs_bus_table_get_all:
 * @self: a table
 * @interface: an interface
 *
 * Returns: (transfer floating) (nullable): its properties, `a{sv}`; %NULL: there is no such interface
 */
GVariant *
cs_bus_table_get_all (CsBusTable *self,
                      const char *interface)
{
  return collect (self->rows[find (self, interface)], FALSE);
}

/**
 * cs_bus_table_to_variant:
 * @self: a table
 *
 * Returns: (transfer floating): all properties by interface, `a{sa{sv}}`
 */
GVariant *
cs_bus_table_to_variant (CsBusTable *self)
{
  GVariantBuilder interfaces;

  g_variant_builder_init (&interfaces, G_VARIANT_TYPE ("a{sa{sv}}"));
  for (guint i = 0; self->interfaces[i] != NULL; i++)
    g_variant_builder_add (&interfaces, "{s@a{sv}}", self->interfaces[i], collect (self->rows[i], FALSE));
  return g_variant_builder_end (&interfaces);
}
