/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-history.h"

struct _AdminHistory
{
  GPtrArray *places;   /* (owned) (element-type utf8) */
  guint current;       /* index, when there are any */
};

/* Nobody goes back further, and a window may be open for months. */
#define MAX_PLACES 200

/**
 * admin_history_new:
 *
 * Returns: (transfer full): a history without places
 */
AdminHistory *
admin_history_new (void)
{
  AdminHistory *self = g_new0 (AdminHistory, 1);

  self->places = g_ptr_array_new_with_free_func (g_free);
  return self;
}

/**
 * admin_history_free:
 * @self: a history
 */
void
admin_history_free (AdminHistory *self)
{
  g_ptr_array_unref (self->places);
  g_free (self);
}

/**
 * admin_history_visit:
 * @self: a history
 * @place: where the window is now
 *
 * What was ahead is forgotten. The place where it was already is no new one.
 */
void
admin_history_visit (AdminHistory *self,
                     const char   *place)
{
  if (g_strcmp0 (admin_history_get (self, 0), place) == 0)
    return;
  if (self->places->len > 0)
    g_ptr_array_set_size (self->places, self->current + 1);
  if (self->places->len == MAX_PLACES)
    g_ptr_array_remove_index (self->places, 0);
  g_ptr_array_add (self->places, g_strdup (place));
  self->current = self->places->len - 1;
}

/**
 * admin_history_get:
 * @self: a history
 * @distance: -1: where back leads, 1: where forward leads
 *
 * Returns: (transfer none) (nullable): the place; %NULL when there is none
 */
const char *
admin_history_get (AdminHistory *self,
                   int           distance)
{
  gint64 index = (gint64) self->current + distance;

  return index >= 0 && index < self->places->len ? self->places->pdata[index] : NULL;
}

/**
 * admin_history_go:
 * @self: a history
 * @distance: -1: back, 1: forward
 *
 * Returns: (transfer none) (nullable): the place that the window is at then; %NULL and no change when there is none
 */
const char *
admin_history_go (AdminHistory *self,
                  int           distance)
{
  const char *place = admin_history_get (self, distance);

  if (place != NULL)
    self->current += distance;
  return place;
}
