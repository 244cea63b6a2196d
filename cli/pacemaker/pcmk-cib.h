/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>
#include <libxml/tree.h>

G_BEGIN_DECLS

#define PCMK_INFINITY 1000000

typedef struct
{
  xmlDoc *document;
  xmlNode *configuration;
  GHashTable *elements; /* id -> xmlNode */
} PcmkCib;

/* Iterates over the child elements with a name, or over all if it is NULL. The parent may be NULL. */
#define PCMK_FOREACH(child, parent, name)                                                                              \
  for (xmlNode *child = pcmk_xml_first (parent, name); child != NULL; child = pcmk_xml_next (child, name))

PcmkCib *pcmk_cib_new (GBytes *bytes, GError **error);
void pcmk_cib_free (PcmkCib *self);
xmlNode *pcmk_cib_follow (PcmkCib *self, xmlNode *element);

xmlNode *pcmk_xml_first (xmlNode *parent, const char *name);
xmlNode *pcmk_xml_next (xmlNode *element, const char *name);
gboolean pcmk_xml_is (xmlNode *element, const char *name);
const char *pcmk_xml_get (xmlNode *element, const char *attribute);
const char *pcmk_xml_get_id (xmlNode *element);
void pcmk_xml_mark (xmlNode *element);
void pcmk_xml_mark_tree (xmlNode *element);
gboolean pcmk_xml_is_marked (xmlNode *element);

gboolean pcmk_text_is (const char *text, const char *words);
gboolean pcmk_text_to_boolean (const char *text, gboolean fallback);
int pcmk_text_to_score (const char *text, int fallback);
gint64 pcmk_text_to_milliseconds (const char *text);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (PcmkCib, pcmk_cib_free)

G_END_DECLS
