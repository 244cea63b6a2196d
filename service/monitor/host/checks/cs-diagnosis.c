/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-diagnosis.h"
#include "cs-process-sockets.h"

/* Looks at the processes of a server that misses its check, for a reason to leave it alone. A @pid is the server's main
 * process, or 0 if its module names none. */

/* Slow requests in all workers look like a deadlock, and a long computation or a path failover of a disk looks like an
 * endless one. So each is given this much time. The wait for requests also ends when their clients give up. */
#define CLIENTS_US (10 * G_TIME_SPAN_MINUTE)
#define WORK_US (3 * G_TIME_SPAN_MINUTE)
#define MEASURE_US G_TIME_SPAN_SECOND

/* Follows one client at @port. Returns whether the server has finished with the previous one, or sends to any. */
static gboolean
follow_client (CsDiagnosis *self, const GArray *pids, guint16 port)
{
  g_autoptr (GHashTable) inodes = cs_process_list_sockets (pids);
  g_autoptr (GArray) sockets = cs_process_describe_sockets (inodes);
  guint previous = self->client, unsent = self->unsent;

  self->client = self->unsent = 0;
  for (guint i = 0; i < sockets->len; i++)
    {
      const CsTcpSocket *one = &g_array_index (sockets, CsTcpSocket, i);

      if (one->is_listener || one->port != port)
        continue;
      self->unsent += one->unsent;
      if (self->client == 0 || one->inode == previous)
        self->client = one->inode;
    }
  return previous != 0 && (self->unsent != unsent || !g_hash_table_contains (inodes, GUINT_TO_POINTER (previous)));
}

static gboolean
has_new_process (const CsDiagnosis *self, const GArray *pids)
{
  for (guint i = 0; i < pids->len; i++)
    {
      gboolean is_known = FALSE;

      for (guint j = 0; j < self->pids->len; j++)
        is_known |= g_array_index (pids, int, i) == g_array_index (self->pids, int, j);
      if (!is_known)
        return TRUE;
    }
  return FALSE;
}

void
cs_diagnosis_clear (CsDiagnosis *self)
{
  g_clear_pointer (&self->pids, g_array_unref);
  g_clear_pointer (&self->sockets, g_hash_table_unref);
}

/* The check has begun to pass. */
void
cs_diagnosis_note_pass (CsDiagnosis *self, int pid)
{
  cs_diagnosis_clear (self);
  self->pids = cs_process_list_tree (pid);
  self->sockets = cs_process_list_sockets (self->pids);
}

/* The server has responded, which ends a silence. */
void
cs_diagnosis_note_answer (CsDiagnosis *self)
{
  *self = (CsDiagnosis){ .pids = self->pids, .sockets = self->sockets };
}

/* Returns whether a server that does not respond is hung, is busy, or waits for storage. @port is 0 if unknown. */
CsEvidence
cs_diagnosis_judge_silence (CsDiagnosis *self, int pid, guint16 port, gint64 now)
{
  g_autoptr (GArray) pids = cs_process_list_tree (pid);
  CsProcessWait wait = cs_process_find_wait (pids);

  if (wait == CS_WAIT_SUSPENDED)
    return CS_EVIDENCE_HUNG;
  if (now >= self->work.time + MEASURE_US)
    self->load = cs_process_work_measure (&self->work, pid, now);
  if (follow_client (self, pids, port) || self->load == CS_LOAD_DISK || wait == CS_WAIT_FILE_SERVER
      || self->progress_at == 0)
    self->progress_at = now;
  if (wait == CS_WAIT_FILE_SERVER)
    return CS_EVIDENCE_STORAGE;
  if (self->load != CS_LOAD_IDLE || wait != CS_WAIT_EVENT)
    return now < self->progress_at + WORK_US ? CS_EVIDENCE_BUSY : CS_EVIDENCE_HUNG;
  return self->client != 0 && now < self->progress_at + CLIENTS_US ? CS_EVIDENCE_BUSY : CS_EVIDENCE_HUNG;
}

/* Returns a port at which a server listens after a reload or a restart, or 0. Those leave a new listener or new
 * workers. A server that has only lost one of its listeners has neither. */
guint16
cs_diagnosis_find_new_port (const CsDiagnosis *self, int pid)
{
  g_autoptr (GArray) pids = cs_process_list_tree (pid);
  g_autoptr (GHashTable) inodes = cs_process_list_sockets (pids);
  g_autoptr (GArray) sockets = cs_process_describe_sockets (inodes);
  guint16 new_port = 0, old_port = 0;

  for (guint i = 0; i < sockets->len; i++)
    {
      const CsTcpSocket *one = &g_array_index (sockets, CsTcpSocket, i);
      gboolean is_old = self->sockets != NULL && g_hash_table_contains (self->sockets, GUINT_TO_POINTER (one->inode));
      guint16 *lowest = is_old ? &old_port : &new_port;

      if (one->is_listener && (*lowest == 0 || one->port < *lowest))
        *lowest = one->port;
    }
  return new_port == 0 && old_port != 0 && has_new_process (self, pids) ? old_port : new_port;
}
