/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

/*
 * clusterd uses jemalloc. glibc's malloc reuses the oldest free block, which a large heap has long evicted from the CPU
 * cache, so that each resource cost more in a large cluster than in a small one.
 *
 * These are its options, from jemalloc(3). GDBus unpacks a call into up to a hundred times its size, so a background
 * thread returns free pages to the system within a second. One arena without huge pages keeps an idle service small.
 */
__attribute__ ((visibility ("default"))) const char *const malloc_conf =
  "background_thread:true,dirty_decay_ms:1000,muzzy_decay_ms:0,narenas:1,thp:never";
