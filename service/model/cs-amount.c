/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-amount.h"

/* Small enough that no sum overflows. */
#define AMOUNT_MAX G_GINT64_CONSTANT (1000000000000)
#define NAME_LENGTH_MAX 64

/* Returns the MiB in a unit such as G, GB or GiB, or 0. */
static gint64
parse_unit (const char *unit)
{
  static const char letters[] = "MGT";
  const char *letter = *unit != '\0' ? strchr (letters, g_ascii_toupper (*unit)) : NULL;

  if (letter == NULL
      || (unit[1] != '\0' && g_ascii_strcasecmp (unit + 1, "B") != 0 && g_ascii_strcasecmp (unit + 1, "iB") != 0))
    return 0;
  return G_GINT64_CONSTANT (1) << (10 * (letter - letters));
}

/* Reads a whole number or "unlimited". Memory may have a unit. */
gboolean
cs_amount_parse (const char *name, const char *text, gint64 *amount)
{
  gint64 factor = 1, number;
  char *end;

  if (g_str_equal (text, "unlimited"))
    {
      *amount = CS_AMOUNT_UNLIMITED;
      return TRUE;
    }
  number = g_ascii_strtoll (text, &end, 10);
  if (*end != '\0')
    factor = g_str_equal (name, CS_AMOUNT_MEMORY) ? parse_unit (end + strspn (end, " ")) : 0;
  if (!g_ascii_isdigit (*text) || factor == 0 || number > AMOUNT_MAX / factor)
    return FALSE;
  *amount = number * factor;
  return TRUE;
}

/* @list is an a{ss}. @amount is unchanged if it has no such entry. */
gboolean
cs_amount_lookup (GVariant *list, const char *name, gint64 *amount)
{
  g_autoptr (GVariant) text = g_variant_n_children (list) > 0 ? g_variant_lookup_value (list, name, NULL) : NULL;

  return text != NULL && cs_amount_parse (name, g_variant_get_string (text, NULL), amount);
}

static gboolean
is_valid_name (const char *name)
{
  gsize length = strspn (name, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "-_.");

  return length > 0 && length <= NAME_LENGTH_MAX && name[length] == '\0';
}

/* Only the property Capacity may have "unlimited". */
gboolean
cs_amount_check_list (const char *property, GVariant *list, GError **error)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  const char *name, *text;
  GVariantIter iter;
  gint64 amount;

  g_variant_iter_init (&iter, list);
  while (g_variant_iter_next (&iter, "{&s&s}", &name, &text))
    {
      if (!is_valid_name (name) || g_hash_table_size (seen) == CS_AMOUNT_NAMES_MAX)
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                     _ ("%s takes up to %d names, each of 1 to %d letters, digits, “-”, “_” or “.”"), property,
                     CS_AMOUNT_NAMES_MAX, NAME_LENGTH_MAX);
      else if (!g_hash_table_add (seen, (gpointer) name))
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                     _ ("%s contains “%s” twice. Remove one of them"), property, name);
      else if (!cs_amount_parse (name, text, &amount)
               || (amount == CS_AMOUNT_UNLIMITED && !g_str_equal (property, "Capacity")))
        g_set_error (
          error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
          _ (
            "%s: “%s” is not a valid amount of “%s”. Give a whole number. Only “memory” takes a unit: M (the default), G or T"),
          property, text, name);
      else
        continue;
      return FALSE;
    }
  return TRUE;
}

/* Returns a phrase such as "2 GiB of memory". */
char *
cs_amount_describe (const char *name, gint64 amount)
{
  gboolean is_memory = g_str_equal (name, CS_AMOUNT_MEMORY), is_gib = is_memory && amount % 1024 == 0;
  g_autofree char *number = g_strdup_printf ("%" G_GINT64_FORMAT, is_gib ? amount / 1024 : amount);

  if (is_memory)
    return g_strdup_printf (is_gib ? _ ("%s GiB of memory") : _ ("%s MiB of memory"), number);
  return g_strdup_printf (_ ("%s of the capacity “%s”"), number, name);
}
