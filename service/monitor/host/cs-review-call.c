/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-process-private.h"
#include "cluster-resource-private.h"
#include "cluster-review-private.h"
#include "cluster-secret.h"
#include "cs-hosted-private.h"
#include "cs-monitor-ask.h"
#include "cs-monitor-wire.h"
#include "cs-resource-log.h"
#include "cs-review-call.h"
#include "cs-unit-inspection.h"

/*
 * Reviews one resource. The call shares nothing with the resource's other calls: it has its own handle and its own
 * process tree, and it is never reported as a deadlock. So it can neither delay nor stop the resource.
 */

typedef struct
{
  const CsHostedContext *context;
  CsPathWatch *watch;
  gboolean is_replaced;
  GDBusMethodInvocation *invocation;
} Job;

/* The command's output is in the finding. Logging it with every review would flood the journal. */
static void
host_log (ClusterResource *resource, GLogLevelFlags level, const char *message)
{
}

static gboolean
host_report (ClusterResource *resource, guint checkpoint, const char *message)
{
  return TRUE;
}

static void
host_set_status (ClusterResource *resource, const char *name, GVariant *value)
{
}

static void
host_suspect (ClusterResource *resource, const char *message, gboolean certain)
{
}

static char *
host_scrub (ClusterResource *resource, const char *text)
{
  return cs_hosted_secrets_scrub (resource->host_data, text);
}

static const ClusterResourceHost review_host = {
  .log = host_log,
  .report = host_report,
  .suspect = host_suspect,
  .set_status = host_set_status,
  .scrub = host_scrub,
};

static void
host_log_change (ClusterResource *resource, GLogLevelFlags level, const char *message)
{
  g_autofree char *scrubbed = host_scrub (resource, message);

  cs_resource_log_write (resource, level, scrubbed);
}

/* Unlike a review, a sync changes the node, so its messages matter. */
static const ClusterResourceHost sync_host = {
  .log = host_log_change,
  .report = host_report,
  .suspect = host_suspect,
  .set_status = host_set_status,
  .scrub = host_scrub,
};

static gboolean
is_complete (const ClusterResourceTable *table, ClusterResource *resource)
{
  for (const ClusterPropertySpec *spec = table->properties; spec != NULL && spec->name != NULL; spec++)
    {
      g_autoptr (GVariant) value = cluster_resource_get_property (resource, spec->name);

      if ((spec->flags & CLUSTER_PROPERTY_REQUIRED) != 0 && value == NULL)
        return FALSE;
    }
  return TRUE;
}

/* `check` was made for a resource that is about to be created. It may object to the resource's own port or device
 * where it runs, and to files that arrive with its providers. A reply with `free` is about what other nodes use. */
static void
review_by_check (const ClusterResourceTable *table, ClusterResource *resource, ClusterReview *review)
{
  g_autoptr (GVariant) input = NULL, output = NULL, problems = NULL;
  g_autoptr (GError) error = NULL;

  if (table->resource_type_control == NULL || cluster_review_is_running (review)
      || cluster_review_may_lack_storage (review)
      || (table->flags & (CLUSTER_RESOURCE_FLAG_STORAGE | CLUSTER_RESOURCE_FLAG_NETWORK)) != 0)
    return;
  input = cluster_review_dup_input (review, resource);
  if (table->resource_type_control (table->type_name, "check", input, &output, &error) != CLUSTER_RESOURCE_DONE
      || output == NULL || !g_variant_is_of_type (g_variant_take_ref (output), G_VARIANT_TYPE_VARDICT)
      || g_variant_lookup (output, "free", "b", NULL))
    return;
  problems = g_variant_lookup_value (output, "problems", G_VARIANT_TYPE ("aa{sv}"));
  if (problems != NULL)
    cluster_review_add_problems (review, problems, CLUSTER_REVIEW_WARNING);
}

static void
add_changed_properties (const ClusterResourceTable *table, ClusterReview *review)
{
  g_autoptr (GVariant) started = g_variant_lookup_value (review->config, "Started", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) stored = g_variant_lookup_value (review->config, "Private", G_VARIANT_TYPE_VARDICT);

  if (started == NULL || stored == NULL || !cluster_review_is_running (review))
    return;
  for (const ClusterPropertySpec *spec = table->properties; spec != NULL && spec->name != NULL; spec++)
    {
      g_autoptr (GVariant) before = g_variant_lookup_value (started, spec->name, NULL);
      g_autoptr (GVariant) after = g_variant_lookup_value (stored, spec->name, NULL);
      g_autoptr (GVariant) fallback =
        spec->fallback != NULL ? g_variant_parse (G_VARIANT_TYPE (spec->type), spec->fallback, NULL, NULL, NULL) : NULL;
      GVariant *first = before != NULL ? before : fallback, *second = after != NULL ? after : fallback;

      if ((spec->flags & CLUSTER_PROPERTY_RESTART) != 0
          && (first == NULL || second == NULL ? first != second : !g_variant_equal (first, second)))
        cluster_review_add_pending (review, _ ("the property %s has changed"), spec->name);
    }
}

/* The parts of a review that do not depend on the type. review->config is the resource's configuration. */
static void
add_common_parts (CsCall *call, ClusterResource *resource, ClusterReview *review)
{
  CsVerdict verdict;
  const char *secret_problem = cs_hosted_secrets_get_problem (resource->host_data, &verdict);

  if (secret_problem != NULL && !cluster_review_may_lack_path (review, CLUSTER_SECRET_FOLDER))
    cluster_review_add_obstacle (review, "%s", secret_problem);
  add_changed_properties (call->table, review);
  cs_configuration_review_run (((Job *) call->user_data)->context->configuration, call->table, resource, review);
  cs_unit_inspection_add_check (call->table, review);
}

