/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The files that dpkg has installed, in 16 bytes each. */
typedef struct _ServicePackages ServicePackages;

ServicePackages *service_packages_new (void);
void service_packages_free (ServicePackages *self);
void service_packages_renew (ServicePackages *self);
gboolean service_packages_have (ServicePackages *self, const char *path);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ServicePackages, service_packages_free)

G_END_DECLS
