/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-parts.h"

static void
report_children (PcmkConversion *self, xmlNode *parent)
{
  PCMK_FOREACH (child, parent, NULL)
  {
    const char *name = (const char *) child->name;
    gboolean is_reference = pcmk_xml_get (child, "id-ref") != NULL;

    if (pcmk_xml_is_marked (child)
        || (!is_reference
            && pcmk_text_is (name, "instance_attributes meta_attributes operations rsc_defaults op_defaults")))
      report_children (self, child);
    else if (is_reference)
      pcmk_loss (self, child,
                 _("The reference is left out, because it could not be resolved. Add the settings by hand."));
    else if (pcmk_xml_is (child, "nvpair"))
      pcmk_note (self, child,
                 _("The option “%s” is left out. It is unused, or only tunes Pacemaker itself."),
                    pcmk_pair_get_name (child));
    else if (pcmk_xml_is (child, "utilization") && self->has_utilization && pcmk_xml_first (child, NULL) != NULL)
      pcmk_loss (
        self, child,
        _("Utilization is not supported. Limit the placement with preferred owners, rules or anti-affinity."));
    else if (pcmk_xml_is (child, "rsc_ticket"))
      pcmk_loss (
        self, child,
        _("Tickets are not supported, so the resource no longer waits for one. Bring it online at one site only."));
    else if (pcmk_xml_is (child, "tag"))
      pcmk_note (self, child, _("Constraints on the tag apply to its members. The tag itself is left out."));
    else if (pcmk_xml_is (child, "tags"))
      report_children (self, child);
    else if (pcmk_text_is (name, "utilization template"))
      pcmk_note (self, child, _("This has no effect in Pacemaker, and is left out."));
    else
      pcmk_loss (self, child,
                 _("This “%s” element is unknown or incomplete, and is left out. Check it with crm_verify."), name);
  }
}

/* Reports every element that no other step has converted or reported. */
void
pcmk_report_leftovers (PcmkConversion *self)
{
  report_children (self, self->cib->configuration);
}
