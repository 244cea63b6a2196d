/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "vm-private.h"

G_BEGIN_DECLS

/* vm-migration.c: the entry points. */

ClusterResourceResult vm_migrate_prepare (ClusterResource *resource, const ClusterMigration *migration, GError **error);
ClusterResourceResult vm_migrate_to (ClusterResource *resource, const ClusterMigration *migration, GError **error);
ClusterResourceResult vm_migrate_from (ClusterResource *resource, const ClusterMigration *migration, GError **error);
ClusterCopyState vm_migrate_settle (ClusterResource *resource, const ClusterMigration *migration, GError **error);

/* vm-transfer.c: one outgoing migration job of libvirt. */

typedef enum
{
  VM_JOB_UNKNOWN,
  VM_JOB_NONE,
  VM_JOB_ABORTED, /* it sends no more memory, but may have sent all of it */
} VmJob;

gboolean vm_transfer_check_idle (virDomain *domain, GError **error);
gboolean vm_transfer_run (ClusterResource *resource, virDomain *domain, const char *host, GError **error);
VmJob vm_transfer_abort (virDomain *domain, GError **error);

/* vm-route.c: the connection to the target. */

char *vm_route_choose_host (ClusterResource *resource, const char *node, const char *address, GError **error);
char *vm_route_build_uri (ClusterResource *resource, const char *host);
guint64 vm_route_get_rate (ClusterResource *resource, const char *node, const char *address);
gboolean
vm_route_test (ClusterResource *resource, const char *node, const char *address, gboolean is_routine, GError **error);

/* vm-departure.c: notices early that a guest has left. */

typedef struct VmDeparture VmDeparture;

VmDeparture *vm_departure_new (virDomain *domain);
gboolean vm_departure_wait (VmDeparture *self, int timeout_ms);
gboolean vm_departure_is_near (VmDeparture *self);
void vm_departure_free (VmDeparture *self);

G_END_DECLS
