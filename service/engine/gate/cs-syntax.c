/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-fence-agents.h"
#include "cs-fence-targets.h"
#include "cs-limits.h"
#include "cs-schema.h"
#include "cs-syntax.h"

/* Syntax checks for names. */

gboolean
cs_syntax_check_name (const char *name, GError **error)
{
  g_autofree char *stripped = g_strstrip (g_strdup (name));

  for (const char *at = name; *at != '\0'; at = g_utf8_next_char (at))
    if (*at == '/' || g_unichar_iscntrl (g_utf8_get_char (at)))
      {
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_NAME,
                     _ ("A name must not contain “/” or control characters"));
        return FALSE;
      }
  if (*stripped == '\0' || strlen (name) > CS_LIMIT_NAME_BYTES)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_NAME,
                   _ ("A name must not be blank or longer than %d bytes (this name has %zu)"), CS_LIMIT_NAME_BYTES,
                   strlen (name));
      return FALSE;
    }
  return TRUE;
}

gboolean
cs_syntax_check_type_name (const char *name, GError **error)
{
  if (*name != '\0' && strlen (name) <= CLUSTER_RESOURCE_NAME_MAX
      && strspn (name, G_CSET_a_2_z G_CSET_DIGITS "-") == strlen (name))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_NAME,
               _ ("A resource type name must consist of 1 to %d lowercase letters, digits and “-”"),
               CLUSTER_RESOURCE_NAME_MAX);
  return FALSE;
}

gboolean
cs_syntax_check_agent (const char *agent, GError **error)
{
  if (!cs_fence_device_is_agent_name (agent))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("“%s” is not a fence agent name. Use the name of a program such as fence_ipmilan in /usr/sbin"),
                 agent);
  else if (!cluster_fence_agent_cuts_power (agent))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
                 _ ("%s does not cut the power, so it cannot prove that a node has stopped. Only power fencing agents "
                    "are supported"),
                 agent);
  else
    return TRUE;
  return FALSE;
}
