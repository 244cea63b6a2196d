/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Whether a name leads to the same disk on two nodes. Keys that do not match prove nothing by themselves, because
 * shared storage may have no ID. */
typedef enum
{
  VM_LIKENESS_SAME,
  VM_LIKENESS_UNKNOWN,
  VM_LIKENESS_UNSEEN, /* a prediction: the disk has an ID, which the node is not known to reach */
  VM_LIKENESS_DIFFERENT,
} VmLikeness;

char **vm_likeness_describe (const char *path);
VmLikeness vm_likeness_compare (const char *const *first, const char *const *second, gboolean is_simultaneous);
char **vm_likeness_inherit (const char *const *keys, const char *const *former, const char *former_node);
VmLikeness vm_likeness_predict (const char *const *keys, const char *here);

G_END_DECLS
