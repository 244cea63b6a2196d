/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-happening.h"

G_BEGIN_DECLS

/**
 * AdminMoment:
 * @id: number of the event; of a revision of the configuration that one
 * @time_us: when it was, in microseconds UTC
 * @what: what it means
 * @object: what it happened to: admin_story_get_text()
 * @owner: which node owns the group from then on: admin_story_get_text(); 0: nothing is said of it
 * @former: which node owned it before, likewise
 *
 * An event, as a timeline needs it: there may be a hundred thousand.
 */
typedef struct
{
  guint64 id;
  gint64 time_us;
  const AdminHappening *what;
  guint object;
  guint owner;
  guint former;
} AdminMoment;

#define ADMIN_TYPE_STORY (admin_story_get_type ())
G_DECLARE_FINAL_TYPE (AdminStory, admin_story, ADMIN, STORY, GObject)

AdminStory        *admin_story_new         (ClusterClient *client);
void               admin_story_reach       (AdminStory    *self,
                                            gint64         time_us);

ClusterClient     *admin_story_get_client  (AdminStory    *self);
gint64             admin_story_get_end     (AdminStory    *self);
guint              admin_story_get_length  (AdminStory    *self);
const AdminMoment *admin_story_get         (AdminStory    *self,
                                            guint          index);
guint              admin_story_find_after  (AdminStory    *self,
                                            gint64         time_us);
guint              admin_story_take_text   (AdminStory    *self,
                                            const char    *text);
guint              admin_story_get_n_texts (AdminStory    *self);
const char        *admin_story_get_text    (AdminStory    *self,
                                            guint          number);
gint64             admin_story_get_creation (AdminStory   *self,
                                            const char    *path);
gboolean           admin_story_is_complete (AdminStory    *self);
const char        *admin_story_get_problem (AdminStory    *self);

G_END_DECLS
