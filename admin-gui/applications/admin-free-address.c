/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-free-address.h"
#include "admin-inquiry.h"
#include "admin-stock.h"

/* An address that nobody has, for those who have no list of them. */

/* So many are tried, from the end of the subnet: at its begin are the machines, in the middle what is given out by DHCP. */
#define TRIES_MAX 24

typedef struct
{
  char *subnet;  /* (owned) (nullable): as 192.0.2.0/24 */
  guint number;  /* of the address that is tried */
} Search;

static void
free_search (gpointer data)
{
  g_free (((Search *) data)->subnet);
  g_free (data);
}

/**
 * admin_free_address_get:
 * @subnet: as `192.0.2.0/24`
 * @number: from 0
 *
 * Returns: (transfer full) (nullable): the address that is so far from the end of the subnet; %NULL for IPv6, and when there are no more
 */
char *
admin_free_address_get (const char *subnet,
                        guint       number)
{
  g_autoptr(GInetAddressMask) mask = g_inet_address_mask_new_from_string (subnet, NULL);
  g_autoptr(GInetAddress) address = NULL;
  guint32 base, size;

  if (mask == NULL || g_inet_address_mask_get_family (mask) != G_SOCKET_FAMILY_IPV4 || g_inet_address_mask_get_length (mask) < 8
      || g_inet_address_mask_get_length (mask) > 30)
    return NULL;
  memcpy (&base, g_inet_address_to_bytes (g_inet_address_mask_get_address (mask)), sizeof base);
  size = (guint32) 1 << (32 - g_inet_address_mask_get_length (mask));
  /* The last is for all, the one before it often a router. */
  if (number + 3 >= size)
    return NULL;
  base = GUINT32_FROM_BE (base);
  base += size - 3 - number;
  base = GUINT32_TO_BE (base);
  address = g_inet_address_new_from_bytes ((const guint8 *) &base, G_SOCKET_FAMILY_IPV4);
  return g_inet_address_to_string (address);
}

/* One that is offline now answers nobody. */
static gboolean
is_promised (ClusterClient *client,
             const char    *address)
{
  GListModel *resources = cluster_client_get_resources (client);

  for (guint i = 0; i < g_list_model_get_n_items (resources); i++)
    {
      g_autoptr(ClusterObject) resource = g_list_model_get_item (resources, i);
      g_autoptr(GVariant) values = cluster_object_get_value (resource, "PrivateProperties");
      const char *taken = "";

      if (values != NULL && g_variant_lookup (values, "Address", "&s", &taken) && g_str_equal (taken, address))
        return TRUE;
    }
  return FALSE;
}

static void try_next (GTask *task);

static void
checked_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  GTask *task = user_data;
  Search *search = g_task_get_task_data (task);
  GError *error = NULL;
  g_autoptr(GPtrArray) findings = admin_inquiry_check_finish (result, &error);

  if (findings != NULL && findings->len > 0)
    {
      search->number++;
      try_next (task);
      return;
    }
  if (findings != NULL)
    g_task_return_pointer (task, admin_free_address_get (search->subnet, search->number), g_free);
  else
    g_task_return_error (task, error);
  g_object_unref (task);
}

/* Takes over @task. */
static void
try_next (GTask *task)
{
  Search *search = g_task_get_task_data (task);
  ClusterResourceType *type = g_task_get_source_object (task);
  ClusterClient *client = cluster_object_get_client (CLUSTER_OBJECT (type));
  g_autofree char *address = NULL;
  g_autoptr(GPtrArray) nodes = g_ptr_array_new ();
  GListModel *all = client != NULL ? cluster_client_get_nodes (client) : NULL;
  g_autoptr(ClusterObject) node = all != NULL ? g_list_model_get_item (all, 0) : NULL;

  while (search->number < TRIES_MAX && node != NULL && (address = admin_free_address_get (search->subnet, search->number)) != NULL && is_promised (client, address))
    {
      g_clear_pointer (&address, g_free);
      search->number++;
    }
  if (address == NULL)
    {
      g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("No free address was found near the end of %s. Ask your network administrator for an address."), search->subnet);
      g_object_unref (task);
      return;
    }
  g_ptr_array_add (nodes, node);
  admin_inquiry_check_async (type, g_variant_new_parsed ("{'Address': <%s>}", address), nodes, g_task_get_cancellable (task), checked_cb, task);
}

/* Removes the #AdminStockItems of @subnets that not all @n_nodes are in, or that have no address to suggest. */
void
admin_free_address_filter_subnets (GPtrArray *subnets,
                                   guint      n_nodes)
{
  for (guint i = subnets->len; i-- > 0;)
    {
      const AdminStockItem *item = subnets->pdata[i];
      g_autofree char *address = admin_free_address_get (item->value, 0);

      if (address == NULL || item->n_nodes != n_nodes || g_str_has_prefix (item->value, "127."))
        g_ptr_array_remove_index (subnets, i);
    }
}

/**
 * admin_free_address_find_async:
 * @type: the resource type `ip-address`
 * @subnet: such as `192.0.2.0/24`
 * @cancellable: (nullable): ends the search
 * @callback: called with the answer
 * @user_data: for @callback
 *
 * Looks for an address in @subnet that no resource has and no machine answers for.
 */
void
admin_free_address_find_async (ClusterResourceType *type,
                               const char          *subnet,
                               GCancellable        *cancellable,
                               GAsyncReadyCallback  callback,
                               gpointer             user_data)
{
  GTask *task = g_task_new (type, cancellable, callback, user_data);
  Search search = { g_strdup (subnet) };

  g_task_set_task_data (task, g_memdup2 (&search, sizeof search), free_search);
  try_next (task);
}

/**
 * admin_free_address_find_finish:
 * @result: what the callback was given
 * @error: %CLUSTER_ERROR_NOT_FOUND
 *
 * Returns: (transfer full): the address
 */
char *
admin_free_address_find_finish (GAsyncResult  *result,
                                GError       **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}
