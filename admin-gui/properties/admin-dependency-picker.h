/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-editor.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_DEPENDENCY_PICKER (admin_dependency_picker_get_type ())
G_DECLARE_FINAL_TYPE (AdminDependencyPicker, admin_dependency_picker, ADMIN, DEPENDENCY_PICKER, GtkBox)

GtkWidget *admin_dependency_picker_new (AdminEditor *editor, AdminProperty *property);

G_END_DECLS
