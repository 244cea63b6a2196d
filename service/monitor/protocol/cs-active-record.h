/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsActiveRecord:
 *
 * RUN_DIR/active: the resources of which something may be on this machine, from before a monitor is told to start one until a monitor has said
 * that it is down. A mount, an address or a service of systemd outlives both clusterd and its monitor, and then nobody else knows of it. The file
 * is gone with the next boot, as they are. RUN_DIR/started/ID has the private properties by which they are found,
 * and RUN_DIR/permits/ID lets their units start.
 */
typedef struct _CsActiveRecord CsActiveRecord;

GStrv           cs_active_record_list   (const char *run_dir);
CsActiveRecord *cs_active_record_open   (const char *run_dir, GError **error);
void            cs_active_record_free   (CsActiveRecord *self);
void            cs_active_record_add    (CsActiveRecord *self, const char *resource_id);
void            cs_active_record_orphan (CsActiveRecord *self, const char *resource_id);
gboolean        cs_active_record_is_orphan (CsActiveRecord *self, const char *resource_id);
void            cs_active_record_adopt  (CsActiveRecord *self, const char *resource_id);
void            cs_active_record_remove (CsActiveRecord *self, const char *resource_id);

void            cs_active_record_note_start  (CsActiveRecord *self, const char *resource_id, GVariant *properties);
GVariant       *cs_active_record_dup_started (CsActiveRecord *self, const char *resource_id, GVariant *fallback);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsActiveRecord, cs_active_record_free)
GVariant *cs_active_record_read_started (CsActiveRecord *self, const char *resource_id, GVariant *fallback);

G_END_DECLS
