/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n.h>

#include "cluster-fence-agents.h"
#include "pcmk-fence-agent.h"
#include "pcmk-parts.h"
#include "pcmk-primitive.h"

/* The cluster gives every agent at least this long. */
#define LEAST_TIMEOUT_MS 60000

/* Plug-ins of Linux-HA and their successors. A parameter is FORMER=CURRENT; the others are left out. */
static const struct
{
  const char *plugins;
  const char *agent;
  const char *parameters[8];
} successors[] = {
  { "external/ipmi", "fence_ipmilan", { "ipaddr=ip", "userid=username", "passwd=password", "priv=privlvl" } },
  { "ipmilan",
    "fence_ipmilan",
    { "ipaddr=ip", "port=ipport", "login=username", "password=password", "priv=privlvl", "auth=auth" } },
  { "external/sbd", "fence_sbd", { NULL } },
  { "external/kdumpcheck", "fence_kdump", { NULL } },
  { "external/riloe", "fence_ilo", { "ilo_hostname=ip", "ilo_user=username", "ilo_password=password" } },
  { "external/ibmrsa external/ibmrsa-telnet",
    "fence_rsa",
    { "ipaddr=ip", "ip_address=ip", "userid=username", "username=username", "passwd=password", "password=password" } },
  { "apcmastersnmp", "fence_apc_snmp", { "ipaddr=ip", "port=ipport", "community=community" } },
  { "external/rackpdu", "fence_apc_snmp", { "pduip=ip", "community=community" } },
  { "apcmaster", "fence_apc", { "ipaddr=ip", "login=username", "password=password" } },
  { "dummy null", "fence_dummy", { NULL } },
  { "wti_nps", "fence_wti", { "ipaddr=ip", "password=password" } },
};

typedef struct
{
  xmlNode *element;
  PcmkSection *section;
  gboolean is_disabled;
  GPtrArray *targets; /* PcmkSection of the nodes */
} Device;

static void
free_device (gpointer data)
{
  Device *device = data;

  g_ptr_array_unref (device->targets);
  g_free (device);
}

/* Reads "a b", "a,b" or, with @is_map, "a:1;b:2,3". */
static void
add_targets (PcmkConversion *self, Device *device, xmlNode *pair, gboolean is_map)
{
  g_auto (GStrv) entries =
    g_regex_split_simple (is_map ? "(?<!\\\\)[; \\t]+" : "[,; \\t]+", pcmk_pair_get_value (pair), 0, 0);

  for (guint i = 0; entries[i] != NULL; i++)
    {
      g_auto (GStrv) parts = g_strsplit_set (entries[i], is_map ? ":=" : "\n", 2);
      PcmkSection *node = pcmk_conversion_find_node (self, parts[0]);

      if (parts[0] != NULL && node == NULL)
        pcmk_note (self, pair, _ ("“%s” is not a cluster node, and is left out."), parts[0]);
      if (node == NULL)
        continue;
      if (!g_ptr_array_find (device->targets, node, NULL))
        g_ptr_array_add (device->targets, node);
      if (parts[1] != NULL)
        {
          g_autoptr (GString) plug = g_string_new (parts[1]);

          g_string_replace (plug, "\\ ", " ", 0);
          pcmk_section_set_entry (device->section, "Plugs", node->name, plug->str);
        }
    }
}

static void
convert_targets (PcmkConversion *self, Device *device, PcmkOptions *parameters, xmlNode *element, gboolean is_plugin)
{
  static const char *const lists[] = { "pcmk_host_list", "hostlist", "hostname", "nodename" };
  xmlNode *pair = pcmk_options_find (parameters, "pcmk_host_map");
  gboolean is_listed = pair != NULL;

  pcmk_options_find (parameters, "pcmk_host_check");
  if (pair != NULL)
    add_targets (self, device, pair, TRUE);
  for (guint i = 0; i < (is_plugin ? G_N_ELEMENTS (lists) : 1); i++)
    if ((pair = pcmk_options_find (parameters, lists[i])) != NULL && !pcmk_text_is (pcmk_pair_get_value (pair), "AUTO"))
      {
        add_targets (self, device, pair, FALSE);
        is_listed = TRUE;
      }
  if (is_listed)
    return;
  g_ptr_array_extend (device->targets, self->nodes, NULL, NULL);
  pcmk_note (self, element,
             _ ("The device lists no hosts, so it is used for every node. Check that with “cluster fence test”."));
}

