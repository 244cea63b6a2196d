/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-bus-quota.h"

struct _CsBusQuota
{
  gsize user_max;
  gsize total_max;
  gsize total;
  GHashTable *held; /* uid → amount, for users that hold something */
};

CsBusQuota *
cs_bus_quota_new (gsize user_max, gsize total_max)
{
  CsBusQuota *self = g_new (CsBusQuota, 1);

  *self = (CsBusQuota){ .user_max = user_max, .total_max = total_max, .held = g_hash_table_new (NULL, NULL) };
  return self;
}

void
cs_bus_quota_free (CsBusQuota *self)
{
  g_hash_table_unref (self->held);
  g_free (self);
}

static gsize
get_held (CsBusQuota *self, guint uid)
{
  return GPOINTER_TO_SIZE (g_hash_table_lookup (self->held, GUINT_TO_POINTER (uid)));
}

/* Returns: whether @amount fits within both limits. If it does, it counts until cs_bus_quota_release(). */
gboolean
cs_bus_quota_take (CsBusQuota *self, guint uid, gsize amount)
{
  gsize held = get_held (self, uid);

  if (held + amount > self->user_max || self->total + amount > self->total_max)
    return FALSE;

  self->total += amount;
  g_hash_table_insert (self->held, GUINT_TO_POINTER (uid), GSIZE_TO_POINTER (held + amount));
  return TRUE;
}

void
cs_bus_quota_release (CsBusQuota *self, guint uid, gsize amount)
{
  gsize held = get_held (self, uid) - amount;

  self->total -= amount;
  if (held > 0)
    g_hash_table_insert (self->held, GUINT_TO_POINTER (uid), GSIZE_TO_POINTER (held));
  else
    g_hash_table_remove (self->held, GUINT_TO_POINTER (uid));
}
