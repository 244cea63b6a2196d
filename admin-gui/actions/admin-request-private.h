/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-request.h"

G_BEGIN_DECLS

struct _AdminRequest
{
  GObject parent_instance;

  const AdminAction *action;
  GPtrArray *objects;       /* (owned) (element-type ClusterObject): at least one */
  AdminChoices choices;     /* (owned) */
  char *id;                 /* (owned): with which it is done at most once, however often the answer gets lost */
  guint n_sent;             /* of the objects, from the first */
  guint n_conflicts;        /* in a row, of the call that is being sent */
  guint plan_serial;        /* changes with each choice that affects the plan */
  guint expected_ms;        /* as the last plan said; 0: there was none */
  gint64 sent_us;           /* when it was sent last, by the monotonic clock */
  char *origin;             /* (owned) (nullable): path of the node that all groups were on, or of the witness that there was */
  GArray *made;             /* (owned) (element-type guint64): revisions that it made, the last one last */
  char *answer;             /* (owned) (nullable): path of the file that it wrote on the node */
  char *command;            /* (owned) (nullable): what did it, where that is not as the table of actions says */
  char *stopped;            /* (owned) (nullable): path of a group or resource that has to be offline before */
  char *created;            /* (owned) (nullable): path of the group or resource that it made */
  GPtrArray *taken_back;    /* (owned) (nullable) (element-type utf8): the revision that is taken back, for each object */
  gboolean is_joint;        /* one call undoes all of those */
  char *change;             /* (owned) (nullable): the summary of the change that it undoes or redoes */
  GVariant *reverts;        /* (owned) (nullable): `aa{sv}`, the inverse of that change as the history has it */
  AdminFuss fuss;           /* the confirmation that it needs, whatever its plan says */
  gboolean needs_name;      /* the last plan asks for the name of the cluster */
};

void          admin_request_renew  (AdminRequest *self);
AdminChoices *admin_request_choose (AdminRequest *self,
                                    guint         index);
GVariant     *admin_request_build_options (AdminRequest *self,
                                           const char   *id);

static inline gboolean
admin_request_is_undo (AdminRequest *self)
{
  return g_str_equal (self->action->method, "Undo");
}

static inline guint
admin_request_count_calls (AdminRequest *self)
{
  return self->action->argument == ADMIN_ARGUMENT_TARGETS || self->is_joint ? 1 : self->objects->len;
}

G_END_DECLS
