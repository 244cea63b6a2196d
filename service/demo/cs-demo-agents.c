/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-demo-agents.h"
#include "cs-fence-schema.h"

/* The fence agents that the machines of the demo seem to have, with the chief parameters of the real ones. Agents speak English only. */

#define PARAMETER(attributes, content, text) "<parameter " attributes "><content " content "/><shortdesc>" text "</shortdesc></parameter>"
#define AGENT(name, text, parameters) \
  "<resource-agent name='" name "' shortdesc='" text "'><parameters>" \
  PARAMETER ("name='ip' required='1' obsoletes='ipaddr'", "type='string'", "IP address or hostname of fencing device") \
  PARAMETER ("name='username' obsoletes='login'", "type='string'", "Login name") \
  PARAMETER ("name='password' obsoletes='passwd'", "type='string'", "Login password or passphrase") \
  parameters \
  PARAMETER ("name='power_timeout'", "type='second' default='20'", "Test X seconds for status change after ON/OFF") \
  "</parameters><actions><action name='on'/><action name='off'/><action name='status'/><action name='monitor'/></actions></resource-agent>"

static const char *const names[] = { "fence_apc", "fence_ipmilan", "fence_rcd_serial", "fence_redfish" };
static const char *const texts[] = {
  AGENT ("fence_apc", "Fence agent for APC over telnet/ssh",
         PARAMETER ("name='plug' required='1' obsoletes='port'", "type='string'", "Physical plug number on device")
         PARAMETER ("name='ssh'", "type='boolean'", "Use SSH connection")),
  AGENT ("fence_ipmilan", "Fence agent for IPMI",
         PARAMETER ("name='ipport'", "type='integer' default='623'", "TCP/UDP port to use for connection with device")
         PARAMETER ("name='lanplus'", "type='boolean'", "Use Lanplus to improve security of connection")),
  "<resource-agent name='fence_rcd_serial' shortdesc='rcd_serial fence agent'><parameters>"
  PARAMETER ("name='serial_port'", "type='string' default='/dev/ttyS0'", "Port of the serial device")
  "</parameters><actions><action name='reboot'/><action name='monitor'/></actions></resource-agent>",
  "<resource-agent name='fence_redfish' shortdesc='Fence agent for Redfish management controllers'><parameters>"
  PARAMETER ("name='ip'", "type='string'", "Address of the controller")
  PARAMETER ("name='username'", "type='string'", "Login name")
  PARAMETER ("name='password'", "type='string'", "Login password")
  PARAMETER ("name='plug'", "type='string'", "Address of the controller, with port_as_ip")
  PARAMETER ("name='port_as_ip'", "type='boolean'", "Use the plug as the address")
  "</parameters><actions><action name='on'/><action name='off'/><action name='status'/><action name='monitor'/></actions></resource-agent>",
};

/**
 * cs_demo_agents_list:
 *
 * Returns: (transfer floating): what cluster-fence answers to `agents`
 */
GVariant *
cs_demo_agents_list (void)
{
  return g_variant_new_parsed ("{'agents': <%@as>}", g_variant_new_strv (names, G_N_ELEMENTS (names)));
}

/**
 * cs_demo_agents_describe:
 * @agent: a name
 *
 * Returns: (transfer floating) (nullable): what cluster-fence answers to `metadata`; %NULL: there is no such agent
 */
GVariant *
cs_demo_agents_describe (const char *agent)
{
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (g_str_equal (names[i], agent))
      {
        g_autoptr(CsFenceMetadata) metadata = cs_fence_metadata_parse (texts[i], -1, NULL);

        return cs_fence_schema_new (metadata);
      }
  return NULL;
}
