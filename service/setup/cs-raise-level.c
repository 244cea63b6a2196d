/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-database-cluster.h"
#include "cs-event.h"
#include "cs-migrate.h"
#include "cs-raise-level.h"

/* Cluster.RaiseProtocolLevel: once all nodes were updated, the cluster may use what the new version brings. */

typedef struct
{
  CsModel *model;
  CsDatabase *database;
  CsRequest *request;
  guint level;
} Raising;

static void
raising_free (Raising *raising)
{
  g_object_unref (raising->model);
  g_object_unref (raising->database);
  cs_request_unref (raising->request);
  g_free (raising);
}

static void
recorded (guint64       index,
          const GError *error,
          gpointer      user_data)
{
  Raising *raising = user_data;

  /* It is done all the same; the record may come too late only for the answer. */
  cs_request_return_changed (raising->request, NULL, error == NULL ? index : 0, NULL);
  raising_free (raising);
}

static void
raised (guint64       index,
        const GError *error,
        gpointer      user_data)
{
  Raising *raising = user_data;
  CsTransaction *change;

  if (error != NULL)
    {
      cs_request_return_error (raising->request, error);
      raising_free (raising);
      return;
    }
  change = cs_transaction_new ();
  change->author = g_strdup (raising->request->author);
  change->reason = g_strdup (raising->request->reason);
  change->summary = g_strdup_printf (_("The cluster protocol level was raised to %u"), raising->level);
  cs_transaction_add_event (change, cs_event_new (g_get_real_time (), CS_EVENT_NOTICE, "protocol-raised", CS_PATH_ROOT "/Cluster",
                                                  cs_model_get_name (raising->model, CS_OBJECT_CLUSTER, ""), NULL, NULL, change->summary));
  cs_database_submit (raising->database, change, raising->request->timeout_ms, recorded, raising);
}

static guint
level_of (CsDatabase *database,
          CsNode     *node)
{
  return node->is_local ? cs_database_get_understood (database) : node->level;
}

/* The highest that any node understands: what the newest version among them brings. */
static guint
find_level (CsDatabase *database,
            GPtrArray  *nodes)
{
  guint level = 0;

  for (guint i = 0; i < nodes->len; i++)
    level = MAX (level, level_of (database, nodes->pdata[i]));
  return level;
}

static gboolean
check_nodes (CsDatabase  *database,
             GPtrArray   *nodes,
             guint        level,
             GError     **error)
{
  g_autoptr(GString) old = g_string_new (NULL), unknown = g_string_new (NULL);

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      guint its = level_of (database, node);
      GString *names = its == 0 ? unknown : old;

      if (its < level)
        g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", cs_node_get_name (node));
    }
  if (old->len > 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("Protocol level %u is not supported by: %s. "
                                                                     "Upgrade these nodes first"), level, old->str);
  else if (unknown->len > 0)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NODE_DOWN, _("Support for protocol level %u is unknown for: %s. "
                                                                  "Start or evict these nodes first"), level,
                 unknown->str);
  return old->len == 0 && unknown->len == 0;
}

/* Carries out Cluster.RaiseProtocolLevel. */
void
cs_raise_level (CsModel    *model,
                CsDatabase *database,
                CsRequest  *request)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (model, CS_OBJECT_NODE);
  guint level = find_level (database, nodes);
  g_autoptr(GError) error = NULL;
  CsTransaction *defaults;
  Raising *raising;

  if (request->plan)
    error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _("This operation has no dry run"));
  else if (level <= cs_database_get_level (database))
    error = g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _("The protocol is already at level %u, the "
                                                                       "highest that the nodes support. Upgrade the "
                                                                       "nodes first"),
                         cs_database_get_level (database));
  if (error != NULL || !check_nodes (database, nodes, level, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  defaults = cs_migrate_former_defaults (model);
  if (defaults != NULL)
    cs_database_submit (database, defaults, request->timeout_ms, NULL, NULL);
  raising = g_new0 (Raising, 1);
  raising->model = g_object_ref (model);
  raising->database = g_object_ref (database);
  raising->request = cs_request_ref (request);
  raising->level = level;
  cs_database_raise_level (database, level, request->timeout_ms, raised, raising);
}
