/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-backup.h"
#include "cli-verbs-private.h"

/* clang-format off */
#define GROUP OBJECT ("group", "GROUP")
#define READ (CLI_OPTION_REPOSITORY | CLI_OPTION_NODE)
#define ASK (CLI_OPTION_PLAN | CLI_OPTION_YES | CLI_OPTION_REASON)

const CliVerb cli_verbs_backup[] = {
  { "backup", "set", NULL, cli_backup_run_set, { GROUP }, CLI_OPTION_REPOSITORY | CLI_OPTION_BACKUP_SET | ASK, NULL,
    N_("Back up a group every night with restic, or change its backups."),
    "backup set Files --repository=sftp:vault:/backups/files\nbackup set Files --schedule=hourly\nbackup set SQL --external" },
  { "backup", "confirm", NULL, cli_backup_run_confirm, { GROUP }, CLI_OPTION_PLAN, NULL,
    N_("Enter the repository's password, to show that you have a copy outside the cluster. A script gives it on standard input."), "backup confirm Files" },
  { "backup", "list", NULL, cli_backup_run_list, { MAYBE_OBJECT ("group", "GROUP") }, READ, NULL,
    N_("List the backups of a group or a repository. Without either, show the last backup of each group."),
    "backup list\nbackup list Files" },
  { "backup", "files", NULL, cli_backup_run_files, { GROUP, { CLI_ARGUMENT_TEXT, NULL, "DIRECTORY", CLI_ARGUMENT_OPTIONAL } }, READ | CLI_OPTION_BACKUP, NULL,
    N_("List a directory of a backup."), "backup files Files /srv --at=yesterday" },
  { "backup", "run", NULL, cli_backup_run_now, { GROUP }, CLI_OPTION_PLAN, NULL,
    N_("Make a backup now. Ctrl+C stops only the waiting."), "backup run Files" },
  { "backup", "test", NULL, cli_backup_run_now, { GROUP }, CLI_OPTION_PLAN, NULL,
    N_("Restore the last backup into scratch space, verify it, and start its databases without a network."), "backup test Files" },
  { "backup", "exec", NULL, cli_backup_run_exec, { GROUP, { CLI_ARGUMENT_TEXT, NULL, "COMMAND", CLI_ARGUMENT_MANY } }, CLI_OPTION_PLAN, NULL,
    N_("Run a program as root on the group's node, with a snapshot in place of the volume."),
    "backup exec Files -- tar -cf /mnt/files.tar /srv" },
  { "backup", "restore", NULL, cli_backup_run_restore,
    { MAYBE_OBJECT ("group", "GROUP"), { CLI_ARGUMENT_TEXT, NULL, "PATH", CLI_ARGUMENT_OPTIONAL | CLI_ARGUMENT_MANY } },
    READ | ASK | CLI_OPTION_BACKUP | CLI_OPTION_VOLUME | CLI_OPTION_RESTORE, NULL,
    N_("Restore files into the directory --to, or else the whole group, also on a new cluster."),
    "backup restore Files /srv/plan.odt --at=yesterday --to=/root/found\nbackup restore Files\n"
    "backup restore --repository=sftp:vault:/backups/files --password=@/root/secret --address=198.51.100.10" },
  { NULL },
};
/* clang-format on */
