/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <corosync/votequorum.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cs-corosync-conf.h"
#include "cs-corosync-configuration.h"

static char *
get_text (cmap_handle_t  handle,
          const char    *key)
{
  char *value = NULL, *copy;

  if (cmap_get_string (handle, key, &value) != CS_OK)
    return NULL;
  copy = g_utf8_make_valid (value, -1);
  free (value);
  return copy;
}

/**
 * cs_corosync_configuration_get_number:
 * @handle: a map
 * @key: a key with a number of 32 bits or less
 *
 * Returns: the number; 0 when there is none
 */
guint
cs_corosync_configuration_get_number (cmap_handle_t  handle,
                                      const char    *key)
{
  guint64 value = 0;
  size_t length = sizeof (value);
  cmap_value_types_t type;

  if (cmap_get (handle, key, &value, &length, &type) != CS_OK)
    return 0;
  switch (type)
    {
    case CMAP_VALUETYPE_UINT8:
    case CMAP_VALUETYPE_INT8:
      return *(guint8 *) &value;
    case CMAP_VALUETYPE_UINT16:
    case CMAP_VALUETYPE_INT16:
      return *(guint16 *) &value;
    case CMAP_VALUETYPE_UINT32:
    case CMAP_VALUETYPE_INT32:
      return *(guint32 *) &value;
    default:
      return 0;
    }
}

static gboolean
is_set (cmap_handle_t  handle,
        const char    *key)
{
  g_autofree char *value = get_text (handle, key);

  return value != NULL && !g_str_equal (value, "none");
}

/* Only knet can; and both are needed, for a message that is merely hidden can still be forged. */
static gboolean
read_encryption (cmap_handle_t handle)
{
  g_autofree char *transport = get_text (handle, "totem.transport");
  g_autofree char *secauth = get_text (handle, "totem.secauth");
  gboolean is_authenticated = g_strcmp0 (secauth, "on") == 0;

  if (transport != NULL && !g_str_equal (transport, "knet"))
    return FALSE;
  return (is_authenticated || is_set (handle, "totem.crypto_cipher")) && (is_authenticated || is_set (handle, "totem.crypto_hash"));
}

static int
compare_peers (gconstpointer one,
               gconstpointer other)
{
  guint32 a = (*(CsDriverPeer *const *) one)->node, b = (*(CsDriverPeer *const *) other)->node;

  return a < b ? -1 : a > b;
}

static char **
read_addresses (cmap_handle_t handle,
                guint         position)
{
  g_autoptr(GPtrArray) addresses = g_ptr_array_new_with_free_func (g_free);

  for (guint link = 0; link < CS_DRIVER_LINKS_MAX; link++)
    {
      g_autofree char *key = g_strdup_printf ("nodelist.node.%u.ring%u_addr", position, link);
      char *address = get_text (handle, key);

      g_ptr_array_add (addresses, address != NULL ? address : g_strdup (""));
    }
  while (addresses->len > 0 && *(char *) addresses->pdata[addresses->len - 1] == '\0')
    g_ptr_array_set_size (addresses, addresses->len - 1);
  g_ptr_array_add (addresses, NULL);
  return (char **) g_ptr_array_free (g_steal_pointer (&addresses), FALSE);
}

static void
read_peer (cmap_handle_t  handle,
           CsDriverFacts *facts,
           guint          position,
           guint32        node)
{
  CsDriverPeer *peer = cs_driver_facts_add_peer (facts, node);
  g_autofree char *name_key = g_strdup_printf ("nodelist.node.%u.name", position);
  g_autofree char *votes_key = g_strdup_printf ("nodelist.node.%u.quorum_votes", position);
  char *name = get_text (handle, name_key);
  guint8 *value = NULL;
  size_t length = 0;

  if (name != NULL)
    {
      g_free (peer->name);
      peer->name = name;
    }
  g_strfreev (peer->addresses);
  peer->addresses = read_addresses (handle, position);
  /* A node may have no vote at all; one that is not told of has one. */
  peer->votes = cmap_get (handle, votes_key, value, &length, NULL) == CS_OK ? cs_corosync_configuration_get_number (handle, votes_key) : 1;
}

static void
read_peers (cmap_handle_t  handle,
            CsDriverFacts *facts)
{
  char key[CMAP_KEYNAME_MAXLEN + 1];
  cmap_iter_handle_t iterator;

  if (cmap_iter_init (handle, "nodelist.node.", &iterator) != CS_OK)
    return;
  while (cmap_iter_next (handle, iterator, key, NULL, NULL) == CS_OK)
    {
      guint position;
      char rest[8];

      if (sscanf (key, "nodelist.node.%u.%7s", &position, rest) == 2 && g_str_equal (rest, "nodeid"))
        read_peer (handle, facts, position, cs_corosync_configuration_get_number (handle, key));
    }
  cmap_iter_finalize (handle, iterator);
  g_ptr_array_sort (facts->peers, compare_peers);
}

static void
read_priorities (cmap_handle_t  handle,
                 CsDriverFacts *facts)
{
  for (guint link = 0; link < CS_DRIVER_LINKS_MAX; link++)
    {
      g_autofree char *key = g_strdup_printf ("totem.interface.%u.knet_link_priority", link);

      facts->priorities[link] = cs_corosync_configuration_get_number (handle, key);
    }
}

static guint
read_device_wait (cmap_handle_t handle)
{
  guint wait_ms = cs_corosync_configuration_get_number (handle, "quorum.device.sync_timeout");

  return wait_ms != 0 ? wait_ms : VOTEQUORUM_QDEVICE_DEFAULT_SYNC_TIMEOUT;
}

/**
 * cs_corosync_configuration_read:
 * @handle: the map of configuration
 * @facts: facts that are being made
 *
 * Reads the cluster's name, the nodes, the timing in force, and whether there is encryption.
 */
void
cs_corosync_configuration_read (cmap_handle_t  handle,
                                CsDriverFacts *facts)
{
  char *cluster = get_text (handle, "totem.cluster_name");
  g_autofree char *device = get_text (handle, "quorum.device.model");
  g_autofree char *detection = get_text (handle, "totem." CS_COROSYNC_DETECTION_KEY);

  if (cluster != NULL)
    {
      g_free (facts->cluster);
      facts->cluster = cluster;
    }
  facts->is_encrypted = read_encryption (handle);
  facts->has_device = device != NULL;
  facts->has_witness = g_strcmp0 (device, CS_COROSYNC_WITNESS) == 0;
  facts->timing.setting = cs_detection_from_string (detection);
  facts->timing.token_ms = cs_corosync_configuration_get_number (handle, "runtime.config.totem.token");
  facts->timing.consensus_ms = cs_corosync_configuration_get_number (handle, "runtime.config.totem.consensus");
  facts->timing.detection_ms = facts->timing.token_ms + facts->timing.consensus_ms;
  facts->timing.device_wait_ms = facts->has_device && !facts->has_witness ? read_device_wait (handle) : 0;
  read_priorities (handle, facts);
  read_peers (handle, facts);
}
