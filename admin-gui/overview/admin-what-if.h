/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_WHAT_IF (admin_what_if_get_type ())
G_DECLARE_FINAL_TYPE (AdminWhatIf, admin_what_if, ADMIN, WHAT_IF, GtkBox)

GtkWidget *admin_what_if_new    (ClusterClient *client);
void       admin_what_if_update (AdminWhatIf   *self);

G_END_DECLS
