/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "cluster-process-identity.h"

/* An environment is read up to here; the kernel bounds it by a quarter of the stack limit, 2 MiB by default. */
#define ENVIRONMENT_MAX (4 * 1024 * 1024)

static int
open_in_proc (pid_t       pid,
              const char *name)
{
  char path[64];

  g_snprintf (path, sizeof path, "/proc/%d/%s", (int) pid, name);
  return open (path, O_RDONLY | O_CLOEXEC);
}

/* @text: NUL-separated entries, the last one ended too. Returns: (nullable): the value of the first one named @name */
static const char *
find_value (const char *text,
            gsize       size,
            const char *name)
{
  gsize length = strlen (name);
  const char *end = text + size;

  for (const char *at = text; at < end; at += strlen (at) + 1)
    if (strncmp (at, name, length) == 0 && at[length] == '=')
      return at + length + 1;
  return NULL;
}

static GByteArray *
read_environment (pid_t pid)
{
  g_autoptr(GByteArray) text = NULL;
  char block[4096];
  ssize_t size;
  int fd = open_in_proc (pid, "environ");

  if (fd < 0)
    return NULL;
  text = g_byte_array_sized_new (sizeof block);
  while ((size = read (fd, block, sizeof block)) > 0 && text->len < ENVIRONMENT_MAX)
    g_byte_array_append (text, (const guint8 *) block, (guint) size);
  close (fd);
  g_byte_array_append (text, (const guint8 *) "", 1);
  return g_steal_pointer (&text);
}

/**
 * cluster_process_read_variable: (skip)
 * @pid: a process
 * @name: name of a variable
 * @value: (out): its value, cut at @size; empty when there is none
 * @size: bytes in @value
 *
 * Reads from the environment that @pid was started with, as far as it has not overwritten it.
 *
 * Returns: %FALSE when there is none, or it may not be read
 */
gboolean
cluster_process_read_variable (pid_t       pid,
                               const char *name,
                               char       *value,
                               gsize       size)
{
  g_autoptr(GByteArray) text = read_environment (pid);
  const char *found = text != NULL ? find_value ((const char *) text->data, text->len, name) : NULL;

  g_strlcpy (value, found != NULL ? found : "", size);
  return found != NULL;
}
