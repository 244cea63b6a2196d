/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/*
 * Small frames that are sent together go as one: what Corosync costs is by the message, hardly by the byte. On the wire: "CLB1", with which
 * no frame of the service begins; then for each its size (32 bits, little endian) and itself. Pure: memory only.
 */

GBytes   *cs_bundle_pack   (GQueue *frames);
gboolean  cs_bundle_unpack (GBytes *bundle, GQueue *frames);

G_END_DECLS
