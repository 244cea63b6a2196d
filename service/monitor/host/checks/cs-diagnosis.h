/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-evidence.h"
#include "cs-process-work.h"

G_BEGIN_DECLS

/* What is known about the processes behind a health check. Begin with all fields zero. */
typedef struct
{
  /* When the check began to pass; both are NULL before that */
  GArray *pids;
  GHashTable *sockets;

  /* While the server is silent */
  gint64 progress_at; /* when the silence began, or the server last finished some work; 0: it is not silent */
  CsProcessWork work;
  CsLoad load;
  guint client; /* the inode of a connection that it has accepted, or 0 */
  guint unsent; /* the sum for all its clients */
} CsDiagnosis;

void cs_diagnosis_clear (CsDiagnosis *self);
void cs_diagnosis_note_pass (CsDiagnosis *self, int pid);
void cs_diagnosis_note_answer (CsDiagnosis *self);
CsEvidence cs_diagnosis_judge_silence (CsDiagnosis *self, int pid, guint16 port, gint64 now);
guint16 cs_diagnosis_find_new_port (const CsDiagnosis *self, int pid);

G_END_DECLS
