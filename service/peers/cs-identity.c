/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <inttypes.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-identity.h"

static gboolean
read_number (GKeyFile  *file,
             guint32   *number,
             GError   **error)
{
  g_autofree char *text = g_key_file_get_string (file, "node", "Id", error);
  guint64 value;

  if (text == NULL || !g_ascii_string_to_unsigned (text, 10, 1, G_MAXINT32, &value, error))
    return FALSE;
  *number = value;
  return TRUE;
}

static gboolean
read_file (CsIdentity  *self,
           GKeyFile    *file,
           GError     **error)
{
  self->cluster_name = g_key_file_get_string (file, "cluster", "Name", error);
  if (self->cluster_name != NULL)
    self->cluster_id = g_key_file_get_string (file, "cluster", "Id", error);
  if (self->cluster_id != NULL)
    self->node_name = g_key_file_get_string (file, "node", "Name", error);
  if (self->node_name == NULL || !read_number (file, &self->node, error))
    return FALSE;
  self->is_founder = g_key_file_get_boolean (file, "node", "Founder", NULL);
  if (g_uuid_string_is_valid (self->cluster_id))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("“%s” is not a UUID"), self->cluster_id);
  return FALSE;
}

/**
 * cs_identity_load:
 * @state_dir: where the cluster database is
 * @error: %CLUSTER_ERROR_NOT_FOUND: the machine belongs to no cluster; anything else: the file cannot be read
 *
 * Returns: (transfer full) (nullable): what the machine is in its cluster
 */
CsIdentity *
cs_identity_load (const char  *state_dir,
                  GError     **error)
{
  g_autoptr(CsIdentity) self = g_new0 (CsIdentity, 1);
  g_autoptr(GKeyFile) file = g_key_file_new ();
  g_autoptr(GError) problem = NULL;
  g_autofree char *path = g_build_filename (state_dir, CS_IDENTITY_FILE, NULL);

  if (g_key_file_load_from_file (file, path, G_KEY_FILE_NONE, &problem) && read_file (self, file, &problem))
    return g_steal_pointer (&self);
  if (g_error_matches (problem, G_FILE_ERROR, G_FILE_ERROR_NOENT))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("This machine does not belong to a cluster"));
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("%s cannot be used: %s. To reset this machine, run: "
                                                               "cluster setup remove"), path, problem->message);
  return NULL;
}

/**
 * cs_identity_settle:
 * @self: the identity of a founder
 * @state_dir: where the cluster database is
 * @error: why not
 *
 * The cluster is made. This node is one like the others from here on: should its database be lost it learns from them, and makes no second
 * cluster of the same name.
 *
 * Returns: whether that is kept on the disk
 */
gboolean
cs_identity_settle (CsIdentity  *self,
                    const char  *state_dir,
                    GError     **error)
{
  g_autofree char *path = g_build_filename (state_dir, CS_IDENTITY_FILE, NULL);
  g_autoptr(GKeyFile) file = g_key_file_new ();
  g_autofree char *text = NULL;

  self->is_founder = FALSE;
  if (!g_key_file_load_from_file (file, path, G_KEY_FILE_KEEP_COMMENTS, error))
    return FALSE;
  g_key_file_set_boolean (file, "node", "Founder", FALSE);
  text = g_key_file_to_data (file, NULL, NULL);
  return g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600, error);
}

/**
 * cs_identity_free:
 * @self: (transfer full): an identity
 *
 * Frees @self.
 */
void
cs_identity_free (CsIdentity *self)
{
  g_free (self->cluster_name);
  g_free (self->cluster_id);
  g_free (self->node_name);
  g_free (self);
}

/**
 * cs_identity_get_tag:
 * @cluster_id: UUID of a cluster
 *
 * Returns: its first 64 bits, which every message of the cluster carries
 */
guint64
cs_identity_get_tag (const char *cluster_id)
{
  guint64 tag = 0;
  guint digits = 0;

  for (const char *c = cluster_id; *c != '\0' && digits < 16; c++)
    if (g_ascii_isxdigit (*c))
      {
        tag = tag << 4 | (guint64) g_ascii_xdigit_value (*c);
        digits++;
      }
  return tag;
}
