/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-review.h"
#include "vm-private.h"

G_BEGIN_DECLS

#define VM_DEVICES "/domain/devices/"

/* The interfaces of a guest that lead to a port of the node, by the state of that port. */
typedef struct
{
  guint n_up;
  guint n_down;
} VmUplinks;

/* Whether a guest could start on this node, or migrate to it. */
typedef struct
{
  /* The properties. A review or a plan adds the saved `definition`, `cpu` and `devices`, and the flags `may-be-absent`
   * and `can-migrate`. */
  GVariant *input;
  ClusterReview *review; /* (nullable) */
  gboolean is_migration;

  GVariantBuilder problems;
  GHashTable *messages;   /* what has been reported */
  virConnect *connection; /* (nullable) */
  char *definition;       /* (nullable) */
  GPtrArray *disks;       /* (nullable): VmDisk */
  char *why_bound;        /* (nullable): the guest runs here, and libvirt would refuse to migrate it */
  VmUplinks uplinks;
} VmCheck;

/* vm-finding.c */

typedef enum
{
  VM_OBSTACLE, /* the guest cannot run on this node */
  VM_RISK,
  VM_ADVICE, /* it does not endanger a failover */
} VmSeverity;

void vm_finding_add (VmCheck *self, VmSeverity severity, const char *format, ...) G_GNUC_PRINTF (3, 4);

/* vm-open-vswitch.c */

struct nl_sock;

VmUplinks vm_open_vswitch_count_ports (struct nl_sock *kernel, const char *bridge);

/* vm-check-storage.c, vm-check-network.c, vm-check-ports.c and vm-cpu.c. @text has the devices and the <os> to check.
 */

void vm_check_space (VmCheck *self);
void vm_check_storage (VmCheck *self, const char *text);
void vm_check_local_files (VmCheck *self, const char *text);
void vm_check_secrets (VmCheck *self, const char *text);
void vm_check_networks (VmCheck *self, const char *text);
void vm_check_consoles (VmCheck *self, const char *text);
void vm_check_ports (VmCheck *self, const char *text);
void vm_check_machine (VmCheck *self);

/* vm-check.c */

GVariant *vm_check_node (VmCheck *self, const char *verb);
void vm_check_clear (VmCheck *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (VmCheck, vm_check_clear)

/* vm-differences.c */

GPtrArray *vm_differences_list (const char *live, const char *definition);

G_END_DECLS
