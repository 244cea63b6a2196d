/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-form.h"

G_BEGIN_DECLS

GtkWidget *admin_covered_problems_new (AdminForm *form);

G_END_DECLS
