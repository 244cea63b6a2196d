/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"
#include "cs-model.h"
#include "cs-request.h"

G_BEGIN_DECLS

/* Runs this node's tasks (cs-task.h) through cluster-setup, and commits their results. */
typedef struct _CsTaskRunner CsTaskRunner;

CsTaskRunner *cs_task_runner_new (const char *setup_socket, const char *boot_id, CsModel *model, CsDatabase *database);
void cs_task_runner_free (CsTaskRunner *self);
void cs_task_runner_read_log (CsTaskRunner *self, CsRequest *request);

G_END_DECLS
