/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>
#include <cluster.h>

G_BEGIN_DECLS

#define ADMIN_TYPE_ACTOR (admin_actor_get_type ())
G_DECLARE_FINAL_TYPE (AdminActor, admin_actor, ADMIN, ACTOR, GObject)

AdminActor *admin_actor_new        (GtkApplicationWindow *window,
                                    GListModel           *connections,
                                    GListModel           *selection,
                                    AdwToastOverlay      *toasts);
void        admin_actor_set_client (AdminActor           *self,
                                    ClusterClient        *client);
gboolean    admin_actor_has_deleted (AdminActor          *self,
                                     ClusterObject       *object);

G_END_DECLS
