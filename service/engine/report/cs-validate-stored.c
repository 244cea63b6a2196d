/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-engine-state.h"
#include "cs-findings.h"
#include "cs-kind.h"
#include "cs-object-keys.h"
#include "cs-phrase.h"
#include "cs-probe-port.h"
#include "cs-schema.h"
#include "cs-secret.h"
#include "cs-validate.h"

/* Finds stored values that would be refused today. Release 0.1 imported them unchecked. */

/* More findings would not help, and could overflow the reply. */
#define FINDINGS_MAX 1000

typedef struct
{
  CsModel *model;
  const char *only_object;
  GVariantBuilder *findings;
  guint count;
} Audit;

static char *
build_advice (const CsKey *parts, const char *name, gboolean is_settable)
{
  g_autofree char *quoted = g_shell_quote (name);

  if (!is_settable)
    return g_strdup (_ (
      "Run “cluster config export >cluster.conf”, correct or delete the line, then run “cluster config apply cluster.conf”."));
  return g_strdup_printf (_ ("Set a valid value, or remove it: cluster %s set %s%s %s="), cs_kinds[parts->kind].noun,
                          parts->kind == CS_OBJECT_CLUSTER ? "" : quoted, parts->is_private ? " --private" : "",
                          parts->property);
}

static gboolean
check_owners (CsModel *model, const CsKey *parts, GVariant *value, GError **error)
{
  g_autofree const char **ids = NULL;

  if (!cs_key_is (parts, CS_OBJECT_GROUP, "PreferredOwners")
      && !cs_key_is (parts, CS_OBJECT_RESOURCE, "PossibleOwners"))
    return TRUE;
  ids = g_variant_get_strv (value, NULL);
  for (guint i = 0; ids[i] != NULL; i++)
    if (cs_model_get_node (model, ids[i]) == NULL)
      {
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                     _ ("%s lists node %s, which is not in this cluster"), parts->property, ids[i]);
        return FALSE;
      }
  return TRUE;
}

static gboolean
check_secret_is_set (const CsKey *parts, GVariant *value, GError **error)
{
  if (!cs_secret_can_be_in (parts) || !cs_secret_has_placeholder (value))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("a secret in %s is not set, because exports do not contain secrets"), parts->property);
  return FALSE;
}

static void
audit_property (Audit *audit, const char *key, const CsKey *parts, GVariant *value)
{
  CsResource *resource = parts->kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (audit->model, parts->id) : NULL;
  const char *name = cs_model_get_name (audit->model, parts->kind, parts->id);
  g_autofree char *path = NULL, *advice = NULL;
  const ClusterPropertySpec *spec;
  g_autoptr (GError) error = NULL;

  if (name == NULL
      || (cs_schema_check (audit->model, key, value, resource != NULL ? cs_resource_get_type_name (resource) : NULL,
                           &error)
          && check_owners (audit->model, parts, value, &error) && check_secret_is_set (parts, value, &error)))
    return;
  path = cs_path_build (parts->kind, parts->id);
  if (audit->only_object != NULL && !g_str_equal (audit->only_object, path))
    return;
  spec = cs_schema_find (audit->model, parts, NULL);
  advice = build_advice (parts, name,
                         parts->is_private
                           || (spec != NULL && (spec->flags & (CS_PROPERTY_READ_ONLY | CS_PROPERTY_HIDDEN)) == 0));
  cs_validate_find (audit->findings, path, "error", advice, _ ("“%s” has an invalid stored value: %s"), name,
                    error->message);
  audit->count++;
}

static gboolean
audit_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Audit *audit = user_data;
  g_autoptr (GError) error = NULL;
  CsKey parts;

  if (cs_key_parse (key, &parts))
    audit_property (audit, key, &parts, value);
  else if (audit->only_object == NULL && cs_key_is_application (key)
           && !cs_schema_check (audit->model, key, value, NULL, &error))
    {
      g_autofree char *quoted = g_shell_quote (key);
      g_autofree char *advice =
        g_strdup_printf (_ ("Set a valid value, or remove it: cluster database delete %s"), quoted);

      cs_validate_find (audit->findings, CS_PATH_ROOT "/Cluster", "error", advice, "%s", error->message);
      audit->count++;
    }
  return audit->count < FINDINGS_MAX;
}

static void
audit_probe_ports (Audit *audit)
{
  g_autoptr (GArray) ports = cs_probe_port_list (audit->model);
  g_autoptr (CsTransaction) nothing = cs_transaction_new ();
  g_autoptr (CsOverlay) present = cs_overlay_new (cs_model_get_tree (audit->model), nothing);
  g_autoptr (GHashTable) users = ports->len > 0 ? cs_port_user_map (audit->model, present, present->base) : NULL;

  for (guint i = 0; i < ports->len; i++)
    {
      const CsProbePort *port = &g_array_index (ports, CsProbePort, i);
      const CsPortUser *user = g_hash_table_lookup (users, GUINT_TO_POINTER (port->port));
      const char *name = cs_model_get_name (audit->model, port->kind, port->id);
      g_autofree char *path = cs_path_build (port->kind, port->id);

      if (user == NULL || (audit->only_object != NULL && !g_str_equal (audit->only_object, path)))
        continue;
      cs_validate_find (
        audit->findings, path, "warning",
        CS_FORMAT (_ ("Choose another port, or run: cluster %s set %s ProbePort=0"), cs_kinds[port->kind].noun,
                   CS_WORD (name)),
        _ ("The cluster listens on the ProbePort %u of “%s”, so the server of “%s” cannot use that port"), port->port,
        name, cs_model_get_name (audit->model, CS_OBJECT_RESOURCE, user->id));
    }
}

void
cs_validate_stored (CsEngine *self, const char *only_object, GVariantBuilder *findings)
{
  Audit audit = { self->model, only_object, findings, 0 };
  g_autofree char *id = NULL, *prefix = NULL;
  CsObjectKind kind;

  if (only_object != NULL && cs_path_parse (only_object, &kind, &id)
      && (kind == CS_OBJECT_GROUP || kind == CS_OBJECT_RESOURCE))
    prefix = cs_engine_key (kind, id, "");
  cs_tree_visit (cs_model_get_tree (self->model), prefix != NULL ? prefix : "", audit_cb, &audit);
  audit_probe_ports (&audit);
}
