/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <stdio.h>

void cli_man_write (FILE *file);
