/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <gio/gio.h>
#include <string.h>

#include "cluster-fence-agents.h"

/* The agents of Debian 12 (fence-agents 4.12.1, fence-virt and pacemaker), and some of later releases. To classify an
 * agent, read what its "off" does and when its "status" answers "off". See docs/protection.md. */

#define PREFIX "fence_"

/* How an agent selects the machine. */
typedef enum
{
  BY_PLUG,    /* a plug of the device */
  BY_OUTLET,  /* the same, for a power switch */
  BY_ADDRESS, /* the device controls one machine and ignores the plug */
} Selection;

typedef struct
{
  const char *names; /* without the prefix */
  ClusterFenceProof proof;
  Selection selection;
  const char *scope; /* the parameters that select the machine besides the address and the plug */
} Agent;

static const Agent agents[] = {
  /* Management controllers */
  { "alom amt amt_ws drac ilo ilo2 ilo_mp ilo_ssh ilo3_ssh ilo4_ssh ilo5_ssh rsa rsb", CLUSTER_FENCE_PROOF_POWER,
    BY_ADDRESS },
  { "idrac ilo3 ilo4 ilo5 imm ipmilan ipmilanplus", CLUSTER_FENCE_PROOF_POWER, BY_ADDRESS, "target" },
  { "redfish", CLUSTER_FENCE_PROOF_POWER, BY_ADDRESS, "systems_uri" },
  /* Power switches */
  { "apc cdu lindypdu", CLUSTER_FENCE_PROOF_POWER, BY_OUTLET, "switch" },
  { "apc_snmp cyberpower_ssh eaton_snmp eaton_ssh emerson eps epsr2 ipdu netio powerman", CLUSTER_FENCE_PROOF_POWER,
    BY_OUTLET },
  { "raritan raritan_px3 tripplite_snmp wti", CLUSTER_FENCE_PROOF_POWER, BY_OUTLET },
  /* Blade enclosures */
  { "bladecenter drac5 hds_cb hpblade ibmblade ilo_moonshot intelmodular", CLUSTER_FENCE_PROOF_POWER },
  { "cisco_ucs", CLUSTER_FENCE_PROOF_POWER, BY_PLUG, "suborg" },
  /* Hypervisors */
  { "docker ibmz ldom nutanix_ahv ovm pve rhevm skalar vbox virsh zvmip", CLUSTER_FENCE_PROOF_POWER },
  { "vmware vmware_rest vmware_soap vmware_vcloud", CLUSTER_FENCE_PROOF_POWER, BY_PLUG, "vmware_datacenter" },
  { "kubevirt", CLUSTER_FENCE_PROOF_POWER, BY_PLUG, "kubeconfig namespace" },
  { "lpar", CLUSTER_FENCE_PROOF_POWER, BY_PLUG, "managed" },
  { "virt xvm", CLUSTER_FENCE_PROOF_POWER, BY_PLUG, "multicast_address" },
  { "xenapi", CLUSTER_FENCE_PROOF_POWER, BY_PLUG, "session_url" },
  /* Clouds */
  { "aliyun aws ecloud ibm_powervs ibm_vpc", CLUSTER_FENCE_PROOF_POWER, BY_PLUG, "instance" },
  { "azure_arm", CLUSTER_FENCE_PROOF_POWER, BY_PLUG, "subscriptionId resourceGroup" },
  { "gce", CLUSTER_FENCE_PROOF_POWER, BY_PLUG, "project zone" },
  { "ironic openstack", CLUSTER_FENCE_PROOF_POWER, BY_PLUG, "auth_url" },

  { "ovh", CLUSTER_FENCE_PROOF_RESET },
  { "sbd", CLUSTER_FENCE_PROOF_SBD, BY_PLUG, "devices" },
  { "aws_vpc_net brocade cisco_mds ifmib mpath sanbox2 scsi", CLUSTER_FENCE_PROOF_FABRIC },
  { "kdump", CLUSTER_FENCE_PROOF_CRASH },
  { "ack_manual compute crosslink evacuate heuristics_ping legacy watchdog zvm", CLUSTER_FENCE_PROOF_NONE },
  { "rcd_serial", CLUSTER_FENCE_PROOF_NONE }, /* toggles a pin, with or without a cable */
  { "dummy", CLUSTER_FENCE_PROOF_DUMMY },
};

