/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-step.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_FOUNDING (admin_founding_get_type ())
G_DECLARE_FINAL_TYPE (AdminFounding, admin_founding, ADMIN, FOUNDING, GObject)

AdminFounding *admin_founding_new              (gboolean             joins);
gboolean       admin_founding_get_joins        (AdminFounding       *self);
const char    *admin_founding_get_name         (AdminFounding       *self);
const char    *admin_founding_explain_name     (const char    *name);
void           admin_founding_set_name         (AdminFounding       *self,
                                                const char          *name);
const char    *admin_founding_get_witness      (AdminFounding       *self);
void           admin_founding_set_witness      (AdminFounding       *self,
                                                const char          *path);
gboolean       admin_founding_get_may_replace  (AdminFounding       *self);
void           admin_founding_set_may_replace  (AdminFounding       *self,
                                                gboolean             may_replace);

GListModel    *admin_founding_get_machines     (AdminFounding       *self);
AdminMachine  *admin_founding_peek_machine     (AdminFounding       *self,
                                                guint                number);
void           admin_founding_add_machine      (AdminFounding       *self,
                                                AdminMachine        *machine);
void           admin_founding_remove_machine   (AdminFounding       *self,
                                                AdminMachine        *machine);
char          *admin_founding_find_problem     (AdminFounding       *self,
                                                AdminMachine        *machine);
gboolean       admin_founding_is_fit           (AdminFounding       *self);
guint          admin_founding_count_nodes      (AdminFounding       *self);
char          *admin_founding_describe_votes   (AdminFounding       *self);

/* admin-founding-networks.c */
guint          admin_founding_get_n_networks   (AdminFounding       *self);
void           admin_founding_propose_networks (AdminFounding       *self);
void           admin_founding_add_network      (AdminFounding       *self);
void           admin_founding_remove_network   (AdminFounding       *self,
                                                guint                number);
char          *admin_founding_find_gap         (AdminFounding       *self);
void           admin_founding_check_async      (AdminFounding       *self,
                                                GCancellable        *cancellable,
                                                GAsyncReadyCallback  callback,
                                                gpointer             user_data);
gboolean       admin_founding_check_finish     (AdminFounding       *self,
                                                GAsyncResult        *result,
                                                GError             **error);

/* admin-founding-steps.c, admin-founding-run.c */
GListModel    *admin_founding_get_steps        (AdminFounding       *self);
void           admin_founding_plan             (AdminFounding       *self);
char          *admin_founding_dup_commands     (AdminFounding       *self);
void           admin_founding_run_async        (AdminFounding       *self,
                                                GAsyncReadyCallback  callback,
                                                gpointer             user_data);
gboolean       admin_founding_run_finish       (AdminFounding       *self,
                                                GAsyncResult        *result,
                                                GError             **error);

G_END_DECLS
