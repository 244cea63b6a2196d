/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <fts.h>
#include <glib/gi18n-lib.h>
#include <linux/openat2.h>
#include <sqlite3.h>
#include <sys/fsuid.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include "backup-databases.h"
#include "backup-open-files.h"
#include "mount-table.h"

/* Source: "Database File Format" and "Using the SQLite Online Backup API" in SQLite's documentation */
#define SQLITE_MAGIC "SQLite format 3"
#define SQLITE_PAGE_MIN 512
/* Without a write-ahead log, writers wait for a step, and their commit makes the copy begin again. */
#define STEP_BYTES (32 << 20)
#define RESTARTS_MAX 50
#define BUSY_TIMEOUT_MS 60000
/* How long to wait for a moment in which the databases of unknown kinds do not change */
#define SETTLE_US (10 * G_TIME_SPAN_SECOND)

typedef struct
{
  char magic[sizeof SQLITE_MAGIC];
  guint8 page_size[2];  /* big-endian; 1 means 65536 */
  guint8 write_version; /* 2 with a write-ahead log */
} SqliteHeader;

static gboolean
read_header (const char *path, SqliteHeader *header)
{
  int fd = open (path, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
  gboolean is_read = fd >= 0 && read (fd, header, sizeof *header) == sizeof *header;

  if (fd >= 0)
    close (fd);
  return is_read && memcmp (header->magic, SQLITE_MAGIC, sizeof SQLITE_MAGIC) == 0;
}

static gboolean
has_file (const char *directory, const char *name)
{
  g_autofree char *path = g_build_filename (directory, name, NULL);

  return g_file_test (path, G_FILE_TEST_EXISTS);
}

static const char *
identify (const FTSENT *entry, GHashTable *open_files)
{
  static const char *const signs[][3] = {
    { "postgresql", "global/pg_control", "PG_VERSION" },
    { "mariadb", "ibdata1", "mysql" },
    { "redis", "appendonly.aof.manifest", "." },
    { "other", "WiredTiger.turtle", "." }, /* MongoDB */
    { "other", "CURRENT", "LOCK" },        /* LevelDB and RocksDB */
  };

  for (guint i = 0; entry->fts_info == FTS_D && i < G_N_ELEMENTS (signs); i++)
    if (has_file (entry->fts_path, signs[i][1]) && has_file (entry->fts_path, signs[i][2]))
      return signs[i][0];
  if (entry->fts_info != FTS_F || entry->fts_statp->st_size == 0)
    return NULL;
  /* LMDB, as in OpenLDAP */
  if (g_str_equal (entry->fts_name, "data.mdb"))
    return "other";
  if (entry->fts_statp->st_size % SQLITE_PAGE_MIN == 0 && read_header (entry->fts_path, &(SqliteHeader){ 0 }))
    return "sqlite";
  /* The copy of SQLite has the contents of its journals, and LMDB rebuilds its table of readers. */
  return backup_open_files_contain (open_files, entry->fts_statp)
             && !g_regex_match_simple ("-(wal|shm|journal)$|^lock\\.mdb$", entry->fts_name, G_REGEX_RAW, 0)
           ? "open"
           : NULL;
}

/* It knows only the simple patterns. A database that it misses is copied in vain. */
static gboolean
is_excluded (const char *const *patterns, const FTSENT *entry)
{
  gboolean is_matched = FALSE;

  for (; *patterns != NULL; patterns++)
    {
      if (**patterns == '!')
        return FALSE;
      is_matched |= fnmatch (*patterns, **patterns == '/' ? entry->fts_path : entry->fts_name, FNM_PATHNAME) == 0;
    }
  return is_matched;
}

static guint64
take_fingerprint (BackupTask *task, const BackupDatabase *database)
{
  const char *log =
    database->failure != NULL ? backup_task_keep (task, g_strconcat (database->path, "-wal", NULL)) : NULL;
  FTS *tree = fts_open ((char *const *) CLUSTER_ARGV (database->path, log), FTS_PHYSICAL | FTS_NOCHDIR, NULL);
  guint64 sum = 0;

  for (FTSENT *entry; tree != NULL && (entry = fts_read (tree)) != NULL;)
    if (entry->fts_info == FTS_F)
      sum += entry->fts_statp->st_ino + (guint64) entry->fts_statp->st_size
             + (guint64) entry->fts_statp->st_ctim.tv_sec * 1000000000 + (guint64) entry->fts_statp->st_ctim.tv_nsec;
  if (tree != NULL)
    fts_close (tree);
  return sum;
}

static int
run_steps (BackupTask *task, sqlite3 *from, sqlite3 *to, const SqliteHeader *header)
{
  sqlite3_backup *copy = sqlite3_backup_init (to, "main", from, "main");
  int page = MAX (header->page_size[0] << 8 | header->page_size[1] << 16, SQLITE_PAGE_MIN), left = G_MAXINT;
  int code = copy != NULL ? SQLITE_OK : sqlite3_errcode (to);

  for (guint restarts = 0; code == SQLITE_OK; left = sqlite3_backup_remaining (copy))
    {
      code = sqlite3_backup_step (copy, header->write_version == 2 ? -1 : STEP_BYTES / page);
      restarts += sqlite3_backup_remaining (copy) >= left;
      if (code == SQLITE_OK && (restarts > RESTARTS_MAX || task->is_interrupted))
        code = SQLITE_BUSY;
    }
  sqlite3_backup_finish (copy);
  return code;
}

/* SQLite creates files beside the database, so this thread takes the rights of its owner. */
static gboolean
copy_sqlite (BackupTask *task, const char *path, const char *source, const char *target, GError **error)
{
  sqlite3 *from = NULL, *to = NULL;
  SqliteHeader header;
  struct stat info;
  int code;

  if (stat (source, &info) != 0 || !read_header (source, &header))
    return backup_fail_on_path (error, path);
  code = sqlite3_open (target, &to);
  if (code == SQLITE_OK)
    code = sqlite3_exec (to, "pragma journal_mode = off; pragma synchronous = off", NULL, NULL, NULL);
  setfsgid (info.st_gid);
  setfsuid (info.st_uid);
  if (code == SQLITE_OK)
    code = sqlite3_open_v2 (path, &from, SQLITE_OPEN_READONLY | SQLITE_OPEN_NOFOLLOW, NULL);
  if (code == SQLITE_OK && (code = sqlite3_busy_timeout (from, BUSY_TIMEOUT_MS)) == SQLITE_OK)
    code = run_steps (task, from, to, &header);
  sqlite3_close (from);
  setfsuid (geteuid ());
  setfsgid (getegid ());
  sqlite3_close (to);
  return code == SQLITE_DONE
         || backup_fail (error, CLUSTER_ERROR_FAILED, "%s",
                         code == SQLITE_BUSY
                           ? _ ("its writers leave no time for a copy, unless it has journal_mode=WAL")
                           : sqlite3_errstr (code));
}

/* The application could turn @path into a link, and so have its own file mounted on one that root trusts. */
static int
open_place (const char *path)
{
  struct open_how how = { .flags = O_PATH | O_CLOEXEC, .resolve = RESOLVE_NO_SYMLINKS };

  return (int) syscall (SYS_openat2, AT_FDCWD, path, &how, sizeof how);
}

static gboolean
cover (BackupTask *task, const char *work, guint number, const char *path, GError **error)
{
  int fd = open_place (path);
  gboolean is_covered = (fd >= 0
                         && mount (backup_task_format (task, "%s/%u", work, number),
                                   backup_task_format (task, "/proc/self/fd/%d", fd), NULL, MS_BIND, NULL)
                              == 0)
                        || backup_fail_on_path (error, path);

  if (fd >= 0)
    close (fd);
  return is_covered;
}

/* Returns the further directories of the database, such as tablespaces. */
static GStrv
make_copy (BackupTask *task, const BackupDatabase *database, const char *work, GError **error)
{
  int fd = g_mkdir_with_parents (work, 0711) == 0 ? open_place (database->path) : -1;
  const char *source = backup_task_format (task, "/proc/%d/fd/%d", getpid (), fd);
  const char *const *argv =
    CLUSTER_ARGV ((BACKUP_DATABASE_PROGRAM), "copy", database->kind, database->path, source, work);
  g_auto (ClusterRunResult) result = { 0 };
  gboolean is_made =
    (fd >= 0 || backup_fail_on_path (error, database->path))
    && backup_task_run (task, &(ClusterRun){ .argv = argv, .accepts_any_status = TRUE }, &result, error)
    && (result.exit_code == 0 || backup_fail (error, CLUSTER_ERROR_FAILED, "%s", result.reason))
    && (!g_str_equal (database->kind, "sqlite")
        || copy_sqlite (task, database->path, source, backup_task_format (task, "%s/0", work), error));

  if (fd >= 0)
    close (fd);
  if (!is_made)
    backup_task_call (task, CLUSTER_ARGV ("rm", "-rf", work), NULL);
  return is_made ? g_strsplit (g_strchomp (result.output), "\n", -1) : NULL;
}

static gboolean
is_unknown (const BackupDatabase *database)
{
  return g_strv_contains (CLUSTER_ARGV ("other", "open"), database->kind);
}

static const char *
get_work (BackupTask *task, const char *work, guint index)
{
  return backup_task_format (task, "%s/%u", work, index);
}

static GStrv
try_copy (BackupTask *task, BackupDatabase *database, const char *work)
{
  g_autoptr (GError) cause = NULL;
  GStrv further = make_copy (task, database, work, &cause);

  database->failure = cause != NULL ? backup_task_format (task, "%s", cause->message) : NULL;
  return further;
}

/* If a second reading of all these databases equals their copies, the copies are of the instant before that reading. */
static void
settle (BackupTask *task, GPtrArray *databases, const char *work)
{
  gint64 end = g_get_monotonic_time () + SETTLE_US;

  for (gboolean has_changed = TRUE, is_last = FALSE; has_changed && !is_last;)
    {
      is_last = g_get_monotonic_time () > end || task->is_interrupted;
      has_changed = FALSE;
      for (guint i = 0; i < databases->len; i++)
        {
          BackupDatabase *database = databases->pdata[i];
          const char *own = get_work (task, work, i);

          if (database->failure != NULL || !is_unknown (database)
              || backup_task_call (task, CLUSTER_ARGV ((BACKUP_DATABASE_PROGRAM), "compare", database->path, own),
                                   NULL))
            continue;
          has_changed = TRUE;
          database->is_restless = is_last;
          if (is_last)
            database->failure = _ ("its writers leave no time for a copy");
          else
            g_strfreev (try_copy (task, database, own));
        }
    }
}

static gboolean
is_open (const char *path)
{
  g_autoptr (GHashTable) open_files = backup_open_files_list ();
  struct stat info;

  return lstat (path, &info) == 0 && backup_open_files_contain (open_files, &info);
}

static gboolean
contains (gconstpointer directory, gconstpointer path)
{
  return mount_path_is_within (path, directory);
}

static gboolean
has_path (gconstpointer database, gconstpointer path)
{
  return g_str_equal (((const BackupDatabase *) database)->path, path);
}

void
backup_databases_find (BackupTask *task, const char *path, int depth, GPtrArray *databases)
{
  const char **patterns = backup_task_list_texts (task, task->settings, "Exclude");
  g_autoptr (GHashTable) open_files = backup_open_files_list ();
  FTS *tree = fts_open ((char *const *) CLUSTER_ARGV (path), FTS_PHYSICAL | FTS_NOCHDIR, NULL);

  for (FTSENT *entry; tree != NULL && (entry = fts_read (tree)) != NULL;)
    {
      gboolean is_saved = !is_excluded (patterns, entry);
      BackupDatabase database = { is_saved ? identify (entry, open_files) : NULL };

      if (!is_saved || database.kind != NULL || entry->fts_level == depth)
        fts_set (tree, entry, FTS_SKIP);
      if (database.kind == NULL || g_ptr_array_find_with_equal_func (databases, entry->fts_path, has_path, NULL))
        continue;
      database.path = backup_task_keep (task, g_strdup (entry->fts_path));
      g_ptr_array_add (databases, backup_task_keep (task, g_memdup2 (&database, sizeof database)));
    }
  if (tree != NULL)
    fts_close (tree);
}

gboolean
backup_databases_copy (BackupTask *task, GPtrArray *databases, const char *work, GPtrArray *saved, GError **error)
{
  for (guint i = 0; i < databases->len; i++)
    {
      BackupDatabase *database = databases->pdata[i];
      const char *own = get_work (task, work, i);
      g_auto (GStrv) further = try_copy (task, database, own);

      for (guint j = 0; further != NULL && further[j] != NULL; j++)
        if (!g_ptr_array_find_with_equal_func (saved, further[j], contains, NULL))
          return backup_fail (
            error, CLUSTER_ERROR_INVALID_STATE,
            _ ("A database has files in %s, which is not saved. Run: cluster backup set %s --path=%s"), further[j],
            backup_task_quote (task, task->group), backup_task_quote (task, further[j]));
        else if (!cover (task, own, j + 1, further[j], error))
          return FALSE;
    }
  settle (task, databases, work);
  for (guint i = 0; i < databases->len; i++)
    {
      BackupDatabase *database = databases->pdata[i];

      /* An open file may be a temporary one, and gone by now. */
      if (database->failure == NULL && g_file_test (database->path, G_FILE_TEST_EXISTS)
          && !cover (task, get_work (task, work, i), 0, database->path, error))
        return FALSE;
      database->fingerprint = take_fingerprint (task, database);
    }
  return backup_task_check_wanted (task, error);
}

const char **
backup_databases_list_journals (BackupTask *task, GPtrArray *databases)
{
  static const char *const suffixes[] = { "-wal", "-shm", "-journal" };
  GPtrArray *paths = g_ptr_array_new ();

  for (guint i = 0; i < databases->len; i++)
    {
      const BackupDatabase *database = databases->pdata[i];

      for (guint j = 0; j < G_N_ELEMENTS (suffixes); j++)
        if (database->failure == NULL && g_str_equal (database->kind, "sqlite"))
          g_ptr_array_add (paths, backup_task_keep (task, g_strconcat (database->path, suffixes[j], NULL)));
    }
  g_ptr_array_add (paths, NULL);
  return backup_task_keep (task, g_ptr_array_free (paths, FALSE));
}

gboolean
backup_databases_check (BackupTask *task, GPtrArray *databases, GError **error)
{
  for (guint i = 0; i < databases->len; i++)
    {
      const BackupDatabase *database = databases->pdata[i];
      const char *path = backup_task_format (task, "%s", database->path);
      gboolean is_certain = !g_str_equal (database->kind, "open");
      const char *message;

      if (!database->is_restless && take_fingerprint (task, database) == database->fingerprint)
        continue;
      /* An editor replaces a document with a whole one, but a server continues to write to the new file. */
      if (!is_certain && database->failure == NULL && !is_open (database->path))
        continue;
      message = backup_task_format (
        task,
        _ ("The database %s has changed while it was saved, so it may not restore. It has no copy: %s. "
           "Correct that, move it to a volume, or add it to the property Exclude of “%s”"),
        path, database->failure != NULL ? database->failure : _ ("it was replaced"), task->resource);
      if (is_certain)
        return backup_fail (error, CLUSTER_ERROR_FAILED, "%s", message);
      backup_task_add (task, "doubts", "%s", message);
    }
  return TRUE;
}
