/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <linux/if_addr.h>
#include <linux/rtnetlink.h>
#include <netlink/errno.h>
#include <netlink/msg.h>
#include <netlink/netlink.h>
#include <string.h>

#include "address-announce.h"
#include "address-watch.h"
#include "cluster-error.h"

#define ANNOUNCE_INTERVAL_MS 1000

struct _AddressWatch
{
  AddressLink link;
  AddressEntry entry;
  GSource *source;
  guint n_announcements; /* left */
  GSource *timer;        /* (nullable): of the next announcement */
};

/* One socket and one thread for all addresses of the process: the kernel tells each listener about each address, so that a socket each would cost
 * the square of their number. */
typedef struct
{
  GMutex lock;
  GHashTable *watches; /* AddressWatch* as keys; guarded by @lock */
  GMainContext *context;
  struct nl_sock *socket;
} Watcher;

static gboolean
event_source_dispatch (GSource     *source,
                       GSourceFunc  callback,
                       gpointer     user_data)
{
  g_source_set_ready_time (source, -1);
  return callback == NULL || callback (user_data);
}

static GSourceFuncs event_source_funcs = { .dispatch = event_source_dispatch };

static void
tell (AddressWatch *watch)
{
  g_source_set_ready_time (watch->source, 0);
}

static gboolean
is_entry (const AddressWatch *watch,
          const AddressEntry *entry)
{
  return watch->entry.index == entry->index && watch->entry.family == entry->family && watch->entry.prefix == entry->prefix
         && memcmp (watch->entry.bytes, entry->bytes, sizeof entry->bytes) == 0;
}

static void
take_entry (Watcher            *watcher,
            const AddressEntry *entry,
            gboolean            is_removed)
{
  GHashTableIter iter;
  gpointer watch;

  if (!is_removed && (entry->flags & IFA_F_DADFAILED) == 0)
    return;
  g_hash_table_iter_init (&iter, watcher->watches);
  while (g_hash_table_iter_next (&iter, &watch, NULL))
    if (is_entry (watch, entry))
      tell (watch);
}

static void
take_link (Watcher           *watcher,
           const AddressLink *link,
           gboolean           is_removed)
{
  GHashTableIter iter;
  gpointer key;

  if (!is_removed && address_kernel_is_usable (link))
    return;
  g_hash_table_iter_init (&iter, watcher->watches);
  while (g_hash_table_iter_next (&iter, &key, NULL))
    {
      AddressWatch *watch = key;

      if (watch->link.index == link->index)
        tell (watch);
    }
}

static int
message_cb (struct nl_msg *message,
            void          *data)
{
  const struct nlmsghdr *header = nlmsg_hdr (message);
  AddressEntry entry;
  AddressLink link;

  if ((header->nlmsg_type == RTM_NEWADDR || header->nlmsg_type == RTM_DELADDR) && address_kernel_parse_entry (header, &entry))
    take_entry (data, &entry, header->nlmsg_type == RTM_DELADDR);
  else if ((header->nlmsg_type == RTM_NEWLINK || header->nlmsg_type == RTM_DELLINK) && address_kernel_parse_link (header, &link))
    take_link (data, &link, header->nlmsg_type == RTM_DELLINK);
  return NL_OK;
}

static gboolean
readable_cb (int          fd,
             GIOCondition condition,
             gpointer     user_data)
{
  Watcher *watcher = user_data;
  GHashTableIter iter;
  gpointer watch;
  int result;

  g_mutex_lock (&watcher->lock);
  result = nl_recvmsgs_default (watcher->socket);
  if (result < 0 && result != -NLE_AGAIN && result != -NLE_INTR)
    {
      g_hash_table_iter_init (&iter, watcher->watches);
      while (g_hash_table_iter_next (&iter, &watch, NULL))
        tell (watch);
    }
  g_mutex_unlock (&watcher->lock);
  return G_SOURCE_CONTINUE;
}

static gpointer
run_watcher (gpointer data)
{
  Watcher *watcher = data;
  g_autoptr(GMainLoop) loop = g_main_loop_new (watcher->context, FALSE);

  g_main_loop_run (loop);
  return NULL;
}

static struct nl_sock *
open_socket (Watcher *watcher)
{
  struct nl_sock *socket = nl_socket_alloc ();

  if (socket == NULL)
    return NULL;
  nl_socket_disable_seq_check (socket);
  nl_socket_modify_cb (socket, NL_CB_VALID, NL_CB_CUSTOM, message_cb, watcher);
  if (nl_connect (socket, NETLINK_ROUTE) == 0 && nl_socket_set_nonblocking (socket) == 0
      && nl_socket_add_memberships (socket, RTNLGRP_LINK, RTNLGRP_IPV4_IFADDR, RTNLGRP_IPV6_IFADDR, 0) == 0)
    return socket;
  nl_socket_free (socket);
  return NULL;
}

