/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <libxml/xpathInternals.h>
#include <stdckdint.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-error.h"
#include "vm-xml.h"

#define DEFINITION_BYTES_MAX (512L * 1024)
#define EXCLUSIVE_SOURCE "/domain/devices/disk[not(readonly or shareable or transient or @device='cdrom')]/source"

G_DEFINE_AUTOPTR_CLEANUP_FUNC (xmlBuffer, xmlBufferFree)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (xmlDoc, xmlFreeDoc)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (xmlXPathContext, xmlXPathFreeContext)
G_DEFINE_AUTOPTR_CLEANUP_FUNC (xmlXPathObject, xmlXPathFreeObject)

static xmlDoc *
parse (const char *text)
{
  return text != NULL
           ? xmlReadDoc (BAD_CAST text, NULL, "UTF-8", XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING)
           : NULL;
}

static char *
format (xmlNode *node, gboolean with_markup)
{
  g_autoptr (xmlBuffer) buffer = xmlBufferCreate ();

  if (with_markup)
    xmlNodeDump (buffer, node->doc, node, 0, 0);
  else
    xmlNodeBufGetContent (buffer, node);
  return g_strstrip (g_strdup ((const char *) xmlBufferContent (buffer)));
}

static char **
query (const char *text, const char *xpath, gboolean with_markup)
{
  g_autoptr (xmlDoc) document = parse (text);
  g_autoptr (xmlXPathContext) context = document != NULL ? xmlXPathNewContext (document) : NULL;
  g_autoptr (xmlXPathObject) found = context != NULL ? xmlXPathEval (BAD_CAST xpath, context) : NULL;
  int count = found != NULL && found->nodesetval != NULL ? found->nodesetval->nodeNr : 0;
  char **values = g_new0 (char *, count + 1);

  for (int i = 0; i < count; i++)
    values[i] = format (found->nodesetval->nodeTab[i], with_markup);
  return values;
}

/* Returns: the text of every match */
char **
vm_xml_list (const char *text, const char *xpath)
{
  return query (text, xpath, FALSE);
}

/* Returns: (nullable): the text of the first match */
char *
vm_xml_get (const char *text, const char *xpath)
{
  g_auto (GStrv) values = query (text, xpath, FALSE);

  return g_strdup (values[0]);
}

/* Returns: (nullable): the first match, as XML */
char *
vm_xml_dump (const char *text, const char *xpath)
{
  g_auto (GStrv) values = query (text, xpath, TRUE);

  return g_strdup (values[0]);
}

/* Returns: every match, as XML */
char **
vm_xml_dump_all (const char *text, const char *xpath)
{
  return query (text, xpath, TRUE);
}

/* Returns: the well-formed @definition with an empty drive @target */
char *
vm_xml_eject (const char *definition, const char *target)
{
  g_autoptr (xmlDoc) document = parse (definition);
  g_autoptr (xmlXPathContext) context = xmlXPathNewContext (document);
  g_autoptr (xmlXPathObject) found = NULL;

  xmlXPathRegisterVariable (context, BAD_CAST "target", xmlXPathNewCString (target));
  found =
    xmlXPathEval (BAD_CAST "/domain/devices/disk[target/@dev=$target]/*[self::source or self::backingStore]", context);
  for (int i = 0; found->nodesetval != NULL && i < found->nodesetval->nodeNr; i++)
    {
      xmlNode *node = g_steal_pointer (&found->nodesetval->nodeTab[i]);

      xmlSetProp (node->parent, BAD_CAST "type", BAD_CAST "file");
      xmlUnlinkNode (node);
      xmlFreeNode (node);
    }
  return format (xmlDocGetRootElement (document), TRUE);
}

/* @definition must be well-formed. */
char *
vm_xml_add_uuid (const char *definition, const char *uuid)
{
  g_autoptr (xmlDoc) document = parse (definition);
  xmlNode *root = xmlDocGetRootElement (document);

  xmlNewTextChild (root, NULL, BAD_CAST "uuid", BAD_CAST uuid);
  return format (root, TRUE);
}

/* Returns: (nullable): a well-formed definition that has a name */
char *
vm_xml_read_definition (const char *path, GError **error)
{
  g_autofree char *text = NULL, *name = NULL;
  struct stat info;
  gboolean is_unsuitable = stat (path, &info) == 0 && (!S_ISREG (info.st_mode) || info.st_size > DEFINITION_BYTES_MAX);

  if (!is_unsuitable && !g_file_get_contents (path, &text, NULL, error))
    return NULL;
  name = vm_xml_get (text, "/domain/name/text()");
  if (name != NULL)
    return g_steal_pointer (&text);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("“%s” is not the definition of a guest; use the output of “virsh dumpxml”"), path);
  return NULL;
}

/* Returns: (transfer floating): the names of the exclusive disks */
GVariant *
vm_xml_list_disks (const char *definition)
{
  g_auto (GStrv) names =
    vm_xml_list (definition, EXCLUSIVE_SOURCE "/@*[name()='file' or name()='dev'] | " EXCLUSIVE_SOURCE
                                              "[@protocol='rbd' or @protocol='iscsi']/@name");
  g_auto (GStrv) pools = vm_xml_list (definition, EXCLUSIVE_SOURCE "[@volume]/@pool");
  g_auto (GStrv) volumes = vm_xml_list (definition, EXCLUSIVE_SOURCE "[@pool]/@volume");
  GVariantBuilder disks;

  g_variant_builder_init (&disks, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; names[i] != NULL; i++)
    g_variant_builder_add (&disks, "s", names[i]);
  for (guint i = 0; pools[i] != NULL; i++)
    g_variant_builder_add_value (&disks, g_variant_new_printf ("%s/%s", pools[i], volumes[i]));
  return g_variant_builder_end (&disks);
}

/* Returns: bytes, 0 if the definition does not say, or G_MAXUINT64 if it says more */
guint64
vm_xml_get_memory (const char *definition)
{
  static const char prefixes[] = "bkmgt";
  g_autofree char *number = vm_xml_get (definition, "/domain/memory"),
                  *given = vm_xml_get (definition, "/domain/memory/@unit");
  const char *unit = given != NULL && *given != '\0' ? given : "KiB";
  const char *prefix = strchr (prefixes, g_ascii_tolower (*unit));
  guint64 bytes = number != NULL && prefix != NULL ? g_ascii_strtoull (number, NULL, 10) : 0;

  for (; prefix != NULL && prefix > prefixes; prefix--)
    if (ckd_mul (&bytes, bytes, g_ascii_tolower (unit[1]) == 'b' ? 1000 : 1024))
      return G_MAXUINT64;
  return bytes;
}

guint
vm_xml_get_cpus (const char *definition)
{
  g_autofree char *number = vm_xml_get (definition, "/domain/vcpu/@current | /domain/vcpu[not(@current)]");

  return number != NULL ? (guint) g_ascii_strtoull (number, NULL, 10) : 1;
}
