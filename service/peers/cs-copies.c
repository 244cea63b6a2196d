/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gstdio.h>

#include "cs-copies.h"

#define SLACK_US G_USEC_PER_SEC /* and a hundredth, for clocks that run unevenly */
/* Heartbeats are more frequent: who has heard nothing for so long may have stood still, and then reads for a while what was said before. */
#define GAP_US (2 * G_USEC_PER_SEC)
#define LATE_US (5 * G_USEC_PER_SEC)
#define SAVE_US (2 * G_USEC_PER_SEC)
#define LONG_AGO_US (G_MININT64 / 2)
#define RECORD_TYPE "a(usxx)" /* node, boot id, when it was heard, offset of its clock */

typedef struct
{
  char *boot_id;       /* of the machine that is the node */
  guint64 incarnation; /* of its service */
  gint64 heard_us;     /* when it was heard last */
  gint64 offset_us;    /* its wall clock minus this node's steady clock, at its last introduction; 0: unknown */
  gboolean was_apart;  /* this node has lost all other nodes since then, as it does when it is paused */
  guint64 refused;     /* incarnation of a copy's service; 0: there is none */
  gboolean is_in_ring; /* it was heard in the present ring, which carries no message without every one of its machines */
  gboolean is_copy;    /* as another node knows: the node itself was never heard here */
} Known;

struct _CsCopies
{
  GHashTable *nodes; /* number -> Known */
  gint64 last_us;    /* of the last message; 0: there was none */
  gint64 gap_us;     /* when the last gap began */
  gint64 late_us;    /* until then messages may be from before it */
  gint64 said_us;    /* when the last message was said, at the earliest */
  CsView *view;
  gint64 detection_us;
  char *path;        /* (nullable): of the record */
  gint64 saved_us;
};

static void
known_free (gpointer data)
{
  Known *known = data;

  g_free (known->boot_id);
  g_free (known);
}

/* When what is read now was said, at the earliest. */
static gint64
said_at (CsCopies *self,
         gint64    now_us)
{
  if (self->last_us != 0 && now_us - self->last_us > GAP_US)
    {
      if (self->last_us >= self->late_us)
        self->gap_us = self->last_us;
      self->late_us = now_us + LATE_US;
    }
  self->last_us = now_us;
  self->said_us = now_us < self->late_us ? self->gap_us : now_us;
  return self->said_us;
}

/* Until when its machine ran for certain, with its service or without. */
static gint64
ran_until (CsCopies    *self,
           const Known *known)
{
  return known->is_in_ring ? MAX (known->heard_us, self->said_us - self->detection_us - GAP_US) : known->heard_us;
}

/* The clocks of a paused virtual machine stand still, so a node that rebooted meanwhile seems to have run twice. A pause
 * has two signs: this node has lost all others, and that node's wall clock has jumped ahead. */
static gint64
get_pause_us (const Known *known,
              gint64       offset_us)
{
  if (!known->was_apart || known->offset_us == 0 || offset_us == 0 || offset_us - known->offset_us <= GAP_US)
    return 0;
  return offset_us - known->offset_us;
}

static gboolean
is_copy (const Known *known,
         const char  *boot_id,
         gint64       up_us,
         gint64       offset_us,
         gint64       now_us)
{
  if (g_str_equal (known->boot_id, boot_id))
    return known->is_copy;
  return !known->is_copy && now_us + get_pause_us (known, offset_us) - known->heard_us < up_us - up_us / 100 - SLACK_US;
}

static Known *
add (CsCopies   *self,
     guint32     node,
     const char *boot_id,
     gint64      heard_us)
{
  Known *known = g_new0 (Known, 1);

  known->boot_id = g_strdup (boot_id);
  known->heard_us = heard_us;
  g_hash_table_insert (self->nodes, GUINT_TO_POINTER (node), known);
  return known;
}

static void
load (CsCopies *self)
{
  g_autoptr(GVariant) record = NULL;
  g_autofree char *text = NULL;

  if (self->path == NULL || !g_file_get_contents (self->path, &text, NULL, NULL))
    return;
  record = g_variant_parse (G_VARIANT_TYPE (RECORD_TYPE), text, NULL, NULL, NULL);
  for (gsize i = 0; record != NULL && i < g_variant_n_children (record); i++)
    {
      gint64 heard_us, offset_us;
      const char *boot_id;
      guint32 node;
      Known *known;

      g_variant_get_child (record, i, "(u&sxx)", &node, &boot_id, &heard_us, &offset_us);
      known = add (self, node, boot_id, heard_us);
      known->was_apart = TRUE;
      known->offset_us = offset_us;
    }
}

static void
save (CsCopies *self)
{
  g_autoptr(GVariant) record = NULL;
  g_autoptr(GError) error = NULL;
  g_autofree char *text = NULL, *new_path = NULL;
  GVariantBuilder builder;
  GHashTableIter iter;
  gpointer node, known;

  self->saved_us = self->last_us;
  if (self->path == NULL || g_hash_table_size (self->nodes) == 0)
    return;
  g_variant_builder_init (&builder, G_VARIANT_TYPE (RECORD_TYPE));
  g_hash_table_iter_init (&iter, self->nodes);
  while (g_hash_table_iter_next (&iter, &node, &known))
    if (!((Known *) known)->is_copy)
      g_variant_builder_add (&builder, "(usxx)", GPOINTER_TO_UINT (node), ((Known *) known)->boot_id, ran_until (self, known),
                             ((Known *) known)->offset_us);
  record = g_variant_ref_sink (g_variant_builder_end (&builder));
  text = g_variant_print (record, FALSE);
  new_path = g_strconcat (self->path, ".new", NULL);
  /* Renamed here, since GLib would wait for a disk before it does. */
  if (!g_file_set_contents_full (new_path, text, -1, G_FILE_SET_CONTENTS_NONE, 0600, &error) || g_rename (new_path, self->path) < 0)
    g_warning ("%s: %s", self->path, error != NULL ? error->message : g_strerror (errno));
}

