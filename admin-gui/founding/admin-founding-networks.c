/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-examination.h"
#include "admin-founding-private.h"

/* By which networks the machines of a founding are to hear each other: of each, an address of every machine. */

#define MAX_NETWORKS 8

static guint
get_n_machines (AdminFounding *self)
{
  return g_list_model_get_n_items (G_LIST_MODEL (self->machines));
}

/* (nullable): the machine's address in the subnet that another machine's address is in; the same one is that of a bridge that every machine has */
static const char *
find_beside (AdminMachine *machine,
             const char   *other)
{
  GPtrArray *addresses = admin_machine_get_addresses (machine);
  g_autoptr(GInetAddress) wanted = g_inet_address_new_from_string (other);

  for (guint i = 0; wanted != NULL && i < addresses->len; i++)
    {
      const AdminAddress *one = addresses->pdata[i];
      g_autoptr(GInetAddressMask) subnet = g_inet_address_mask_new_from_string (one->subnet, NULL);

      if (subnet != NULL && g_inet_address_mask_get_family (subnet) == g_inet_address_get_family (wanted) && g_inet_address_mask_matches (subnet, wanted)
          && !g_str_equal (one->address, other))
        return one->address;
    }
  return NULL;
}

/* Whether all others have an address beside that of the first; then they are chosen. */
static gboolean
take_network (AdminFounding *self,
              const char    *first)
{
  for (guint i = 1; i < get_n_machines (self); i++)
    if (find_beside (admin_founding_peek_machine (self, i), first) == NULL)
      return FALSE;
  for (guint i = 1; i < get_n_machines (self); i++)
    admin_machine_set_address (admin_founding_peek_machine (self, i), self->n_networks, find_beside (admin_founding_peek_machine (self, i), first));
  admin_machine_set_address (admin_founding_peek_machine (self, 0), self->n_networks, first);
  self->n_networks++;
  return TRUE;
}

/* Those of the cluster; its nodes keep their addresses. */
static void
follow_cluster (AdminFounding *self)
{
  AdminMachine *first = admin_founding_peek_machine (self, 0);

  while (self->n_networks < MAX_NETWORKS && *admin_machine_get_address (first, self->n_networks) != '\0')
    {
      for (guint i = 1; i < get_n_machines (self); i++)
        {
          AdminMachine *machine = admin_founding_peek_machine (self, i);
          const char *address = find_beside (machine, admin_machine_get_address (first, self->n_networks));

          if (!admin_founding_has_joined (self, machine))
            admin_machine_set_address (machine, self->n_networks, address != NULL ? address : "");
        }
      self->n_networks++;
    }
}

/**
 * admin_founding_get_n_networks:
 * @self: a founding
 *
 * Returns: how many networks were chosen
 */
guint
admin_founding_get_n_networks (AdminFounding *self)
{
  return self->n_networks;
}

/**
 * admin_founding_propose_networks:
 * @self: a founding whose machines have all answered
 *
 * Chooses every network that all machines have an address in.
 */
void
admin_founding_propose_networks (AdminFounding *self)
{
  GPtrArray *addresses = admin_machine_get_addresses (admin_founding_peek_machine (self, 0));

  self->n_networks = 0;
  if (self->joins)
    {
      follow_cluster (self);
      return;
    }
  for (guint i = 0; i < addresses->len && self->n_networks < MAX_NETWORKS; i++)
    if (!admin_address_is_virtual (addresses->pdata[i]))
      take_network (self, ((AdminAddress *) addresses->pdata[i])->address);
  /* Routers may be between them. */
  if (self->n_networks == 0)
    admin_founding_add_network (self);
}

/* (nullable): one that was not chosen yet */
static const char *
find_free (AdminMachine *machine,
           guint         n_networks)
{
  GPtrArray *addresses = admin_machine_get_addresses (machine);
  g_auto(GStrv) chosen = admin_machine_dup_chosen (machine, n_networks);

  for (guint i = 0; i < addresses->len; i++)
    if (!g_strv_contains ((const char *const *) chosen, ((AdminAddress *) addresses->pdata[i])->address) && !admin_address_is_virtual (addresses->pdata[i]))
      return ((AdminAddress *) addresses->pdata[i])->address;
  return NULL;
}

/**
 * admin_founding_add_network:
 * @self: a founding
 *
 * One more, with an address of each machine that is not used yet, as far as there is one.
 */
