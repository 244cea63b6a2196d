/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "service-places.h"
#include "service-survey.h"

/* These belong to the machine, whichever package adds files to them. A copy must never replace them. */
static const char *const machine_paths[] = { "/etc/NetworkManager",
                                             "/etc/X11",
                                             "/etc/alternatives",
                                             "/etc/apparmor*",
                                             "/etc/apt",
                                             "/etc/bash*",
                                             "/etc/cluster*",
                                             "/etc/corosync",
                                             "/etc/cron*",
                                             "/etc/crypttab",
                                             "/etc/dbus-1",
                                             "/etc/dpkg",
                                             "/etc/fstab",
                                             "/etc/group",
                                             "/etc/gshadow",
                                             "/etc/hostname",
                                             "/etc/hosts",
                                             "/etc/init",
                                             "/etc/init.d",
                                             "/etc/insserv*",
                                             "/etc/iscsi",
                                             "/etc/kernel",
                                             "/etc/ld.so*",
                                             "/etc/localtime",
                                             "/etc/logcheck",
                                             "/etc/logrotate*",
                                             "/etc/lvm",
                                             "/etc/machine-id",
                                             "/etc/modprobe.d",
                                             "/etc/modules*",
                                             "/etc/netplan",
                                             "/etc/network*",
                                             "/etc/pam*",
                                             "/etc/passwd",
                                             "/etc/polkit-1",
                                             "/etc/ppp",
                                             "/etc/profile*",
                                             "/etc/resolv*",
                                             "/etc/rsyslog*",
                                             "/etc/runit",
                                             "/etc/security",
                                             "/etc/shadow",
                                             "/etc/ssh",
                                             "/etc/ssl",
                                             "/etc/sudoers*",
                                             "/etc/sv",
                                             "/etc/sysctl*",
                                             "/etc/systemd",
                                             "/etc/tmpfiles.d",
                                             "/etc/udev",
                                             "/etc/ufw",
                                             "/etc/xdg",
                                             NULL };

/* Any program may use these through a library or by sending mail. They are an application's only if its package or its
 * unit names them. */
static const char *const system_paths[] = { "/boot",
                                            "/etc/*.db",
                                            "/etc/*-",
                                            "/etc/.*",
                                            "/etc/adjtime",
                                            "/etc/aliases",
                                            "/etc/default/locale",
                                            "/etc/environment",
                                            "/etc/exim4",
                                            "/etc/fonts",
                                            "/etc/gai.conf",
                                            "/etc/host.conf",
                                            "/etc/hostid",
                                            "/etc/krb5.keytab",
                                            "/etc/locale*",
                                            "/etc/login.defs",
                                            "/etc/machine-info",
                                            "/etc/mailcap",
                                            "/etc/mailname",
                                            "/etc/nsswitch.conf",
                                            "/etc/papersize",
                                            "/etc/postfix",
                                            "/etc/printcap",
                                            "/etc/shells",
                                            "/etc/sub?id",
                                            "/etc/timezone",
                                            "*/debian.cnf",
                                            "*/cluster-server.conf",
                                            "/root/.bashrc",
                                            "/root/.profile",
                                            "*/.ssh/known_hosts",
                                            "/usr/lib/locale",
                                            "/usr/share/mime",
                                            "/var/backups/cluster",
                                            "/var/lib/apt",
                                            "/var/lib/cluster",
                                            "/var/lib/cluster-*",
                                            "/var/lib/containers",
                                            "/var/lib/dbus",
                                            "/var/lib/docker",
                                            "/var/lib/dpkg",
                                            "/var/lib/exim4",
                                            "/var/lib/rpm",
                                            "/var/lib/sss",
                                            "/var/lib/sudo",
                                            "/var/lib/systemd",
                                            "/var/lib/ucf",
                                            "/var/mail",
                                            "/var/spool/dma",
                                            "/var/spool/exim4",
                                            "/var/spool/mqueue*",
                                            "/var/spool/nullmailer",
                                            "/var/spool/postfix",
                                            NULL };

