/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <glib/gi18n.h>
#include <libxml/parser.h>
#include <string.h>

#include "cluster-text-file.h"
#include "pcmk-cib.h"

static void
index_elements (PcmkCib *self, xmlNode *parent)
{
  PCMK_FOREACH (child, parent, NULL)
  {
    const char *id = pcmk_xml_get (child, "id");

    /* The id of a reference is that of its target, and nodes have their own ids. */
    if (id != NULL && !pcmk_text_is ((const char *) child->name, "resource_ref obj_ref node role")
        && !g_hash_table_contains (self->elements, id))
      g_hash_table_insert (self->elements, (gpointer) id, child);
    index_elements (self, child);
  }
}

/* Stops the parser before it reads any entity declaration. */
static void
doctype_cb (void *parser, const xmlChar *name, const xmlChar *public_id, const xmlChar *system_id)
{
  ((xmlParserCtxt *) parser)->_private = parser;
  xmlStopParser (parser);
}

static xmlDoc *
parse (GBytes *bytes, GError **error)
{
  int options = XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING | XML_PARSE_BIG_LINES;
  gsize length;
  const char *data = g_bytes_get_data (bytes, &length);
  /* Editors and shells change the encoding without changing the XML declaration. */
  g_autofree char *decoded = cluster_text_decode (length > 0 ? data : "", length, NULL);
  xmlParserCtxt *parser = xmlNewParserCtxt ();
  const xmlError *problem;
  xmlDoc *document;

  parser->sax->internalSubset = doctype_cb;
  if (decoded != NULL)
    {
      data = decoded + strspn (decoded, " \t\n");
      document = xmlCtxtReadMemory (parser, data, strlen (data), NULL, "UTF-8", options | XML_PARSE_IGNORE_ENC);
    }
  else
    document = xmlCtxtReadMemory (parser, data, length, NULL, NULL, options);
  problem = xmlCtxtGetLastError (parser);
  if (parser->_private != NULL)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, _ ("it has a document type declaration"));
      g_clear_pointer (&document, xmlFreeDoc);
    }
  else if (document == NULL)
    /* libxml2's message may quote the text, which may be a password. */
    g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, _ ("it is not well-formed XML (line %d)"),
                 problem != NULL ? MAX (problem->line, 1) : 1);
  xmlFreeParserCtxt (parser);
  return document;
}

/**
 * pcmk_cib_new:
 * @bytes: a CIB, or only its `configuration` element
 * @error: return location for the reason why it is not one
 *
 * Reads no other file and never uses the network.
 *
 * Returns: (nullable): the CIB
 */
PcmkCib *
pcmk_cib_new (GBytes *bytes, GError **error)
{
  g_autoptr (PcmkCib) self = g_new0 (PcmkCib, 1);
  xmlNode *root;

  self->elements = g_hash_table_new (g_str_hash, g_str_equal);
  self->document = parse (bytes, error);
  if (self->document == NULL)
    return NULL;
  root = xmlDocGetRootElement (self->document);
  self->configuration = pcmk_xml_is (root, "cib") ? pcmk_xml_first (root, "configuration") : root;
  if (!pcmk_xml_is (self->configuration, "configuration") || pcmk_xml_first (self->configuration, "resources") == NULL)
    {
      g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA,
                           _ ("it has no “configuration” element with “resources”"));
      return NULL;
    }
  index_elements (self, self->configuration);
  return g_steal_pointer (&self);
}

void
pcmk_cib_free (PcmkCib *self)
{
  g_hash_table_unref (self->elements);
  g_clear_pointer (&self->document, xmlFreeDoc);
  g_free (self);
}

/**
 * pcmk_cib_follow:
 * @self: a CIB
 * @element: (nullable): an element
 *
 * A reference that leads nowhere is left unmarked, and so is reported later.
 *
 * Returns: the element that its `id-ref` names, or else @element
 */
xmlNode *
pcmk_cib_follow (PcmkCib *self, xmlNode *element)
{
  const char *reference = pcmk_xml_get (element, "id-ref");
  xmlNode *target = reference != NULL ? g_hash_table_lookup (self->elements, reference) : NULL;

  if (target == NULL || !pcmk_xml_is (target, (const char *) element->name))
    return element;
  pcmk_xml_mark (element);
  return target;
}

static xmlNode *
find_element (xmlNode *node, const char *name)
{
  while (node != NULL && (node->type != XML_ELEMENT_NODE || (name != NULL && !pcmk_xml_is (node, name))))
    node = node->next;
  return node;
}

