/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-lanes.h"

/*
 * Where lanes are within their layers. Again and again each is drawn to the middle of those that it is linked to; the order that comes of it has few
 * crossings (the barycentre heuristic of Sugiyama, Tagawa and Toda).
 */

#define N_SORTING_PASSES 12
#define N_PASSES 24

typedef struct
{
  double wish;    /* mean of what its lanes would like, less what is needed before them */
  guint n_lanes;
} Block;

typedef struct
{
  GArray *lanes;      /* (element-type AdminLane) */
  GPtrArray *layers;  /* (element-type GArray of guint): indexes of lanes, in order */
  GPtrArray *links;   /* (element-type GArray of AdminLaneLink): by the layer that they come from */
  double *wishes;     /* of each lane */
  guint *n_wishes;
  double gap;
} Arranger;

static AdminLane *
get_lane (Arranger *self,
          guint     lane)
{
  return &g_array_index (self->lanes, AdminLane, lane);
}

static GArray *
get_row (GPtrArray *rows,
         guint      layer,
         gsize      size)
{
  while (rows->len <= layer)
    g_ptr_array_add (rows, g_array_new (FALSE, FALSE, size));
  return rows->pdata[layer];
}

static void
add_wish (Arranger *self,
          guint     lane,
          guint     other)
{
  self->wishes[lane] += get_lane (self, other)->across;
  self->n_wishes[lane]++;
}

/* To the middle of its neighbours in the layers that count. */
static void
wish (Arranger *self,
      guint     layer,
      gboolean  is_back,
      gboolean  is_on)
{
  GArray *row = self->layers->pdata[layer];
  GArray *back = is_back && layer > 0 ? self->links->pdata[layer - 1] : NULL;
  GArray *on = is_on ? self->links->pdata[layer] : NULL;

  for (guint i = 0; i < row->len; i++)
    self->wishes[g_array_index (row, guint, i)] = self->n_wishes[g_array_index (row, guint, i)] = 0;
  for (guint i = 0; back != NULL && i < back->len; i++)
    add_wish (self, g_array_index (back, AdminLaneLink, i).to, g_array_index (back, AdminLaneLink, i).from);
  for (guint i = 0; on != NULL && i < on->len; i++)
    add_wish (self, g_array_index (on, AdminLaneLink, i).from, g_array_index (on, AdminLaneLink, i).to);
  for (guint i = 0; i < row->len; i++)
    {
      guint lane = g_array_index (row, guint, i);

      self->wishes[lane] = self->n_wishes[lane] > 0 ? self->wishes[lane] / self->n_wishes[lane] : get_lane (self, lane)->across;
    }
}

static int
compare (gconstpointer a,
         gconstpointer b,
         gpointer      user_data)
{
  Arranger *self = user_data;
  guint one = *(const guint *) a, other = *(const guint *) b;

  if (self->wishes[one] != self->wishes[other])
    return self->wishes[one] < self->wishes[other] ? -1 : 1;
  return one < other ? -1 : one > other;
}

/* Room that the lanes up to the @i-th need between the middle of the first and its own. */
static double
next_offset (Arranger *self,
             GArray   *row,
             guint     i,
             double    offset)
{
  if (i == 0)
    return 0;
  return offset + self->gap + (get_lane (self, g_array_index (row, guint, i - 1))->extent + get_lane (self, g_array_index (row, guint, i))->extent) / 2;
}

/* As near to the wishes as the order and the gaps allow, by least squares: lanes that would overlap share what they get. */
static void
place (Arranger *self,
       guint     layer)
{
  GArray *row = self->layers->pdata[layer];
  g_autofree Block *blocks = g_new (Block, row->len + 1);
  guint n_blocks = 0, i = 0;
  double offset = 0;

  for (i = 0; i < row->len; i++)
    {
      offset = next_offset (self, row, i, offset);
      blocks[n_blocks++] = (Block) { self->wishes[g_array_index (row, guint, i)] - offset, 1 };
      for (; n_blocks > 1 && blocks[n_blocks - 2].wish > blocks[n_blocks - 1].wish; n_blocks--)
        {
          Block *one = &blocks[n_blocks - 2], *other = &blocks[n_blocks - 1];

          one->wish = (one->wish * one->n_lanes + other->wish * other->n_lanes) / (one->n_lanes + other->n_lanes);
          one->n_lanes += other->n_lanes;
        }
    }
  i = 0;
  for (guint block = 0; block < n_blocks; block++)
    for (guint n = 0; n < blocks[block].n_lanes; n++, i++)
      {
        offset = next_offset (self, row, i, offset);
        get_lane (self, g_array_index (row, guint, i))->across = blocks[block].wish + offset;
      }
}

static void
pass (Arranger *self,
      guint     number)
{
  gboolean is_sorting = number < N_SORTING_PASSES, is_forward = number % 2 == 0;

  for (guint i = 0; i < self->layers->len; i++)
    {
      guint layer = is_forward ? i : self->layers->len - 1 - i;

      wish (self, layer, is_forward || !is_sorting, !is_forward || !is_sorting);
      if (is_sorting)
        g_array_sort_with_data (self->layers->pdata[layer], compare, self);
      place (self, layer);
    }
}

/* The first begins at 0; on whole pixels, lines are sharp. */
static void
align (Arranger *self)
{
  double least = G_MAXDOUBLE;

  for (guint i = 0; i < self->lanes->len; i++)
    least = MIN (least, get_lane (self, i)->across - get_lane (self, i)->extent / 2);
  for (guint i = 0; i < self->lanes->len; i++)
    get_lane (self, i)->across = (gint64) (get_lane (self, i)->across - least + 0.5);
}

/**
 * admin_lanes_arrange:
 * @lanes: (element-type AdminLane): the lanes
 * @links: (element-type AdminLaneLink): what should be near to what
 * @gap: least distance between two lanes of a layer
 *
 * Sets where each lane is; always the same for the same lanes and links.
 */
void
admin_lanes_arrange (GArray *lanes,
                     GArray *links,
                     double  gap)
{
  g_autoptr(GPtrArray) layers = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);
  g_autoptr(GPtrArray) rows = g_ptr_array_new_with_free_func ((GDestroyNotify) g_array_unref);
  g_autofree double *wishes = g_new0 (double, lanes->len);
  g_autofree guint *n_wishes = g_new0 (guint, lanes->len);
  Arranger self = { lanes, layers, rows, wishes, n_wishes, gap };

  for (guint i = 0; i < lanes->len; i++)
    {
      guint layer = get_lane (&self, i)->layer;

      g_array_append_val (get_row (layers, layer, sizeof (guint)), i);
      get_row (rows, layer, sizeof (AdminLaneLink));
    }
  for (guint i = 0; i < links->len; i++)
    {
      AdminLaneLink *link = &g_array_index (links, AdminLaneLink, i);

      g_array_append_val (get_row (rows, get_lane (&self, link->from)->layer, sizeof (AdminLaneLink)), *link);
    }
  for (guint number = 0; number < N_PASSES; number++)
    pass (&self, number);
  align (&self);
}
