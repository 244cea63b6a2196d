/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>
#include <gtk/gtk.h>

G_BEGIN_DECLS

#define ADMIN_TYPE_SEQUENCE_BANNER (admin_sequence_banner_get_type ())
G_DECLARE_FINAL_TYPE (AdminSequenceBanner, admin_sequence_banner, ADMIN, SEQUENCE_BANNER, GtkBox)

void admin_sequence_banner_set_client (AdminSequenceBanner *self, ClusterClient *client);

G_END_DECLS
