/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "address-network-row.h"
#include "address-subnet.h"

#define ADDRESS_TYPE_NETWORK_ROW (address_network_row_get_type ())
G_DECLARE_FINAL_TYPE (AddressNetworkRow, address_network_row, ADDRESS, NETWORK_ROW, AdwComboRow)

/*
 * AddressNetworkRow:
 *
 * The networks of the cluster. The one that has the address is shown; who chooses another gets its prefix length, and an address there that nobody in the
 * cluster has.
 */
struct _AddressNetworkRow
{
  AdwComboRow parent_instance;

  ClusterAdminForm *form; /* (owned) */
  GPtrArray *subnets;     /* (owned) (element-type GInetAddressMask) */
  gboolean is_following;  /* nobody chooses: the row follows the address */
};

G_DEFINE_FINAL_TYPE (AddressNetworkRow, address_network_row, ADW_TYPE_COMBO_ROW)

static void
address_network_row_finalize (GObject *object)
{
  AddressNetworkRow *self = ADDRESS_NETWORK_ROW (object);

  g_object_unref (self->form);
  g_ptr_array_unref (self->subnets);
  G_OBJECT_CLASS (address_network_row_parent_class)->finalize (object);
}

static void
address_network_row_class_init (AddressNetworkRowClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = address_network_row_finalize;
}

static void
address_network_row_init (AddressNetworkRow *self)
{
  self->subnets = g_ptr_array_new_with_free_func (g_object_unref);
}

static ClusterClient *
get_client (AddressNetworkRow *self)
{
  return cluster_object_get_client (CLUSTER_OBJECT (cluster_admin_form_get_resource_type (self->form)));
}

static const char *
get_address (AddressNetworkRow *self)
{
  GVariant *address = cluster_admin_form_get_value (self->form, "Address");

  return address != NULL ? g_variant_get_string (address, NULL) : NULL;
}

static void
add_address (GStrvBuilder *taken,
             GVariant     *address)
{
  if (address != NULL && g_variant_is_of_type (address, G_VARIANT_TYPE_STRING))
    g_strv_builder_add (taken, g_variant_get_string (address, NULL));
}

/* Of the nodes, and of the resources. */
static char **
list_taken (ClusterClient *client)
{
  g_autoptr(GStrvBuilder) taken = g_strv_builder_new ();
  GListModel *interfaces = cluster_client_get_network_interfaces (client), *resources = cluster_client_get_resources (client);

  for (guint i = 0; i < g_list_model_get_n_items (interfaces); i++)
    {
      g_autoptr(ClusterObject) interface = g_list_model_get_item (interfaces, i);
      g_autoptr(GVariant) address = cluster_object_get_value (interface, "Address");

      add_address (taken, address);
    }
  for (guint i = 0; i < g_list_model_get_n_items (resources); i++)
    {
      g_autoptr(ClusterObject) resource = g_list_model_get_item (resources, i);
      g_autoptr(GVariant) properties = cluster_object_get_value (resource, "PrivateProperties");
      g_autoptr(GVariant) address = properties != NULL ? g_variant_lookup_value (properties, "Address", NULL) : NULL;

      add_address (taken, address);
    }
  return g_strv_builder_end (taken);
}

static void
selected_cb (AddressNetworkRow *self)
{
  guint selected = adw_combo_row_get_selected (ADW_COMBO_ROW (self));
  GInetAddressMask *subnet = selected < self->subnets->len ? self->subnets->pdata[selected] : NULL;
  ClusterClient *client = get_client (self);

  if (self->is_following || subnet == NULL)
    return;
  self->is_following = TRUE;
  cluster_admin_form_write (self->form, "PrefixLength", g_variant_new_uint32 (g_inet_address_mask_get_length (subnet)));
  if (client != NULL && !address_subnet_contains (subnet, get_address (self)))
    {
      g_auto(GStrv) taken = list_taken (client);
      g_autofree char *address = address_subnet_propose (subnet, (const char *const *) taken);

      if (address != NULL)
        cluster_admin_form_write (self->form, "Address", g_variant_new_string (address));
    }
  self->is_following = FALSE;
}

