/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <netinet/in.h>
#include <string.h>
#include <unistd.h>

#include "address-arp.h"
#include "address-check.h"
#include "address-ndp.h"
#include "cluster-error.h"

/* RFC 5227 sends three probes one to two seconds apart, for a machine that boots. Here they are spread over the time
 * that the administrator allows. */
#define N_PROBES 3
/* Each check in the background needs a thread and two file descriptors. */
#define BACKGROUND_MAX 1024
/* A flood of packets must not delay the probes or the end of the check. */
#define PACKETS_PER_TURN 1024

struct _AddressCheck
{
  AddressLink link;
  AddressEntry entry;
  char *text;
  AddressCheckPurpose purpose;
  int fd;
  gint64 interval_us;
  gint64 next_us; /* of the next probe, or of the end */
  guint n_sent;
  gboolean is_done;
  char *owner; /* (nullable): the MAC address of the machine that has the address */

  GCancellable *stop; /* ends the thread */
  GMutex lock;        /* guards @callback, also while it runs */
  AddressConflictFunc callback;
  gpointer user_data;
};

static int n_in_background;

/* This blocks for a while, so the thread does it, and not a later stop of the resource. */
static void
close_socket (AddressCheck *self)
{
  if (self->fd >= 0)
    close (self->fd);
  self->fd = -1;
}

static void
clear (gpointer data)
{
  AddressCheck *self = data;

  close_socket (self);
  g_free (self->text);
  g_free (self->owner);
  g_object_unref (self->stop);
  g_mutex_clear (&self->lock);
}

/* Another machine's claim conflicts only with a claim of this node (RFC 5227 section 2.1.1, RFC 4862 section 5.4.3). */
static void
read_packets (AddressCheck *self)
{
  AddressPacket packet;
  guint8 mac[ETH_ALEN];

  for (guint i = 0; i < PACKETS_PER_TURN && self->owner == NULL && address_packet_receive (self->fd, &packet); i++)
    {
      AddressPacketMeaning meaning = self->entry.family == AF_INET ? address_arp_parse (&packet, &self->entry, mac)
                                                                   : address_ndp_parse (&packet, &self->entry, mac);

      if ((meaning == ADDRESS_PACKET_OWNER || (meaning == ADDRESS_PACKET_CLAIM && self->purpose == ADDRESS_CHECK_CLAIM))
          && !address_packet_is_local (&self->link, mac))
        self->owner = g_strdup_printf ("%02x:%02x:%02x:%02x:%02x:%02x", mac[0], mac[1], mac[2], mac[3], mac[4], mac[5]);
    }
}

/* Each wait counts from its own probe, so a busy node still sends all probes and gives each its full time. */
static void
send_probe (AddressCheck *self)
{
  if (self->entry.family == AF_INET)
    address_arp_probe (&self->link, &self->entry, self->purpose == ADDRESS_CHECK_CLAIM);
  else
    address_ndp_probe (&self->link, &self->entry);
  self->n_sent++;
  self->next_us = g_get_monotonic_time () + self->interval_us;
}

static void
listen_for (AddressCheck *self, guint limit_ms, GCancellable *cancellable)
{
  GPollFD fds[2] = { { .fd = self->fd, .events = G_IO_IN }, { .fd = -1 } };
  gboolean has_cancel_fd = g_cancellable_make_pollfd (cancellable, &fds[1]);
  gint64 end_us;

  if (self->n_sent == 0)
    send_probe (self);
  end_us = g_get_monotonic_time () + (gint64) limit_ms * 1000;
  while (!self->is_done && !g_cancellable_is_cancelled (cancellable))
    {
      /* The clock is read first, so that every answer that came in time is seen. */
      gint64 now_us = g_get_monotonic_time ();

      read_packets (self);
      self->is_done = self->owner != NULL || (now_us >= self->next_us && self->n_sent == N_PROBES);
      if (self->is_done || now_us >= end_us)
        break;
      if (now_us >= self->next_us)
        send_probe (self);
      else
        g_poll (fds, has_cancel_fd ? 2 : 1, (int) ((MIN (self->next_us, end_us) - now_us + 999) / 1000));
    }
  if (has_cancel_fd)
    g_cancellable_release_fd (cancellable);
}

