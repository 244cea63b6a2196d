/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

typedef enum
{
  ADMIN_CALL_IS_LONG = 1 << 0,     /* it has no time limit */
  ADMIN_CALL_IS_OPTIONAL = 1 << 1, /* its failure is ignored */
  ADMIN_CALL_REPEATS = 1 << 2,     /* it is sent again while its reply has `growing` */
} AdminCallFlags;

#define ADMIN_TYPE_PROCEDURE (admin_procedure_get_type ())
G_DECLARE_FINAL_TYPE (AdminProcedure, admin_procedure, ADMIN, PROCEDURE, GObject)

AdminProcedure *admin_procedure_new (ClusterClient *client);
ClusterClient *admin_procedure_get_client (AdminProcedure *self);
void admin_procedure_add (AdminProcedure *self,
                          gpointer object,
                          const char *method,
                          GVariant *parameters,
                          AdminCallFlags flags);
void admin_procedure_add_control (AdminProcedure *self,
                                  gpointer object,
                                  gpointer node,
                                  const char *verb,
                                  GVariant *input,
                                  AdminCallFlags flags);
void admin_procedure_refuse (AdminProcedure *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
void admin_procedure_add_command (AdminProcedure *self, const char *const *words);
char *admin_procedure_dup_commands (AdminProcedure *self);
void admin_procedure_run_async (AdminProcedure *self,
                                GCancellable *cancellable,
                                GAsyncReadyCallback callback,
                                gpointer user_data);
GPtrArray *admin_procedure_run_finish (AdminProcedure *self, GAsyncResult *result, GError **error);

G_END_DECLS
