/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <inttypes.h>
#include <libintl.h>
#include <string.h>

#include "cluster-catalog.h"

/* Lists the message IDs of a GNU MO file, which gettext cannot do. The translations still come from gettext. */

#define MAGIC 0x950412deU
#define HEADER_SIZE 20
#define COUNT_OFFSET 8
#define TABLE_OFFSET 12
#define ENTRY_SIZE 8 /* length and offset */

/* From minor revision 1 on, message IDs with a macro such as PRIu64 are in a second table, in pieces. */
#define REVISION_OFFSET 4
#define MINOR_REVISION_MASK 0xffffU
#define MACRO_TABLE_OFFSET 32
#define PIECED_COUNT_OFFSET 36
#define PIECED_TABLE_OFFSET 40
#define LAST_PIECE 0xffffffffU

struct _ClusterCatalog
{
  GMappedFile *file;
  const char *data;
  gsize size;
  gboolean is_swapped;
  guint count;
  gsize table;
  GPtrArray *assembled; /* (element-type GString): the IDs of the second table */
};

/* Returns 0 beyond the end of the file. */
static guint32
read_number (ClusterCatalog *self, gsize offset)
{
  guint32 number;

  if (offset > self->size - sizeof number)
    return 0;
  memcpy (&number, self->data + offset, sizeof number);
  return self->is_swapped ? GUINT32_SWAP_LE_BE (number) : number;
}

static gboolean
read_header (ClusterCatalog *self)
{
  if (self->size < HEADER_SIZE)
    return FALSE;
  self->is_swapped = read_number (self, 0) != MAGIC;
  self->count = read_number (self, COUNT_OFFSET);
  self->table = read_number (self, TABLE_OFFSET);
  return read_number (self, 0) == MAGIC && self->table <= self->size
         && self->count <= (self->size - self->table) / ENTRY_SIZE;
}

/* Returns: the string of the table entry at @entry, or "" if that is damaged */
static const char *
read_string (ClusterCatalog *self, gsize entry, gsize *length)
{
  gsize offset = read_number (self, entry + sizeof (guint32));

  *length = read_number (self, entry);
  if (offset < self->size && *length < self->size - offset)
    return self->data + offset;
  *length = 0;
  return "";
}

static const char *
expand_macro (ClusterCatalog *self, gsize number)
{
  static const char *const macros[][2] = {
    { "PRIu64", PRIu64 }, { "PRIi64", PRIi64 }, { "PRId64", PRId64 }, { "PRIx64", PRIx64 },
    { "PRIu32", PRIu32 }, { "PRIi32", PRIi32 }, { "PRId32", PRId32 }, { "PRIx32", PRIx32 },
  };
  gsize length;
  const char *name = read_string (self, read_number (self, MACRO_TABLE_OFFSET) + number * ENTRY_SIZE, &length);

  for (guint i = 0; i < G_N_ELEMENTS (macros); i++)
    if (length == strlen (macros[i][0]) + 1 && memcmp (name, macros[i][0], length) == 0)
      return macros[i][1];
  return NULL;
}

/* At @record are the offset of the text, then the length of each piece and the macro that follows it. */
static gboolean
assemble (ClusterCatalog *self, gsize record, GString *id)
{
  gsize offset = read_number (self, record);

  for (gsize piece = record + sizeof (guint32); piece < self->size; piece += ENTRY_SIZE)
    {
      gsize length = read_number (self, piece), number = read_number (self, piece + sizeof (guint32));
      const char *macro = number != LAST_PIECE ? expand_macro (self, number) : "";

      if (macro == NULL || offset > self->size || length > self->size - offset)
        return FALSE;
      /* The last piece includes the terminator. */
      g_string_append_len (id, self->data + offset, (gssize) length - (number == LAST_PIECE && length > 0 ? 1 : 0));
      g_string_append (id, macro);
      if (number == LAST_PIECE)
        return TRUE;
      offset += length;
    }
  return FALSE;
}

static void
free_string (gpointer string)
{
  g_string_free (string, TRUE);
}

static void
assemble_all (ClusterCatalog *self)
{
  gboolean has_table = (read_number (self, REVISION_OFFSET) & MINOR_REVISION_MASK) > 0;
  gsize count = has_table ? read_number (self, PIECED_COUNT_OFFSET) : 0;
  gsize table = read_number (self, PIECED_TABLE_OFFSET);

  for (gsize i = 0; i < MIN (count, self->size / ENTRY_SIZE); i++)
    {
      g_autoptr (GString) id = g_string_new (NULL);

      if (assemble (self, read_number (self, table + i * sizeof (guint32)), id))
        g_ptr_array_add (self->assembled, g_steal_pointer (&id));
    }
}

static ClusterCatalog *
open_language (const char *language)
{
  g_autofree char *path =
    g_build_filename (bindtextdomain (GETTEXT_PACKAGE, NULL), language, "LC_MESSAGES", GETTEXT_PACKAGE ".mo", NULL);
  GMappedFile *file = g_mapped_file_new (path, FALSE, NULL);
  ClusterCatalog *self;

  if (file == NULL)
    return NULL;
  self = g_new0 (ClusterCatalog, 1);
  self->file = file;
  self->data = g_mapped_file_get_contents (file);
  self->size = g_mapped_file_get_length (file);
  self->assembled = g_ptr_array_new_with_free_func (free_string);
  if (read_header (self))
    assemble_all (self);
  else
    g_clear_pointer (&self, cluster_catalog_free);
  return self;
}

/* Returns: (transfer full) (nullable): %NULL if this process shows its messages in English */
ClusterCatalog *
cluster_catalog_open (void)
{
  const char *const *languages = g_get_language_names ();
  ClusterCatalog *self = NULL;

  /* The translation of the empty string is the header of the catalog in use. */
  if (*g_dgettext (GETTEXT_PACKAGE, "") == '\0')
    return NULL;
  for (guint i = 0; self == NULL && languages[i] != NULL; i++)
    self = open_language (languages[i]);
  return self;
}

void
cluster_catalog_free (ClusterCatalog *self)
{
  g_ptr_array_unref (self->assembled);
  g_mapped_file_unref (self->file);
  g_free (self);
}

guint
cluster_catalog_get_size (ClusterCatalog *self)
{
  return self->count + self->assembled->len;
}

/* Returns: a message ID, or "" for a damaged entry. Sets @plural to its plural form or %NULL. */
const char *
cluster_catalog_get (ClusterCatalog *self, guint index, const char **plural)
{
  const GString *assembled = index >= self->count ? self->assembled->pdata[index - self->count] : NULL;
  gsize length = assembled != NULL ? assembled->len : 0;
  const char *id =
    assembled != NULL ? assembled->str : read_string (self, self->table + (gsize) index * ENTRY_SIZE, &length);
  const char *end = memchr (id, '\0', length);

  *plural = end != NULL && id[length] == '\0' ? end + 1 : NULL;
  return id[length] == '\0' ? id : "";
}
