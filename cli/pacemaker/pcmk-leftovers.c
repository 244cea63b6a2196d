/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-parts.h"

/* Options that change neither what runs nor how it is protected. */
#define TUNING_OPTIONS                                                                                                 \
  "batch-limit cancel-removed-actions cluster-delay cluster-ipc-limit cluster-recheck-interval comment "               \
  "concurrent-fencing crmd-finalization-timeout crmd-integration-timeout crmd-transition-delay dc-deadtime "           \
  "description election-timeout fence-reaction fencing-max-attempts fencing-reaction join-finalization-timeout "       \
  "join-integration-timeout load-threshold node-action-limit node-pending-timeout "                                    \
  "pcmk_action_limit pcmk_list_retries pcmk_list_timeout pcmk_monitor_retries pcmk_monitor_timeout "                   \
  "pcmk_off_retries pcmk_reboot_retries pcmk_status_retries pcmk_status_timeout pe-error-series-max "                  \
  "pe-input-series-max pe-warn-series-max record-pending remove-after-stop shutdown-escalation startup-fencing "       \
  "stonith-max-attempts stop-orphan-actions stop-orphan-resources stop-removed-resources trace_file trace_ra "         \
  "transition-delay transition-idle-timeout"

/* Options that are converted or reported wherever they have an effect. */
#define HANDLED_OPTIONS                                                                                                \
  "allow-migrate allow-unhealthy-nodes clone-max clone-node-max collocated critical depth failure-timeout "            \
  "globally-unique interleave is-managed maintenance master-max master-node-max migration-threshold "                  \
  "multiple-active node-health-base node-health-green node-health-red node-health-yellow notify on-fail "              \
  "ordered priority promotable promoted-max promoted-node-max requires resource-stickiness shutdown-lock-limit "       \
  "target-role timeout"

static void
report_option (PcmkConversion *self, xmlNode *pair)
{
  const char *name = pcmk_pair_get_name (pair);

  if (pcmk_text_is (name, TUNING_OPTIONS))
    pcmk_note (self, pair, _ ("The option “%s” only tunes Pacemaker itself, and is left out."), name);
  else if (pcmk_text_is (name, HANDLED_OPTIONS) || pcmk_xml_get (pair, "value") == NULL)
    pcmk_note (self, pair, _ ("The option “%s” has no effect in this place, and is left out."), name);
  else if (pcmk_xml_is (pair->parent, "cluster_property_set"))
    pcmk_loss (
      self, pair,
      _ (
        "The option “%1$s” is unknown, and is left out. If a resource agent reads it, run: cluster attribute set %1$s VALUE"),
      name);
  else
    pcmk_loss (
      self, pair,
      _ (
        "The option “%s” is unknown in this place, and is left out. If the agent needs it, add it as a parameter. Otherwise remove it from the CIB."),
      name);
}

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
                 _ ("The reference is left out, because it could not be resolved. Add the settings by hand."));
    else if (pcmk_xml_is (child, "nvpair"))
      report_option (self, child);
    else if (pcmk_xml_is (child, "rsc_ticket"))
      pcmk_loss (
        self, child,
        _ ("Tickets are not supported, so the resource no longer waits for one. Bring it online at one site only."));
    else if (pcmk_xml_is (child, "tag"))
      pcmk_note (self, child, _ ("Constraints on the tag apply to its members. The tag itself is left out."));
    else if (pcmk_xml_is (child, "tags"))
      report_children (self, child);
    else if (pcmk_text_is (name, "utilization template"))
      pcmk_note (self, child, _ ("This has no effect in Pacemaker, and is left out."));
    else
      pcmk_loss (self, child,
                 _ ("This “%s” element is unknown or incomplete, and is left out. Check it with crm_verify."), name);
  }
}

/* Reports every element that no other step has converted or reported. */
void
pcmk_report_leftovers (PcmkConversion *self)
{
  report_children (self, self->cib->configuration);
}
