/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-bus-table.h"
#include "cs-dictionary.h"

/* The cluster is org.cluster.Quorum, too. */
#define INTERFACES_MAX 2

typedef struct
{
  const char *name;
  GVariant *latest;    /* (nullable): the last new value that was made for any of the tables */
  gboolean is_changed; /* in the table that was filled last */
} Row;

/* What the tables of one kind of object have in common. It is reference-counted. */
typedef struct
{
  const char *interfaces[INTERFACES_MAX + 1]; /* ended by NULL */
  guint starts[INTERFACES_MAX];               /* the first row of each */
  GArray *rows;                               /* Row */
} Layout;

struct _CsBusTable
{
  Layout *layout;
  GVariant **values; /* one for each row */
  guint n_values;
  guint next; /* while it is being filled */
};

/* Returns: its position, or the first that is free */
static guint
find (CsBusTable *self,
      const char *interface)
{
  guint i = 0;

  while (self->layout->interfaces[i] != NULL && !g_str_equal (self->layout->interfaces[i], interface))
    i++;
  return i;
}

/* Returns: the first row of @interface. There are no rows up to @end if it is unknown, or if @self was never filled. */
static guint
find_rows (CsBusTable *self,
           const char *interface,
           guint      *end)
{
  const Layout *layout = self->layout;
  guint i = find (self, interface);

  *end = self->n_values;
  if (layout->interfaces[i] == NULL)
    return *end;
  if (layout->interfaces[i + 1] != NULL)
    *end = MIN (*end, layout->starts[i + 1]);
  return layout->starts[i];
}

static Row *
get_row (CsBusTable *self,
         guint       index)
{
  return &g_array_index (self->layout->rows, Row, index);
}

static void
row_clear (gpointer row)
{
  g_clear_pointer (&((Row *) row)->latest, g_variant_unref);
}

static void
layout_clear (gpointer layout)
{
  g_array_unref (((Layout *) layout)->rows);
}

/* Makes room for the next property, and for all that the siblings have. */
static void
grow (CsBusTable *self,
      const char *name)
{
  GArray *rows = self->layout->rows;

  if (self->n_values == rows->len)
    g_array_append_vals (rows, &(Row) { .name = name }, 1);
  self->values = g_renew (GVariant *, self->values, rows->len);
  while (self->n_values < rows->len)
    self->values[self->n_values++] = NULL;
}

/* Unlike g_variant_equal(), it never prints the values to compare them. */
static gboolean
is_identical (GVariant *one,
              GVariant *other)
{
  gsize size = g_variant_get_size (one);

  return other != NULL && g_variant_get_size (other) == size && g_variant_is_of_type (other, g_variant_get_type (one))
         && (size == 0 || memcmp (g_variant_get_data (one), g_variant_get_data (other), size) == 0);
}

/* Returns: (transfer full): the floating @value, or an identical one that exists already. Most values, such as a state
 * or an empty list, are the same in many objects, and each copy would take over 100 bytes. */
static GVariant *
share (Row      *row,
       GVariant *value,
       GVariant *before)
{
  g_autoptr(GVariant) made = g_variant_ref_sink (value);

  if (is_identical (made, before))
    return g_variant_ref (before);
  if (!is_identical (made, row->latest))
    {
      row_clear (row);
      row->latest = g_steal_pointer (&made);
    }
  return g_variant_ref (row->latest);
}

/**
 * cs_bus_table_new:
 *
 * Returns: (transfer full): a table without interfaces
 */
CsBusTable *
cs_bus_table_new (void)
{
  CsBusTable *self = g_new0 (CsBusTable, 1);

  self->layout = g_rc_box_new0 (Layout);
  self->layout->rows = g_array_new (FALSE, FALSE, sizeof (Row));
  g_array_set_clear_func (self->layout->rows, row_clear);
  return self;
}

/**
 * cs_bus_table_new_sibling:
 * @other: a table
 *
 * Returns: (transfer full): an empty table that must be filled with the same interfaces and names as @other. Siblings
 *   store the names only once, and share equal values
 */
CsBusTable *
cs_bus_table_new_sibling (CsBusTable *other)
{
  CsBusTable *self = g_new0 (CsBusTable, 1);

  self->layout = g_rc_box_acquire (other->layout);
  return self;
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
  for (guint i = 0; i < self->n_values; i++)
    g_clear_pointer (&self->values[i], g_variant_unref);
  g_free (self->values);
  g_rc_box_release_full (self->layout, layout_clear);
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
  Layout *layout = self->layout;
  guint i = find (self, interface);

  g_assert (i < INTERFACES_MAX);
  if (layout->interfaces[i] == NULL)
    {
      layout->interfaces[i] = interface;
      layout->starts[i] = layout->rows->len;
    }
  self->next = layout->starts[i];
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
  return self->next < self->n_values ? self->values[self->next] : NULL;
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
  guint index = self->next++;
  GVariant *before;
  Row *row;

  if (index == self->n_values)
    grow (self, name);
  row = get_row (self, index);
  before = self->values[index];
  g_warn_if_fail (row->name == name || g_str_equal (row->name, name));
  row->is_changed = FALSE;
  if (before == value)
    return;
  g_variant_get_data (value); /* in one piece it takes a tenth of the memory of a tree of values */
  /* A value that has an owner costs nothing, and is recognized by its address the next time. */
  value = g_variant_is_floating (value) ? share (row, value, before) : g_variant_ref (value);
  row->is_changed = before == NULL || (before != value && !g_variant_equal (before, value));
  g_clear_pointer (&before, g_variant_unref);
  self->values[index] = value;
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
  return self->layout->interfaces[MIN (position, INTERFACES_MAX)];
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
  guint end;

  for (guint i = find_rows (self, interface, &end); i < end; i++)
    if (g_str_equal (get_row (self, i)->name, name))
      return self->values[i];
  return NULL;
}

static GVariant *
collect (CsBusTable *self,
         const char *interface,
         gboolean    only_changed)
{
  g_auto(GVariantBuilder) values = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  gboolean has_any = FALSE;
  guint end;

  for (guint i = find_rows (self, interface, &end); i < end; i++)
    {
      const Row *row = get_row (self, i);

      if (only_changed && !row->is_changed)
        continue;
      cs_dictionary_add (&values, row->name, self->values[i]);
      has_any = TRUE;
    }
  return has_any ? g_variant_builder_end (&values) : NULL;
}

/**
 * cs_bus_table_get_changed:
 * @self: the table that was filled last among its siblings
 * @interface: an interface
 *
 * Returns: (transfer floating) (nullable): what differed when it was filled last, `a{sv}`; %NULL: nothing
 */
GVariant *
cs_bus_table_get_changed (CsBusTable *self,
                          const char *interface)
{
  return collect (self, interface, TRUE);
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
  return collect (self, interface, FALSE);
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
  const char *const *names = self->layout->interfaces;
  GVariantBuilder interfaces;

  g_variant_builder_init (&interfaces, G_VARIANT_TYPE ("a{sa{sv}}"));
  for (guint i = 0; names[i] != NULL; i++)
    g_variant_builder_add (&interfaces, "{s@a{sv}}", names[i], collect (self, names[i], FALSE));
  return g_variant_builder_end (&interfaces);
}
