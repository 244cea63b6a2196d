/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* What the servers and their clients do by themselves, and the rules that must always hold for the data. */

#include "fake-world.h"

gboolean fake_log_is_prefix (const FakeLog *prefix, const FakeLog *log);
guint fake_log_get_timeline (const FakeLog *log);
void fake_data_append (FakeNode *node, guint timeline);
/* From now on, the first @length entries of @node must survive every election. */
void fake_data_acknowledge (FakeNode *node, guint length);
/* Replaces the log of @node by that of @source. Unless @is_kept, its own entries are gone for good. */
void fake_data_replace (FakeNode *node, const FakeNode *source, gboolean is_kept);
/* Whether the server answers. */
gboolean fake_data_serves (const FakeNode *node);
gboolean fake_data_is_streaming (const FakeNode *node);
/* Whether @primary lists @node as a replica of its generation. */
gboolean fake_data_has_sender (const FakeNode *primary, const FakeNode *node);
/* Takes the text of a record that @writer has stored. */
void fake_data_note_record (FakeNode *writer, const char *text);
/* Commits, streams, replays and acknowledges. */
void fake_data_tick (void);