void
admin_founding_add_network (AdminFounding *self)
{
  for (guint i = 0; i < get_n_machines (self); i++)
    {
      AdminMachine *machine = admin_founding_peek_machine (self, i);
      const char *address = find_free (machine, self->n_networks);

      admin_machine_set_address (machine, self->n_networks, address != NULL ? address : "");
    }
  self->n_networks++;
}

/**
 * admin_founding_remove_network:
 * @self: a founding
 * @number: of a network, from 0
 */
void
admin_founding_remove_network (AdminFounding *self,
                               guint          number)
{
  for (guint i = 0; i < get_n_machines (self); i++)
    for (guint j = number; j + 1 < self->n_networks; j++)
      {
        AdminMachine *machine = admin_founding_peek_machine (self, i);
        g_autofree char *next = g_strdup (admin_machine_get_address (machine, j + 1));

        admin_machine_set_address (machine, j, next);
      }
  self->n_networks--;
}

/**
 * admin_founding_find_gap:
 * @self: a founding
 *
 * Returns: (transfer full) (nullable): where an address is missing or given twice; %NULL: nowhere
 */
char *
admin_founding_find_gap (AdminFounding *self)
{
  g_autoptr(GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  if (self->n_networks == 0)
    return g_strdup (_("The nodes need at least one network to communicate."));
  for (guint i = 0; i < get_n_machines (self); i++)
    for (guint j = 0; j < self->n_networks; j++)
      {
        AdminMachine *machine = admin_founding_peek_machine (self, i);
        const char *address = admin_machine_get_address (machine, j);

        if (*address == '\0')
          return g_strdup_printf (_("%s has no address in network %u."), admin_machine_get_title (machine), j + 1);
        if (!g_hash_table_add (seen, (gpointer) address))
          return g_strdup_printf (_("%s is selected twice. Each address can be used for only one machine and one network."), address);
      }
  return NULL;
}

/* ---- on the machines themselves ---- */

static void check_next (GTask *owned_task);

static void
checked_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  GTask *task = user_data;
  GError *error = NULL;

  if (admin_examination_finish (result, &error))
    {
      check_next (task);
      return;
    }
  g_task_return_error (task, error);
  g_object_unref (task);
}

/* Whether the addresses of each are its own, and the first answers on every network. */
static void
check_next (GTask *owned_task)
{
  AdminFounding *self = g_task_get_source_object (owned_task);
  guint number = GPOINTER_TO_UINT (g_task_get_task_data (owned_task));
  AdminMachine *first = admin_founding_peek_machine (self, 0), *machine;
  g_auto(GStrv) addresses = NULL, peers = NULL;
  GVariantDict what;

  while (number < get_n_machines (self) && admin_machine_get_state (admin_founding_peek_machine (self, number)) == ADMIN_MACHINE_MEMBER)
    number++;
  if (number >= get_n_machines (self))
    {
      g_task_return_boolean (owned_task, TRUE);
      g_object_unref (owned_task);
      return;
    }
  machine = admin_founding_peek_machine (self, number);
  addresses = admin_machine_dup_chosen (machine, self->n_networks);
  peers = admin_machine_dup_chosen (first, self->n_networks);
  g_variant_dict_init (&what, NULL);
  g_variant_dict_insert (&what, "addresses", "^as", addresses);
  g_variant_dict_insert (&what, "replace", "b", self->may_replace);
  if (machine != first)
    g_variant_dict_insert (&what, "peers", "^as", peers);
  g_task_set_task_data (owned_task, GUINT_TO_POINTER (number + 1), NULL);
  admin_examination_async (machine, g_variant_dict_end (&what), g_task_get_cancellable (owned_task), checked_cb, owned_task);
}

/**
 * admin_founding_check_async:
 * @self: a founding
 * @cancellable: (nullable): ends the waiting
 * @callback: called with the answer
 * @user_data: for @callback
 *
 * Has the machines examine whether the addresses work. Changes nothing.
 */
void
admin_founding_check_async (AdminFounding       *self,
                            GCancellable        *cancellable,
                            GAsyncReadyCallback  callback,
                            gpointer             user_data)
{
  check_next (g_task_new (self, cancellable, callback, user_data));
}

/**
 * admin_founding_check_finish:
 * @self: a founding
 * @result: what the callback was given
 * @error: what is wrong on which machine, and what to do
 *
 * Returns: whether they do
 */
gboolean
admin_founding_check_finish (AdminFounding  *self,
                             GAsyncResult   *result,
                             GError        **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}
