/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-checker.h"

G_BEGIN_DECLS

gboolean cs_storage_watch_ask_module (CsChecker *checker, gint64 now);
void cs_storage_watch_look (CsChecker *checker, gint64 now);
void cs_storage_watch_end (CsChecker *checker);
gboolean cs_storage_watch_is_lost (const CsChecker *checker);

G_END_DECLS
