/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

/* One step of a drill or an update. The constant strings are as on the bus, and empty if they are missing. */
typedef struct
{
  GVariant *entry;
  const char *action;
  const char *state;
  const char *node_path;
  const char *node;
  const char *group;
  char *title;
  char *result; /* the outage and the step's message; may be empty */
} AdminStep;

/* A drill or an update, as in Cluster.LastDrill. */
typedef struct
{
  GVariant *record;
  const char *kind;
  const char *state;
  const char *user;
  const char *message;
  guint64 started_us;
  gboolean is_active; /* it is running or being canceled */
  GPtrArray *steps;   /* (element-type AdminStep) */
  guint n_ended;      /* of the steps */
} AdminSequence;

gboolean admin_sequence_is_supported (ClusterClient *client);
AdminSequence *admin_sequence_new (GVariant *record);
AdminSequence *admin_sequence_read (ClusterClient *client, const char *property);
AdminSequence *admin_sequence_read_active (ClusterClient *client);
void admin_sequence_free (AdminSequence *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (AdminSequence, admin_sequence_free)

G_END_DECLS
