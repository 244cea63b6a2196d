/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <gio/gunixinputstream.h>
#include <glib/gstdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-error.h"
#include "vm-firmware.h"
#include "vm-xml.h"

#define TPM "/domain/devices/tpm/backend[@type='emulator']"

static void
firmware_free (gpointer data)
{
  VmFirmware *self = data;

  g_free (self->key);
  g_free (self->path);
  g_free (self->unlinked);
  g_free (self);
}

/* After "virsh undefine --nvram", a running guest goes on writing to the deleted file. */
static char *
find_unlinked (const char *name, const char *path)
{
  g_autofree char *pid_path = g_strdup_printf ("/run/libvirt/qemu/%s.pid", name), *pid = NULL, *directory = NULL;
  g_autofree char *wanted = g_strconcat (path, " (deleted)", NULL);
  g_autoptr (GDir) descriptors = NULL;
  const char *number;

  if (g_file_test (path, G_FILE_TEST_EXISTS) || !g_file_get_contents (pid_path, &pid, NULL, NULL))
    return NULL;
  directory = g_strdup_printf ("/proc/%d/fd", (int) g_ascii_strtoll (pid, NULL, 10));
  descriptors = g_dir_open (directory, 0, NULL);
  while (descriptors != NULL && (number = g_dir_read_name (descriptors)) != NULL)
    {
      g_autofree char *link = g_build_filename (directory, number, NULL), *target = g_file_read_link (link, NULL);

      if (g_strcmp0 (target, wanted) == 0)
        return g_steal_pointer (&link);
    }
  return NULL;
}

static VmFirmware *
add (GPtrArray *list, const char *kind, const char *format, const char *path)
{
  VmFirmware *self = g_new0 (VmFirmware, 1);

  self->key = g_strconcat (kind, ":", format, NULL);
  self->path = g_strdup (path);
  g_ptr_array_add (list, self);
  return self;
}

static void
add_uefi (GPtrArray *list, const char *definition)
{
  g_autofree char *os = vm_xml_get (definition, "/domain/os[nvram or @firmware='efi' or loader/@type='pflash']"
                                                "[not(nvram/@type!='file')]");
  g_autofree char *path =
    vm_xml_get (definition, "/domain/os/nvram[not(source)]/text() | /domain/os/nvram/source/@file");
  /* Some versions of libvirt write the loader that they select into the definition, and others do not. */
  g_autofree char *loader = vm_xml_get (definition, "/domain/os[not(@firmware)]/loader");
  g_autofree char *name = vm_xml_get (definition, "/domain/name");

  if (os == NULL)
    return;
  if (path == NULL)
    path = g_strdup_printf ("/var/lib/libvirt/qemu/nvram/%s_VARS.fd", name);
  add (list, "uefi", loader, path)->unlinked = find_unlinked (name, path);
}

static void
add_tpm (GPtrArray *list, const char *definition)
{
  g_autofree char *backend = vm_xml_get (definition, TPM), *version = vm_xml_get (definition, TPM "/@version");
  g_autofree char *path = vm_xml_get (definition, TPM "/source[@type='file']/@path");
  g_autofree char *directory = vm_xml_get (definition, TPM "/source[@type='dir']/@path");
  g_autofree char *uuid = vm_xml_get (definition, "/domain/uuid");
  gboolean is_old = g_strcmp0 (version, "1.2") == 0;

  if (backend == NULL)
    return;
  if (directory == NULL)
    directory = g_build_filename ("/var/lib/libvirt/swtpm", uuid, is_old ? "tpm1.2" : "tpm2", NULL);
  if (path == NULL)
    path = g_build_filename (directory, is_old ? "tpm-00.permall" : "tpm2-00.permall", NULL);
  add (list, "tpm", is_old ? "1.2" : "2.0", path);
}

static gboolean
fail (const char *path, GError **error)
{
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "%s: %s", path, g_strerror (errno));
  return FALSE;
}

static GBytes *
convert (GInputStream *input, gpointer converter, GError **error)
{
  g_autoptr (GInputStream) converted = g_converter_input_stream_new (input, converter);
  g_autoptr (GOutputStream) output = g_memory_output_stream_new_resizable ();

  g_filter_input_stream_set_close_base_stream (G_FILTER_INPUT_STREAM (converted), FALSE);
  if (g_output_stream_splice (output, converted, G_OUTPUT_STREAM_SPLICE_CLOSE_TARGET, NULL, error) < 0)
    return NULL;
  return g_memory_output_stream_steal_as_bytes (G_MEMORY_OUTPUT_STREAM (output));
}