static gpointer
start_watcher (gpointer data)
{
  Watcher *watcher = g_new0 (Watcher, 1);
  g_autoptr(GSource) source = NULL;

  g_mutex_init (&watcher->lock);
  watcher->watches = g_hash_table_new (NULL, NULL);
  watcher->socket = open_socket (watcher);
  if (watcher->socket == NULL)
    return watcher;
  watcher->context = g_main_context_new ();
  source = g_unix_fd_source_new (nl_socket_get_fd (watcher->socket), G_IO_IN);
  g_source_set_callback (source, G_SOURCE_FUNC (readable_cb), watcher, NULL);
  g_source_attach (source, watcher->context);
  g_thread_unref (g_thread_new ("addresses", run_watcher, watcher));
  return watcher;
}

static Watcher *
get_watcher (void)
{
  static GOnce once = G_ONCE_INIT;

  return g_once (&once, start_watcher, NULL);
}

static gboolean
announce_cb (gpointer user_data)
{
  AddressWatch *watch = user_data;
  Watcher *watcher = get_watcher ();
  gboolean goes_on;

  g_mutex_lock (&watcher->lock);
  /* Freed or renewed while this was on its way */
  if (!g_hash_table_contains (watcher->watches, watch) || watch->timer != g_main_current_source ())
    {
      g_mutex_unlock (&watcher->lock);
      return G_SOURCE_REMOVE;
    }
  address_announce (&watch->link, &watch->entry);
  goes_on = --watch->n_announcements > 0;
  g_mutex_unlock (&watcher->lock);
  return goes_on;
}

/**
 * address_watch_new:
 * @link: the address's interface
 * @entry: the address, which is there
 * @n_announcements: how often its neighbours are told, once a second from now on
 * @error: %CLUSTER_ERROR_FAILED
 *
 * Returns: (transfer full): a watch; what happened before is not seen
 */
AddressWatch *
address_watch_new (const AddressLink   *link,
                   const AddressEntry  *entry,
                   guint                n_announcements,
                   GError             **error)
{
  Watcher *watcher = get_watcher ();
  AddressWatch *watch;

  if (watcher->socket == NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("cannot subscribe to network change notifications; check the sandbox settings of the resource monitor"));
      return NULL;
    }
  watch = g_new0 (AddressWatch, 1);
  watch->source = g_source_new (&event_source_funcs, sizeof (GSource));
  address_watch_renew (watch, link, entry, n_announcements);
  return watch;
}

static void
clear_timer (AddressWatch *watch)
{
  if (watch->timer != NULL)
    g_source_destroy (watch->timer);
  g_clear_pointer (&watch->timer, g_source_unref);
}

/* Watches and announces the address on @link, which may have been created again. */
void
address_watch_renew (AddressWatch       *watch,
                     const AddressLink  *link,
                     const AddressEntry *entry,
                     guint               n_announcements)
{
  Watcher *watcher = get_watcher ();

  g_mutex_lock (&watcher->lock);
  watch->link = *link;
  watch->entry = *entry;
  g_hash_table_add (watcher->watches, watch);
  clear_timer (watch);
  if (n_announcements > 1)
    {
      watch->n_announcements = n_announcements - 1;
      watch->timer = g_timeout_source_new (ANNOUNCE_INTERVAL_MS);
      g_source_set_callback (watch->timer, announce_cb, watch, NULL);
      g_source_attach (watch->timer, watcher->context);
    }
  g_mutex_unlock (&watcher->lock);
  if (n_announcements > 0)
    address_announce (link, entry);
}

/**
 * address_watch_get_source:
 * @watch: a watch
 *
 * Returns: (transfer none): a source, not attached, that is dispatched when the address or its link may have been lost
 */
GSource *
address_watch_get_source (AddressWatch *watch)
{
  return watch->source;
}

/**
 * address_watch_free:
 * @watch: (transfer full): a watch
 *
 * Ends it: its source does not become ready any more.
 */
void
address_watch_free (AddressWatch *watch)
{
  Watcher *watcher = get_watcher ();

  g_mutex_lock (&watcher->lock);
  g_hash_table_remove (watcher->watches, watch);
  g_mutex_unlock (&watcher->lock);
  clear_timer (watch);
  g_source_destroy (watch->source);
  g_source_unref (watch->source);
  g_free (watch);
}

/* Returns the context of the watching thread. Call it only after address_watch_new() has succeeded. */
GMainContext *
address_watch_get_context (void)
{
  return get_watcher ()->context;
}
