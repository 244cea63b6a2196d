/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

G_BEGIN_DECLS

/* What an inspection has found about a unit and its family. The sets are arrays of unique UTF-8 strings. */
typedef struct
{
  GPtrArray *family;        /* ServiceMember */
  GList *mounts;            /* GUnixMountEntry */
  GPtrArray *skipped;       /* mount points that are not entered, because they may hang */
  GPtrArray *names;         /* of the units and their packages; directories are usually called the same */
  GPtrArray *packages;      /* those with the units or their programs */
  GPtrArray *shipped;       /* the paths in /etc, /srv and /var of the units' own packages */
  GPtrArray *arguments;     /* the paths that the units' settings name */
  GPtrArray *mentions;      /* the paths that the configuration names */
  GPtrArray *configuration; /* files, directories and patterns, which need not exist */
  GPtrArray *data;          /* directories */
  GPtrArray *written;       /* the files that are open for writing */
  GPtrArray *outputs;       /* the files that get the standard output and error */
  GPtrArray *kept;          /* the data that the service is known to have written */
  GPtrArray *linked;        /* the configuration that only a link leads to */
  GPtrArray *code;          /* the working directories, and the directories of the programs and scripts */
  GPtrArray *switches;      /* the links that the working directories and the commands go through */
  GPtrArray *in_homes;      /* the names in users' home directories that the configuration names */
  GPtrArray *users;         /* without root */
  GArray *pids;             /* int */
  GArray *published;        /* guint16: the TCP ports of containers */
  GHashTable *sockets;      /* the inodes of the sockets of @pids, as text */
  GHashTable *uids;         /* of @users */
  GHashTable *numbers;      /* the possible ports in the configuration and the arguments */
  char *test;               /* (nullable): a command that checks the configuration */
  gboolean is_stack;        /* @pids are containers, and the container engine has named the data */
  gboolean is_base_system;  /* a unit comes from a package that every installation has */
} ServiceSurvey;

void service_survey_init (ServiceSurvey *self);
void service_survey_clear (ServiceSurvey *self);
void service_survey_add_user (ServiceSurvey *self, const char *name, guint uid);
gboolean service_survey_is_named (const ServiceSurvey *self, const char *file_name);
void service_survey_scan (ServiceSurvey *self, const char *text, GPtrArray *paths);
void service_survey_add_argument (ServiceSurvey *self, const char *word);
void service_survey_scan_homes (ServiceSurvey *self, const char *text);

GPtrArray *service_set_new (void);
void service_set_add (GPtrArray *set, const char *text);
void service_set_add_tree (GPtrArray *set, const char *path);
gboolean service_set_covers (const GPtrArray *set, const char *path);
GVariant *service_set_to_variant (GPtrArray *set);
gboolean service_path_is_within (const char *path, const char *top);
gboolean service_path_matches (const char *path, const char *const *patterns);
char *service_path_cut (const char *path, guint depth);

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (ServiceSurvey, service_survey_clear)

G_END_DECLS
