/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib-unix.h>
#include <stdio.h>
#include <string.h>

#include "cs-corosync-driver.h"

/*
 * A node of a test: prints, a line each, what the driver tells, and sends what it reads.
 *
 *   view RING QUORATE EVICTED NODE...        message NODE SIZE TEXT        problem TEXT        links NODE/LINK=UP...
 *
 * Lines on its input: "send TEXT", "large BYTES TEXT" (a frame of that size that begins with TEXT), "many N TEXT" (TEXT
 * 1 … TEXT N), "hang" (the main loop stops), "continue", "facts", "close". Usage: network-probe [BYTES that
 * may be unread]
 */

typedef struct
{
  GMainLoop *loop;
  CsDriver *driver;
} Probe;

static void
view_cb (CsDriver *driver, const CsView *view, Probe *probe)
{
  printf ("view %u.%" G_GUINT64_FORMAT " %s %s", view->ring_node, view->ring_sequence,
          view->is_quorate ? "quorate" : "inquorate", view->was_evicted ? "evicted" : "present");
  for (guint i = 0; i < view->nodes->len; i++)
    printf (" %u", g_array_index (view->nodes, guint32, i));
  printf ("\n");
}

static void
message_cb (CsDriver *driver, guint node, GBytes *frame, Probe *probe)
{
  gsize size;
  const char *text = g_bytes_get_data (frame, &size);

  printf ("message %u %" G_GSIZE_FORMAT " %.*s\n", node, size, (int) MIN (strnlen (text, size), 60), text);
}

static void
problem_cb (CsDriver *driver, const char *text, Probe *probe)
{
  g_autofree char *line = g_strdelimit (g_strdup (text != NULL ? text : "none"), "\n", '|');

  printf ("problem %s\n", line);
}

static void
links_cb (CsDriver *driver, Probe *probe)
{
  GPtrArray *links = cs_driver_get_links (driver);

  printf ("links");
  for (guint i = 0; i < links->len; i++)
    {
      const CsDriverLink *link = links->pdata[i];

      printf (" %u/%u=%s", link->node, link->link, link->is_connected ? "up" : "down");
    }
  printf ("\n");
}

static void
print_facts (CsDriver *driver)
{
  const CsDriverFacts *facts = cs_driver_get_facts (driver);

  printf ("facts node=%u cluster=%s encrypted=%d token=%u consensus=%u detection=%u votes=%u/%u needed=%u\n",
          facts->node, facts->cluster, facts->is_encrypted, facts->timing.token_ms, facts->timing.consensus_ms,
          facts->timing.detection_ms, facts->quorum.votes, facts->quorum.expected, facts->quorum.needed);
  for (guint i = 0; i < facts->peers->len; i++)
    {
      const CsDriverPeer *peer = facts->peers->pdata[i];
      g_autofree char *addresses = g_strjoinv (",", peer->addresses);

      printf ("peer %u %s votes=%u %s\n", peer->node, peer->name, peer->votes, addresses);
    }
  for (guint i = 0; i < facts->links->len; i++)
    {
      const CsDriverLink *link = facts->links->pdata[i];

      printf ("link %u/%u %s->%s connected=%d mtu=%u latency=%u down=%u\n", link->node, link->link, link->local_address,
              link->address, link->is_connected, link->mtu, link->latency_us, link->down_count);
    }
}

static void
send_text (CsDriver *driver, const char *text, gsize size)
{
  g_autofree char *data = g_malloc0 (size);
  g_autoptr(GBytes) frame = NULL;

  memcpy (data, text, MIN (size, strlen (text) + 1));
  frame = g_bytes_new_take (g_steal_pointer (&data), size);
  cs_driver_send (driver, frame);
}

static void
obey (Probe *probe, const char *line)
{
  char text[200];
  unsigned long number;

  if (sscanf (line, "send %199[^\n]", text) == 1)
    send_text (probe->driver, text, strlen (text) + 1);
  else if (sscanf (line, "large %lu %199[^\n]", &number, text) == 2)
    send_text (probe->driver, text, number);
  else if (sscanf (line, "many %lu %190[^\n]", &number, text) == 2)
    for (unsigned long i = 1; i <= number; i++)
      {
        g_autofree char *numbered = g_strdup_printf ("%s %lu", text, i);

        send_text (probe->driver, numbered, strlen (numbered) + 1);
      }
  else if (g_str_has_prefix (line, "hang"))
    g_poll (&(GPollFD){ .fd = STDIN_FILENO, .events = G_IO_IN }, 1, -1);
  else if (g_str_has_prefix (line, "facts"))
    print_facts (probe->driver);
  else if (g_str_has_prefix (line, "close"))
    g_main_loop_quit (probe->loop);
  else if (!g_str_has_prefix (line, "continue"))
    printf ("what is '%s'?\n", g_strchomp ((char *) line));
}

static gboolean
input_cb (GIOChannel *channel, GIOCondition condition, gpointer user_data)
{
  g_autofree char *line = NULL;

  if (g_io_channel_read_line (channel, &line, NULL, NULL, NULL) != G_IO_STATUS_NORMAL)
    {
      g_main_loop_quit (((Probe *) user_data)->loop);
      return G_SOURCE_REMOVE;
    }
  obey (user_data, line);
  return G_SOURCE_CONTINUE;
}

int
main (int argc, char **argv)
{
  CsCorosyncDriverOptions options = { .unread_max = argc > 1 ? g_ascii_strtoull (argv[1], NULL, 10) : 0 };
  g_autoptr(GMainLoop) loop = g_main_loop_new (NULL, FALSE);
  g_autoptr(CsDriver) driver = cs_corosync_driver_new (&options);
  g_autoptr(GIOChannel) input = g_io_channel_unix_new (0);
  g_autoptr(GError) error = NULL;
  Probe probe = { loop, driver };

  setvbuf (stdout, NULL, _IOLBF, 0);
  g_signal_connect (driver, "view", G_CALLBACK (view_cb), &probe);
  g_signal_connect (driver, "message", G_CALLBACK (message_cb), &probe);
  g_signal_connect (driver, "problem", G_CALLBACK (problem_cb), &probe);
  g_signal_connect (driver, "links", G_CALLBACK (links_cb), &probe);
  if (!cs_driver_open (driver, &error))
    g_error ("%s", error->message);
  g_io_add_watch (input, G_IO_IN | G_IO_HUP, input_cb, &probe);
  g_main_loop_run (loop);
  cs_driver_close (driver);
  return 0;
}