static void
convert_behavior (PcmkConversion *self, Device *device, PcmkOptions *parameters)
{
  const char *action = pcmk_options_get (parameters, "pcmk_reboot_action"),
             *own_action = pcmk_options_get (parameters, "action");
  gint64 delay_ms = MAX (pcmk_text_to_milliseconds (pcmk_options_get (parameters, "delay")), 0);
  xmlNode *pair = pcmk_options_find (parameters, "pcmk_delay_base");

  action = action != NULL                                               ? action
           : own_action != NULL && !pcmk_text_is (own_action, "reboot") ? own_action
                                                                        : self->fence_action;
  pcmk_section_set (device->section, "Action", pcmk_text_is (action, "off poweroff") ? "off" : "reboot");
  if (pair != NULL && pcmk_text_to_milliseconds (pcmk_pair_get_value (pair)) < 0)
    pcmk_note (self, pair,
               _ ("Random and per-node delays are left out. Two nodes take turns by FenceDelayMs instead."));
  pcmk_section_set_duration (device->section, "DelayMs",
                             delay_ms + MAX (pcmk_text_to_milliseconds (pcmk_pair_get_value (pair)), 0));
  if ((pair = pcmk_options_find (parameters, "pcmk_delay_max")) != NULL)
    pcmk_note (self, pair,
               _ ("Random and per-node delays are left out. Two nodes take turns by FenceDelayMs instead."));
  pair = pcmk_options_find (parameters, "pcmk_host_argument");
  if (pair != NULL && !pcmk_text_is (pcmk_pair_get_value (pair), "port plug none"))
    pcmk_loss (
      self, pair,
      _ (
        "The agent gets the node only as “plug” and “nodename”. Create a device for each node, and set this parameter in it."));
}

static void
copy_parameters (PcmkConversion *self, Device *device, PcmkOptions *parameters)
{
  for (guint i = 0; i < parameters->pairs->len; i++)
    {
      const char *name = pcmk_pair_get_name (parameters->pairs->pdata[i]);

      if (g_str_has_prefix (name, "pcmk_")
          || pcmk_text_is (name, "action delay priority provides stonith-timeout nodename"))
        continue;
      if (cluster_fence_parameter_voids_proof (pcmk_section_get (device->section, "Agent"), name,
                                               pcmk_options_get (parameters, name)))
        pcmk_loss (
          self, pcmk_options_find (parameters, name),
          _ (
            "“%s” is left out, because it lets the agent report success for a running node. Check the device with “cluster fence test”, or choose another agent."),
          name);
      else if (pcmk_fence_agent_lacks (self, pcmk_section_get (device->section, "Agent"), name))
        pcmk_note (self, pcmk_options_find (parameters, name),
                   _ ("The fence agent has no parameter “%s”, so it is left out."), name);
      else
        pcmk_primitive_copy_parameter (self, pcmk_options_find (parameters, name), device->section, "private", name);
    }
}

static void
translate_parameters (PcmkConversion *self, Device *device, PcmkOptions *parameters, guint successor)
{
  for (const char *const *rule = successors[successor].parameters; *rule != NULL; rule++)
    {
      g_auto (GStrv) names = g_strsplit (*rule, "=", 2);
      xmlNode *pair = pcmk_options_find (parameters, names[0]);

      if (pair != NULL)
        pcmk_primitive_copy_parameter (self, pair, device->section, "private", names[1]);
    }
  if (pcmk_text_is (pcmk_options_get (parameters, "interface"), "lanplus"))
    pcmk_section_set_entry (device->section, "private", "lanplus", "1");
}

/* The cluster derives an agent's time limit from the agent's own timeouts. */
static void
convert_timeout (PcmkConversion *self, Device *device, PcmkOptions *parameters)
{
  static const char *const names[] = { "pcmk_reboot_timeout", "pcmk_off_timeout", "stonith-timeout" };
  gint64 timeout_ms = self->fence_timeout_ms;

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    {
      gint64 own_ms = pcmk_text_to_milliseconds (pcmk_options_get (parameters, names[i]));

      timeout_ms = MAX (timeout_ms, own_ms);
    }
  if (timeout_ms <= LEAST_TIMEOUT_MS
      || timeout_ms <= pcmk_text_to_milliseconds (pcmk_section_get (device->section, "private.power_timeout")))
    return;
  if (pcmk_fence_agent_lacks (self, pcmk_section_get (device->section, "Agent"), "power_timeout"))
    {
      pcmk_loss (
        self, device->element,
        _ (
          "The fencing timeout is left out, so a slow device may fail. Raise one of the timeouts that “cluster fence agent %s” lists."),
        pcmk_section_get (device->section, "Agent"));
      return;
    }
  pcmk_section_set_number (device->section, "private.power_timeout", timeout_ms / 1000);
  pcmk_note (self, device->element, _ ("The fencing timeout is now the agent’s power_timeout."));
}

