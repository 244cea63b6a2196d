/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* One bit an option that not every verb takes. */
#define CLI_OPTION_REASON (G_GUINT64_CONSTANT (1) << 0)
#define CLI_OPTION_EXPECT_REVISION (G_GUINT64_CONSTANT (1) << 1)
#define CLI_OPTION_REQUEST_ID (G_GUINT64_CONSTANT (1) << 2)
#define CLI_OPTION_CONFIRM (G_GUINT64_CONSTANT (1) << 3)
#define CLI_OPTION_PLAN (G_GUINT64_CONSTANT (1) << 4)
#define CLI_OPTION_WAIT (G_GUINT64_CONSTANT (1) << 5)
#define CLI_OPTION_YES (G_GUINT64_CONSTANT (1) << 6)
#define CLI_OPTION_STRICT (G_GUINT64_CONSTANT (1) << 7)
#define CLI_OPTION_UNTIL (G_GUINT64_CONSTANT (1) << 8)
#define CLI_OPTION_SINCE (G_GUINT64_CONSTANT (1) << 9)
#define CLI_OPTION_LIMIT (G_GUINT64_CONSTANT (1) << 10)
#define CLI_OPTION_DRAIN (G_GUINT64_CONSTANT (1) << 11)
#define CLI_OPTION_FAILBACK (G_GUINT64_CONSTANT (1) << 12)
#define CLI_OPTION_DESTROY (G_GUINT64_CONSTANT (1) << 13)
#define CLI_OPTION_NODE (G_GUINT64_CONSTANT (1) << 14)
#define CLI_OPTION_GROUP (G_GUINT64_CONSTANT (1) << 15)
#define CLI_OPTION_TYPE (G_GUINT64_CONSTANT (1) << 16)
#define CLI_OPTION_PRIVATE (G_GUINT64_CONSTANT (1) << 17)
#define CLI_OPTION_FOLLOW (G_GUINT64_CONSTANT (1) << 18)
#define CLI_OPTION_SEVERITY (G_GUINT64_CONSTANT (1) << 19)
#define CLI_OPTION_EVENT_KIND (G_GUINT64_CONSTANT (1) << 20)
#define CLI_OPTION_AFTER (G_GUINT64_CONSTANT (1) << 21)
#define CLI_OPTION_DECISION (G_GUINT64_CONSTANT (1) << 22)
#define CLI_OPTION_AT (G_GUINT64_CONSTANT (1) << 23)
#define CLI_OPTION_PROBLEMS (G_GUINT64_CONSTANT (1) << 24)
#define CLI_OPTION_SKIP_INVALID (G_GUINT64_CONSTANT (1) << 62)
#define CLI_OPTION_MERGE (G_GUINT64_CONSTANT (1) << 25)
#define CLI_OPTION_RECURSIVE (G_GUINT64_CONSTANT (1) << 26)
#define CLI_OPTION_VALUES (G_GUINT64_CONSTANT (1) << 27)
#define CLI_OPTION_LINEARIZABLE (G_GUINT64_CONSTANT (1) << 28)
#define CLI_OPTION_SIGNATURE (G_GUINT64_CONSTANT (1) << 29)
#define CLI_OPTION_PRIORITY (G_GUINT64_CONSTANT (1) << 30)
#define CLI_OPTION_BEST (G_GUINT64_CONSTANT (1) << 31)
#define CLI_OPTION_AGENT (G_GUINT64_CONSTANT (1) << 32)
#define CLI_OPTION_MODULE (G_GUINT64_CONSTANT (1) << 33)
#define CLI_OPTION_ADDRESS (G_GUINT64_CONSTANT (1) << 34)
#define CLI_OPTION_TOKEN (G_GUINT64_CONSTANT (1) << 35)
#define CLI_OPTION_REPLACE (G_GUINT64_CONSTANT (1) << 36)
#define CLI_OPTION_CLOCK (G_GUINT64_CONSTANT (1) << 37)
#define CLI_OPTION_TEMPLATE (G_GUINT64_CONSTANT (1) << 38)
#define CLI_OPTION_SEQUENCE (G_GUINT64_CONSTANT (1) << 39)
#define CLI_OPTION_FENCE (G_GUINT64_CONSTANT (1) << 40)
#define CLI_OPTION_UPDATE (G_GUINT64_CONSTANT (1) << 41)
#define CLI_OPTION_UPDATE_LOG (G_GUINT64_CONSTANT (1) << 42)
#define CLI_OPTION_DOWNTIME (G_GUINT64_CONSTANT (1) << 43)
#define CLI_OPTION_LIFETIME (G_GUINT64_CONSTANT (1) << 44)
#define CLI_OPTION_NATIVE (G_GUINT64_CONSTANT (1) << 61)
#define CLI_OPTION_VERBOSE (G_GUINT64_CONSTANT (1) << 45)
#define CLI_OPTION_COLD (G_GUINT64_CONSTANT (1) << 46)
#define CLI_OPTION_ADOPT (G_GUINT64_CONSTANT (1) << 47)
#define CLI_OPTION_VOLUME (G_GUINT64_CONSTANT (1) << 54)
#define CLI_OPTION_GUESTS (G_GUINT64_CONSTANT (1) << 49)
#define CLI_OPTION_CLONE           (G_GUINT64_CONSTANT (1) << 48)
#define CLI_OPTION_IF_EXISTS (G_GUINT64_CONSTANT (1) << 50)
#define CLI_OPTION_IF_NOT_EXISTS (G_GUINT64_CONSTANT (1) << 51)
#define CLI_OPTION_FORMAT (G_GUINT64_CONSTANT (1) << 52)
#define CLI_OPTION_FROM (G_GUINT64_CONSTANT (1) << 56)
#define CLI_OPTION_DEPENDENCY (G_GUINT64_CONSTANT (1) << 57)
#define CLI_OPTION_ALERT (G_GUINT64_CONSTANT (1) << 58)
#define CLI_OPTION_REPOSITORY (G_GUINT64_CONSTANT (1) << 53)
#define CLI_OPTION_RESTORE (G_GUINT64_CONSTANT (1) << 55)
#define CLI_OPTION_BACKUP_SET (G_GUINT64_CONSTANT (1) << 59)
#define CLI_OPTION_BACKUP (G_GUINT64_CONSTANT (1) << 60)

