/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-section.h"

/**
 * AdminSection:
 *
 * What is below a cluster in the tree: its nodes, its groups, and so on.
 */
typedef struct
{
  const char *name;
  const char *title;
  const char *icon_name;
  GListModel *(*get_objects) (ClusterClient *client);   /* (nullable): a section without objects */
  gboolean is_rare;                                     /* the sidebar folds it away */
} SectionKind;

/* In the order of the tree. A new one needs a page in pages/admin-pages.c, too. */
static const SectionKind kinds[] = {
  { "groups", N_("Groups"), "admin-group-symbolic", cluster_client_get_groups },
  { "nodes", N_("Nodes"), "admin-node-symbolic", cluster_client_get_nodes },
  { "resources", N_("Resources"), "admin-resource-symbolic", cluster_client_get_resources },
  { "outages", N_("Outages"), "admin-outage-symbolic", NULL },
  { "events", N_("Events"), "admin-event-symbolic", NULL },
  { "quorum", N_("Quorum"), "admin-quorum-symbolic", NULL },
  { "sequences", N_("Drills and Updates"), "admin-sequence-symbolic", NULL, TRUE },
  { "history", N_("Configuration History"), "admin-history-symbolic", NULL, TRUE },
  { "fence-devices", N_("Fence Devices"), "admin-fence-symbolic", cluster_client_get_fence_devices, TRUE },
  { "alerts", N_("Alerts"), "admin-alert-symbolic", cluster_client_get_alerts, TRUE },
  { "networks", N_("Networks"), "admin-network-symbolic", cluster_client_get_networks, TRUE },
  { "network-interfaces", N_("Network Interfaces"), "admin-interface-symbolic", cluster_client_get_network_interfaces,
    TRUE },
  { "resource-types", N_("Resource Types"), "admin-type-symbolic", cluster_client_get_resource_types, TRUE },
};

struct _AdminSection
{
  GObject parent_instance;

  const SectionKind *kind;
  GListModel *objects;     /* (owned) (nullable) */
};

G_DEFINE_FINAL_TYPE (AdminSection, admin_section, G_TYPE_OBJECT)

static void
admin_section_finalize (GObject *object)
{
  g_clear_object (&ADMIN_SECTION (object)->objects);
  G_OBJECT_CLASS (admin_section_parent_class)->finalize (object);
}

static void
admin_section_class_init (AdminSectionClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_section_finalize;
}

static void
admin_section_init (AdminSection *self)
{
}

static AdminSection *
make_section (GListStore        *store,
              const SectionKind *kind,
              ClusterClient     *client)
{
  AdminSection *section;

  for (guint i = 0; g_str_equal (kind->name, "events") && i < g_list_model_get_n_items (G_LIST_MODEL (store)); i++)
    {
      g_autoptr(AdminSection) known = g_list_model_get_item (G_LIST_MODEL (store), i);

      if (known->kind == kind)
        return g_steal_pointer (&known);
    }
  section = g_object_new (ADMIN_TYPE_SECTION, NULL);
  section->kind = kind;
  section->objects = kind->get_objects != NULL ? g_object_ref (kind->get_objects (client)) : NULL;
  return section;
}

/**
 * admin_section_fill:
 * @store: a list of #AdminSection
 * @client: a client
 *
 * Replaces the sections, so that the window builds their pages again for @client. Only the events section stays: its timeline
 * switches between clients, and its page follows them.
 */
void
admin_section_fill (GListStore    *store,
                    ClusterClient *client)
{
  g_autoptr(GPtrArray) sections = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    g_ptr_array_add (sections, make_section (store, &kinds[i], client));
  g_list_store_splice (store, 0, g_list_model_get_n_items (G_LIST_MODEL (store)), sections->pdata, sections->len);
}

/**
 * admin_section_get_name:
 * @self: a section
 *
 * Returns: (transfer none): its name, by which its page is found
 */
const char *
admin_section_get_name (AdminSection *self)
{
  return self->kind->name;
}

/**
 * admin_section_get_title:
 * @self: a section
 *
 * Returns: (transfer none): what people read
 */
const char *
admin_section_get_title (AdminSection *self)
{
  return _(self->kind->title);
}

/**
 * admin_section_get_icon_name:
 * @self: a section
 *
 * Returns: (transfer none): name of its icon
 */
const char *
admin_section_get_icon_name (AdminSection *self)
{
  return self->kind->icon_name;
}

/* Whether the sidebar lists @self under "More". */
gboolean
admin_section_is_rare (AdminSection *self)
{
  return self->kind->is_rare;
}

/**
 * admin_section_get_objects:
 * @self: a section
 *
 * Returns: (transfer none) (nullable): its objects, live
 */
GListModel *
admin_section_get_objects (AdminSection *self)
{
  return self->objects;
}

/**
 * admin_section_get_nth_title:
 * @position: a position in the tree, from 0
 *
 * Returns: (transfer none) (nullable): the title of that section; %NULL after the last
 */
const char *
admin_section_get_nth_title (guint position)
{
  return position < G_N_ELEMENTS (kinds) ? _(kinds[position].title) : NULL;
}
