/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "vm-disks.h"

/*
 * The files that a qcow2 image refers to. A definition usually leaves them out, and libvirt looks them up only at a
 * start. Running qemu-img for each disk would make reviews expensive. Source: docs/interop/qcow2 of QEMU.
 */

#define MAGIC "QFI\xfb"
#define VERSION_AT 4
#define BACKING_OFFSET_AT 8
#define BACKING_SIZE_AT 16
#define HEADER_LENGTH_AT 100
#define VERSION_2_LENGTH 72
#define EXTENSION_BACKING_FORMAT 0xe2792aca
#define EXTENSION_DATA_FILE 0x44415441
#define READ_BYTES 65536

typedef struct
{
  char *data;
  guint64 size;
} Header;

static guint64
get_number (const Header *header, guint64 at)
{
  guint32 number = 0;

  if (at + sizeof number <= header->size)
    memcpy (&number, header->data + at, sizeof number);
  return GUINT32_FROM_BE (number);
}

static char *
dup_text (const Header *header, guint64 at, guint64 length)
{
  return at > 0 && length > 0 && at + length <= header->size ? g_strndup (header->data + at, length) : NULL;
}

/* Returns nothing for a file that cannot be read, or that has another format. */
VmImage
vm_image_read (const char *path)
{
  g_autofree char *data = g_malloc (READ_BYTES);
  int fd = open (path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  Header header = { data, 0 };
  VmImage self = { NULL };
  gssize size;

  if (fd < 0)
    return self;
  /* Another node may have changed a shared block device since this one has read it. */
  posix_fadvise (fd, 0, READ_BYTES, POSIX_FADV_DONTNEED);
  size = pread (fd, data, READ_BYTES, 0);
  close (fd);
  if (size < VERSION_2_LENGTH || memcmp (data, MAGIC, strlen (MAGIC)) != 0)
    return self;
  header.size = size;
  if (get_number (&header, BACKING_OFFSET_AT) == 0)
    self.backing =
      dup_text (&header, get_number (&header, BACKING_OFFSET_AT + 4), get_number (&header, BACKING_SIZE_AT));
  for (guint64 at = get_number (&header, VERSION_AT) >= 3 ? get_number (&header, HEADER_LENGTH_AT) : VERSION_2_LENGTH;
       get_number (&header, at) != 0; at += 8 + (get_number (&header, at + 4) + 7) / 8 * 8)
    {
      guint64 type = get_number (&header, at), length = get_number (&header, at + 4);

      if (type == EXTENSION_BACKING_FORMAT && self.backing_format == NULL)
        self.backing_format = dup_text (&header, at + 8, length);
      if (type == EXTENSION_DATA_FILE && self.data_file == NULL)
        self.data_file = dup_text (&header, at + 8, length);
    }
  return self;
}

void
vm_image_clear (VmImage *self)
{
  g_free (self->backing);
  g_free (self->backing_format);
  g_free (self->data_file);
}
