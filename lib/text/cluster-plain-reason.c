/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-plain-reason.h"

/*
 * COMPATIBILITY: the only code that takes a reason apart. Use it only for senders that have no fields:
 *
 * - snapshots of releases 0.1 to 0.3
 * - resource modules, whose status message is a single string in the Resource API
 *
 * Their reasons may have the form "CAUSE; ADVICE: COMMAND".
 */

#define SEPARATOR "; "
#define CLUSTER_COMMAND ": cluster "

/* Cuts off the clause that contains the last @marker. */
static char *
split (const char *text, const char *marker, const char **remedy)
{
  const char *found = g_strrstr (text, marker);
  const char *clause = found != NULL ? g_strrstr_len (text, found + 1 - text, SEPARATOR) : NULL;

  *remedy = clause != NULL ? clause + strlen (SEPARATOR) : NULL;
  return clause != NULL ? g_strndup (text, clause - text) : g_strdup (text);
}

/* Returns the cause of an English text. @remedy points into @text, or is NULL. */
char *
cluster_plain_reason_split (const char *text, const char **remedy)
{
  return split (text, " run: ", remedy);
}

/* Returns a text in any language without its remedy, if that is a `cluster` command. */
char *
cluster_plain_reason_dup_cause (const char *text)
{
  const char *remedy;

  return split (text, CLUSTER_COMMAND, &remedy);
}

/* Whether a text in any language ends in a `cluster` command. */
gboolean
cluster_plain_reason_has_command (const char *text)
{
  return strstr (text, CLUSTER_COMMAND) != NULL;
}

/* Whether a resource with this reason cannot be stopped. Those releases give no reason for an ordinary stop. */
gboolean
cluster_plain_reason_cannot_stop (gboolean is_stopping, const char *text)
{
  return is_stopping && text != NULL && *text != '\0';
}

/* Whether the command of a problem's remedy acts on all nodes. */
gboolean
cluster_plain_reason_is_for_all_nodes (const char *command)
{
  return strstr (command, " --node=") == NULL;
}