static void
set_output (CsCall *call, ClusterResource *resource, ClusterReview *review)
{
  GVariantBuilder items;

  if (review->unknown != NULL)
    {
      g_autofree char *scrubbed = host_scrub (resource, review->unknown), *text = cs_wire_dup_message (scrubbed);

      g_set_error_literal (&call->error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, text);
      return;
    }
  g_variant_builder_init (&items, G_VARIANT_TYPE (CLUSTER_REVIEW_TYPE));
  for (guint i = 0; i < review->items->len; i++)
    {
      const ClusterReviewItem *item = &g_array_index (review->items, ClusterReviewItem, i);
      gboolean is_message = item->kind != CLUSTER_REVIEW_FACT && item->kind != CLUSTER_REVIEW_FILE;
      g_autofree char *scrubbed = is_message ? host_scrub (resource, item->text) : NULL;
      g_autofree char *name = cs_wire_dup_message (item->name);
      g_autofree char *text = cs_wire_dup_message (scrubbed != NULL ? scrubbed : item->text);

      g_variant_builder_add (&items, "(yss)", (guchar) item->kind, name, text);
    }
  call->output = g_variant_ref_sink (g_variant_new_parsed (
    "{'items': <%*>, 'replaced': <%b>}", g_variant_builder_end (&items), ((Job *) call->user_data)->is_replaced));
}

static void
run (CsCall *call)
{
  g_autoptr (CsHostedSecrets) secrets = cs_hosted_secrets_new ();
  g_autoptr (ClusterReview) review = cluster_review_new (call->input);
  ClusterResource *resource =
    cs_review_call_new_handle (((Job *) call->user_data)->context, call->table, call->input, secrets);
  gboolean may_move;

  if (g_variant_lookup (call->input, "SyncDefinition", "b", &may_move))
    {
      resource->host = &sync_host;
      if (call->table->sync_definition != NULL && is_complete (call->table, resource))
        call->table->sync_definition (resource, review, may_move);
    }
  else if (is_complete (call->table, resource))
    {
      if (call->table->review != NULL)
        call->table->review (resource, review);
      else
        review_by_check (call->table, resource, review);
      add_common_parts (call, resource, review);
    }
  if (review->unknown == NULL)
    cs_path_watch_set (((Job *) call->user_data)->watch, resource->reviewed_id, review->paths);
  if (review->again_ms != 0)
    cs_path_watch_remind (((Job *) call->user_data)->watch, resource->reviewed_id, review->again_ms);
  set_output (call, resource, review);
  cs_review_call_free_handle (resource);
}

static void
done_cb (CsCall *call, gpointer user_data)
{
  g_autofree Job *job = user_data;

  if (call->error != NULL)
    g_dbus_method_invocation_return_gerror (job->invocation, call->error);
  else
    g_dbus_method_invocation_return_value (job->invocation, g_variant_new_tuple (&call->output, 1));
}

ClusterResource *
cs_review_call_new_handle (const CsHostedContext *context,
                           const ClusterResourceTable *table,
                           GVariant *config,
                           CsHostedSecrets *secrets)
{
  g_autofree char *tree = g_strdup_printf ("%08x%08x", g_random_int (), g_random_int ());
  g_autoptr (GVariant) stored = g_variant_lookup_value (config, "Private", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) clone = g_variant_lookup_value (config, "Clone", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) resolved = stored != NULL ? cs_hosted_secrets_resolve (secrets, stored) : NULL;
  ClusterResource *resource = cluster_resource_new (&review_host, secrets, tree, cs_hosted_get_text (config, "Name"),
                                                    table->type_name, cs_hosted_get_text (config, "Group"),
                                                    cs_hosted_get_text (config, "Node"), context->run_directory);

  resource->reviewed_id = g_strdup (cs_hosted_get_text (config, "Review"));
  resource->ask = context->uplink != NULL ? cs_monitor_ask : NULL;
  resource->ask_data = context->uplink;
  cs_hosted_secrets_take_config (secrets, config, FALSE);
  cluster_resource_set_properties (resource, table->properties, resolved);
  cluster_resource_set_clone (resource, clone);
  g_variant_lookup (config, "PendingTimeoutMs", "u", &resource->pending_timeout_ms);
  g_variant_lookup (config, "GroupMounts", "^as", &resource->mount_points);
  g_variant_lookup (config, "Disks", "^as", &resource->disks);
  g_variant_lookup (config, "BroughtPaths", "^as", &resource->brought_paths);
  return resource;
}

void
cs_review_call_free_handle (ClusterResource *resource)
{
  cluster_process_tree_kill (resource);
  cluster_process_forget (resource);
  cluster_resource_free (resource);
}

/* Answers @invocation, a Control with %CS_WIRE_REVIEW_VERB. @is_replaced: an upgrade has replaced this monitor's code
 */
void
cs_review_call_run (const CsHostedContext *context,
                    const ClusterResourceTable *table,
                    CsPathWatch *watch,
                    GVariant *config,
                    gboolean is_replaced,
                    GDBusMethodInvocation *invocation)
{
  Job job = { context, watch, is_replaced, invocation };
  CsCall *call = cs_call_new (run, done_cb, g_memdup2 (&job, sizeof job));

  call->table = table;
  call->input = g_variant_ref (config);
  call->rank = CS_RANK_PATIENT;
  call->deadlock_timeout_ms = G_MAXUINT;
  cs_call_pool_run (context->calls, call);
}
