/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-check-tree.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-gate-declarations.h"
#include "cs-gate-private.h"
#include "cs-gate.h"
#include "cs-level.h"
#include "cs-limits.h"
#include "cs-migrate.h"
#include "cs-migration.h"
#include "cs-schema.h"
#include "cs-validate.h"

/*
 * Every transaction that a client asks for passes here before it is planned or committed. Only the keys that it changes
 * are examined, so an invalid value that is already stored never blocks other changes, or its own removal.
 */

static CsGateSource
get_source (CsRequest *request)
{
  if (request->kind != CS_OBJECT_CLUSTER)
    return CS_GATE_CALL;
  if (g_str_equal (request->method, "Import"))
    return CS_GATE_IMPORT;
  if (g_str_equal (request->method, "Restore"))
    return CS_GATE_RESTORE;
  return g_str_equal (request->method, "Undo") ? CS_GATE_UNDO : CS_GATE_CALL;
}

static gboolean
check_value (CsGate *gate, const char *key, GVariant *value)
{
  CsModel *model = gate->engine->model;
  g_autofree char *object = NULL;
  CsKey parts;

  if (!cs_level_check_key (model, key, value, &gate->error))
    return FALSE;
  if (!cs_key_parse (key, &parts))
    {
      if (gate->source != CS_GATE_IMPORT || cs_key_is_application (key))
        return cs_schema_check (model, key, value, NULL, &gate->error);
      g_set_error (
        &gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
        _ (
          "%s is not a configuration key. Valid sections are [/cluster], and [/KIND/ID] with the kinds nodes, groups, resources, types, "
          "fence-devices, alerts, networks and interfaces"),
        key);
      return FALSE;
    }
  if (gate->source == CS_GATE_CALL && !parts.is_private && cs_schema_find (model, &parts, NULL) == NULL)
    return TRUE; /* the method's own bookkeeping */
  object = g_strndup (key, parts.object_length);
  return cs_schema_check (model, key, value,
                          parts.is_private ? cs_overlay_get_string (gate->after, object, "Type") : NULL, &gate->error)
         && cs_gate_check_declaration (&parts, value, &gate->error) && cs_gate_check_command (gate, key, &parts, value)
         && cs_gate_check_entries (gate, key, &parts, value) && cs_gate_check_marks (gate, key, &parts, value)
         && (gate->source == CS_GATE_CALL || cs_gate_check_references (gate, key, &parts, value));
}

static gboolean
check_private_size (CsGate *gate, const char *key, const CsKey *parts)
{
  g_autofree char *object = g_strndup (key, parts->object_length);

  return cs_schema_check_private_size (gate->after, object, &gate->error);
}

/* Checks the written keys; they come sorted, so those of one object are adjacent. */
typedef struct
{
  CsGate *gate;
  const char *measured; /* a private key of the object that was measured last */
  gboolean adds_data;
} Walk;

static gboolean
check_written_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Walk *walk = user_data;
  CsKey parts;
  gboolean is_property = cs_key_parse (key, &parts), is_valid = check_value (walk->gate, key, value);

  if (is_valid && is_property)
    is_valid = cs_gate_check_acceptance (walk->gate, key, &parts);
  if (is_valid && is_property && cs_key_is (&parts, parts.kind, "Name"))
    is_valid = cs_gate_check_rename (walk->gate, &parts, g_variant_get_string (value, NULL));
  if (is_valid && is_property && parts.is_private && strncmp (key, walk->measured, parts.object_length + 1) != 0)
    {
      walk->measured = key;
      is_valid = check_private_size (walk->gate, key, &parts);
    }
  /* A file or a backup with such exports must still load. Validate reports them. */
  if (is_valid && is_property && parts.is_private && parts.kind == CS_OBJECT_RESOURCE
      && walk->gate->source == CS_GATE_CALL && g_str_equal (parts.property, "Parameters"))
    is_valid = cs_gate_check_export (walk->gate, &parts);
  if (is_valid && is_property && parts.is_private && parts.kind == CS_OBJECT_RESOURCE
      && walk->gate->source == CS_GATE_UNDO && g_str_equal (parts.property, "Parameters"))
    is_valid = cs_gate_check_conversion (walk->gate, &parts);
  if (!walk->adds_data)
    walk->adds_data = is_property ? !cs_key_is_operational (&parts) && !cs_key_is_internal (key)
                                      && !cs_key_is (&parts, CS_OBJECT_NODE, "Stopped")
                                  : cs_key_is_application (key);
  if (!is_valid)
    walk->gate->key = g_strdup (key);
  return is_valid;
}