/* A parameter with which an agent can report success for a machine that is still running. */
typedef struct
{
  const char *agent; /* NULL: any */
  const char *name;
  const char *value;    /* NULL: any but false */
  gboolean is_withheld; /* the agent fences the same machine without it */
} Voiding;

static const Voiding voidings[] = {
  { NULL, "missing_as_off", NULL, TRUE },
  { NULL, "network_fencing", NULL, TRUE },
  { "fence_gce", "earlyexit", NULL, TRUE },
  { "fence_gce", "warntimeout", NULL, TRUE },
  { "fence_gce", "baremetalsolution", NULL, FALSE },
  { "fence_vmware", "vmware_type", "server1", FALSE },
};

static gboolean
has_word (const char *words, const char *word)
{
  gsize length = strlen (word);

  for (const char *at = strstr (words, word); length > 0 && at != NULL; at = strstr (at + 1, word))
    if ((at == words || at[-1] == ' ') && (at[length] == ' ' || at[length] == '\0'))
      return TRUE;
  return FALSE;
}

static const Agent *
find_agent (const char *name)
{
  static const Agent unknown = { "", CLUSTER_FENCE_PROOF_UNKNOWN };

  for (gsize i = 0; i < G_N_ELEMENTS (agents) && g_str_has_prefix (name, PREFIX); i++)
    if (has_word (agents[i].names, name + strlen (PREFIX)))
      return &agents[i];
  return &unknown;
}

static const Voiding *
find_voiding (const char *agent, const char *name)
{
  g_autofree char *plain = g_strdelimit (g_strdup (name), "-", '_');

  for (gsize i = 0; i < G_N_ELEMENTS (voidings); i++)
    if (g_str_equal (voidings[i].name, plain)
        && (voidings[i].agent == NULL || g_strcmp0 (voidings[i].agent, agent) == 0))
      return &voidings[i];
  return NULL;
}

static gboolean
is_on (const char *value)
{
  g_autofree char *lower = g_strstrip (g_ascii_strdown (value, -1));

  return *lower != '\0' && !has_word ("0 no off false", lower);
}

/* Returns the value of @name, which may be spelled with hyphens, or @fallback. */
static const char *
look_up (GHashTable *parameters, const char *name, const char *fallback)
{
  g_autofree char *hyphenated = g_strdelimit (g_strdup (name), "_", '-');
  const char *value = g_hash_table_lookup (parameters, name);

  if (value == NULL)
    value = g_hash_table_lookup (parameters, hyphenated);
  return value != NULL && *value != '\0' ? value : fallback;
}

/* Host names are not resolved. Standard ports are left out, so that IPMI and Redfish name the same controller. */
static void
append_address (GString *target, const char *host, const char *port)
{
  g_autofree char *plain = g_strstrip (g_strdelimit (g_ascii_strdown (host, -1), "[]\"", ' '));
  g_autoptr (GInetAddress) address = g_inet_address_new_from_string (plain);
  g_autofree char *canonical = address != NULL ? g_inet_address_to_string (address) : NULL;

  if (g_str_has_suffix (plain, "."))
    plain[strlen (plain) - 1] = '\0';
  g_string_append_printf (target, "%s %s", canonical != NULL ? canonical : plain,
                          has_word ("22 23 80 161 443 623 8006", port) ? "" : port);
}

/* Any parameter of an unknown agent may select the machine, except the common ones. */
static void
append_scope (GString *target, const Agent *row, GHashTable *parameters)
{
  static const char common[] = "ip ipaddr ipport plug port passwd password delay method power_timeout power_wait";
  g_autoptr (GList) names = g_list_sort (g_hash_table_get_keys (parameters), (GCompareFunc) g_strcmp0);

  for (GList *l = names; l != NULL; l = l->next)
    {
      g_autofree char *name = g_strdelimit (g_strdup (l->data), "-", '_');

      if (row->proof == CLUSTER_FENCE_PROOF_UNKNOWN ? !has_word (common, name)
                                                    : row->scope != NULL && has_word (row->scope, name))
        g_string_append_printf (target, "\n%s=%s", name, look_up (parameters, l->data, ""));
    }
}

ClusterFenceProof
cluster_fence_agent_get_proof (const char *agent)
{
  return find_agent (agent)->proof;
}

