/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database-cluster.h"
#include "fixture.h"

G_BEGIN_DECLS

#define NODES_MAX 5
#define NODES_CLUSTER "5f3b0c6e-2a4b-4c93-9a3e-0d8f6a1b2c3d"

typedef struct _Nodes Nodes;

/**
 * Node:
 * @side: nodes of the same side hear each other
 * @is_mute: nothing it says is delivered, and nothing to it, though it is in the view
 * @replaced: number of `replaced` signals
 * @notices: (element-type char *): kinds of `notice` signals, and their messages
 *
 * One of several databases in this process.
 */
typedef struct
{
  Nodes *nodes;
  guint32 id;
  Fixture fixture;
  guint side;
  gboolean is_mute;
  guint replaced;
  guint voters_changed;
  GPtrArray *notices;
} Node;

/* A network between databases: everything that is sent comes to everybody of the same side, in the same order. */
struct _Nodes
{
  guint count;
  Node all[NODES_MAX + 1]; /* by id */
  GQueue messages;
  guint source;
  guint64 ring;
};

void     nodes_init      (Nodes *self, guint count);
void     nodes_clear     (Nodes *self);
gboolean nodes_open      (Nodes *self, guint32 id, GError **error);
void     nodes_must_open (Nodes *self, guint32 id);
void     nodes_close     (Nodes *self, guint32 id);
void     nodes_tell_view (Nodes *self);
void     nodes_form      (Nodes *self);
guint32  nodes_wait_leader (Nodes *self);
void     nodes_wait_equal (Nodes *self);
void     nodes_run_until (gboolean (*condition) (gpointer data), gpointer data, const char *what);
guint64  nodes_set       (Nodes *self, guint32 id, const char *key, guint number);
guint    nodes_get       (Nodes *self, guint32 id, const char *key);
gboolean nodes_was_noticed (Nodes *self, guint32 id, const char *kind);
void     nodes_falsify   (const char *directory);

G_END_DECLS
