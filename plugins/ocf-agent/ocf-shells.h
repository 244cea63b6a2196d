/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "ocf-shell.h"

G_BEGIN_DECLS

OcfShell *ocf_shells_take  (const char    *path,
                            gconstpointer  resource);
void      ocf_shells_give  (const char    *path,
                            OcfShell      *shell);
void      ocf_shells_join  (const char *path, gconstpointer  resource);
void      ocf_shells_leave (gconstpointer  resource);

G_END_DECLS
