/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-clone.h"
#include "cs-monitor-wire.h"
#include "cs-node-round.h"

/* Takes the steps that a round asks of this node. */

typedef struct
{
  CsRoundHost host;
  CsRequest *request;
  gboolean is_reload; /* the step reloads, or prepares a reload */
} Serving;

static Serving *
serving_new (const CsRoundHost *host, CsRequest *request, const char *step)
{
  Serving serving = { *host, cs_request_ref (request), g_str_equal (step, "reload") };

  g_object_ref (host->service);
  return g_memdup2 (&serving, sizeof serving);
}

/* Answers with @output, or with @error if that is NULL, and frees @serving. */
static void
serving_finish (Serving *serving, GVariant *output, const GError *error)
{
  if (output != NULL)
    cs_request_return (serving->request, g_variant_new ("(@a{sv})", output));
  else
    cs_request_return_error (serving->request, error);
  cs_request_unref (serving->request);
  g_object_unref (serving->host.service);
  g_free (serving);
}

static void
served_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) output = cs_monitors_control_finish (CS_MONITORS (source), result, &error);
  Serving *serving = user_data;

  if (output != NULL && serving->is_reload && serving->host.checkpoints != NULL)
    cs_checkpoint_sync_note_reload (serving->host.checkpoints, serving->request->object_id);
  serving_finish (serving, output, error);
}

static void
synchronized_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  Serving *serving = user_data;

  if (serving->is_reload)
    cs_checkpoint_sync_cancel_reload (serving->host.checkpoints, serving->request->object_id);
  if (cs_checkpoint_sync_run_finish (result, &error))
    serving_finish (
      serving, g_variant_new_parsed ("{'revision': <%t>}", cs_database_get_revision (serving->host.database)), NULL);
  else
    serving_finish (serving, NULL, error);
}

/* The step "checkpoints" writes the versions of `revision` or later, and saves the node's edits; with `publish`, also
 * those of a standby. With `path` and `version`, it resolves that checkpoint instead. */
static void
serve_checkpoints (Serving *serving, GVariant *input)
{
  const char *path = NULL, *version;
  CsCheckpointMode mode = CS_CHECKPOINT_NOW;
  gboolean publishes;
  guint64 revision = 0;

  if (g_variant_lookup (input, "publish", "b", &publishes) && publishes)
    mode = CS_CHECKPOINT_PUBLISH;
  if (g_variant_lookup (input, "version", "&s", &version) && g_variant_lookup (input, "path", "&s", &path))
    mode = g_str_equal (version, "local") ? CS_CHECKPOINT_USE_LOCAL : CS_CHECKPOINT_USE_CLUSTER;
  g_variant_lookup (input, "revision", "t", &revision);
  serving->is_reload = path == NULL;
  cs_checkpoint_sync_run_async (serving->host.checkpoints, serving->request->object_id, path, mode, revision,
                                synchronized_cb, serving);
}

/* With `only` in @input, that path replaces what the resource declares. */
static GVariant *
dup_config (CsEngine *engine, CsResource *resource, GVariant *input)
{
  static const char *const declarations[] = { "CheckpointPaths", "AcceptedDifferences", "Packages", "Users" };
  g_autoptr (GVariant) config = g_variant_ref_sink (cs_engine_get_config (engine, resource->id));
  GVariantDict fields;
  const char *only;

  if (!g_variant_lookup (input, "only", "&s", &only))
    return g_steal_pointer (&config);
  g_variant_dict_init (&fields, config);
  for (guint i = 0; i < G_N_ELEMENTS (declarations); i++)
    g_variant_dict_remove (&fields, declarations[i]);
  g_variant_dict_insert_value (&fields, "ConfigurationPaths", g_variant_new_strv (&only, 1));
  return g_variant_ref_sink (g_variant_dict_end (&fields));
}

/* Takes a step on this node. Only a reload involves the module; the other steps must not delay the resource. */
void
cs_node_round_serve (const CsRoundHost *host, CsRequest *request)
{
  CsModel *model = cs_engine_get_model (host->engine);
  CsResource *resource = cs_model_get_resource (model, request->object_id);
  g_autoptr (GVariant) input = NULL, config = NULL;
  const char *step;

  g_variant_get (request->parameters, "(&s@a{sv})", &step, &input);
  if (g_str_equal (step, "checkpoints"))
    {
      serve_checkpoints (serving_new (host, request, step), input);
      return;
    }
  if (resource == NULL || resource->type == NULL || !resource->type->is_available)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_MODULE_FAILED,
                                   _ ("The resource or its type does not exist on this node"));
      return;
    }
  resource = cs_resource_get_part_on (resource, cs_model_get_local_node_id (model));
  config = dup_config (host->engine, resource, input);
  if (g_str_equal (step, "reload"))
    cs_monitors_control_async (host->monitors, resource->type->name, resource->id, config, step, input,
                               CS_ROUND_STEP_TIMEOUT_MS, NULL, served_cb, serving_new (host, request, step));
  else
    cs_monitors_control_async (host->monitors, resource->type->name, NULL, NULL, CS_WIRE_CONFIGURATION_VERB,
                               g_variant_new_parsed ("{'step': <%s>, 'config': %v, 'input': %v}", step, config, input),
                               CS_ROUND_STEP_TIMEOUT_MS, NULL, served_cb, serving_new (host, request, step));
}
