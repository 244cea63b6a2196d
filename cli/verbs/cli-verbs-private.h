/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib/gi18n-lib.h>

#include "cli-change.h"
#include "cli-list.h"
#include "cli-nouns.h"
#include "cli-settings.h"

/* Short forms for the tables of verbs. */
#define SELF(nouns, label) { CLI_ARGUMENT_SELF, nouns, label, 0 }
#define SELVES(nouns, label) { CLI_ARGUMENT_SELF, nouns, label, CLI_ARGUMENT_MANY }
#define MAYBE_SELF(nouns, label) { CLI_ARGUMENT_SELF, nouns, label, CLI_ARGUMENT_OPTIONAL }
#define OBJECT(nouns, label) { CLI_ARGUMENT_OBJECT, nouns, label, 0 }
#define OBJECTS(nouns, label) { CLI_ARGUMENT_OBJECT, nouns, label, CLI_ARGUMENT_MANY }
#define MAYBE_OBJECT(nouns, label) { CLI_ARGUMENT_OBJECT, nouns, label, CLI_ARGUMENT_OPTIONAL }
#define MAYBE_OBJECTS(nouns, label) { CLI_ARGUMENT_OBJECT, nouns, label, CLI_ARGUMENT_OPTIONAL | CLI_ARGUMENT_MANY }
#define TEXT(label) { CLI_ARGUMENT_TEXT, NULL, label, 0 }
#define MAYBE_TEXT(label) { CLI_ARGUMENT_TEXT, NULL, label, CLI_ARGUMENT_OPTIONAL }
#define TEXTS(label) { CLI_ARGUMENT_TEXT, NULL, label, CLI_ARGUMENT_MANY }
#define NUMBER(label) { CLI_ARGUMENT_NUMBER, NULL, label, 0 }
#define MAYBE_NUMBER(label) { CLI_ARGUMENT_NUMBER, NULL, label, CLI_ARGUMENT_OPTIONAL }
#define SWITCH(label) { CLI_ARGUMENT_SWITCH, "on,off", label, 0 }
#define CHOICE(words, label) { CLI_ARGUMENT_CHOICE, words, label, 0 }
#define FILE_NAME(label) { CLI_ARGUMENT_FILE, NULL, label, 0 }
#define MAYBE_FILE_NAME(label) { CLI_ARGUMENT_FILE, NULL, label, CLI_ARGUMENT_OPTIONAL }
#define KEY(label) { CLI_ARGUMENT_KEY, NULL, label, 0 }
#define KEYS(label) { CLI_ARGUMENT_KEY, NULL, label, CLI_ARGUMENT_MANY }
#define MAYBE_KEY(label) { CLI_ARGUMENT_KEY, NULL, label, CLI_ARGUMENT_OPTIONAL }
#define PROPERTIES { CLI_ARGUMENT_PROPERTY, NULL, "NAME=VALUE", CLI_ARGUMENT_MANY }
#define MAYBE_PROPERTIES { CLI_ARGUMENT_PROPERTY, NULL, "NAME=VALUE", CLI_ARGUMENT_OPTIONAL | CLI_ARGUMENT_MANY }

#define CHANGE CLI_OPTIONS_CHANGE
#define SEQUENCE (CLI_OPTION_SEQUENCE | CLI_OPTION_REASON | CLI_OPTION_PLAN | CLI_OPTION_WAIT | CLI_OPTION_YES)
#define CREATING (CLI_OPTION_REASON | CLI_OPTION_ADDRESS | CLI_OPTION_NODE | CLI_OPTION_REPLACE)
#define JOINING (CREATING | CLI_OPTION_TOKEN)
