/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-track.h"

G_BEGIN_DECLS

/* All tracks of a timeline: the cluster, its nodes, then its groups, those first to which most happened. */
GPtrArray *admin_tracks_make (AdminStory *story);

G_END_DECLS
