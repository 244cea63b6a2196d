/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-commit.h"

G_BEGIN_DECLS

void cs_calls_submit (CsEngine *self,
                      CsRequest *request,
                      CsTransaction *change,
                      const char *job_kind,
                      GPtrArray *afresh,
                      CsCallAfter after);
void cs_calls_submit_named (CsEngine *self,
                            CsRequest *request,
                            CsTransaction *change,
                            CsObjectKind kind,
                            const char *name,
                            const char *made);
void
cs_calls_submit_new (CsEngine *self, CsRequest *request, CsTransaction *change, CsObjectKind made, const char *name);
CsNode *cs_calls_find_node (CsEngine *self, CsRequest *request, const char *path);
void cs_calls_note_operator (CsEngine *self,
                             CsTransaction *change,
                             CsRequest *request,
                             const char *kind,
                             const char *message);

G_END_DECLS
