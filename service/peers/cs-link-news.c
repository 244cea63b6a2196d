/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-event.h"
#include "cs-link-news.h"

struct _CsLinkNews
{
  CsModel *model;
  GHashTable *lost; /* set of paths: what was told to be lost */
};

/**
 * cs_link_news_new:
 * @model: the cluster
 *
 * Returns: (transfer full): as if all had been well so far
 */
CsLinkNews *
cs_link_news_new (CsModel *model)
{
  CsLinkNews *self = g_new0 (CsLinkNews, 1);

  self->model = g_object_ref (model);
  self->lost = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  return self;
}

/**
 * cs_link_news_free:
 * @self: (transfer full): news
 *
 * Frees @self.
 */
void
cs_link_news_free (CsLinkNews *self)
{
  g_object_unref (self->model);
  g_hash_table_unref (self->lost);
  g_free (self);
}

static gboolean
is_news (CsLinkNews *self,
         const char *path,
         gboolean    is_lost)
{
  return g_hash_table_contains (self->lost, path) != is_lost;
}

static gboolean
is_network_news (CsLinkNews *self,
                 CsNetwork  *network)
{
  return !g_str_equal (network->state, "unavailable") && is_news (self, network->path, g_str_equal (network->state, "down"));
}

/* On a network that is down all hear nobody: only who has no link of its own is told of. */
static gboolean
is_interface_news (CsLinkNews         *self,
                   CsNetworkInterface *interface)
{
  CsNetwork *network = cs_model_get_network (self->model, interface->network);
  gboolean has_link = *interface->adapter != '\0' && !g_str_equal (interface->link_state, "down");

  if (!interface->is_told || (has_link && network != NULL && g_str_equal (network->state, "down")))
    return FALSE;
  return is_news (self, interface->path, !g_str_equal (interface->state, "up"));
}

/**
 * cs_link_news_has:
 * @self: news
 *
 * Returns: whether there would be something to tell if things stayed as they are
 */
gboolean
cs_link_news_has (CsLinkNews *self)
{
  g_autoptr(GPtrArray) networks = cs_model_list (self->model, CS_OBJECT_NETWORK);
  g_autoptr(GPtrArray) interfaces = cs_model_list (self->model, CS_OBJECT_NETWORK_INTERFACE);

  for (guint i = 0; i < networks->len; i++)
    if (is_network_news (self, networks->pdata[i]))
      return TRUE;
  for (guint i = 0; i < interfaces->len; i++)
    if (is_interface_news (self, interfaces->pdata[i]))
      return TRUE;
  return FALSE;
}

static void
tell (CsLinkNews *self,
      GPtrArray  *events,
      gint64      time_us,
      gboolean    is_lost,
      const char *kind,
      const char *path,
      const char *name,
      const char *message)
{
  if (is_lost)
    g_hash_table_add (self->lost, g_strdup (path));
  else
    g_hash_table_remove (self->lost, path);
  g_ptr_array_add (events, g_variant_ref_sink (cs_event_new (time_us, is_lost ? CS_EVENT_WARNING : CS_EVENT_NOTICE, kind, path, name, NULL, NULL, message)));
}

static void
tell_network (CsLinkNews *self,
              GPtrArray  *events,
              gint64      time_us,
              CsNetwork  *network)
{
  gboolean is_lost = g_str_equal (network->state, "down");
  const char *name = cs_network_get_name (network);
  g_autofree char *message = is_lost ? g_strdup_printf (_("Network “%s” is down: no node can reach another one on it. "
                                                          "Check its switch"), name)
                                     : g_strdup_printf (_("Network “%s” is up again"), name);

  tell (self, events, time_us, is_lost, is_lost ? "network-down" : "network-up", network->path, name, message);
}

static void
tell_interface (CsLinkNews         *self,
                GPtrArray          *events,
                gint64              time_us,
                CsNetworkInterface *interface)
{
  gboolean is_lost = !g_str_equal (interface->state, "up");
  const char *name = cs_network_interface_get_name (interface);
  g_autofree char *problem = is_lost ? cs_network_interface_explain (interface) : NULL;
  g_autofree char *message = is_lost ? g_strdup_printf (_("Network interface “%s” is down: %s"), name, problem)
                                     : g_strdup_printf (_("Network interface “%s” is up again"), name);

  tell (self, events, time_us, is_lost, is_lost ? "interface-down" : "interface-up", interface->path, name, message);
}

/**
 * cs_link_news_take:
 * @self: news
 * @time_us: microseconds UTC
 *
 * Returns: (transfer full) (element-type GVariant): an event for each change since the last call
 */
GPtrArray *
cs_link_news_take (CsLinkNews *self,
                   gint64      time_us)
{
  g_autoptr(GPtrArray) networks = cs_model_list (self->model, CS_OBJECT_NETWORK);
  g_autoptr(GPtrArray) interfaces = cs_model_list (self->model, CS_OBJECT_NETWORK_INTERFACE);
  GPtrArray *events = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);

  for (guint i = 0; i < networks->len; i++)
    if (is_network_news (self, networks->pdata[i]))
      tell_network (self, events, time_us, networks->pdata[i]);
  for (guint i = 0; i < interfaces->len; i++)
    if (is_interface_news (self, interfaces->pdata[i]))
      tell_interface (self, events, time_us, interfaces->pdata[i]);
  return events;
}
