/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"
#include "cs-model.h"
#include "cs-request.h"

G_BEGIN_DECLS

/**
 * CsDatabaseCallsCheck:
 * @request: the call
 * @transaction: what it is about to plan or submit; may be adjusted
 * @user_data: as given
 *
 * The say of the layers that know what the keys mean.
 *
 * Returns: %TRUE when it may be done; %FALSE when the check has answered @request, or will dispatch it again
 */
typedef gboolean (*CsDatabaseCallsCheck) (CsRequest *request, CsTransaction *transaction, gpointer user_data);

/**
 * CsDatabaseCallsState:
 * @tree: the tree of another time; freed when the call returns
 * @object: (nullable): path of the only object asked for
 * @user_data: as given
 * @error: %CLUSTER_ERROR_NOT_FOUND: there was no such object
 *
 * Returns: (transfer floating): `a{oa{sa{sv}}}`, the objects on the bus as that tree makes them, without secrets; or %NULL
 */
typedef GVariant *(*CsDatabaseCallsState) (CsTree *tree, const char *object, gpointer user_data, GError **error);

/**
 * CsDatabaseCalls:
 *
 * Carries out the calls of org.cluster.Database, and of org.cluster.Cluster those that are about the database as a whole:
 * Backup, ListBackups, Restore, Export, Import, Events, History, StateAt, Undo.
 */
typedef struct _CsDatabaseCalls CsDatabaseCalls;

/**
 * CsDatabaseCallsPlanner:
 * @transaction: a change
 * @user_data: as given
 *
 * Returns: (transfer floating): what it would stop, start and move, `a{sv}` as org.cluster.Cluster.Plan answers
 */
typedef GVariant *(*CsDatabaseCallsPlanner) (CsTransaction *transaction, gpointer user_data);

CsDatabaseCalls *cs_database_calls_new          (CsDatabase           *database,
                                                 const char           *host);
void             cs_database_calls_free         (CsDatabaseCalls      *self);
void             cs_database_calls_set_visible  (CsDatabaseCalls      *self,
                                                 CsDatabaseVisible     visible,
                                                 gpointer              user_data);
void             cs_database_calls_set_exported (CsDatabaseCalls      *self,
                                                 CsDatabaseVisible     exported,
                                                 gpointer              user_data);
void             cs_database_calls_set_check    (CsDatabaseCalls      *self,
                                                 CsModel              *model,
                                                 CsDatabaseCallsCheck  check,
                                                 gpointer              user_data);
void             cs_database_calls_set_planner  (CsDatabaseCalls      *self,
                                                 CsDatabaseCallsPlanner planner,
                                                 gpointer              user_data);
void             cs_database_calls_set_state    (CsDatabaseCalls      *self,
                                                 CsDatabaseCallsState  state,
                                                 gpointer              user_data);
void             cs_database_calls_dispatch     (CsDatabaseCalls      *self,
                                                 CsRequest            *request);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsDatabaseCalls, cs_database_calls_free)

G_END_DECLS
