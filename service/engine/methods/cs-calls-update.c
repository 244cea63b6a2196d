/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-calls-sequence.h"
#include "cs-engine-state.h"
#include "cs-method-handlers.h"
#include "cs-update-plan.h"

/* Cluster.Update. */

#define COMMAND_MAX_BYTES 8192
#define TIMEOUT_MIN_MS 1000
#define TIMEOUT_MAX_MS (24 * 60 * 60 * 1000)

static gboolean
check_options (CsRequest *request, const CsUpdateOptions *options, gboolean has_command)
{
  static const char *const reboots[] = { "needed", "always", "never", NULL };

  if (!g_strv_contains (reboots, options->reboot))
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT,
                                 _ ("Reboot must be needed, always or never, not “%s”"), options->reboot);
  else if (has_command && options->command[strspn (options->command, " \t\r\n")] == '\0')
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT,
                                 _ ("The command is empty. Leave it out to upgrade with apt"));
  else if (strlen (options->command) > COMMAND_MAX_BYTES)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT,
                                 _ ("The command is too long. Put it into a script on every node"));
  else if (MIN (options->command_timeout_ms, options->reboot_timeout_ms) < TIMEOUT_MIN_MS
           || MAX (options->command_timeout_ms, options->reboot_timeout_ms) > TIMEOUT_MAX_MS)
    cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_ARGUMENT,
                                 _ ("The timeouts of an update must be between 1 second and 24 hours"));
  else
    return TRUE;
  return FALSE;
}

void
cs_method_cluster_update (CsEngine *self, CsRequest *request)
{
  g_autoptr (GVariantDict) values = g_variant_dict_new (request->options);
  CsUpdateOptions options = cs_update_read_options (values);
  g_autoptr (CsSequence) sequence = NULL;
  g_autoptr (GError) error = NULL;

  if (!check_options (request, &options, g_variant_dict_contains (values, "command"))
      || !cs_calls_may_start_sequence (self, request))
    return;
  sequence = cs_update_plan (self, &options, &error);
  if (sequence == NULL)
    cs_request_return_new_error (request, error->code, "%s", error->message);
  else
    cs_calls_start_sequence (self, request, sequence);
}
