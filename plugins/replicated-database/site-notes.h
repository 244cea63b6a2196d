/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* What a takeover or a hand-back tells the operator. */

#include <glib.h>

typedef struct
{
  GPtrArray *notes;    /* what changes */
  GPtrArray *warnings; /* what the operator should act on */
  gboolean has_unit;   /* the notes name the unit that stops the server */
} SiteNotes;

SiteNotes *site_notes_new (void);
void site_notes_free (SiteNotes *self);
/* @list is one of the two members. */
void site_notes_add (GPtrArray *list, const char *format, ...) G_GNUC_PRINTF (2, 3);
/* Appends an item to a list that is separated by commas. */
void site_notes_append (GString *list, const char *format, ...) G_GNUC_PRINTF (2, 3);
/* The output of the control verb. */
GVariant *site_notes_dup_output (const SiteNotes *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (SiteNotes, site_notes_free)
