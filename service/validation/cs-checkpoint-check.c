/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cs-checkpoint-check.h"

/* Refuses Resource.AddCheckpoint for a service's data directory, which no monitor would ever save. */

#define PATIENCE_MS 2000

typedef struct
{
  CsRequest *request;
  CsForwardHandle pass;
  GObject *service;
  guint timeout_id; /* 0: the request has been passed on */
} Check;

static gboolean
timeout_cb (gpointer user_data)
{
  Check *check = user_data;

  check->timeout_id = 0;
  check->pass (check->request, check->service);
  return G_SOURCE_REMOVE;
}

static void
queried_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GFileInfo) info = g_file_query_info_finish (G_FILE (source), result, NULL);
  g_autofree Check *check = user_data;
  guint owner = info != NULL && g_file_info_get_file_type (info) == G_FILE_TYPE_DIRECTORY
                  ? g_file_info_get_attribute_uint32 (info, G_FILE_ATTRIBUTE_UNIX_UID)
                  : 0;
  gboolean is_waiting = check->timeout_id != 0;

  g_clear_handle_id (&check->timeout_id, g_source_remove);
  if (is_waiting && owner != 0 && owner != geteuid ())
    cs_request_return_new_error (
      check->request, CLUSTER_ERROR_INVALID_ARGUMENT,
      _ ("%s does not belong to root. Checkpoints are for configuration, not for data that a "
         "service writes. Put such data on a shared disk"),
      g_file_peek_path (G_FILE (source)));
  else if (is_waiting)
    check->pass (check->request, check->service);
  cs_request_unref (check->request);
  g_object_unref (check->service);
}

/* Refuses @request or calls @pass later. A path that this node cannot see passes. */
void
cs_checkpoint_check_new_path (CsRequest *request, CsForwardHandle pass, GObject *service)
{
  Check *check = g_new (Check, 1);
  g_autoptr (GFile) file = NULL;
  const char *path;

  g_variant_get (request->parameters, "(&s)", &path);
  file = g_vfs_get_file_for_path (g_vfs_get_local (), *path == '/' ? path : "/");
  *check =
    (Check){ cs_request_ref (request), pass, g_object_ref (service), g_timeout_add (PATIENCE_MS, timeout_cb, check) };
  g_file_query_info_async (file, G_FILE_ATTRIBUTE_STANDARD_TYPE "," G_FILE_ATTRIBUTE_UNIX_UID,
                           G_FILE_QUERY_INFO_NOFOLLOW_SYMLINKS, G_PRIORITY_DEFAULT, NULL, queried_cb, check);
}
