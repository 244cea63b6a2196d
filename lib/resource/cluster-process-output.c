/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/epoll.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-process-launch.h"
#include "cluster-process-output.h"

/* The end of each stream that is kept, and the longest line that is logged as one. */
#define CAPTURE_MAX (64 * 1024)
#define LINE_MAX_BYTES 4096

struct _ClusterProcessOutput
{
  ClusterResource *resource; /* (unowned): until cluster_process_output_forget() */
  int fd;                    /* -1: its end was reached */
  GString *text;             /* (nullable): what is captured, or the line that is not complete yet */
};

/* Outputs that go to the log are read by one thread of the process, for as long as anybody holds their other end: a daemon may print long after the
 * program that started it has ended, and must neither block nor be killed by SIGPIPE. */
typedef struct
{
  GMutex lock;
  GHashTable *outputs; /* ClusterProcessOutput* as keys */
  GHashTable *resources; /* ClusterResource* as keys: those that may have one of @outputs */
  int epoll_fd;
} Reader;

static void
close_fd (ClusterProcessOutput *output)
{
  if (output->fd >= 0)
    close (output->fd);
  output->fd = -1;
}

static void
log_line (ClusterProcessOutput *output,
          const char           *line,
          gsize                 length)
{
  g_autofree char *valid = g_utf8_make_valid (line, length);

  if (*valid != '\0')
    cluster_resource_log (output->resource, G_LOG_LEVEL_MESSAGE, "%s", valid);
}

/* Logs the complete lines and keeps the rest. */
static void
log_lines (ClusterProcessOutput *output,
           gboolean              is_end)
{
  const char *at = output->text->str;
  const char *end = at + output->text->len;
  const char *newline;

  while ((newline = memchr (at, '\n', end - at)) != NULL)
    {
      log_line (output, at, newline - at);
      at = newline + 1;
    }
  if (end - at >= LINE_MAX_BYTES || (is_end && end > at))
    {
      /* A secret is not recognized in two parts, so a long line is split between words. */
      const char *blank = is_end ? NULL : memrchr (at, ' ', end - at);
      const char *split = blank != NULL ? blank + 1 : end;

      log_line (output, at, split - at);
      at = split;
    }
  g_string_erase (output->text, 0, at - output->text->str);
  if (output->text->len == 0)
    g_string_free (g_steal_pointer (&output->text), TRUE);
}

/* Returns: the bytes read and appended; 0 at the end; -1 when there is nothing now */
static gssize
read_some (ClusterProcessOutput *output)
{
  char block[4096];
  gssize size;

  do
    size = read (output->fd, block, sizeof block);
  while (size < 0 && errno == EINTR);
  if (size < 0 && errno != EAGAIN)
    size = 0;
  if (size == 0)
    close_fd (output);
  if (size <= 0)
    return size;
  if (output->text == NULL)
    output->text = g_string_new (NULL);
  g_string_append_len (output->text, block, size);
  return size;
}

/* One block at a turn, so that a program that never stops printing does not keep the others waiting. */
static void
read_logged (Reader               *reader,
             ClusterProcessOutput *output)
{
  gssize size = read_some (output);

  if (output->text != NULL)
    log_lines (output, size == 0);
  if (size == 0)
    {
      g_hash_table_remove (reader->outputs, output);
      cluster_process_output_free (output);
    }
}

static gpointer
run_reader (gpointer data)
{
  Reader *reader = data;
  struct epoll_event events[32];

  while (TRUE)
    {
      int n = epoll_wait (reader->epoll_fd, events, G_N_ELEMENTS (events), -1);

      g_mutex_lock (&reader->lock);
      for (int i = 0; i < n; i++)
        if (g_hash_table_contains (reader->outputs, events[i].data.ptr))
          read_logged (reader, events[i].data.ptr);
      g_mutex_unlock (&reader->lock);
    }
  return NULL;
}

static gpointer
start_reader (gpointer data)
{
  Reader *reader = g_new0 (Reader, 1);

  g_mutex_init (&reader->lock);
  reader->outputs = g_hash_table_new (NULL, NULL);
  reader->resources = g_hash_table_new (NULL, NULL);
  reader->epoll_fd = epoll_create1 (EPOLL_CLOEXEC);
  g_thread_unref (g_thread_new ("output", run_reader, reader));
  return reader;
}

static GOnce reader_once = G_ONCE_INIT;