xmlNode *
pcmk_xml_first (xmlNode *parent, const char *name)
{
  return parent != NULL ? find_element (parent->children, name) : NULL;
}

xmlNode *
pcmk_xml_next (xmlNode *element, const char *name)
{
  return find_element (element->next, name);
}

gboolean
pcmk_xml_is (xmlNode *element, const char *name)
{
  return element != NULL && element->type == XML_ELEMENT_NODE && g_str_equal (element->name, name);
}

/* Without entity declarations, a value is a single text node. */
const char *
pcmk_xml_get (xmlNode *element, const char *attribute)
{
  xmlAttr *found = element != NULL ? xmlHasProp (element, (const xmlChar *) attribute) : NULL;

  if (found == NULL)
    return NULL;
  return found->children != NULL && found->children->content != NULL ? (const char *) found->children->content : "";
}

/* Returns: the id of the element, the id that it refers to, or else its name */
const char *
pcmk_xml_get_id (xmlNode *element)
{
  const char *id = pcmk_xml_get (element, "id"), *reference = pcmk_xml_get (element, "id-ref");

  return id != NULL && *id != '\0' ? id : reference != NULL ? reference : (const char *) element->name;
}

/* Records that the element was converted or reported. */
void
pcmk_xml_mark (xmlNode *element)
{
  if (element != NULL)
    element->_private = element;
}

void
pcmk_xml_mark_tree (xmlNode *element)
{
  pcmk_xml_mark (element);
  PCMK_FOREACH (child, element, NULL)
  {
    pcmk_xml_mark_tree (child);
  }
}

gboolean
pcmk_xml_is_marked (xmlNode *element)
{
  return element->_private != NULL;
}

/* Returns: whether @text, which may be NULL, is one of the blank-separated @words, in any letter case */
gboolean
pcmk_text_is (const char *text, const char *words)
{
  gsize wanted = text != NULL ? strlen (text) : 0;

  for (const char *word = words; wanted > 0 && *word != '\0'; word += strspn (word, " "))
    {
      gsize length = strcspn (word, " ");

      if (length == wanted && g_ascii_strncasecmp (word, text, length) == 0)
        return TRUE;
      word += length;
    }
  return FALSE;
}

gboolean
pcmk_text_to_boolean (const char *text, gboolean fallback)
{
  return pcmk_text_is (text, "true on yes y 1") || (fallback && !pcmk_text_is (text, "false off no n 0"));
}

int
pcmk_text_to_score (const char *text, int fallback)
{
  char *end;
  gint64 number;

  if (pcmk_text_is (text, "INFINITY +INFINITY"))
    return PCMK_INFINITY;
  if (pcmk_text_is (text, "-INFINITY"))
    return -PCMK_INFINITY;
  if (text == NULL)
    return fallback;
  number = g_ascii_strtoll (text, &end, 10);
  return end == text ? fallback : CLAMP (number, -PCMK_INFINITY, PCMK_INFINITY);
}

/* Such as P1DT2H or PT30S. */
static double
parse_iso_duration (const char *text)
{
  gboolean is_time = FALSE;
  double total = 0;

  while (*text != '\0')
    {
      char *end;
      double number = g_ascii_strtod (text, &end);
      int seconds = *end == 'W'   ? 604800
                    : *end == 'D' ? 86400
                    : !is_time    ? 0
                    : *end == 'H' ? 3600
                    : *end == 'M' ? 60
                                  : *end == 'S';

      if (*text == 'T')
        is_time = TRUE;
      else if (end == text || seconds == 0)
        return -1;
      total += number * seconds * 1000;
      text = end + 1;
    }
  return total;
}

/* Returns: a duration, which is in seconds if it has no unit, or -1 if @text is NULL or not a duration */
gint64
pcmk_text_to_milliseconds (const char *text)
{
  char *unit;
  double number;

  if (text == NULL)
    return -1;
  number = g_ascii_strtod (text, &unit);
  if (*text == 'P')
    number = parse_iso_duration (text + 1);
  else if (unit == text)
    return -1;
  else if (unit += strspn (unit, " "), *unit == '\0' || pcmk_text_is (unit, "s sec second seconds"))
    number *= 1000;
  else if (pcmk_text_is (unit, "m min minute minutes"))
    number *= 60000;
  else if (pcmk_text_is (unit, "h hr hour hours"))
    number *= 3600000;
  else if (pcmk_text_is (unit, "us usec"))
    number /= 1000;
  else if (!pcmk_text_is (unit, "ms msec"))
    return -1;
  return number >= 0 ? (gint64) MIN (number, G_MAXUINT32 - 1) : -1;
}
