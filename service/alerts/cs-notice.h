/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-alert-incident.h"

G_BEGIN_DECLS

/* The event in a request to cluster-alert, with the values that all formats derive from it. */
typedef struct
{
  GVariant *request;
  GVariant *event;
  GDateTime *time; /* in the local time zone */
  guint64 id;
  char *object_kind; /* such as `group` */
  const char *node;  /* the node that the event is about, or that reported or sends it */
} CsNotice;

void cs_notice_clear (CsNotice *self);
const char *cs_notice_get (const CsNotice *self, const char *name);
CsNotice cs_notice_read (GVariant *request);
char *cs_notice_format_utc (const CsNotice *self);
char *cs_notice_replace_controls (char *text);
const char *cs_notice_describe_clients (GVariant *event);
char *cs_notice_summarize (const CsNotice *self);
char *cs_notice_shorten (const char *text, glong characters);
GPtrArray *cs_notice_list_fields (const CsNotice *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (CsNotice, cs_notice_clear)

G_END_DECLS
