/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

/* A volume is a promotable resource with the trait DirectoriesProperty. Its promotion covers these directories, and the
 * first one copies their contents. Its copies report these figures, and only cs-volumes.c reads them:
 *
 *   imported (b)        the first copy is complete; the degradation `import-failed` says that it has failed
 *   resync-percent (u)  present while the copy is brought up to date, like the degradation `catching-up`
 *   replication, disk   `streaming` and `up-to-date` once that has ended */

/* An option that no client can set: an adoption has chosen the volume's nodes. For CreateApplication it is a switch.
 * For Group.Replicate it is the new resource, as an entry of CreateApplication. */
#define CS_VOLUME_PLACED "volume-placed"

gboolean cs_resource_is_volume (const CsResource *resource);
char **cs_volume_dup_directories (const CsResource *resource);
gboolean cs_group_has_volume (const CsGroup *group);
gboolean cs_group_is_resynchronizing (CsModel *model, const CsGroup *group);
gboolean cs_group_is_importing (const CsGroup *group);
gboolean cs_resource_awaits_import (const CsResource *resource);

G_END_DECLS
