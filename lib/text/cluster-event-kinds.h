/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

typedef struct
{
  const char *name;
  const char *severity; /* the highest that such an event can have */
  const char *meaning;  /* (nullable): Markdown for the manual, if the name does not say it */
} ClusterEventKind;

/* Both end with a row whose name is %NULL. The filter of an alert may name a class, which stands for several kinds. */
extern const ClusterEventKind cluster_event_kinds[];
extern const ClusterEventKind cluster_event_classes[];

const char *cluster_event_kinds_get_severity (const char *name);

G_END_DECLS