/* Returns: (nullable): why the cluster cannot rely on the agent, and what to use instead */
static const char *
find_objection (const char *agent, PcmkOptions *meta)
{
  ClusterFenceProof proof;

  if (agent == NULL || !g_str_has_prefix (agent, "fence_"))
    return _ (
      "This Linux-HA plug-in has no known successor, and is left out. Choose an agent from “cluster fence agents”.");
  proof = cluster_fence_agent_get_proof (agent);
  if (proof == CLUSTER_FENCE_PROOF_SBD)
    return _ (
      "Disk-based SBD is left out, because nothing reads its messages once sbd is disabled. Disable sbd, so that the cluster can use the watchdog, or add a fence device that cuts the power.");
  if (proof == CLUSTER_FENCE_PROOF_CRASH)
    return _ (
      "The cluster does not wait for a crash dump, so fencing may interrupt it. To leave time for the dump, set DelayMs on the device that cuts the power.");
  if (proof == CLUSTER_FENCE_PROOF_FABRIC || pcmk_text_is (pcmk_options_get (meta, "provides"), "unfencing"))
    return _ ("Fabric fencing is not supported. Use a fence device that cuts the power, or a watchdog.");
  if (proof == CLUSTER_FENCE_PROOF_NONE || proof == CLUSTER_FENCE_PROOF_DUMMY)
    return _ (
      "The device is left out, because its agent does not prove that a node is off. Use a fence device that cuts the power, or a watchdog.");
  return NULL;
}

/* Reports a device that is left out. */
static gboolean
is_usable (PcmkConversion *self, xmlNode *element, const char *agent, PcmkOptions *meta)
{
  const char *objection = find_objection (agent, meta);

  if (self->has_fencing && pcmk_is_disk_fencing (agent))
    {
      self->has_watchdogs = TRUE;
      pcmk_note (
        self, element,
        _ (
          "Every node needs a hardware watchdog. For virtual machines, use the hypervisor’s fence agent instead. See “SBD and SCSI fencing” in the manual."));
    }
  else if (pcmk_text_is (agent, "fence_watchdog"))
    pcmk_note (self, element, _ ("The cluster uses the watchdog by itself. Disable sbd, which keeps the device busy."));
  else if (pcmk_text_is (agent, "meatware"))
    pcmk_note (self, element,
               _ ("Manual fencing needs no device. Confirm that a node is off with “cluster node confirm-down”."));
  else if (objection != NULL)
    (self->has_fencing ? pcmk_loss : pcmk_note) (self, element, "%s", objection);
  else
    return TRUE;
  pcmk_xml_mark_tree (element);
  return FALSE;
}

static Device *
convert_device (PcmkConversion *self, xmlNode *element)
{
  g_autoptr (PcmkOptions) parameters = pcmk_primitive_get_options (self, element, "instance_attributes");
  g_autoptr (PcmkOptions) meta = pcmk_primitive_get_options (self, element, "meta_attributes");
  const char *agent = pcmk_xml_get (parameters->agent, "type");
  guint successor = 0;
  gboolean is_plugin;
  Device *device;

  while (successor < G_N_ELEMENTS (successors) && !pcmk_text_is (agent, successors[successor].plugins))
    successor++;
  is_plugin = successor < G_N_ELEMENTS (successors);
  agent = is_plugin ? successors[successor].agent : agent;
  /* The cluster checks fence devices by itself, from any node. */
  pcmk_xml_mark_tree (pcmk_xml_first (element, "operations"));
  pcmk_xml_mark_tree (pcmk_xml_first (parameters->agent, "operations"));
  if (!is_usable (self, element, agent, meta))
    return NULL;
  device = g_new0 (Device, 1);
  device->element = element;
  device->section = pcmk_conversion_add_section (self, "fence", pcmk_xml_get_id (element));
  device->targets = g_ptr_array_new ();
  pcmk_section_set (device->section, "Agent", agent);
  convert_behavior (self, device, parameters);
  convert_targets (self, device, parameters, element, is_plugin);
  if (is_plugin)
    {
      translate_parameters (self, device, parameters, successor);
      pcmk_note (self, element,
                 _ ("The Linux-HA plug-in is replaced by %s. Check its parameters with “cluster fence test”."), agent);
    }
  else
    copy_parameters (self, device, parameters);
  convert_timeout (self, device, parameters);
  device->is_disabled = pcmk_text_is (pcmk_options_get (meta, "target-role"), "Stopped");
  if (device->is_disabled)
    pcmk_note (self, element,
               _ ("The device is disabled, so no node uses it. Assign it with “cluster node fence-levels”."));
  return device;
}