static GVariant *
compress (GInputStream *input, GError **error)
{
  g_autoptr (GZlibCompressor) compressor = g_zlib_compressor_new (G_ZLIB_COMPRESSOR_FORMAT_ZLIB, -1);
  g_autoptr (GBytes) packed = convert (input, compressor, error);

  return packed != NULL ? g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE_BYTESTRING, packed, TRUE))
                        : NULL;
}

/* QEMU's user owns the directory and the process, and must not be able to make root read another file. */
static int
open_source (const VmFirmware *self)
{
  int fd =
    open (vm_firmware_get_source (self), O_RDONLY | O_NONBLOCK | O_CLOEXEC | (self->unlinked == NULL ? O_NOFOLLOW : 0));
  struct stat info;

  if (fd < 0 || self->unlinked == NULL || (fstat (fd, &info) == 0 && S_ISREG (info.st_mode) && info.st_nlink == 0))
    return fd;
  close (fd);
  errno = ESTALE;
  return -1;
}

/* Returns: (element-type VmFirmware): the files that a guest with @definition (nullable) uses */
GPtrArray *
vm_firmware_list (const char *definition)
{
  GPtrArray *list = g_ptr_array_new_with_free_func (firmware_free);

  add_uefi (list, definition);
  add_tpm (list, definition);
  return list;
}

/* Returns: microseconds, or 0 if the file is missing, or empty as after a power cut */
gint64
vm_firmware_get_mtime (const char *path)
{
  struct stat info;

  if (stat (path, &info) != 0 || !S_ISREG (info.st_mode) || info.st_size == 0)
    return 0;
  return MAX (1, (gint64) info.st_mtim.tv_sec * G_USEC_PER_SEC + info.st_mtim.tv_nsec / 1000);
}

/* Returns: the path at which the file can be read */
const char *
vm_firmware_get_source (const VmFirmware *self)
{
  return self->unlinked != NULL ? self->unlinked : self->path;
}

/* Returns: (transfer full): @contents compressed, `ay` */
GVariant *
vm_firmware_pack (GBytes *contents)
{
  g_autoptr (GInputStream) input = g_memory_input_stream_new_from_bytes (contents);

  return compress (input, NULL);
}

GBytes *
vm_firmware_unpack (GVariant *packed, GError **error)
{
  g_autoptr (GZlibDecompressor) decompressor = g_zlib_decompressor_new (G_ZLIB_COMPRESSOR_FORMAT_ZLIB);
  g_autoptr (GBytes) bytes = g_variant_get_data_as_bytes (packed);
  g_autoptr (GInputStream) input = g_memory_input_stream_new_from_bytes (bytes);

  return convert (input, decompressor, error);
}

/* Returns: (transfer full) (nullable): the compressed contents, `ay` */
GVariant *
vm_firmware_read (const VmFirmware *self, GError **error)
{
  g_autoptr (GInputStream) input = NULL;
  g_autoptr (GVariant) packed = NULL;
  int fd = open_source (self);

  if (fd < 0)
    {
      fail (self->path, error);
      return NULL;
    }
  input = g_unix_input_stream_new (fd, TRUE);
  packed = compress (input, error);
  /* After a power cut, the file must not be older than the saved copy. */
  if (packed == NULL || (fsync (fd) != 0 && !fail (self->path, error)))
    return NULL;
  return g_steal_pointer (&packed);
}

/* A file with other contents is kept as PATH.replaced. */
gboolean
vm_firmware_write (const VmFirmware *self, GVariant *packed, GError **error)
{
  g_autofree char *directory = g_path_get_dirname (self->path), *backup = g_strconcat (self->path, ".replaced", NULL);
  g_autoptr (GVariant) present = vm_firmware_read (self, NULL);
  g_autoptr (GBytes) contents = NULL;
  struct stat owner;

  if (present != NULL && g_variant_equal (present, packed))
    return TRUE;
  contents = vm_firmware_unpack (packed, error);
  if (contents == NULL)
    return FALSE;
  if (g_mkdir_with_parents (directory, 0711) != 0 || stat (present != NULL ? self->path : directory, &owner) != 0
      || (present != NULL && g_rename (self->path, backup) != 0))
    return fail (self->path, error);
  if (!g_file_set_contents_full (self->path, g_bytes_get_data (contents, NULL), (gssize) g_bytes_get_size (contents),
                                 G_FILE_SET_CONTENTS_CONSISTENT | G_FILE_SET_CONTENTS_DURABLE, 0600, error))
    return FALSE;
  /* libvirt sets the owner at the start, unless its dynamic_ownership is off. */
  return lchown (self->path, owner.st_uid, owner.st_gid) == 0 || errno == EPERM || fail (self->path, error);
}
