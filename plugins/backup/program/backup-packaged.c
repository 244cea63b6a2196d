/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>
#include <sys/stat.h>

#include "backup-packaged.h"

#define MD5_LENGTH 32

/* With a merged /usr, dpkg may know a file by its old path. Some lists have no leading slash. */
static const char *
normalize (const char *path)
{
  path += *path == '/';
  return g_str_has_prefix (path, "usr/bin") || g_str_has_prefix (path, "usr/sbin") || g_str_has_prefix (path, "usr/lib")
           ? path + strlen ("usr/")
           : path;
}

static void
add_name (GHashTable *packaged, char *line)
{
  if (!g_hash_table_contains (packaged, normalize (line)))
    g_hash_table_insert (packaged, g_strdup (normalize (line)), NULL);
}

/* "MD5  PATH" */
static void
add_sum (GHashTable *packaged, char *line)
{
  if (strlen (line) > MD5_LENGTH + 2)
    g_hash_table_insert (packaged, g_strdup (normalize (line + MD5_LENGTH + 2)), g_strndup (line, MD5_LENGTH));
}

/* " PATH MD5". A flag follows if the package no longer has the file. */
static void
add_conffile (GHashTable *packaged, char *line)
{
  char *sum = g_str_has_prefix (line, " /") ? strrchr (line, ' ') : line;

  if (sum == line || strlen (sum + 1) != MD5_LENGTH)
    return;
  *sum = '\0';
  g_hash_table_insert (packaged, g_strdup (normalize (line + 1)), g_strdup (sum + 1));
}

static void
read_lines (GHashTable *packaged, const char *directory, const char *name, void (*add) (GHashTable *, char *))
{
  g_autofree char *path = g_build_filename (directory, name, NULL), *text = NULL;
  char *rest;

  g_file_get_contents (path, &text, NULL, NULL);
  for (rest = text; rest != NULL;)
    add (packaged, strsep (&rest, "\n"));
}

GHashTable *
backup_packaged_read (const char *var_lib)
{
  GHashTable *packaged = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autofree char *info = g_build_filename (var_lib, "dpkg/info", NULL);
  g_autoptr (GDir) files = g_dir_open (info, 0, NULL);

  for (const char *name; files != NULL && (name = g_dir_read_name (files)) != NULL;)
    if (g_str_has_suffix (name, ".list") || g_str_has_suffix (name, ".md5sums"))
      read_lines (packaged, info, name, g_str_has_suffix (name, ".list") ? add_name : add_sum);
  read_lines (packaged, var_lib, "dpkg/status", add_conffile);
  read_lines (packaged, var_lib, "ucf/hashfile", add_sum);
  return packaged;
}

BackupOrigin
backup_packaged_get_origin (GHashTable *packaged, const char *path)
{
  g_autofree char *text = NULL, *sum = NULL;
  gpointer expected;
  struct stat info;
  gsize size;

  if (lstat (path, &info) != 0)
    return BACKUP_ORIGIN_SITE;
  if (strstr (path, "/__pycache__") != NULL
      || g_strv_contains ((const char *const[]){ "/etc/ssl/certs/ca-certificates.crt", "/etc/ld.so.cache", NULL }, path)
      || (S_ISLNK (info.st_mode)
          && (g_str_has_prefix (path, "/etc/ssl/certs/") || g_str_has_prefix (path, "/etc/alternatives/"))))
    return BACKUP_ORIGIN_PACKAGE;
  if (!g_hash_table_lookup_extended (packaged, normalize (path), NULL, &expected))
    return BACKUP_ORIGIN_SITE;
  /* Links and directories have no sum. */
  if (!S_ISREG (info.st_mode))
    return expected == NULL ? BACKUP_ORIGIN_PACKAGE : BACKUP_ORIGIN_EDITED;
  if (expected != NULL && g_file_get_contents (path, &text, &size, NULL))
    sum = g_compute_checksum_for_data (G_CHECKSUM_MD5, (const guchar *) text, size);
  return sum != NULL && g_str_equal (sum, expected) ? BACKUP_ORIGIN_PACKAGE : BACKUP_ORIGIN_EDITED;
}
