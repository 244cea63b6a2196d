/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-process-prepare.h"

G_BEGIN_DECLS

/* Runs a program to its end. For the project's own programs and modules; not installed. */

#define CLUSTER_ARGV(...) ((const char *const[]) { __VA_ARGS__, NULL })

/* The limit of work that takes as long as the data is large. It needs a cancellable, such as that of an entry point,
 * which the monitor cancels after PendingTimeoutMs without progress. */
#define CLUSTER_RUN_UNTIL_CANCELLED G_MAXUINT

#define CLUSTER_RUN_OUTPUT_MAX (64 * 1024 * 1024)

/* What is kept of standard output. Of standard error, the last 64 KiB are kept, except with the journal. */
typedef enum
{
  CLUSTER_RUN_OUTPUT_TEXT,    /* all of it, made valid UTF-8; more than CLUSTER_RUN_OUTPUT_MAX fails the run */
  CLUSTER_RUN_OUTPUT_BYTES,   /* likewise, but unchanged */
  CLUSTER_RUN_OUTPUT_TAIL,    /* the last 64 KiB, made valid UTF-8; the program may print any amount */
  CLUSTER_RUN_OUTPUT_NONE,    /* nothing */
  CLUSTER_RUN_OUTPUT_JOURNAL, /* nothing; both streams go to the resource's log */
} ClusterRunOutput;

/* The part of standard error that gives the reason for a failure. */
typedef enum
{
  CLUSTER_RUN_QUOTE_ALL,
  CLUSTER_RUN_QUOTE_FIRST_LINE,
  CLUSTER_RUN_QUOTE_LAST_LINE,
  CLUSTER_RUN_QUOTE_NOTHING, /* it may have secrets that the cluster does not know */
} ClusterRunQuote;

typedef void (*ClusterRunTick) (int pid, guint waited_ms, gpointer data);

/* Only @argv is required. */
typedef struct
{
  const char *const *argv;
  const char *name; /* for errors, instead of argv[0] */

  /* The program joins this resource's process tree, and the resource's secrets are hidden in errors. */
  ClusterResource *resource;
  /* It gets a process tree of its own instead, which ends with it. So it may run beside any entry point. */
  gboolean has_own_tree;
  /* The program may leave a daemon. See cluster_run(). */
  gboolean starts_daemon;

  const char *directory; /* instead of /; entering it is a part of the start, to which the limit does not apply */
  /* With @resource, additions to its clean environment. Otherwise the whole environment, instead of the caller's. */
  const char *const *environment;
  const char *user;
  const ClusterProcessUser *identity; /* instead of @user */
  const char *input;
  gsize input_size; /* unless @input is a string */

  ClusterRunOutput output;
  ClusterRunQuote quote;
  gboolean accepts_any_status; /* the caller judges how the program has ended */

  GCancellable *cancellable;
  /* How long to wait for a killed program to be gone. It may be blocked on a device, so the default is not to wait. */
  guint kill_wait_ms;
  ClusterRunTick tick; /* called while the program runs */
  gpointer tick_data;
  guint tick_ms; /* instead of a second */
} ClusterRun;

typedef struct
{
  gboolean has_started;
  gboolean has_ended; /* by itself, and its output is complete */
  int status;         /* as from waitpid(), or -1 unless @has_ended */
  int exit_code;      /* or -1 if it did not exit */
  /* These are set if @has_started. Only @reason is free of secrets. */
  char *output;
  gsize output_size;
  char *errors;
  char *reason; /* one line of at most 600 bytes, which may be empty */
} ClusterRunResult;

gboolean cluster_run (const ClusterRun *run, guint limit_ms, ClusterRunResult *result, GError **error);
char *cluster_run_for_output (const ClusterRun *run, guint limit_ms, GError **error);
char *cluster_run_describe_end (int status);
void cluster_run_result_clear (ClusterRunResult *result);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ClusterRunResult, cluster_run_result_clear)

G_END_DECLS