/**
 * cluster_process_output_new: (skip)
 * @resource: whose program
 * @write_fd: (out): the other end, close-on-exec, for the child
 * @error: %CLUSTER_ERROR_FAILED when there is no descriptor left
 *
 * Returns: (transfer full): an output that nobody reads yet
 */
ClusterProcessOutput *
cluster_process_output_new (ClusterResource  *resource,
                            int              *write_fd,
                            GError          **error)
{
  ClusterProcessOutput *output;
  int fds[2];

  if (pipe2 (fds, O_CLOEXEC) != 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                   _("cannot create a pipe for the program's output: %s; raise the open file limit of the resource monitor"), g_strerror (errno));
      return NULL;
    }
  fcntl (fds[0], F_SETFL, O_NONBLOCK);
  output = g_new0 (ClusterProcessOutput, 1);
  output->resource = resource;
  output->fd = fds[0];
  *write_fd = fds[1];
  return output;
}

/**
 * cluster_process_output_get_fd: (skip)
 * @output: an output that is captured
 *
 * Returns: the descriptor to poll, -1 after its end
 */
int
cluster_process_output_get_fd (ClusterProcessOutput *output)
{
  return output->fd;
}

/**
 * cluster_process_output_read_captured: (skip)
 * @output: an output that is captured
 *
 * Takes what is there now, without waiting, and keeps the last 64 KiB.
 */
void
cluster_process_output_read_captured (ClusterProcessOutput *output)
{
  /* At most what a pipe holds: a program that never stops printing does not keep the caller here. */
  for (guint i = 0; i < 2 * CAPTURE_MAX / 4096 && output->fd >= 0 && read_some (output) > 0; i++)
    if (output->text->len > 2 * CAPTURE_MAX)
      g_string_erase (output->text, 0, output->text->len - CAPTURE_MAX);
}

/**
 * cluster_process_output_dup_text: (skip)
 * @output: an output that is captured
 *
 * Returns: (transfer full): the last 64 KiB, made valid UTF-8
 */
char *
cluster_process_output_dup_text (ClusterProcessOutput *output)
{
  gsize skipped;

  if (output->text == NULL)
    return g_strdup ("");
  skipped = output->text->len > CAPTURE_MAX ? output->text->len - CAPTURE_MAX : 0;
  return g_utf8_make_valid (output->text->str + skipped, output->text->len - skipped);
}

/**
 * cluster_process_output_send_to_log: (skip)
 * @output: (transfer full): an output
 *
 * From now on what is printed goes to the journal under the resource's name. What was captured stays out of it.
 */
void
cluster_process_output_send_to_log (ClusterProcessOutput *output)
{
  Reader *reader;
  struct epoll_event event = { .events = EPOLLIN, .data.ptr = output };

  if (output->fd < 0)
    {
      cluster_process_output_free (output);
      return;
    }
  if (output->text != NULL)
    g_string_free (g_steal_pointer (&output->text), TRUE);
  output->fd = cluster_process_launch_keep_fd (output->fd);
  reader = g_once (&reader_once, start_reader, NULL);
  g_mutex_lock (&reader->lock);
  g_hash_table_add (reader->resources, output->resource);
  g_hash_table_add (reader->outputs, output);
  epoll_ctl (reader->epoll_fd, EPOLL_CTL_ADD, output->fd, &event);
  g_mutex_unlock (&reader->lock);
}

/**
 * cluster_process_output_free: (skip)
 * @output: (transfer full): an output that is not sent to the log
 *
 * Closes it. Who still prints to it gets SIGPIPE.
 */
void
cluster_process_output_free (ClusterProcessOutput *output)
{
  close_fd (output);
  if (output->text != NULL)
    g_string_free (output->text, TRUE);
  g_free (output);
}

static gboolean
belongs_to (gpointer key,
            gpointer value,
            gpointer resource)
{
  ClusterProcessOutput *output = key;

  if (output->resource != resource)
    return FALSE;
  cluster_process_output_free (output);
  return TRUE;
}

/**
 * cluster_process_output_forget: (skip)
 * @resource: a resource that goes away
 *
 * Closes all its outputs that are sent to the log; when this returns nothing uses @resource any more.
 */
void
cluster_process_output_forget (ClusterResource *resource)
{
  Reader *reader;

  if (g_atomic_int_get ((const int *) &reader_once.status) != G_ONCE_STATUS_READY)
    return;
  reader = reader_once.retval;
  g_mutex_lock (&reader->lock);
  if (g_hash_table_remove (reader->resources, resource))
    g_hash_table_foreach_remove (reader->outputs, belongs_to, resource);
  g_mutex_unlock (&reader->lock);
}
