/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "vm-private.h"

G_BEGIN_DECLS

/* vm-disks.c: the storage that a guest opens. */

/* The numbers are sent between nodes. */
typedef enum
{
  VM_DISK_WRITTEN,
  VM_DISK_SHARED,  /* written, and marked as <shareable/> */
  VM_DISK_BACKING, /* only read, but a change would corrupt the overlay */
  VM_DISK_READ,
} VmDiskUse;

/* The name, use and keys of disks. */
#define VM_DISKS_TYPE "a(syas)"

typedef struct
{
  char *name;
  char *path;    /* (nullable): of a file or device */
  char *target;  /* (nullable): the guest's name for the drive */
  char *overlay; /* (nullable): the name of the image that refers to this one */
  char **keys;   /* (nullable): see vm-identity.h. NULL if the disk does not exist on this node */
  VmDiskUse use;
  gboolean is_removable; /* the medium of a CD or floppy drive */
  gboolean is_optional;  /* libvirt starts the guest without it */
} VmDisk;

void vm_disk_free (VmDisk *self);
GPtrArray *vm_disks_list (const char *definition, virConnect *connection);
GPtrArray *vm_disks_list_open (const char *live, GHashTable *files);
GVariant *vm_disks_serialize (const GPtrArray *disks);
GVariant *vm_disks_list_keys (const GPtrArray *disks);
const VmDisk *vm_disks_find_conflict (const GPtrArray *disks, GVariant *others, VmDiskUse *other_use);

/* vm-image.c */

typedef struct
{
  char *backing; /* all are nullable */
  char *backing_format;
  char *data_file;
} VmImage;

VmImage vm_image_read (const char *path);
void vm_image_clear (VmImage *self);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (VmImage, vm_image_clear)

/* vm-users.c: the guests of this node, and their disks. */

#define VM_USERS_VERB "open-disks"

typedef struct _VmAnnouncement VmAnnouncement;

VmAnnouncement *vm_users_announce (VmGuest *guest, virDomain *domain, const GPtrArray *disks, GError **error);
void vm_announcement_free (VmAnnouncement *self);
GVariant *vm_users_list (const char *uri, GError **error);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (VmAnnouncement, vm_announcement_free)

/* vm-claim.c: compares a guest's disks with those of the guests of all nodes. */

GVariant *vm_claim_ask_nodes (ClusterResource *resource, guint max_age_ms, GError **error);
char *vm_claim_find_user (GVariant *nodes, const GPtrArray *disks, const char *uuid);
VmAnnouncement *vm_claim_disks (VmGuest *guest, virDomain *domain, GError **error);

/* vm-media.c */

int vm_media_start (VmGuest *guest, virDomain *domain);

G_END_DECLS