/**
 * cs_copies_new:
 * @path: (nullable): of a file in a folder that is in memory and emptied at boot, where what was heard is kept for a successor
 *
 * Returns: (transfer full): nobody was heard yet but by a predecessor
 */
CsCopies *
cs_copies_new (const char *path)
{
  CsCopies *self = g_new0 (CsCopies, 1);

  self->nodes = g_hash_table_new_full (NULL, NULL, NULL, known_free);
  self->view = cs_view_new ();
  self->path = g_strdup (path);
  load (self);
  return self;
}

/**
 * cs_copies_free:
 * @self: (transfer full): an object
 *
 * Frees @self.
 */
void
cs_copies_free (CsCopies *self)
{
  g_hash_table_unref (self->nodes);
  cs_view_free (self->view);
  g_free (self->path);
  g_free (self);
}

/**
 * cs_copies_view:
 * @self: an object
 * @view: who is there now
 * @detection_us: how long the network takes to notice that a machine is gone
 *
 * To be called with every view.
 */
void
cs_copies_view (CsCopies     *self,
                const CsView *view,
                gint64        detection_us)
{
  gboolean is_same_ring = view->ring_node == self->view->ring_node && view->ring_sequence == self->view->ring_sequence;
  GHashTableIter iter;
  gpointer node, value;

  g_hash_table_iter_init (&iter, self->nodes);
  while (g_hash_table_iter_next (&iter, &node, &value))
    {
      Known *known = value;

      known->heard_us = ran_until (self, known);
      known->was_apart |= view->was_evicted || view->machines->len <= 1;
      known->is_in_ring &= is_same_ring && cs_view_has_machine (view, GPOINTER_TO_UINT (node));
    }
  cs_view_free (self->view);
  self->view = cs_view_copy (view);
  self->detection_us = detection_us;
  save (self);
}

/**
 * cs_copies_hear:
 * @self: an object
 * @node: who says it is
 * @incarnation: of its service
 * @now_us: a time that goes on while the machine sleeps
 *
 * To be called with every message.
 *
 * Returns: %FALSE: it is of a copy, and not to be listened to
 */
gboolean
cs_copies_hear (CsCopies *self,
                guint32   node,
                guint64   incarnation,
                gint64    now_us)
{
  Known *known = g_hash_table_lookup (self->nodes, GUINT_TO_POINTER (node));
  gint64 said_us = said_at (self, now_us);

  if (now_us - self->saved_us >= SAVE_US)
    save (self);
  if (known == NULL)
    return TRUE;
  if (known->refused != 0 && known->refused == incarnation)
    return FALSE;
  if (known->incarnation == incarnation)
    {
      known->heard_us = MAX (known->heard_us, said_us);
      known->is_in_ring |= said_us == now_us && cs_view_has_machine (self->view, node);
    }
  return TRUE;
}

/**
 * cs_copies_meet:
 * @self: an object
 * @node: who says it is
 * @incarnation: of its service
 * @boot_id: of its machine
 * @up_us: how long that machine has been running; 0: it does not say
 * @clock_us: its wall clock; 0: it does not say
 * @now_us: as for cs_copies_hear()
 *
 * To be called when a service introduces itself.
 *
 * Returns: %FALSE: it is a copy; its messages are not to be listened to from now on
 */
gboolean
cs_copies_meet (CsCopies   *self,
                guint32     node,
                guint64     incarnation,
                const char *boot_id,
                gint64      up_us,
                gint64      clock_us,
                gint64      now_us)
{
  Known *known = g_hash_table_lookup (self->nodes, GUINT_TO_POINTER (node));
  gint64 said_us = said_at (self, now_us), offset_us = clock_us != 0 ? clock_us - now_us : 0;

  if (known != NULL && is_copy (known, boot_id, up_us, offset_us, now_us))
    {
      known->refused = incarnation;
      return FALSE;
    }
  if (known != NULL && g_str_equal (known->boot_id, boot_id))
    said_us = MAX (said_us, known->heard_us);
  known = add (self, node, boot_id, said_us);
  known->incarnation = incarnation;
  known->offset_us = offset_us;
  return TRUE;
}

/**
 * cs_copies_learn:
 * @self: an object
 * @node: a node
 * @boot_id: of a machine that another node knows to be a copy of it
 *
 * Who never heard the node itself cannot tell.
 *
 * Returns: whether it was taken for the node until now
 */
gboolean
cs_copies_learn (CsCopies   *self,
                 guint32     node,
                 const char *boot_id)
{
  Known *known = g_hash_table_lookup (self->nodes, GUINT_TO_POINTER (node));

  if (known == NULL || known->is_copy || !g_str_equal (known->boot_id, boot_id))
    return FALSE;
  known->is_copy = TRUE;
  known->refused = known->incarnation;
  save (self);
  return TRUE;
}

/* A fence device has powered off that incarnation of @node, so the next machine is its successor. Uptimes would suggest a copy if this node's
 * clock stood still meanwhile, as in a paused virtual machine. A copy that was already recognized stays refused. */
void
cs_copies_note_fenced (CsCopies *self,
                       guint32   node,
                       guint64   incarnation)
{
  Known *known = g_hash_table_lookup (self->nodes, GUINT_TO_POINTER (node));

  if (known == NULL || known->incarnation != incarnation || known->refused != 0)
    return;
  known->heard_us = LONG_AGO_US;
  known->is_in_ring = FALSE;
  save (self);
}
