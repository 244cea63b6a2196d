/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "pcmk-operations.h"

#define MAX_TIMEOUT_MS 86400000

typedef struct
{
  PcmkConversion *conversion;
  PcmkResource *resource;
  xmlNode *agent;
  gboolean is_agent;
  GHashTable *seen; /* "name interval role", so that the primitive overrides its template */
  xmlNode *monitor; /* the most frequent one */
  gint64 interval_ms;
  gint64 monitor_timeout_ms;
  gint64 longest_ms; /* of the actions that change the state */
  guint n_monitors;
  guint n_ignored; /* monitors with on-fail=ignore */
} Operations;

/* @op is NULL for an action that only has defaults. */
static PcmkOptions *
get_options (Operations *self, xmlNode *op, const char *action)
{
  PcmkOptions *options = pcmk_options_new (self->conversion, self->agent);

  options->action = action;
  options->interval_ms = MAX (pcmk_text_to_milliseconds (pcmk_xml_get (op, "interval")), 0);
  pcmk_options_add (options, op, "meta_attributes");
  pcmk_options_add (options, pcmk_conversion_get_part (self->conversion, "op_defaults"), "meta_attributes");
  return options;
}

static const char *
get_setting (PcmkOptions *options, xmlNode *op, const char *name)
{
  const char *own = pcmk_xml_get (op, name), *inherited = pcmk_options_get (options, name);

  return own != NULL ? own : inherited;
}

static void
convert_on_fail (Operations *self, xmlNode *op, PcmkOptions *options)
{
  const char *response = get_setting (options, op, "on-fail");
  xmlNode *source = pcmk_xml_get (op, "on-fail") != NULL ? op : pcmk_options_find (options, "on-fail");
  PcmkSection *section = self->resource->section;

  if (response == NULL || pcmk_text_is (response, "restart"))
    return;
  if (g_str_equal (options->action, "stop") && pcmk_text_is (response, "block fence"))
    pcmk_section_set (section, "OnStopFailure", pcmk_text_is (response, "block") ? "block" : "fence");
  else if (g_str_equal (options->action, "monitor") && pcmk_text_is (response, "fence")
           && self->conversion->has_fencing)
    pcmk_section_set (section, "FenceOnFailure", "yes");
  else if (g_str_equal (options->action, "monitor") && pcmk_text_is (response, "ignore") && self->is_agent)
    {
      self->n_ignored++;
      pcmk_note (self->conversion, source,
                 _ ("Failures are ignored by not monitoring the resource, so they are no longer recorded either."));
    }
  else if (g_str_equal (options->action, "monitor") && pcmk_text_is (response, "stop block"))
    {
      pcmk_section_set (section, "RestartAction", "none");
      pcmk_loss (
        self->conversion, source,
        _ (
          "After any failure, including a failed start, the resource and its dependents stop until you bring it online. To let it fail over, remove RestartAction."));
    }
  else if (pcmk_text_is (options->action, "promote") && pcmk_text_is (response, "demote"))
    pcmk_note (self->conversion, source,
               _ ("After a failed promotion, the instance is demoted, and the best instance is tried again later."));
  else
    pcmk_loss (
      self->conversion, source,
      _ (
        "This response to a failure is not supported. The resource is restarted, and then fails over. Choose another response with RestartAction, FenceOnFailure or OnStopFailure."));
}

static void
convert_monitor (Operations *self, xmlNode *op, PcmkOptions *options, gint64 timeout_ms)
{
  g_autoptr (PcmkOptions) parameters = pcmk_options_new (self->conversion, self->agent);
  int depth;

  self->monitor_timeout_ms = MAX (self->monitor_timeout_ms, timeout_ms);
  if (options->interval_ms == 0)
    return;
  if (pcmk_text_is (pcmk_xml_get (op, "role"), "Stopped"))
    {
      pcmk_loss (
        self->conversion, op,
        _ (
          "A stopped resource is probed when a node joins and before a start, not at intervals. Run “cluster resource probe” from a timer."));
      return;
    }
  self->n_monitors++;
  pcmk_options_add (parameters, op, "instance_attributes");
  depth = pcmk_text_to_score (pcmk_options_get (parameters, "OCF_CHECK_LEVEL"), 0);
  if (depth > pcmk_text_to_score (pcmk_section_get (self->resource->section, "MonitorDepth"), 0) && self->is_agent)
    pcmk_section_set_number (self->resource->section, "MonitorDepth", depth);
  if (self->monitor != NULL && g_strcmp0 (pcmk_xml_get (op, "role"), pcmk_xml_get (self->monitor, "role")) == 0)
    pcmk_note (self->conversion, op,
               _ ("The monitors of a resource are combined: the deepest check runs at the shortest interval."));
  if (pcmk_text_is (pcmk_xml_get (op, "role"), "Promoted Master") && self->resource->group->is_promotable
      && self->is_agent)
    pcmk_section_set_duration (self->resource->section, "PrimaryMonitorIntervalMs", options->interval_ms);
  else if (self->monitor == NULL || options->interval_ms < self->interval_ms)
    {
      self->monitor = op;
      self->interval_ms = options->interval_ms;
    }
  convert_on_fail (self, op, options);
}

