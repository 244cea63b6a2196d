/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-page.h"

/**
 * AdminPage:
 *
 * What a window shows of one item of its tree. A kind of page is a class below this one, builds itself in `constructed`, follows the objects of its client
 * by their signals, and has a line in `admin-pages.c`. A page lives as long as it is shown, and its item never changes.
 */
typedef struct
{
  AdminConnection *connection;   /* (owned) */
  GObject *item;                 /* (owned): AdminSection or ClusterObject */
  GListModel *rows;              /* (owned) (nullable) */
} AdminPagePrivate;

enum
{
  PROP_CONNECTION = 1,
  PROP_ITEM,
  PROP_ROWS,
  N_PROPS
};

static GParamSpec *specs[N_PROPS];

G_DEFINE_ABSTRACT_TYPE_WITH_PRIVATE (AdminPage, admin_page, ADW_TYPE_BIN)

static AdminPagePrivate *
get_private (AdminPage *self)
{
  return admin_page_get_instance_private (self);
}

static void
admin_page_get_property (GObject    *object,
                         guint       prop_id,
                         GValue     *value,
                         GParamSpec *pspec)
{
  AdminPagePrivate *priv = get_private (ADMIN_PAGE (object));

  switch (prop_id)
    {
    case PROP_CONNECTION:
      g_value_set_object (value, priv->connection);
      break;
    case PROP_ITEM:
      g_value_set_object (value, priv->item);
      break;
    case PROP_ROWS:
      g_value_set_object (value, priv->rows);
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, prop_id, pspec);
    }
}

static void
admin_page_set_property (GObject      *object,
                         guint         prop_id,
                         const GValue *value,
                         GParamSpec   *pspec)
{
  AdminPagePrivate *priv = get_private (ADMIN_PAGE (object));

  switch (prop_id)
    {
    case PROP_CONNECTION:
      priv->connection = g_value_dup_object (value);
      break;
    case PROP_ITEM:
      priv->item = g_value_dup_object (value);
      break;
    case PROP_ROWS:
      admin_page_set_rows (ADMIN_PAGE (object), g_value_get_object (value));
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, prop_id, pspec);
    }
}

static void
admin_page_dispose (GObject *object)
{
  AdminPagePrivate *priv = get_private (ADMIN_PAGE (object));

  g_clear_object (&priv->rows);
  G_OBJECT_CLASS (admin_page_parent_class)->dispose (object);
}

static void
admin_page_finalize (GObject *object)
{
  AdminPagePrivate *priv = get_private (ADMIN_PAGE (object));

  g_clear_object (&priv->item);
  g_clear_object (&priv->connection);
  G_OBJECT_CLASS (admin_page_parent_class)->finalize (object);
}

static void
admin_page_class_init (AdminPageClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);

  object_class->get_property = admin_page_get_property;
  object_class->set_property = admin_page_set_property;
  object_class->dispose = admin_page_dispose;
  object_class->finalize = admin_page_finalize;

  /**
   * AdminPage:connection:
   *
   * The cluster that it shows something of.
   */
  specs[PROP_CONNECTION] = g_param_spec_object ("connection", NULL, NULL, ADMIN_TYPE_CONNECTION,
                                                G_PARAM_READWRITE | G_PARAM_CONSTRUCT_ONLY | G_PARAM_STATIC_STRINGS);
  /**
   * AdminPage:item:
   *
   * What it shows: an #AdminSection or a #ClusterObject.
   */
  specs[PROP_ITEM] = g_param_spec_object ("item", NULL, NULL, G_TYPE_OBJECT,
                                          G_PARAM_READWRITE | G_PARAM_CONSTRUCT_ONLY | G_PARAM_STATIC_STRINGS);
  /**
   * AdminPage:rows:
   *
   * The objects that are selected on the page, live; %NULL when nothing can be selected there.
   */
  specs[PROP_ROWS] = g_param_spec_object ("rows", NULL, NULL, G_TYPE_LIST_MODEL,
                                          G_PARAM_READWRITE | G_PARAM_STATIC_STRINGS | G_PARAM_EXPLICIT_NOTIFY);
  g_object_class_install_properties (object_class, N_PROPS, specs);
}

static void
admin_page_init (AdminPage *self)
{
}

/**
 * admin_page_get_connection:
 * @self: a page
 *
 * Returns: (transfer none): the cluster that it shows something of
 */
AdminConnection *
admin_page_get_connection (AdminPage *self)
{
  return get_private (self)->connection;
}

/**
 * admin_page_get_client:
 * @self: a page
 *
 * Returns: (transfer none): where the objects are
 */
ClusterClient *
admin_page_get_client (AdminPage *self)
{
  return admin_connection_get_client (get_private (self)->connection);
}

/**
 * admin_page_get_item:
 * @self: a page
 *
 * Returns: (transfer none): what it shows: an #AdminSection or a #ClusterObject
 */
GObject *
admin_page_get_item (AdminPage *self)
{
  return get_private (self)->item;
}

/**
 * admin_page_get_object:
 * @self: a page
 *
 * Returns: (transfer none) (nullable): the object that it shows; %NULL for the page of a section
 */
ClusterObject *
admin_page_get_object (AdminPage *self)
{
  GObject *item = get_private (self)->item;

  return CLUSTER_IS_OBJECT (item) ? CLUSTER_OBJECT (item) : NULL;
}

/**
 * admin_page_get_rows:
 * @self: a page
 *
 * Returns: (transfer none) (nullable): the objects that are selected on it
 */
GListModel *
admin_page_get_rows (AdminPage *self)
{
  return get_private (self)->rows;
}

/**
 * admin_page_set_rows:
 * @self: a page
 * @rows: (nullable) (element-type ClusterObject): the objects that are selected on it, live
 *
 * Says what the actions of the window act on. When nothing is selected they act on the object of the page.
 */
void
admin_page_set_rows (AdminPage  *self,
                     GListModel *rows)
{
  if (g_set_object (&get_private (self)->rows, rows))
    g_object_notify_by_pspec (G_OBJECT (self), specs[PROP_ROWS]);
}

/**
 * admin_page_find:
 * @self: a page
 *
 * Lets the user look for something on it, when there is something to look through.
 */
void
admin_page_find (AdminPage *self)
{
  if (ADMIN_PAGE_GET_CLASS (self)->find != NULL)
    ADMIN_PAGE_GET_CLASS (self)->find (self);
}

/**
 * admin_page_show_object:
 * @widget: a widget on a page
 * @object: an object of the same cluster
 *
 * Shows the page of another object in its place.
 */
void
admin_page_show_object (GtkWidget     *widget,
                        ClusterObject *object)
{
  gtk_widget_activate_action (widget, "win.show", "s", cluster_object_get_path (object));
}
