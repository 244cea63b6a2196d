/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-sequence.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_SEQUENCE_VIEW (admin_sequence_view_get_type ())
G_DECLARE_FINAL_TYPE (AdminSequenceView, admin_sequence_view, ADMIN, SEQUENCE_VIEW, GtkBox)

void admin_sequence_view_show (AdminSequenceView *self, const AdminSequence *sequence, ClusterClient *client);

G_END_DECLS
