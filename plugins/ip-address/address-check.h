/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "address-options.h"
#include "address-place.h"

G_BEGIN_DECLS

typedef enum
{
  ADDRESS_CHECK_CLAIM,   /* this node takes the address if it is free */
  ADDRESS_CHECK_INQUIRE, /* this node only asks whether another machine has it */
} AddressCheckPurpose;

/* One conflict check: it sends probes for an address and listens for other machines that have it. */
typedef struct _AddressCheck AddressCheck;

/* Runs in the thread of the check. It must not free the check. */
typedef void (*AddressConflictFunc) (const GError *conflict, gpointer user_data);

#define ADDRESS_CHECK_ALL G_MAXUINT

AddressCheck *address_check_new (const AddressOptions *options,
                                 const AddressPlace *place,
                                 AddressCheckPurpose purpose,
                                 GError **error);
gboolean address_check_run (AddressCheck *self, guint limit_ms, GCancellable *cancellable, GError **error);
const char *address_check_get_owner (AddressCheck *self);
gboolean address_check_finish (AddressCheck *self,
                               AddressConflictFunc callback,
                               gpointer user_data,
                               GCancellable *cancellable,
                               GError **error);
void address_check_free (AddressCheck *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (AddressCheck, address_check_free)

G_END_DECLS