static void
convert_action (Operations *self, xmlNode *op, const char *action)
{
  g_autoptr (PcmkOptions) options = get_options (self, op, action);
  const char *role = pcmk_xml_get (op, "role"), *timeout = get_setting (options, op, "timeout");
  gint64 timeout_ms = MIN (pcmk_text_to_milliseconds (timeout), MAX_TIMEOUT_MS);

  pcmk_xml_mark (op);
  if (!g_hash_table_add (self->seen, g_strdup_printf ("%s %" G_GINT64_FORMAT " %s", action, options->interval_ms,
                                                      role != NULL ? role : ""))
      || !pcmk_text_to_boolean (get_setting (options, op, "enabled"), TRUE))
    return;
  if (op != NULL
      && ((timeout != NULL && timeout_ms < 0)
          || (pcmk_xml_get (op, "interval") != NULL && pcmk_text_to_milliseconds (pcmk_xml_get (op, "interval")) < 0)))
    pcmk_loss (self->conversion, op,
               _ ("A duration could not be read, so the default applies. Set the resource's timeouts."));
  if (pcmk_text_to_milliseconds (get_setting (options, op, "start-delay")) > 0
      || pcmk_xml_get (op, "interval-origin") != NULL)
    pcmk_note (
      self->conversion, op,
      _ ("The operation is not delayed. Make sure that the agent's start returns only when the service is ready."));
  if (g_str_equal (action, "monitor"))
    convert_monitor (self, op, options, timeout_ms);
  else if (pcmk_text_is (action, "start stop promote demote notify"))
    {
      g_autofree char *property = g_strdup_printf ("%c%sTimeoutMs", g_ascii_toupper (*action), action + 1);

      self->longest_ms = MAX (self->longest_ms, timeout_ms);
      if (self->is_agent)
        pcmk_section_set_duration (self->resource->section, property, timeout_ms);
      if (!g_str_equal (action, "notify"))
        convert_on_fail (self, op, options);
    }
  else if (pcmk_text_is (action, "migrate_to migrate_from")
           && pcmk_section_get (self->resource->section, "AllowMigrate") != NULL)
    pcmk_section_set_duration (self->resource->section,
                               pcmk_text_is (action, "migrate_to") ? "MigrateToTimeoutMs" : "MigrateFromTimeoutMs",
                               timeout_ms);
  else
    pcmk_note (self->conversion, op, _ ("The action “%s” is never called, so its settings are left out."), action);
}

static void
convert_list (Operations *self, xmlNode *owner)
{
  PCMK_FOREACH (op, pcmk_cib_follow (self->conversion->cib, pcmk_xml_first (owner, "operations")), "op")
  {
    const char *action = pcmk_xml_get (op, "name");

    if (action != NULL)
      convert_action (self, op, g_str_equal (action, "status") ? "monitor" : action);
  }
}

/* Without a timeout in the CIB, the agent's own advice applies. That is never less than Pacemaker's 20 s. */
void
pcmk_operations_convert (PcmkConversion *conversion, PcmkResource *resource, xmlNode *agent)
{
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  PcmkSection *section = resource->section;
  Operations self = { conversion, resource, agent, g_str_equal (pcmk_section_get (section, "Type"), "ocf-agent"),
                      seen };

  convert_list (&self, resource->element);
  if (agent != resource->element)
    convert_list (&self, agent);
  convert_action (&self, NULL, "start");
  convert_action (&self, NULL, "stop");
  if (resource->group->is_promotable)
    {
      convert_action (&self, NULL, "promote");
      convert_action (&self, NULL, "demote");
    }
  if (pcmk_section_get (section, "AllowMigrate") != NULL)
    {
      convert_action (&self, NULL, "migrate_to");
      convert_action (&self, NULL, "migrate_from");
    }
  if (self.is_agent)
    pcmk_section_set_duration (section, "MonitorTimeoutMs", self.monitor_timeout_ms);
  else
    pcmk_section_set_duration (section, "PendingTimeoutMs", self.longest_ms);
  if (self.n_ignored > 0 && (self.n_ignored < self.n_monitors || resource->group->is_promotable))
    pcmk_loss (
      conversion, resource->element,
      _ (
        "Failures cannot be ignored for one monitor or role only. Set IsAlivePollIntervalMs to monitor the resource again."));
  if (self.n_ignored > 0)
    pcmk_section_set (section, "IsAlivePollIntervalMs", "never");
  else if (self.monitor != NULL)
    pcmk_section_set_duration (section, "IsAlivePollIntervalMs", self.interval_ms);
  else
    pcmk_note (conversion, resource->element,
               _ ("The resource had no monitor. It is monitored now, and restarted if it fails."));
}