static gboolean
check_deleted_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  CsGate *gate = user_data;
  CsKey parts;

  return !cs_key_parse (key, &parts) || cs_gate_check_deletion (gate, key, &parts);
}

/* Both nodes of a live migration must mean the same guest until it has ended. */
static gboolean
check_migrating_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  static const char *const fixed[] = { "Group", "Type", "SeparateMonitor", "DependencyExpression", NULL };
  CsGate *gate = user_data;
  CsGroup *group = NULL;
  CsResource *resource;
  CsKey parts;

  if (!cs_key_parse (key, &parts))
    return TRUE;
  resource = parts.kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (gate->engine->model, parts.id) : NULL;
  if (resource != NULL && (parts.is_private || g_strv_contains (fixed, parts.property)))
    group = resource->group;
  else if (cs_key_is (&parts, CS_OBJECT_GROUP, "Clone"))
    group = cs_model_get_group (gate->engine->model, parts.id);
  if (group == NULL || !cs_migration_is_active (group) || gate->error != NULL)
    return TRUE;
  gate->key = g_strdup (key);
  g_set_error (
    &gate->error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
    _ (
      "Group “%s” is migrating, so its resources cannot be changed or deleted. Try again when the migration has ended"),
    cs_group_get_name (group));
  return FALSE;
}

static gboolean
check_keys (CsGate *gate)
{
  Walk walk = { gate, "", FALSE };

  cs_tree_visit (gate->after->written, "", check_written_cb, &walk);
  if (gate->error == NULL && gate->source != CS_GATE_CALL)
    cs_tree_visit (gate->after->deleted, "", check_deleted_cb, gate);
  cs_tree_visit (gate->after->written, "", check_migrating_cb, gate);
  cs_tree_visit (gate->after->deleted, "", check_migrating_cb, gate);
  /* A full database must not keep an operator from stopping or moving a group. */
  return gate->error == NULL
         && (!walk.adds_data
             || cs_usage_check (cs_tree_get_usage (gate->after->base), &gate->after->usage, &gate->error));
}

static gboolean
check_whole (CsGate *gate)
{
  g_autoptr (CsTree) after = NULL;

  if (gate->source == CS_GATE_CALL)
    return TRUE;
  after = cs_tree_new ();
  cs_overlay_copy (gate->after, "", after);
  return cs_check_tree (gate->engine, after, &gate->key, &gate->error);
}

/* Whether it is one of the large values of an object with too many private properties. */
static gboolean
is_oversized (CsGate *gate, const CsChange *one)
{
  CsKey parts;

  return g_variant_get_size (one->value) > CS_LIMIT_PRIVATE_BYTES / 32 && cs_key_parse (one->key, &parts)
         && parts.is_private && !check_private_size (gate, one->key, &parts);
}

