/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "ocf-lsb.h"

/* Init scripts as agents. Source: Linux Standard Base Core Specification, "Init Script Actions". */

/* Exit codes of `status` */
enum
{
  LSB_RUNNING = 0,
  LSB_DEAD_WITH_PID_FILE = 1,
  LSB_DEAD_WITH_LOCK_FILE = 2,
  LSB_STOPPED = 3,
};

/* Returns: (transfer full): the metadata of every init script */
OcfMetadata *
ocf_lsb_describe (GError **error)
{
  return ocf_metadata_parse ("<resource-agent name='lsb'>"
                             "<shortdesc lang='en'>LSB init script</shortdesc>"
                             "<actions><action name='start'/><action name='stop'/><action name='monitor'/></actions>"
                             "</resource-agent>",
                             error);
}

/* Returns: the script's argument for the OCF action @action */
const char *
ocf_lsb_get_action (const char *action)
{
  return g_str_equal (action, "monitor") ? "status" : action;
}

/* Returns: the OCF meaning of the script's @exit_code for the OCF action @action */
OcfExit
ocf_lsb_translate (const char *action, int exit_code)
{
  if (!g_str_equal (action, "monitor"))
    return exit_code <= OCF_NOT_RUNNING ? (OcfExit) exit_code : OCF_ERR_GENERIC;
  switch (exit_code)
    {
    case LSB_RUNNING:
      return OCF_SUCCESS;
    case LSB_DEAD_WITH_PID_FILE:
    case LSB_DEAD_WITH_LOCK_FILE:
    case LSB_STOPPED:
      return OCF_NOT_RUNNING;
    default:
      return OCF_ERR_GENERIC;
    }
}
