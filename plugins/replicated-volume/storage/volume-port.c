/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-resource-attributes.h"
#include "cluster-volume-record.h"
#include "volume-port.h"
#include "volume-tool.h"

/* Manual configurations of DRBD begin at 7788. */
#define FIRST_PORT 7700
#define LAST_PORT 7787

/* Reads a cluster-wide attribute from @source. *@value stays NULL if it is not set. */
typedef gboolean (*ReadAttribute) (gpointer source, const char *name, char **value, GError **error);

static gboolean
read_from_cluster (gpointer resource, const char *name, char **value, GError **error)
{
  return cluster_resource_get_attribute (resource, CLUSTER_ATTRIBUTE_CLUSTER, name, value, error);
}

static gboolean
read_from_list (gpointer attributes, const char *name, char **value, GError **error)
{
  g_variant_lookup (attributes, name, "s", value);
  return TRUE;
}

static gboolean
is_free (guint port)
{
  g_autoptr (GSocket) socket = g_socket_new (G_SOCKET_FAMILY_IPV4, G_SOCKET_TYPE_STREAM, 0, NULL);
  g_autoptr (GSocketAddress) any = g_inet_socket_address_new_from_string ("0.0.0.0", port);
  g_autofree char *device = g_strdup_printf ("/sys/block/drbd%u", port);

  return !g_file_test (device, G_FILE_TEST_EXISTS) && (socket == NULL || g_socket_bind (socket, any, TRUE, NULL));
}

/* Returns the first port that the volume @name has or can claim, or 0. In the second case, *@claim is the attribute to
 * set. Unless @wanted is 0, no other port counts. */
static guint
choose (const char *name, guint wanted, ReadAttribute read_attribute, gpointer source, char **claim, GError **error)
{
  guint last = wanted != 0 ? wanted : LAST_PORT;

  for (guint port = wanted != 0 ? wanted : FIRST_PORT; port <= last; port++)
    {
      g_autofree char *attribute = g_strdup_printf (CLUSTER_VOLUME_PORT_PREFIX "%u", port);
      g_autofree char *owner = NULL;

      if (!read_attribute (source, attribute, &owner, error))
        return 0;
      if (g_strcmp0 (owner, name) == 0)
        return port;
      if (owner == NULL && is_free (port))
        {
          *claim = g_steal_pointer (&attribute);
          return port;
        }
    }
  volume_fail (error, CLUSTER_ERROR_EXISTS, _ ("The volume's port is in use. Set the property Port to a free one"));
  return 0;
}

static guint
read_recorded (GVariant *attributes, const char *name)
{
  g_autofree char *attribute = g_strconcat (CLUSTER_VOLUME_RECORD_PREFIX, name, NULL);
  g_autoptr (ClusterVolumeRecord) record = NULL;
  const char *text = NULL;

  g_variant_lookup (attributes, attribute, "&s", &text);
  record = cluster_volume_record_new (text);
  return record->port;
}

guint
volume_port_reserve (ClusterResource *resource, const char *name, GError **error)
{
  g_autofree char *claim = NULL;
  guint port =
    choose (name, cluster_resource_get_integer (resource, "Port"), read_from_cluster, resource, &claim, error);

  return claim == NULL || cluster_resource_replace_attribute (resource, claim, NULL, name, error) ? port : 0;
}

guint
volume_port_foresee (GVariant *input)
{
  g_autoptr (GVariant) attributes = g_variant_lookup_value (input, "attributes", G_VARIANT_TYPE ("a{ss}"));
  g_autofree char *claim = NULL;
  const char *name = "";
  gboolean is_kept = FALSE;
  guint port = 0;

  g_variant_lookup (input, "VolumeName", "&s", &name);
  g_variant_lookup (input, "is-kept", "b", &is_kept);
  g_variant_lookup (input, "Port", "u", &port);
  if (port != 0 || attributes == NULL)
    return port;
  if (is_kept)
    port = read_recorded (attributes, name);
  return port != 0 ? port : choose (name, 0, read_from_list, attributes, &claim, NULL);
}