/* A backup cannot be edited, so a restore can leave out the values that would make it fail. They count as unset. */
static void
skip_invalid (CsGate *gate, CsTransaction *change)
{
  g_autoptr (CsOverlay) after = cs_overlay_new (cs_model_get_tree (gate->engine->model), change);

  gate->after = after;
  for (guint i = 0; i < change->changes->len; i++)
    {
      CsChange *one = change->changes->pdata[i];

      if (one->kind != CS_CHANGE_SET || (check_value (gate, one->key, one->value) && !is_oversized (gate, one)))
        continue;
      if (!gate->request->plan)
        {
          g_autofree char *message = g_strdup_printf (_ ("The restore skipped %s: %s"), one->key, gate->error->message);

          cs_transaction_add_event (
            change, cs_event_new (gate->request->time_us, CS_EVENT_WARNING, "invalid-value", CS_PATH_ROOT "/Cluster",
                                  cs_model_get_name (gate->engine->model, CS_OBJECT_CLUSTER, ""), NULL, NULL, message));
        }
      g_clear_error (&gate->error);
      g_clear_pointer (&one->value, g_variant_unref);
      one->kind = CS_CHANGE_DELETE;
    }
  gate->after = NULL;
}

/* Resource modules and fence agents answer asynchronously. The request is dispatched again once they have agreed. */
static gboolean
pass_inspection (CsGate *gate)
{
  CsRequest *request = gate->request;

  return request->inspect == NULL || request->inspect (request, gate->after, request->inspect_data);
}

static gboolean
examine (CsGate *gate, CsTransaction *change)
{
  gboolean skips = FALSE;

  gate->is_lenient = gate->source == CS_GATE_IMPORT && cs_migrate_is_unchecked_import (gate->request->parameters);
  if (gate->source != CS_GATE_CALL)
    cs_migrate_change (gate->engine->model, cs_model_get_tree (gate->engine->model), change);
  if (gate->source == CS_GATE_RESTORE && g_variant_lookup (gate->request->options, "skip-invalid", "b", &skips)
      && skips)
    {
      skip_invalid (gate, change);
      gate->request->inspect = NULL;
    }
  if (!cs_gate_keep_secrets (gate, change))
    return FALSE;
  gate->after = cs_overlay_new (cs_model_get_tree (gate->engine->model), change);
  if (!check_keys (gate) || !cs_gate_check_probe_ports (gate) || !cs_gate_check_links (gate)
      || !cs_gate_check_alerts (gate) || !cs_gate_check_clones (gate, change) || !cs_gate_authorize (gate)
      || !pass_inspection (gate) || !check_whole (gate))
    return FALSE;
  cs_migrate_complete_change (gate->engine->model, gate->after, change);
  cs_gate_remember_marks (gate, change);
  cs_gate_explain_released_units (gate);
  if (!gate->request->plan)
    cs_doubts_add_rounds (gate->engine, change);
  return TRUE;
}

/**
 * cs_gate_admit:
 * @self: an engine
 * @request: the call that asks for @change
 * @change: the transaction; may be adjusted
 *
 * Checks values, references, limits, the caller's rights and the confirmation. Never waits.
 *
 * Returns: whether @change may go ahead. If not, @request has been answered or will be dispatched again; drop @change
 */
gboolean
cs_gate_admit (CsEngine *self, CsRequest *request, CsTransaction *change)
{
  CsGate gate = { .engine = self, .request = request, .source = get_source (request) };
  gboolean is_admitted = examine (&gate, change);

  if (gate.error != NULL)
    cs_request_refuse_key (request, gate.key, gate.error);
  g_clear_error (&gate.error);
  g_clear_pointer (&gate.after, cs_overlay_free);
  g_free (gate.key);
  return is_admitted;
}

/**
 * cs_gate_audit:
 * @self: an engine
 *
 * Returns: (transfer full): `aa{sv}` as Cluster.Validate answers, one for each invalid value in the database
 */
GVariant *
cs_gate_audit (CsEngine *self)
{
  GVariantBuilder findings;

  g_variant_builder_init (&findings, G_VARIANT_TYPE ("aa{sv}"));
  cs_validate_stored (self, NULL, &findings);
  return g_variant_ref_sink (g_variant_builder_end (&findings));
}
