/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-admin-page.h"

/**
 * ClusterAdminPage:
 *
 * A page that an extension adds to the wizard for new resources. The wizard keeps the page as long as its widget
 * exists.
 */
struct _ClusterAdminPage
{
  GObject parent_instance;

  char *title;       /* (owned) */
  GtkWidget *widget; /* (owned) */
  char *problem;     /* (owned) (nullable) */
};

G_DEFINE_FINAL_TYPE (ClusterAdminPage, cluster_admin_page, G_TYPE_OBJECT)

enum
{
  PROP_PROBLEM = 1,
  N_PROPS,
};

static GParamSpec *properties[N_PROPS];

static void
cluster_admin_page_finalize (GObject *object)
{
  ClusterAdminPage *self = CLUSTER_ADMIN_PAGE (object);

  g_free (self->title);
  g_clear_object (&self->widget);
  g_free (self->problem);
  G_OBJECT_CLASS (cluster_admin_page_parent_class)->finalize (object);
}

static void
cluster_admin_page_get_property (GObject    *object,
                                 guint       id,
                                 GValue     *value,
                                 GParamSpec *pspec)
{
  g_value_set_string (value, CLUSTER_ADMIN_PAGE (object)->problem);
}

static void
cluster_admin_page_class_init (ClusterAdminPageClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);

  object_class->finalize = cluster_admin_page_finalize;
  object_class->get_property = cluster_admin_page_get_property;

  /**
   * ClusterAdminPage:problem:
   *
   * The message that was last set with cluster_admin_page_set_problem().
   */
  properties[PROP_PROBLEM] = g_param_spec_string ("problem", NULL, NULL, NULL, G_PARAM_READABLE | G_PARAM_STATIC_STRINGS);
  g_object_class_install_properties (object_class, N_PROPS, properties);
}

static void
cluster_admin_page_init (ClusterAdminPage *self)
{
}

/**
 * cluster_admin_page_new:
 * @title: the translated page title
 * @widget: (transfer floating): the content of the page
 *
 * Returns: (transfer full): a new page with no problem set
 */
ClusterAdminPage *
cluster_admin_page_new (const char *title,
                        GtkWidget  *widget)
{
  ClusterAdminPage *self = g_object_new (CLUSTER_TYPE_ADMIN_PAGE, NULL);

  self->title = g_strdup (title);
  self->widget = g_object_ref_sink (widget);
  return self;
}

/**
 * cluster_admin_page_get_title:
 * @self: a page
 *
 * Returns: (transfer none): the title
 */
const char *
cluster_admin_page_get_title (ClusterAdminPage *self)
{
  return self->title;
}

/**
 * cluster_admin_page_get_widget:
 * @self: a page
 *
 * Returns: (transfer none): the content of the page
 */
GtkWidget *
cluster_admin_page_get_widget (ClusterAdminPage *self)
{
  return self->widget;
}

/**
 * cluster_admin_page_get_problem:
 * @self: a page
 *
 * Returns: (transfer none) (nullable): the problem that prevents the user from continuing
 */
const char *
cluster_admin_page_get_problem (ClusterAdminPage *self)
{
  return self->problem;
}

/**
 * cluster_admin_page_set_problem:
 * @self: a page
 * @sentence: (nullable): what is missing or wrong and how to fix it, or %NULL to clear the problem
 *
 * Sets a problem. The wizard shows it and does not continue past the page until it is cleared. For a problem with a
 * single property, prefer the `validate` entry point, which also applies in the properties window.
 */
void
cluster_admin_page_set_problem (ClusterAdminPage *self,
                                const char       *sentence)
{
  if (g_strcmp0 (self->problem, sentence) == 0)
    return;
  g_free (self->problem);
  self->problem = g_strdup (sentence);
  g_object_notify_by_pspec (G_OBJECT (self), properties[PROP_PROBLEM]);
}
