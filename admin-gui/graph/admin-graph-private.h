/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-graph.h"

G_BEGIN_DECLS

struct _AdminGraph
{
  GtkWidget parent_instance;

  AdminPicture *picture;         /* (owned) */
  GPtrArray *cards;              /* (element-type AdminResourceCard): in the order of the picture */
  GListStore *selected;          /* (owned) (element-type ClusterObject): one or none */
  AdminLayout *layouts[2];       /* (owned) (nullable): to the side, and upward */
  AdminSpot card;                /* width and height of each card */
  gboolean is_upward;
  double scale;
  double zoom;                   /* 0: as the width asks */
  AdminDependencyDraft *draft;   /* (owned) (nullable): while a dependency is chosen */
  GtkWidget *hovered;            /* (nullable): the card under the pointer; only compared */
  GtkWidget *source;             /* (nullable) (weak): the card from whose handle a line is dragged */
  graphene_point_t pointer;      /* while a line is dragged */
};

void     admin_graph_add_handles      (AdminGraph  *self);
void     admin_graph_update_draft     (AdminGraph  *self);
gboolean admin_graph_choose           (AdminGraph  *self,
                                       GtkWidget   *card);
void     admin_graph_snapshot_handles (AdminGraph  *self,
                                       GtkSnapshot *snapshot);

G_END_DECLS
