/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <string.h>
#include <sys/stat.h>

#include "cluster-package-lock.h"
#include "cluster-run.h"
#include "service-cron-packages.h"

#define DIVERT_LIMIT_MS 300000

typedef struct
{
  const char *name;
  const char *source;
  const char *architecture;
  gboolean is_base; /* every installation has it */
} Package;

struct ServiceCronPackages
{
  char *directory;
  gboolean was_locked;
  gint64 stamp;
  char *status;       /* (nullable): the other members borrow from it */
  GPtrArray *all;     /* Package */
  GHashTable *owners; /* the path of a cron file -> Package */
  GHashTable *sums;   /* that path -> its MD5 sum, as shipped */
};

/* Source: deb-control(5). In the field Conffiles, each line has a blank, a path, a blank and a sum. */
static void
take_line (ServiceCronPackages *self, Package *package, char *line)
{
  char *value = strchr (line + 1, ' ');

  if (value == NULL)
    return;
  *value++ = '\0';
  *strchrnul (value, ' ') = '\0';
  if (g_str_equal (line, "Source:"))
    package->source = value;
  else if (g_str_equal (line, "Architecture:"))
    package->architecture = value;
  else if (g_str_equal (line, "Priority:"))
    package->is_base = g_str_equal (value, "required") || g_str_equal (value, "important");
  else if (g_str_has_prefix (line, " /etc/cron") && strlen (value) == 32
           && value[strspn (value, G_CSET_DIGITS "abcdef")] == '\0')
    {
      g_hash_table_insert (self->owners, line + 1, package);
      g_hash_table_insert (self->sums, line + 1, value);
    }
}

static Package *
find_package (ServiceCronPackages *self, const char *name)
{
  for (guint i = 0; i < self->all->len; i++)
    if (g_str_equal (((Package *) self->all->pdata[i])->name, name))
      return self->all->pdata[i];
  return NULL;
}

static gboolean
is_locked (ServiceCronPackages *self)
{
  g_autofree char *path = g_build_filename (self->directory, "lock", NULL);

  return cluster_package_lock_is_held (path);
}

static gint64
read_stamp (ServiceCronPackages *self)
{
  g_autofree char *path = g_build_filename (self->directory, "status", NULL);
  struct stat info;

  return stat (path, &info) == 0 ? info.st_mtime * G_TIME_SPAN_SECOND + info.st_mtim.tv_nsec / 1000 : 0;
}

/* @root is empty, except in tests. A system without dpkg has no packages. */
ServiceCronPackages *
service_cron_packages_read (const char *root)
{
  ServiceCronPackages *self = g_new0 (ServiceCronPackages, 1);
  g_autofree char *path = g_strconcat (root, "/var/lib/dpkg/status", NULL);
  char *rest = NULL;

  self->directory = g_path_get_dirname (path);
  self->stamp = read_stamp (self);
  self->was_locked = is_locked (self);
  self->all = g_ptr_array_new_with_free_func (g_free);
  self->owners = g_hash_table_new (g_str_hash, g_str_equal);
  self->sums = g_hash_table_new (g_str_hash, g_str_equal);
  if (!g_file_get_contents (path, &self->status, NULL, NULL))
    return self;
  for (char *line = strtok_r (self->status, "\n", &rest); line != NULL; line = strtok_r (NULL, "\n", &rest))
    if (g_str_has_prefix (line, "Package: "))
      {
        Package package = { line + strlen ("Package: "), line + strlen ("Package: "), "" };

        g_ptr_array_add (self->all, g_memdup2 (&package, sizeof package));
      }
    else if (self->all->len > 0)
      take_line (self, self->all->pdata[self->all->len - 1], line);
  return self;
}

void
service_cron_packages_free (ServiceCronPackages *self)
{
  g_hash_table_unref (self->sums);
  g_hash_table_unref (self->owners);
  g_ptr_array_unref (self->all);
  g_free (self->status);
  g_free (self->directory);
  g_free (self);
}

/* Returns: (nullable): the package that has the cron file @path as a conffile */
const char *
service_cron_packages_find (ServiceCronPackages *self, const char *path, const char **md5)
{
  const Package *package = g_hash_table_lookup (self->owners, path);

  *md5 = g_hash_table_lookup (self->sums, path);
  return package != NULL ? package->name : NULL;
}

/* Returns the borrowed names of the packages from the same source, such as a server's client, without the base system.
 */
GPtrArray *
service_cron_packages_list_siblings (ServiceCronPackages *self, const char *package)
{
  const Package *own = find_package (self, package);
  GPtrArray *names = g_ptr_array_new ();

  for (guint i = 0; own != NULL && i < self->all->len; i++)
    {
      const Package *other = self->all->pdata[i];

      if (!other->is_base && g_str_equal (other->source, own->source))
        g_ptr_array_add (names, (gpointer) other->name);
    }
  return names;
}

char **
service_cron_packages_list_files (ServiceCronPackages *self, const char *package)
{
  const Package *found = find_package (self, package);
  g_autofree char *plain = g_strdup_printf ("%s/info/%s.list", self->directory, package), *text = NULL;
  g_autofree char *qualified =
    g_strdup_printf ("%s/info/%s:%s.list", self->directory, package, found != NULL ? found->architecture : "");

  if (!g_file_get_contents (plain, &text, NULL, NULL))
    g_file_get_contents (qualified, &text, NULL, NULL);
  return g_strsplit (text != NULL ? text : "", "\n", -1);
}

/* Whether dpkg has been at work since the packages were read. Its files and their sums then need not belong together,
 * and it would not notice a change of the diversions. While it runs a package's script, it waits. */
gboolean
service_cron_packages_are_busy (ServiceCronPackages *self)
{
  return g_getenv ("DPKG_MAINTSCRIPT_NAME") == NULL
         && (self->was_locked || is_locked (self) || read_stamp (self) != self->stamp);
}

/* Makes dpkg install @path as @target, or ends that. It moves no file, and can be repeated. */
gboolean
service_cron_packages_divert (ServiceCronPackages *self,
                              const char *path,
                              const char *target,
                              gboolean is_wanted,
                              GError **error)
{
  const char *const *argv = CLUSTER_ARGV ("dpkg-divert", "--admindir", self->directory, "--local", "--no-rename",
                                          "--divert", target, is_wanted ? "--add" : "--remove", path);

  return cluster_run (&(ClusterRun){ .argv = argv }, DIVERT_LIMIT_MS, NULL, error);
}
