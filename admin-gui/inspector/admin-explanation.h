/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_EXPLANATION (admin_explanation_get_type ())
G_DECLARE_FINAL_TYPE (AdminExplanation, admin_explanation, ADMIN, EXPLANATION, AdwPreferencesGroup)

gboolean   admin_explanation_is_for (ClusterObject    *object);
GtkWidget *admin_explanation_new    (ClusterObject    *object);
void       admin_explanation_ask    (AdminExplanation *self);

G_END_DECLS
