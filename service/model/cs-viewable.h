/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Precedes a value in @found that is masked only as a whole word. */
#define CS_VIEWABLE_WORD "\b"

/* Whether anyone who may view the cluster may see @text, the entry @name (nullable) of @property. If not, the values
 * that a program could print are added to @found (nullable). Passwords are for cs-secret.h to recognize. */
gboolean cs_viewable_check (const char *property, const char *name, const char *text, GPtrArray *found);

G_END_DECLS
