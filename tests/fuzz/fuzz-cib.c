/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stddef.h>
#include <stdint.h>

#include "pcmk-convert.h"

/* Any input is converted or refused with a reason. */

int LLVMFuzzerTestOneInput (const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autoptr (GBytes) cib = g_bytes_new (data, size);
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) result = pcmk_convert (cib, size % 2 == 0 ? PCMK_CONVERT_NATIVE : 0, &error);

  g_assert_true ((result == NULL) == (error != NULL));
  return 0;
}