/* No option, but a property of a verb: the service wants the name of the cluster repeated. */
#define CLI_OPTION_NAME_NEEDED (G_GUINT64_CONSTANT (1) << 63)

/* What every changing verb takes. */
#define CLI_OPTIONS_CHANGE (CLI_OPTION_REASON | CLI_OPTION_EXPECT_REVISION | CLI_OPTION_REQUEST_ID | CLI_OPTION_CONFIRM \
                            | CLI_OPTION_PLAN | CLI_OPTION_WAIT | CLI_OPTION_YES | CLI_OPTION_STRICT)

/**
 * CliJsonForm:
 * @CLI_JSON_NONE: text for people
 * @CLI_JSON_PRETTY: one document, indented
 * @CLI_JSON_SHORT: one document on a line
 * @CLI_JSON_LINES: one document a line: each object of a list, each event
 *
 * Form of the output.
 */
typedef enum
{
  CLI_JSON_NONE,
  CLI_JSON_PRETTY,
  CLI_JSON_SHORT,
  CLI_JSON_LINES,
} CliJsonForm;

/**
 * CliOptions:
 *
 * The options as they were given; a member is %NULL, %FALSE or 0 when its option was not.
 */
typedef struct
{
  char *host;
  char *connection;
  char *bus_address;
  gboolean demo;
  char *json;
  char *output;
  char *get;
  gboolean no_legend;
  char *color;
  char *timeout;
  gboolean help;
  gboolean version;
  char *reason;
  char *expect_revision;
  char *request_id;
  char *confirm;
  gboolean plan;
  char *wait;
  gboolean no_wait;
  gboolean yes;
  gboolean strict;
  char *until;
  char *since;
  char *limit;
  gboolean drain;
  gboolean cold;
  char *failback;
  gboolean destroy;
  gboolean keep_running;
  gboolean same_node;
  gboolean primary;
  gboolean optional;
  gboolean start_only;
  gboolean for_primary;
  gboolean follow_only;
  gboolean prefer_node;
  gboolean skip_invalid;
  char *node;
  char *from;
  char *group;
  char *type;
  gboolean private;
  gboolean follow;
  char *severity;
  char *event_kind;
  char *after;
  char *decision;
  char *at;
  gboolean problems;
  gboolean verbose;
  gboolean merge;
  gboolean native;
  gboolean if_exists;
  gboolean if_not_exists;
  char *format;
  gboolean recursive;
  gboolean values;
  gboolean linearizable;
  char *signature;
  char *lifetime;
  char *delay;
  char *priority;
  gboolean best;
  char *agent;
  char *program;
  char *webhook;
  char *mail;
  char *module;
  char **address;
  char *token;
  char *token_file;
  gboolean replace;
  char *clock;
  char *speaks;
  char *clone;
  char *primaries;
  char **data;
  char *check;
  char *with;
  char *size;
  char *second_node;
  gboolean harmless_copies;
  gboolean copy_configuration;
  gboolean guests;
  char *template;
  char **set;
  gboolean status;
  gboolean cancel;
  char *fence;
  gboolean watchdog;
  char *command;
  char *command_timeout;
  char *reboot;
  char *reboot_timeout;
  gboolean allow_downtime;
  char *log;
  char *repository;
  char *password;
  char **env;
  char *schedule;
  char *keep;
  char **path;
  gboolean external;
  char *id;
  char *to;

  CliJsonForm json_form;
  guint64 given; /* CLI_OPTION_* */
} CliOptions;

/**
 * CliOptionHelp:
 * @name: the option, with its letter if it has one
 * @argument: (nullable): what follows it
 * @help: a sentence, translated
 *
 * What people read of an option.
 */
typedef struct
{
  char *name;
  const char *argument;
  const char *help;
} CliOptionHelp;

CliOptions *cli_options_new       (void);
void        cli_options_free      (CliOptions    *self);
gboolean    cli_options_parse     (CliOptions    *self,
                                   char        ***arguments,
                                   GError       **error);
gboolean    cli_options_check     (CliOptions    *self,
                                   guint64        allowed,
                                   const char    *verb,
                                   GError       **error);
GArray     *cli_options_list      (guint64        bits);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CliOptions, cli_options_free)

G_END_DECLS
