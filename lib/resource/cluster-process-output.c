/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <string.h>
#include <sys/epoll.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-excerpt.h"
#include "cluster-process-launch.h"
#include "cluster-process-output.h"
#include "cluster-resource-private.h"

/* The end of each stream that is kept, and the longest line that is logged as one. */
#define CAPTURE_MAX (64 * 1024)
#define LINE_MAX_BYTES 4096
/* The longest secret that is recognized only when it is complete. */
#define SECRET_MAX_BYTES 4096

struct _ClusterProcessOutput
{
  ClusterResource *resource; /* (unowned) (nullable): until cluster_process_output_forget() */
  int fd;                    /* -1: its end was reached */
  GString *text;             /* (nullable): what is captured, or the line that is not complete yet */
  gsize whole_max;           /* see cluster_process_output_keep_whole(); 0: only the end is kept */
  gboolean has_overflowed;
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

/* Hides the secrets in the first @length bytes, and returns their new length. A part of a secret is not recognized, so
 * this must precede every cut. The bytes may end inside a character. */
static gsize
hide_secrets (ClusterProcessOutput *output,
              gsize                 length)
{
  g_autofree char *start = NULL, *scrubbed = NULL;

  for (gsize i = 0; i < length; i++)
    if (output->text->str[i] == '\0')
      output->text->str[i] = '?';
  start = g_strndup (output->text->str, length);
  scrubbed = cluster_resource_scrub (output->resource, start);
  g_string_prepend (g_string_erase (output->text, 0, length), scrubbed);
  return strlen (scrubbed);
}

/* Returns the length of the complete lines, or of the whole text if its last line is too long to wait for. */
static gsize
measure_complete (const GString *text)
{
  const char *newline = memrchr (text->str, '\n', text->len);
  gsize length = newline != NULL ? newline + 1 - text->str : 0;

  return text->len - length < LINE_MAX_BYTES + SECRET_MAX_BYTES ? length : text->len;
}

static void
keep_end (ClusterProcessOutput *output)
{
  hide_secrets (output, measure_complete (output->text));
  if (output->text->len <= CAPTURE_MAX)
    return;
  g_string_erase (output->text, 0, output->text->len - CAPTURE_MAX);
  g_string_overwrite (output->text, 0, CLUSTER_EXCERPT_MARK);
}

static void
log_line (ClusterProcessOutput *output,
          const char           *line,
          gsize                 length)
{
  g_autofree char *valid = g_utf8_make_valid (line, length);

  if (*valid != '\0' && output->resource != NULL)
    cluster_resource_log (output->resource, G_LOG_LEVEL_MESSAGE, "%s", valid);
}

/* Returns the length of the first part of a long line. It ends after a word, or at least not inside a character or `***`. */
static gsize
measure_part (const char *line)
{
  const char *blank = memrchr (line, ' ', LINE_MAX_BYTES);
  gsize length = LINE_MAX_BYTES;

  while (length > LINE_MAX_BYTES - 3 && ((line[length] & 0xc0) == 0x80 || line[length] == '*'))
    length--;
  return blank != NULL ? (gsize) (blank + 1 - line) : length;
}

/* Logs the complete lines, and a long line in parts. The end of an incomplete line is kept, because it may be the start
 * of a secret. */
static void
log_lines (ClusterProcessOutput *output,
           gboolean              is_end)
{
  const char *at, *end;

  if (output->text->len > LINE_MAX_BYTES)
    hide_secrets (output, is_end ? output->text->len : measure_complete (output->text));
  for (at = output->text->str, end = at + output->text->len; at < end;)
    {
      const char *newline = memchr (at, '\n', end - at);
      gsize length = (newline != NULL ? newline : end) - at;

      if (newline == NULL && !is_end && length < LINE_MAX_BYTES + SECRET_MAX_BYTES)
        break;
      if (length > LINE_MAX_BYTES)
        length = measure_part (at);
      log_line (output, at, length);
      at += length + (at + length == newline);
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

/* Keeps all that is captured, and not only its end. After more than @max_bytes, the pipe is closed. */
void
cluster_process_output_keep_whole (ClusterProcessOutput *output,
                                   gsize                 max_bytes)
{
  output->whole_max = max_bytes;
}

gboolean
cluster_process_output_has_overflowed (ClusterProcessOutput *output)
{
  return output->has_overflowed;
}

/* Returns: (transfer full): what is captured, unchanged and followed by a zero */
char *
cluster_process_output_steal_bytes (ClusterProcessOutput *output,
                                    gsize                *size)
{
  *size = output->text != NULL ? output->text->len : 0;
  return output->text != NULL ? g_string_free (g_steal_pointer (&output->text), FALSE) : g_strdup ("");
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
    if (output->whole_max == 0 && output->text->len > 2 * CAPTURE_MAX)
      keep_end (output);
    else if (output->whole_max != 0 && output->text->len > output->whole_max)
      {
        output->has_overflowed = TRUE;
        g_string_truncate (output->text, 0);
        close_fd (output);
      }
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
  if (output->text == NULL)
    return g_strdup ("");
  if (output->whole_max == 0 && output->text->len > CAPTURE_MAX)
    keep_end (output);
  return g_utf8_make_valid (output->text->str, output->text->len);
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

/**
 * cluster_process_output_reopen: (skip)
 * @resource: a resource
 *
 * Returns: (transfer full): a new, blocking descriptor for each of its outputs that are sent to the log, or -1 for one that cannot be opened
 */
GArray *
cluster_process_output_reopen (ClusterResource *resource)
{
  Reader *reader = g_once (&reader_once, start_reader, NULL);
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&reader->lock);
  GArray *fds = g_array_new (FALSE, FALSE, sizeof (int));
  ClusterProcessOutput *output;
  GHashTableIter iter;

  g_hash_table_iter_init (&iter, reader->outputs);
  while (g_hash_table_iter_next (&iter, (gpointer *) &output, NULL))
    if (output->resource == resource)
      {
        g_autofree char *path = g_strdup_printf ("/proc/self/fd/%d", output->fd);
        int fd = open (path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);

        if (fd >= 0)
          fcntl (fd, F_SETFL, 0);
        g_array_append_val (fds, fd);
      }
  return fds;
}
