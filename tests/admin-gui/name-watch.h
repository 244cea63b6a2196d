/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

void name_watch_begin (void);
