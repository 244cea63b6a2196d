/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <stdio.h>

#include "cli-verb.h"

void cli_man_write (FILE          *file,
                    const CliNoun *nouns);
