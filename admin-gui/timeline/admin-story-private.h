/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-story.h"

G_BEGIN_DECLS

struct _AdminStory
{
  GObject parent_instance;

  ClusterClient *client;     /* (owned) */
  GHashTable *creations;       /* (owned): path of an object → gint64, when it was created */
  GArray *moments;           /* (owned) (element-type AdminMoment): in the order of time */
  GPtrArray *texts;          /* (owned) (element-type utf8): paths and names, each once; the first is none */
  GHashTable *numbers;       /* (owned): text, which @texts owns → its number */
  guint64 first_id;          /* of the oldest event */
  gint64 first_us;           /* its time */
  guint64 last_id;
  guint64 last_revision;
  gint64 wanted_us;          /* how far back it is to go */
  gboolean is_complete;
  char *problem;             /* (owned) (nullable) */
  GCancellable *asking;      /* (owned) (nullable): while older events are on their way */
  GCancellable *cancellable; /* (owned): of what is asked about the configuration */
  guint revisions_id;
};

void admin_story_take_event             (AdminStory   *self,
                                         ClusterEvent *event);
void admin_story_ask_for_older          (AdminStory   *self);
void admin_story_ask_for_revisions      (AdminStory   *self);
void admin_story_ask_for_revisions_soon (AdminStory   *self);

G_END_DECLS
