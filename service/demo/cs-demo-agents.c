/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-demo-agents.h"
#include "cs-fence-schema.h"

/* The simulated fence agents of the demo. fence_apc and fence_ipmilan have all the parameters of the real agents, so
 * that the demo accepts a real configuration. Agents are not translated. */

#define OPTION(value) "<option value='" value "'/>"
#define CHOICE(attributes, content, options, text) \
  "<parameter " attributes "><content " content ">" options "</content><shortdesc>" text "</shortdesc></parameter>"
#define PARAMETER(attributes, content, text) CHOICE (attributes, content, "", text)

#define LOGIN \
  PARAMETER ("name='username' obsoletes='login'", "type='string'", "Login name") \
  PARAMETER ("name='password' obsoletes='passwd'", "type='string'", "Login password or passphrase") \
  PARAMETER ("name='password_script' obsoletes='passwd_script'", "type='string'", "Program that prints the password")

#define COMMON \
  PARAMETER ("name='delay'", "type='second' default='0'", "Time to wait before fencing") \
  PARAMETER ("name='power_timeout'", "type='second' default='20'", "Time allowed for the power state to change") \
  PARAMETER ("name='power_wait'", "type='second'", "Time to wait after switching the power") \
  PARAMETER ("name='login_timeout'", "type='second' default='5'", "Time allowed for the login") \
  PARAMETER ("name='shell_timeout'", "type='second' default='3'", "Time allowed for each command") \
  PARAMETER ("name='disable_timeout'", "type='string'", "Ignore the timeouts of the agent") \
  PARAMETER ("name='stonith_status_sleep'", "type='second' default='1'", \
             "Time between two checks of the power state") \
  PARAMETER ("name='retry_on'", "type='integer' default='1'", "Number of attempts to power on") \
  PARAMETER ("name='plug_separator'", "type='string' default=','", "Character between several plugs") \
  PARAMETER ("name='quiet'", "type='boolean'", "Write no messages to standard error") \
  PARAMETER ("name='verbose'", "type='boolean'", "Write detailed messages") \
  PARAMETER ("name='verbose_level'", "type='integer'", "Amount of detail in messages") \
  PARAMETER ("name='debug_file' obsoletes='debug'", "type='string'", "File for debug messages")

#define APC \
  PARAMETER ("name='ip' required='1' obsoletes='ipaddr'", "type='string'", "Address of the power strip") \
  LOGIN \
  PARAMETER ("name='plug' required='1' obsoletes='port'", "type='string'", "Number of the outlet") \
  PARAMETER ("name='ssh' obsoletes='secure'", "type='boolean'", "Connect with SSH") \
  PARAMETER ("name='ipport'", "type='integer' default='23'", "Network port of the power strip") \
  PARAMETER ("name='switch'", "type='string'", "Number of the power strip in a chain") \
  PARAMETER ("name='identity_file'", "type='string'", "Private key for SSH") \
  PARAMETER ("name='ssh_options'", "type='string'", "Additional options for SSH") \
  PARAMETER ("name='inet4_only'", "type='boolean'", "Connect only over IPv4") \
  PARAMETER ("name='inet6_only'", "type='boolean'", "Connect only over IPv6") \
  PARAMETER ("name='command_prompt' obsoletes='cmd_prompt'", "type='string'", "Pattern of the command prompt") \
  PARAMETER ("name='separator'", "type='string' default=','", "Character between the columns of the outlet list") \
  PARAMETER ("name='ssh_path'", "type='string' default='/usr/bin/ssh'", "Location of ssh") \
  PARAMETER ("name='telnet_path'", "type='string' default='/usr/bin/telnet'", "Location of telnet")

#define IPMI \
  PARAMETER ("name='ip' obsoletes='ipaddr'", "type='string'", "Address of the controller") \
  LOGIN \
  PARAMETER ("name='ipport'", "type='integer' default='623'", "Network port of the controller") \
  PARAMETER ("name='lanplus'", "type='boolean'", "Connect with IPMI 2.0") \
  PARAMETER ("name='plug' obsoletes='port'", "type='string'", "Address of the controller, with port_as_ip") \
  PARAMETER ("name='port_as_ip'", "type='boolean'", "Use the plug as the address") \
  CHOICE ("name='auth'", "type='select'", \
          OPTION ("md5") OPTION ("password") OPTION ("none"), "Authentication type") \
  CHOICE ("name='privlvl'", "type='select' default='administrator'", \
          OPTION ("callback") OPTION ("user") OPTION ("operator") OPTION ("administrator"), "Privilege level of the session") \
  CHOICE ("name='method'", "type='select' default='onoff'", \
          OPTION ("onoff") OPTION ("cycle"), "How a node is rebooted") \
  PARAMETER ("name='cipher'", "type='string'", "Number of the cipher suite") \
  PARAMETER ("name='hexadecimal_kg'", "type='string'", "Key of the controller, in hexadecimal") \
  PARAMETER ("name='target'", "type='string'", "IPMI address behind a bridge") \
  PARAMETER ("name='ipmitool_timeout'", "type='string' default='2'", "Seconds allowed for each IPMI request") \
  PARAMETER ("name='ipmitool_path'", "type='string' default='/usr/bin/ipmitool'", "Location of ipmitool") \
  PARAMETER ("name='use_sudo' obsoletes='sudo'", "type='boolean'", "Run ipmitool through sudo") \
  PARAMETER ("name='sudo_path'", "type='string' default='/usr/bin/sudo'", "Location of sudo")

#define AGENT(name, text, parameters) \
  "<resource-agent name='" name "' shortdesc='" text "'><parameters>" parameters COMMON \
  "</parameters><actions><action name='on'/><action name='off'/><action name='status'/><action name='monitor'/></actions></resource-agent>"

static const char *const names[] = { "fence_apc", "fence_ipmilan", "fence_redfish", "fence_relay" };
static const char *const texts[] = {
  AGENT ("fence_apc", "Fence agent for APC over telnet/ssh", APC),
  AGENT ("fence_ipmilan", "Fence agent for IPMI", IPMI),
  "<resource-agent name='fence_redfish' shortdesc='Fence agent for Redfish management controllers'><parameters>"
  PARAMETER ("name='ip'", "type='string'", "Address of the controller")
  PARAMETER ("name='username'", "type='string'", "Login name")
  PARAMETER ("name='password'", "type='string'", "Login password")
  PARAMETER ("name='plug'", "type='string'", "Address of the controller, with port_as_ip")
  PARAMETER ("name='port_as_ip'", "type='boolean'", "Use the plug as the address")
  "</parameters><actions><action name='on'/><action name='off'/><action name='status'/><action name='monitor'/></actions></resource-agent>",
  "<resource-agent name='fence_relay' shortdesc='Example of an agent that can only reset a machine'><parameters>"
  PARAMETER ("name='serial_port'", "type='string' default='/dev/ttyS0'", "Port of the serial device")
  "</parameters><actions><action name='reboot'/><action name='monitor'/></actions></resource-agent>",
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
