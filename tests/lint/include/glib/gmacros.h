/* SPDX-License-Identifier: GPL-2.0-or-later */

/*
 * For clang-tidy only. The headers of GLib and GTK define five inline cleanup functions for each type. clang-tidy
 * would parse and check thousands of them for each file, although none of its checks follows a cleanup attribute.
 */
#pragma once

#include_next <glib/gmacros.h>

#undef _GLIB_CLEANUP
#define _GLIB_CLEANUP(func)

#undef _GLIB_DEFINE_AUTOPTR_CLEANUP_FUNCS
#define _GLIB_DEFINE_AUTOPTR_CLEANUP_FUNCS(Type, Parent, cleanup) typedef Type *_GLIB_AUTOPTR_TYPENAME (Type);

#undef g_autolist
#undef g_autoslist
#undef g_autoqueue
#define g_autolist(Type) __typeof__ (GList *)
#define g_autoslist(Type) __typeof__ (GSList *)
#define g_autoqueue(Type) __typeof__ (GQueue *)