static void
address_changed_cb (AddressNetworkRow *self)
{
  guint found = GTK_INVALID_LIST_POSITION;

  if (self->is_following)
    return;
  for (guint i = 0; i < self->subnets->len && found == GTK_INVALID_LIST_POSITION; i++)
    if (address_subnet_contains (self->subnets->pdata[i], get_address (self)))
      found = i;
  self->is_following = TRUE;
  adw_combo_row_set_selected (ADW_COMBO_ROW (self), found);
  self->is_following = FALSE;
}

/* A network that no node has described cannot be chosen. */
static void
add_network (AddressNetworkRow *self,
             GtkStringList     *names,
             ClusterObject     *network)
{
  g_autoptr(GVariant) address = cluster_object_get_value (network, "Address"), role = cluster_object_get_value (network, "Role");
  GInetAddressMask *subnet = address != NULL ? g_inet_address_mask_new_from_string (g_variant_get_string (address, NULL), NULL) : NULL;
  gboolean is_internal = role != NULL && g_str_equal (g_variant_get_string (role, NULL), "internal");
  g_autofree char *name = NULL;

  if (subnet == NULL)
    return;
  g_ptr_array_add (self->subnets, subnet);
  /* Translators: name and subnet of a network. */
  name = g_strdup_printf (is_internal ? _("%s, %s, cluster traffic only") : _("%s, %s"), cluster_object_get_name (network), g_variant_get_string (address, NULL));
  gtk_string_list_append (names, name);
}

static int
compare_names (gconstpointer a,
               gconstpointer b)
{
  return g_utf8_collate (cluster_object_get_name (*(ClusterObject *const *) a), cluster_object_get_name (*(ClusterObject *const *) b));
}

static GPtrArray *
list_networks (ClusterClient *client)
{
  GListModel *all = client != NULL ? cluster_client_get_networks (client) : NULL;
  GPtrArray *networks = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; all != NULL && i < g_list_model_get_n_items (all); i++)
    g_ptr_array_add (networks, g_list_model_get_item (all, i));
  g_ptr_array_sort (networks, compare_names);
  return networks;
}

/**
 * address_network_row_new:
 * @form: the properties of a resource of type `ip-address`
 *
 * Returns: (transfer floating): the row
 */
GtkWidget *
address_network_row_new (ClusterAdminForm *form)
{
  AddressNetworkRow *self = g_object_new (ADDRESS_TYPE_NETWORK_ROW, NULL);
  g_autoptr(GtkStringList) names = gtk_string_list_new (NULL);
  g_autoptr(GPtrArray) networks = NULL;

  self->form = g_object_ref (form);
  networks = list_networks (get_client (self));
  for (guint i = 0; i < networks->len; i++)
    add_network (self, names, networks->pdata[i]);
  adw_combo_row_set_model (ADW_COMBO_ROW (self), G_LIST_MODEL (names));
  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self), _("Network"));
  /* Below the title there is room for the subnet, too. */
  adw_combo_row_set_use_subtitle (ADW_COMBO_ROW (self), TRUE);
  adw_action_row_set_subtitle_lines (ADW_ACTION_ROW (self), 0);
  gtk_accessible_update_property (GTK_ACCESSIBLE (self), GTK_ACCESSIBLE_PROPERTY_LABEL, _("Network"), -1);
  gtk_widget_set_visible (GTK_WIDGET (self), self->subnets->len > 0);
  address_changed_cb (self);
  g_signal_connect_object (form, "changed::Address", G_CALLBACK (address_changed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect (self, "notify::selected", G_CALLBACK (selected_cb), NULL);
  return GTK_WIDGET (self);
}
