/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <check.h>

#include "cs-gate.h"

CsTree *gate_tree_new (const char *sections);
void gate_tree_fill (CsTree *tree, const char *sections);
void gate_assert_value (CsTree *tree, const char *key, const char *expected);
int gate_check_run (const char *name, const TTest *const *tests, gsize n_tests);
