/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "vm-check.h"
#include "vm-xml.h"

/*
 * libvirt adds much to the XML of a running guest, so only what identifies a device is compared. The kinds are those
 * that can be plugged, or that an administrator adds. The medium of a CD or floppy drive changes too often to count.
 */

#define SOURCE "/*/source/@*[name()='file' or name()='dev' or name()='pool' or name()='volume' or name()='name']"

static const struct
{
  const char *kind;
  const char *devices;
  const char *identity;
} kinds[] = {
  { "disk", "disk[@device='cdrom' or @device='floppy' or transient]", "/*/target/@dev" },
  { "disk", "disk[not(@device='cdrom' or @device='floppy' or transient)]", "/*/target/@dev | " SOURCE },
  { "interface", "interface",
    "/*/mac/@address | /*/source/@network | /*/source[not(@network)]/@*[name()='bridge' or name()='dev']" },
  { "hostdev", "hostdev",
    "/*/@type | /*/source/*[self::vendor or self::product]/@id | /*/source/@name | "
    "/*/source[not(vendor)]/address/@*" },
  { "filesystem", "filesystem", "/*/source/@dir | /*/target/@dir" },
  { "memory", "memory", "/*/@model | /*/target/size" },
  { "channel", "channel", "/*/target/@name" },
  { "graphics", "graphics", "/*/@type" },
  { "redirdev", "redirdev", "/*/@type" },
  { "rng", "rng", "/*/@model" },
  { "shmem", "shmem", "/*/@name" },
  { "sound", "sound", "/*/@model" },
  { "tpm", "tpm", "/*/backend/@type" },
  { "vsock", "vsock", "/*/@model" },
  { "watchdog", "watchdog[@model != 'itco']", "/*/@model" }, /* newer versions of libvirt add that one by themselves */
};

static GPtrArray *
list_devices (const char *text)
{
  GPtrArray *names = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      g_autofree char *xpath = g_strconcat (VM_DEVICES, kinds[i].devices, NULL);
      g_auto (GStrv) devices = vm_xml_dump_all (text, xpath);

      for (guint j = 0; devices[j] != NULL; j++)
        {
          g_auto (GStrv) parts = vm_xml_list (devices[j], kinds[i].identity);
          g_autofree char *identity = g_strjoinv (" ", parts);

          g_ptr_array_add (names, g_strdup_printf ("%s %s", kinds[i].kind, identity));
        }
    }
  return names;
}

/* Returns: a message for each difference between the running guest and its definition */
GPtrArray *
vm_differences_list (const char *live, const char *definition)
{
  g_autoptr (GPtrArray) present = list_devices (live), defined = list_devices (definition);
  GPtrArray *messages = g_ptr_array_new_with_free_func (g_free);
  guint cpus = vm_xml_get_cpus (live), defined_cpus = vm_xml_get_cpus (definition), index;
  guint64 memory = vm_xml_get_memory (live) >> 20, defined_memory = vm_xml_get_memory (definition) >> 20;

  for (guint i = 0; i < present->len; i++)
    if (g_ptr_array_find_with_equal_func (defined, present->pdata[i], g_str_equal, &index))
      g_ptr_array_remove_index (defined, index);
    else
      g_ptr_array_add (messages,
                       g_strdup_printf (_ ("only the running guest has “%s”, so a restart or a failover removes "
                                           "it; to keep it, attach it again with virsh's option --config"),
                                        (const char *) present->pdata[i]));
  for (guint i = 0; i < defined->len; i++)
    g_ptr_array_add (messages, g_strdup_printf (_ ("only the definition has “%s”, so a restart or a failover adds it; "
                                                   "to prevent that, detach it with virsh's option --config"),
                                                (const char *) defined->pdata[i]));
  if (cpus != defined_cpus)
    g_ptr_array_add (messages,
                     g_strdup_printf (_ ("the number of CPUs is %u in the running guest, but %u in its definition"),
                                      cpus, defined_cpus));
  /* libvirt rounds the size up to a whole MiB at a start. */
  if (memory > defined_memory + 1 || memory < defined_memory)
    g_ptr_array_add (messages,
                     g_strdup_printf (_ ("the memory is %u MiB in the running guest, but %u MiB in its definition"),
                                      (guint) memory, (guint) defined_memory));
  return messages;
}
