/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The attributes of the cluster database. Every member reads and writes the same values. */

#include "fake-world.h"

GHashTable *fake_attributes_new (void);
GHashTable *fake_attributes_copy (GHashTable *attributes);
/* Deletes the values of a node that is down, except for the permanent ones. */
void fake_attributes_forget (const FakeNode *node);
/* Negative if @node has none. */
int fake_attributes_get_score (const FakeNode *node);
/* Takes the cluster database back to @old, as a forced quorum may do. */
void fake_attributes_force_quorum (GHashTable *old);
