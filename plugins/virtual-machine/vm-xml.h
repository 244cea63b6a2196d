/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Queries on libvirt's documents. Text that is NULL or not well-formed matches nothing. */

char **vm_xml_list (const char *text, const char *xpath);
char *vm_xml_get (const char *text, const char *xpath);
char *vm_xml_dump (const char *text, const char *xpath);
char **vm_xml_dump_all (const char *text, const char *xpath);
char *vm_xml_eject (const char *definition, const char *target);
char *vm_xml_add_uuid (const char *definition, const char *uuid);
char *vm_xml_read_definition (const char *path, GError **error);
GVariant *vm_xml_list_disks (const char *definition);
guint64 vm_xml_get_memory (const char *definition);
guint vm_xml_get_cpus (const char *definition);

G_END_DECLS