/* Returns FALSE for the agents that are refused because they leave a node running. */
gboolean
cluster_fence_agent_cuts_power (const char *agent)
{
  ClusterFenceProof proof = cluster_fence_agent_get_proof (agent);

  return proof != CLUSTER_FENCE_PROOF_FABRIC && proof != CLUSTER_FENCE_PROOF_CRASH && proof != CLUSTER_FENCE_PROOF_NONE;
}

/* Whether the device is a management controller inside the machine, which loses power together with it. */
gboolean
cluster_fence_agent_needs_node_power (const char *agent)
{
  return find_agent (agent)->selection == BY_ADDRESS;
}

/* Whether the device is known to work on an accepted order for a while. A power switch only opens a relay. */
gboolean
cluster_fence_agent_may_be_slow (const char *agent)
{
  const Agent *row = find_agent (agent);

  return row->proof == CLUSTER_FENCE_PROOF_POWER && row->selection != BY_OUTLET;
}

/* Whether the agent may answer "off", and do nothing, for a machine that is suspended or runs in an error state. */
gboolean
cluster_fence_agent_may_misreport_off (const char *agent)
{
  return cluster_fence_agent_get_proof (agent) == CLUSTER_FENCE_PROOF_UNKNOWN
         || has_word ("ibmz lpar pve skalar vbox virsh virt vmware vmware_rest vmware_soap vmware_vcloud xvm",
                      agent + strlen (PREFIX));
}

/* Whether the agent's "off" is known to give the same output whether or not it found the machine off. */
gboolean
cluster_fence_agent_is_silent (const char *agent)
{
  return has_word ("fence_virt fence_xvm", agent);
}

/**
 * cluster_fence_agent_list_targets:
 * @agent: name of a fence agent
 * @parameters: (element-type utf8 utf8): of a device
 * @plug: the device's name for a node; a plug among @parameters overrides it
 *
 * Returns: (transfer full): a key for each machine or outlet that the device switches for that node. Equal keys mean
 * the same target, also across devices and agents. They may contain secrets, so do not show them.
 */
GStrv
cluster_fence_agent_list_targets (const char *agent, GHashTable *parameters, const char *plug)
{
  const Agent *row = find_agent (agent);
  const char *host = look_up (parameters, "ip", look_up (parameters, "ipaddr", agent));
  /* fence_drac5 also drives enclosures. */
  gboolean is_single =
    row->selection == BY_ADDRESS || g_ascii_strcasecmp (look_up (parameters, "drac_version", ""), "DRAC 5") == 0;
  g_autoptr (GString) device = g_string_new (NULL);
  g_autoptr (GStrvBuilder) targets = g_strv_builder_new ();
  g_auto (GStrv) plugs = NULL;

  plug = look_up (parameters, "uuid", look_up (parameters, "plug", look_up (parameters, "port", plug)));
  append_address (device, is_on (look_up (parameters, "port_as_ip", "")) ? plug : host,
                  look_up (parameters, "ipport", ""));
  append_scope (device, row, parameters);
  if (is_single)
    g_strv_builder_add (targets, device->str);
  plugs = g_strsplit (is_single ? "" : plug, look_up (parameters, "plug_separator", ","), -1);
  for (guint i = 0; plugs[i] != NULL; i++)
    {
      const char *name = g_strstrip (plugs[i]);
      gboolean is_number = name[strspn (name, "0123456789")] == '\0';
      g_autofree char *target = g_strconcat (device->str, "\n", name + (is_number ? strspn (name, "0") : 0), NULL);

      g_strv_builder_add (targets, target);
    }
  return g_strv_builder_end (targets);
}

/* Whether this value lets the agent report success for a machine that is still running. */
gboolean
cluster_fence_parameter_voids_proof (const char *agent, const char *name, const char *value)
{
  const Voiding *row = find_voiding (agent, name);

  return row != NULL && (row->value != NULL ? g_ascii_strcasecmp (row->value, value) == 0 : is_on (value));
}

/* Whether the parameter is never passed to the agent. A stored device that has it therefore remains safe to use. */
gboolean
cluster_fence_parameter_is_withheld (const char *agent, const char *name)
{
  const Voiding *row = find_voiding (agent, name);

  return row != NULL && row->is_withheld;
}
