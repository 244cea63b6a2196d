/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"
#include "cs-model.h"

/* Keeps the log lines of each resource's last failure on each node in the database, where they outlast the node. */
typedef struct _CsFailureLogs CsFailureLogs;

/* @model and @database must stay valid until cs_failure_logs_free(). */
CsFailureLogs *cs_failure_logs_new (CsModel *model, CsDatabase *database);
void cs_failure_logs_free (CsFailureLogs *self);
/* Ignores everything but failures on this node. */
void cs_failure_logs_add_event (CsFailureLogs *self, GVariant *event);
/* Returns a floating `aa{sv}`: the `failures` of Resource.ReadLog. @former is from cs_former_values_read_finish(). */
GVariant *cs_failure_logs_list (CsModel *model, CsResource *resource, GVariant *former);