static gboolean
is_target (xmlNode *level, PcmkSection *node)
{
  const char *name = pcmk_xml_get (level, "target"), *pattern = pcmk_xml_get (level, "target-pattern"),
             *attribute = pcmk_xml_get (level, "target-attribute");
  g_autofree char *key = attribute != NULL ? g_strconcat ("Attributes.", attribute, NULL) : NULL;
  g_autoptr (GRegex) regex = pattern != NULL ? g_regex_new (pattern, 0, 0, NULL) : NULL;

  if (key != NULL)
    return pcmk_section_get (node, key) != NULL
           && g_strcmp0 (pcmk_section_get (node, key), pcmk_xml_get (level, "target-value")) == 0;
  return regex != NULL ? g_regex_match (regex, node->name, 0, NULL)
                       : name != NULL && g_ascii_strcasecmp (name, node->name) == 0;
}

/* All devices of a level must succeed, so a level without one of them would prove less. */
static void
append_level (PcmkConversion *self, GString *levels, xmlNode *level, PcmkSection *node, GHashTable *devices)
{
  const char *list = pcmk_xml_get (level, "devices");
  g_auto (GStrv) names = g_strsplit (list != NULL ? list : "", ",", 0);
  g_autofree char *joined = NULL;

  pcmk_xml_mark (level);
  for (guint i = 0; names[i] != NULL; i++)
    {
      Device *device = g_hash_table_lookup (devices, g_strstrip (names[i]));

      if (device == NULL || device->is_disabled)
        {
          (self->has_fencing ? pcmk_loss : pcmk_note) (
            self, level,
            _ ("The level is left out, because its device “%s” is. Set the levels with “cluster node fence-levels”."),
            names[i]);
          return;
        }
      if (!g_ptr_array_find (device->targets, node, NULL))
        {
          pcmk_loss (
            self, level,
            _ (
              "The level is left out, because “%1$s” does not list “%2$s” as a host. Set the levels with “cluster node fence-levels”."),
            names[i], node->name);
          return;
        }
    }
  joined = g_strjoinv (", ", names);
  if (*joined != '\0')
    g_string_append_printf (levels, "%s%s", levels->len > 0 ? "; " : "", joined);
}

static int
compare_levels (gconstpointer one, gconstpointer other)
{
  return pcmk_text_to_score (pcmk_xml_get (*(xmlNode **) one, "index"), 0)
         - pcmk_text_to_score (pcmk_xml_get (*(xmlNode **) other, "index"), 0);
}

/* Without a topology, Pacemaker tries every device that can fence the node. */
static void
convert_levels (PcmkConversion *self, PcmkSection *node, GHashTable *devices)
{
  g_autoptr (GPtrArray) topology = g_ptr_array_new ();
  g_autoptr (GString) levels = g_string_new (NULL);

  PCMK_FOREACH (level, pcmk_conversion_get_part (self, "fencing-topology"), "fencing-level")
  {
    if (is_target (level, node))
      g_ptr_array_add (topology, level);
  }
  g_ptr_array_sort (topology, compare_levels);
  for (guint i = 0; i < topology->len; i++)
    append_level (self, levels, topology->pdata[i], node, devices);
  for (guint i = 0; topology->len == 0 && i < self->devices->len; i++)
    {
      Device *device =
        g_hash_table_lookup (devices, pcmk_xml_get_id (((PcmkResource *) self->devices->pdata[i])->element));

      if (device != NULL && !device->is_disabled && g_ptr_array_find (device->targets, node, NULL))
        g_string_append_printf (levels, "%s%s", levels->len > 0 ? "; " : "", device->section->name);
    }
  if (levels->len > 0)
    pcmk_section_set (node, "FenceLevels", levels->str);
}

void
pcmk_convert_fencing (PcmkConversion *self)
{
  g_autoptr (GHashTable) devices = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, free_device);

  for (guint i = 0; i < self->devices->len; i++)
    {
      Device *device = convert_device (self, ((PcmkResource *) self->devices->pdata[i])->element);

      if (device != NULL)
        g_hash_table_insert (devices, device->section->name, device);
    }
  for (guint i = 0; i < self->nodes->len; i++)
    convert_levels (self, self->nodes->pdata[i], devices);
  PCMK_FOREACH (level, pcmk_conversion_get_part (self, "fencing-topology"), "fencing-level")
  {
    if (!pcmk_xml_is_marked (level))
      pcmk_note (self, level, _ ("The level applies to no cluster node, and is left out."));
  }
}
