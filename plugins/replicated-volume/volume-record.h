/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* What the cluster's majority knows about a volume. It is one line of text, and changes only by compare-and-set. */

#define VOLUME_NOBODY (-1)
#define VOLUME_ONLY(slot) (1u << (slot))
#define VOLUME_BOTH 3u
#define VOLUME_WORD_SIZE 128

typedef enum
{
  VOLUME_COPY_UNKNOWN,
  VOLUME_COPY_FAILED,
  VOLUME_COPY_DISCARDED, /* an order: the node is to empty it */
  VOLUME_COPY_REPLACED,  /* an order: the node is to set it aside, and create another */
  VOLUME_COPY_BLANK,
  VOLUME_COPY_PARTIAL,
  VOLUME_COPY_WHOLE, /* this and the following states have a usable file system */
  VOLUME_COPY_DIVERGED,
  VOLUME_COPY_LIVE, /* DRBD calls it UpToDate */
} VolumeCopyState;

typedef enum
{
  VOLUME_REQUEST_NONE,
  VOLUME_REQUEST_VERIFY,
  VOLUME_REQUEST_REPAIR,
} VolumeRequest;

/* A copy, as its node last reported it. */
typedef struct
{
  char node[VOLUME_WORD_SIZE]; /* empty while the slot is free */
  char address[VOLUME_WORD_SIZE];
  VolumeCopyState state;
  guint64 size;  /* the value of Size for which it has room */
  guint64 order; /* the generation of the last order */
} VolumeSlot;

typedef struct
{
  guint64 generation; /* 0 if the cluster has no record */
  guint port;
  gboolean is_ready;  /* the import is complete */
  int writer;         /* the slot that may be in use as the primary */
  guint current;      /* the slots that may be promoted */
  gboolean is_sealed; /* the only current copy has not been connected since it was chosen */
  guint64 capacity;   /* the bytes of the device that the file system covers */
  VolumeRequest request;
  guint64 verified_at; /* Unix time */
  VolumeSlot slots[2];
} VolumeRecord;

/* A @text of NULL gives an empty record. */
gboolean volume_record_parse (VolumeRecord *self, const char *text, GError **error);
char *volume_record_format (const VolumeRecord *self);
gboolean volume_record_equal (const VolumeRecord *self, const VolumeRecord *other);
/* Returns the slot of @node (nullable), or VOLUME_NOBODY. */
int volume_record_find (const VolumeRecord *self, const char *node);
/* @order is VOLUME_COPY_DISCARDED or VOLUME_COPY_REPLACED. */
void volume_record_order (VolumeRecord *self, int slot, VolumeCopyState order);
gboolean volume_record_has_order (const VolumeRecord *self, int slot);

G_END_DECLS