/* Sources: the Filesystem Hierarchy Standard, and the XDG Base Directory Specification. */
static const char *const transient_paths[] = { "/dev",
                                               "/proc",
                                               "/run",
                                               "/sys",
                                               "*/tmp",
                                               "*/temp",
                                               "*/cache",
                                               "*.cache",
                                               "*/__pycache__",
                                               "*.pid",
                                               "*.lock",
                                               "*.lck",
                                               "*.before-cluster*",
                                               "/var/lib/nginx",
                                               "/var/lib/php/sessions",
                                               NULL };

gboolean
service_place_is_of_machine (const char *path)
{
  return service_path_matches (path, machine_paths);
}

gboolean
service_place_is_certificate (const char *path)
{
  static const char *const names[] = { "*.pem", "*.crt", "*.cer", "*.key", "*.p12", "*.pfx", "*.jks", NULL };

  return service_path_matches (strrchr (path, '/'), names);
}

/* Whether @path is a cache or a temporary file, which a service can do without. */
gboolean
service_place_is_transient (const char *path)
{
  return service_path_matches (path, transient_paths);
}

gboolean
service_place_is_log (const char *path)
{
  static const char *const names[] = { "*/log", "*/logs", "*.log", "*.log[.-]*", "*_log", "*/nohup.out", NULL };

  return service_path_matches (path, names);
}

/* Whether @path lies among the logs, but is not written for people. A database needs such a log to recover. Reads the
 * start of the file. */
gboolean
service_place_is_binary_log (const char *path)
{
  static const char *const for_people[] = { "*.log",
                                            "*.log[.-]*",
                                            "*.gz",
                                            "*.xz",
                                            "*.bz2",
                                            "*.zst",
                                            "*.zip",
                                            "*.pcap*",
                                            "/var/log/?tmp*",
                                            "/var/log/faillog",
                                            "/var/log/lastlog",
                                            "/var/log/journal",
                                            "*/cores",
                                            NULL };
  char start[256];
  struct stat info;
  gssize size;
  int fd;

  if (!service_place_is_log (path) || service_path_matches (path, for_people) || service_place_is_transient (path)
      || lstat (path, &info) != 0 || !S_ISREG (info.st_mode))
    return FALSE;
  fd = open (path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
  if (fd < 0)
    return FALSE;
  size = read (fd, start, sizeof start);
  close (fd);
  /* A text log begins with a hole if it was truncated under its writer. */
  return size > 0 && *start != '\0' && memchr (start, '\0', size) != NULL;
}

/* Whether a standby needs the same file at @path, if a service reads it. */
gboolean
service_place_may_be_shared (const char *path)
{
  static const char *const keys[] = { "/etc/ssl/certs/*", "/etc/ssl/private/*", NULL };
  static const char *const generated[] = { "*snakeoil*", "*/ca-certificates.crt", "/etc/ssl/certs/java", NULL };

  if (service_place_is_of_machine (path) && !service_path_matches (path, keys))
    return FALSE;
  return !service_place_is_transient (path) && !service_place_is_log (path)
         && !service_path_matches (path, system_paths) && !service_path_matches (path, generated);
}

/* Whether the file @path is data, if a service writes it. A file in /etc is configuration even then. */
gboolean
service_place_may_be_kept (const char *path)
{
  return !service_path_is_within (path, "/etc") && !service_place_is_transient (path)
         && !service_path_matches (path, system_paths)
         && (!service_place_is_log (path) || service_place_is_binary_log (path));
}

/* Returns the topmost part of @path that can belong to a single application, such as /opt/NAME. */
char *
service_place_dup_tree (const char *path)
{
  static const char *const deepest[] = { "/usr/local", "/var/lib/misc", "/var/lib/private", NULL };
  static const char *const deep[] = { "/usr", "/var", "/etc/default", NULL };

  return service_path_cut (path, service_path_matches (path, deepest) ? 4 : service_path_matches (path, deep) ? 3 : 2);
}
