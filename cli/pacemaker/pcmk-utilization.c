/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "pcmk-options.h"
#include "pcmk-parts.h"
#include "pcmk-primitive.h"

/* Utilization becomes the Capacity of nodes and the Demands of groups. */

/* The cluster has 32 names, and two of them are always memory and cpu. */
#define MAX_NAMES 30
#define MAX_NAME_LENGTH 64

/* Adds the amounts in @options to a property of @section, and their names to @names. */
static void
add_amounts (PcmkOptions *options, PcmkSection *section, const char *property, GPtrArray *names)
{
  g_autoptr (GPtrArray) pairs = pcmk_options_list (options);

  for (guint i = 0; i < pairs->len; i++)
    {
      const char *name = pcmk_pair_get_name (pairs->pdata[i]), *before;
      gsize length = strspn (name, G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "-_.");
      gboolean is_new = !g_ptr_array_find_with_equal_func (names, name, g_str_equal, NULL);
      g_autofree char *sum = NULL;
      guint64 amount;

      if (length == 0 || length > MAX_NAME_LENGTH || name[length] != '\0' || (is_new && names->len == MAX_NAMES)
          || !g_ascii_string_to_unsigned (pcmk_pair_get_value (pairs->pdata[i]), 10, 0, G_MAXINT32, &amount, NULL))
        {
          pcmk_loss (options->conversion, pairs->pdata[i],
                     _ ("The utilization is left out. Use whole numbers, and at most %d names of letters and digits."),
                     MAX_NAMES);
          continue;
        }
      if (is_new)
        g_ptr_array_add (names, (gpointer) name);
      before = pcmk_section_get_entry (section, property, name);
      sum = g_strdup_printf ("%" G_GUINT64_FORMAT, amount + (before != NULL ? g_ascii_strtoull (before, NULL, 10) : 0));
      pcmk_section_set_entry (section, property, name, sum);
    }
}

static void
convert_demands (PcmkConversion *self, const PcmkGroup *group, GPtrArray *names)
{
  for (guint i = 0; i < group->members->len; i++)
    {
      const PcmkResource *member = group->members->pdata[i];
      xmlNode *agent = pcmk_primitive_get_agent (self, member->element);
      g_autoptr (PcmkOptions) options = pcmk_options_new (self, agent);

      pcmk_options_add (options, member->element, "utilization");
      if (agent != member->element)
        pcmk_options_add (options, agent, "utilization");
      add_amounts (options, group->section, "Demands", names);
    }
}

void
pcmk_convert_utilization (PcmkConversion *self)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new ();

  if (!self->has_utilization)
    return;
  for (guint i = 0; i < self->groups->len; i++)
    convert_demands (self, self->groups->pdata[i], names);
  PCMK_FOREACH (element, pcmk_conversion_get_part (self, "nodes"), "node")
  {
    const char *name = pcmk_xml_get (element, "uname");
    PcmkSection *node = name != NULL && pcmk_xml_is_marked (element) ? pcmk_conversion_find_node (self, name) : NULL;
    g_autoptr (PcmkOptions) options = pcmk_options_new (self, NULL);

    if (node == NULL)
      continue;
    pcmk_options_add (options, element, "utilization");
    add_amounts (options, node, "Capacity", names);
  }
  /* In Pacemaker, a node has none of what it does not list. Here it would have its detected size, or no limit. */
  for (guint i = 0; i < self->nodes->len; i++)
    for (guint j = 0; j < names->len; j++)
      if (pcmk_section_get_entry (self->nodes->pdata[i], "Capacity", names->pdata[j]) == NULL)
        pcmk_section_set_entry (self->nodes->pdata[i], "Capacity", names->pdata[j], "0");
}
