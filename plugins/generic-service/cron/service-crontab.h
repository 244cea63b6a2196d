/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* The text of crontabs, as bytes. Nothing here does I/O. Source: crontab(5) of Debian's cron. */

typedef enum
{
  SERVICE_CRON_PLAIN,   /* it runs on this machine regardless of the cluster */
  SERVICE_CRON_GUARDED, /* it runs where its resource does */
  SERVICE_CRON_COPIED,  /* likewise, and it came from another node */
  SERVICE_CRON_RETIRED, /* it is commented out, because the owner no longer has it */
} ServiceCronMark;

/* A line of a crontab, or a script in a directory such as /etc/cron.daily. */
typedef struct
{
  char *head;     /* the text before the command, or all of a line that is no job */
  char *command;  /* (nullable): without the guard */
  char *schedule; /* with single blanks */
  char *user;
  char *detail; /* the variables that are set for it, or the text of the script */
  char *key;    /* the same for this job in any file and on any node */
  ServiceCronMark mark;
  char resource[17]; /* the ID, unless it is plain */
  char label[33];    /* the group's name, for people */
  struct ServiceCronFile *file;
} ServiceCronLine;

GPtrArray *service_crontab_parse (const char *text, const char *user);
char *service_crontab_format (const GPtrArray *lines, gboolean with_marks);
char *service_crontab_dup_variables (const GPtrArray *lines, guint count);
char *service_crontab_hash (const char *text);

ServiceCronLine *service_cron_line_parse (const char *text, const char *user);
ServiceCronLine *service_cron_line_parse_command (const char *text);
void service_cron_line_free (gpointer line);
char *service_cron_line_format (const ServiceCronLine *line, gboolean with_mark);
void service_cron_line_set_mark (ServiceCronLine *line, ServiceCronMark mark, const char *resource, const char *group);
gboolean service_cron_line_has_room (const ServiceCronLine *line);
void service_cron_line_add_check (ServiceCronLine *line, const char *check);
void service_cron_line_clean_comment (ServiceCronLine *line, const char *resource);
