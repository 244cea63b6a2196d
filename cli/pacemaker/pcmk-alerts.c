/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-parts.h"
#include "pcmk-primitive.h"

static void
convert_selection (PcmkConversion *self, xmlNode *alert, PcmkSection *section)
{
  static const char *const kinds[][2] = { { "select_nodes", "node" },
                                          { "select_fencing", "fencing" },
                                          { "select_resources", "resource" },
                                          { "select_attributes", "attribute" } };
  g_autoptr (GPtrArray) selected = g_ptr_array_new ();
  xmlNode *selection = pcmk_xml_first (alert, "select");

  pcmk_xml_mark_tree (selection);
  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    if (pcmk_xml_first (selection, NULL) != NULL ? pcmk_xml_first (selection, kinds[i][0]) != NULL
                                                 : !g_str_equal (kinds[i][1], "attribute"))
      g_ptr_array_add (selected, (gpointer) kinds[i][1]);
  pcmk_section_set (section, "Severity", "info");
  pcmk_section_set_list (section, "Kinds", selected);
  if (pcmk_xml_first (pcmk_xml_first (selection, "select_attributes"), NULL) != NULL)
    pcmk_note (self, alert,
               _ ("The alert is sent for every attribute. Filter by CRM_alert_attribute_name in the program."));
}

static void
add_alert (PcmkConversion *self, xmlNode *alert, xmlNode *recipient, const char *name)
{
  g_autoptr (PcmkOptions) meta = pcmk_options_new (self, NULL), environment = pcmk_options_new (self, NULL);
  PcmkSection *section = pcmk_conversion_add_section (self, "alert", name);
  g_autoptr (GPtrArray) pairs = NULL;
  gint64 timeout_ms;

  pcmk_xml_mark (recipient);
  pcmk_options_add (meta, recipient, "meta_attributes");
  pcmk_options_add (meta, alert, "meta_attributes");
  pcmk_options_add (environment, recipient, "instance_attributes");
  pcmk_options_add (environment, alert, "instance_attributes");
  pcmk_section_set (section, "Description", pcmk_xml_get (alert, "description"));
  pcmk_section_set (section, "Program", pcmk_xml_get (alert, "path"));
  pcmk_section_set (section, "Recipient", pcmk_xml_get (recipient, "value"));
  pcmk_section_set (section, "TimestampFormat", pcmk_options_get (meta, "timestamp-format"));
  timeout_ms = pcmk_text_to_milliseconds (pcmk_options_get (meta, "timeout"));
  if (timeout_ms > 0)
    pcmk_section_set_duration (section, "TimeoutMs", CLAMP (timeout_ms, 1000, 600000));
  if (!pcmk_text_to_boolean (pcmk_options_get (meta, "enabled"), TRUE))
    pcmk_section_set (section, "Enabled", "no");
  convert_selection (self, alert, section);
  pairs = pcmk_options_list (environment);
  for (guint i = 0; i < pairs->len; i++)
    pcmk_section_set_entry (section, "Environment", pcmk_pair_get_name (pairs->pdata[i]),
                            pcmk_pair_get_value (pairs->pdata[i]));
}

/* Before Pacemaker had alerts, the agent ClusterMon sent mail, sent traps or ran a program. */
static void
convert_cluster_monitor (PcmkConversion *self, xmlNode *primitive)
{
  g_autoptr (PcmkOptions) parameters = pcmk_primitive_get_options (self, primitive, "instance_attributes");
  g_autoptr (GRegex) only_mail = g_regex_new ("^\\s*(?:-T\\s*|--mail-to[=\\s]+)([\\w.+-]+@[\\w.-]+)\\s*$", 0, 0, NULL);
  xmlNode *pair = pcmk_options_find (parameters, "extra_options");
  g_autoptr (GMatchInfo) match = NULL;
  g_autofree char *address = NULL;
  PcmkSection *section;

  if (pair == NULL)
    return;
  if (!g_regex_match (only_mail, pcmk_pair_get_value (pair), 0, &match))
    {
      pcmk_loss (self, pair, _ ("These notifications are left out. Create them with “cluster alert create”."));
      return;
    }
  address = g_match_info_fetch (match, 1);
  section = pcmk_conversion_add_section (self, "alert", pcmk_xml_get_id (primitive));
  pcmk_section_set (section, "Mail", address);
  convert_selection (self, primitive, section);
}

/* An alert of ours has one recipient. */
void
pcmk_convert_alerts (PcmkConversion *self)
{
  for (guint i = 0; i < self->resources->len; i++)
    if (pcmk_primitive_is_cluster_monitor (self, ((PcmkResource *) self->resources->pdata[i])->element))
      convert_cluster_monitor (self, ((PcmkResource *) self->resources->pdata[i])->element);
  PCMK_FOREACH (alert, pcmk_conversion_get_part (self, "alerts"), "alert")
  {
    xmlNode *first = pcmk_xml_first (alert, "recipient");

    if (pcmk_xml_get (alert, "path") == NULL || !g_path_is_absolute (pcmk_xml_get (alert, "path")))
      continue;
    pcmk_note (
      self, alert,
      _ (
        "The program no longer runs as hacluster, and runs on one node for each event. Check it with “cluster alert test”."));
    if (first == NULL || pcmk_xml_next (first, "recipient") == NULL)
      add_alert (self, alert, first, pcmk_xml_get_id (alert));
    else
      PCMK_FOREACH (recipient, alert, "recipient")
      {
        add_alert (self, alert, recipient, pcmk_xml_get_id (recipient));
      }
  }
}