static gpointer
background_thread (gpointer data)
{
  AddressCheck *self = data;
  g_autoptr (GError) error = NULL;

  if (!address_check_run (self, ADDRESS_CHECK_ALL, self->stop, &error))
    {
      g_mutex_lock (&self->lock);
      if (self->callback != NULL)
        self->callback (error, self->user_data);
      g_mutex_unlock (&self->lock);
    }
  close_socket (self);
  g_atomic_rc_box_release_full (self, clear);
  g_atomic_int_add (&n_in_background, -1);
  return NULL;
}

static gboolean
start_thread (AddressCheck *self)
{
  GThread *thread = NULL;

  g_atomic_rc_box_acquire (self);
  if (g_atomic_int_add (&n_in_background, 1) < BACKGROUND_MAX)
    thread = g_thread_try_new ("address-check", background_thread, self, NULL);
  if (thread != NULL)
    {
      g_thread_unref (thread);
      return TRUE;
    }
  g_atomic_int_add (&n_in_background, -1);
  g_atomic_rc_box_release_full (self, clear);
  return FALSE;
}

/* Begins to listen on the Ethernet interface of @place. Fails with %CLUSTER_ERROR_NOT_AUTHORIZED. */
AddressCheck *
address_check_new (const AddressOptions *options,
                   const AddressPlace *place,
                   AddressCheckPurpose purpose,
                   GError **error)
{
  gboolean is_ipv4 = options->family == AF_INET;
  int fd =
    is_ipv4 ? address_arp_listen (&place->link, &place->entry) : address_ndp_listen (&place->link, &place->entry);
  AddressCheck *self;

  if (fd < 0)
    {
      g_set_error (
        error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED,
        _ (
          "cannot check for address conflicts on '%s': %s; give the resource monitor CAP_NET_RAW, or set ConflictCheck to false"),
        place->link.name, g_strerror (errno));
      return NULL;
    }
  self = g_atomic_rc_box_new0 (AddressCheck);
  self->link = place->link;
  self->entry = place->entry;
  self->text = g_strdup (options->text);
  self->purpose = purpose;
  self->fd = fd;
  self->interval_us =
    (gint64) (is_ipv4 ? options->check_ms : address_ndp_get_detection_ms (&place->link)) * 1000 / N_PROBES;
  self->stop = g_cancellable_new ();
  g_mutex_init (&self->lock);
  return self;
}

/* Continues the check for at most @limit_ms, and blocks meanwhile. Fails with %CLUSTER_ERROR_CONFLICT or
 * %G_IO_ERROR_CANCELLED. */
gboolean
address_check_run (AddressCheck *self, guint limit_ms, GCancellable *cancellable, GError **error)
{
  listen_for (self, limit_ms, cancellable);
  if (g_cancellable_set_error_if_cancelled (cancellable, error))
    return FALSE;
  if (self->owner == NULL)
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT,
    _ (
      "%s is in use on '%s' by the machine with MAC address %s; remove it from that machine or choose a different address"),
    self->text, self->link.name, self->owner);
  return FALSE;
}

/* Returns the MAC address of the machine that address_check_run() has found, or NULL. */
const char *
address_check_get_owner (AddressCheck *self)
{
  return self->owner;
}

/* This node now has the address. Runs the rest of the check in a thread, which calls @callback if it finds a conflict.
 * If no thread is available, this is address_check_run() without a limit. */
gboolean
address_check_finish (AddressCheck *self,
                      AddressConflictFunc callback,
                      gpointer user_data,
                      GCancellable *cancellable,
                      GError **error)
{
  gboolean is_free;

  /* From now on the kernel answers other machines' claims, and they give up. */
  self->purpose = ADDRESS_CHECK_INQUIRE;
  self->callback = callback;
  self->user_data = user_data;
  if (start_thread (self))
    return TRUE;
  is_free = address_check_run (self, ADDRESS_CHECK_ALL, cancellable, error);
  close_socket (self);
  return is_free;
}

/* Ends the check. The callback is not running when this returns, and is not called later. */
void
address_check_free (AddressCheck *self)
{
  g_mutex_lock (&self->lock);
  self->callback = NULL;
  g_mutex_unlock (&self->lock);
  g_cancellable_cancel (self->stop);
  g_atomic_rc_box_release_full (self, clear);
}
