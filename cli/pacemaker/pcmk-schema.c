/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-parts.h"

/* The XML attributes that the converter understands. Any other attribute or value may change the meaning. */

#define ROLES "Started Stopped Promoted Unpromoted Master Slave"
#define BOOLEANS "true on yes y 1 false off no n 0"

static const struct
{
  const char *elements;
  const char *attributes; /* beside id, id-ref and description */
  const char *children;   /* of an element that is marked together with its contents */
} elements[] = {
  { "configuration crm_config nodes resources constraints rsc_defaults op_defaults fencing-topology alerts tags", "" },
  { "group clone master operations attributes resource_ref tag obj_ref select", "" },
  { "cluster_property_set instance_attributes meta_attributes", "score" },
  { "nvpair", "name value" },
  { "node", "uname type" },
  { "primitive template", "class provider type template" },
  { "op", "name interval timeout role on-fail enabled start-delay interval-origin record-pending" },
  { "rsc_location", "rsc rsc-pattern node score role resource-discovery", "rule resource_set lifetime" },
  { "rsc_colocation", "rsc with-rsc rsc-role with-rsc-role score node-attribute influence" },
  { "rsc_order", "first then first-action then-action kind score symmetrical require-all" },
  { "resource_set", "sequential require-all action role ordering score", "resource_ref" },
  { "rule", "score score-attribute boolean-op role" },
  { "expression", "attribute operation value type value-source" },
  { "rsc_expression", "class provider type" },
  { "op_expression", "name interval" },
  { "fencing-level", "index devices target target-pattern target-attribute target-value" },
  { "alert", "path" },
  { "recipient", "value" },
};

static const struct
{
  const char *attributes;
  const char *values;
} choices[] = {
  { "role rsc-role with-rsc-role", ROLES },
  { "action first-action then-action", "start stop promote demote" },
  { "enabled influence require-all sequential symmetrical", BOOLEANS },
  { "kind", "Mandatory Optional Serialize" },
  { "resource-discovery", "always never exclusive" },
  { "boolean-op", "and or" },
  { "ordering", "group" },
};

static gboolean
is_supported (xmlNode *element, const char *name)
{
  const char *value = pcmk_xml_get (element, name), *outer = pcmk_xml_get (element->parent, name);

  for (guint i = 0; i < G_N_ELEMENTS (choices); i++)
    if (pcmk_text_is (name, choices[i].attributes))
      return pcmk_text_is (value, choices[i].values);
  if (!g_str_equal (name, "score"))
    return TRUE;
  /* A constraint has one score for all its sets. */
  if (pcmk_xml_is (element, "resource_set"))
    return outer != NULL ? g_strcmp0 (value, outer) == 0
                         : pcmk_xml_is (element->parent, "rsc_colocation")
                             && xmlChildElementCount (element->parent) == 1 && pcmk_text_to_score (value, 0) > 0;
  return pcmk_text_to_score (value, G_MAXINT) != G_MAXINT;
}

static void
check_element (PcmkConversion *self, xmlNode *element)
{
  guint row = 0;

  while (row < G_N_ELEMENTS (elements) && !pcmk_text_is ((const char *) element->name, elements[row].elements))
    row++;
  /* Other elements are reported as a whole. */
  if (row == G_N_ELEMENTS (elements))
    return;
  for (const xmlAttr *attribute = element->properties; attribute != NULL; attribute = attribute->next)
    {
      const char *name = (const char *) attribute->name;

      if (strpbrk (name, G_CSET_A_2_Z) != NULL
          || !(pcmk_text_is (name, "id id-ref description") || pcmk_text_is (name, elements[row].attributes)))
        pcmk_loss (
          self, element,
          _ (
            "The XML attribute “%s” is unknown, and is left out. Upgrade the CIB with “cibadmin --upgrade”, or remove the attribute, and convert again."),
          name);
      else if (!is_supported (element, name))
        pcmk_loss (
          self, element,
          _ (
            "The value of the XML attribute “%s” is not supported, so the default applies. Change it, and convert again."),
          name);
    }
  PCMK_FOREACH (child, element, NULL)
  {
    if (elements[row].children != NULL && !pcmk_text_is ((const char *) child->name, elements[row].children))
      pcmk_loss (self, child,
                 _ ("This “%s” element is unknown or incomplete, and is left out. Check it with crm_verify."),
                 child->name);
    else
      check_element (self, child);
  }
}

void
pcmk_check_schema (PcmkConversion *self)
{
  check_element (self, self->cib->configuration);
}
