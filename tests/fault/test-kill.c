/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cs-sql.h"
#include "fixture.h"
#include "ledger.h"

/*
 * Kills a process that writes a database, at random moments, thousands of times. After each kill the next process finds
 * everything that the one before acknowledged, and nothing by half.
 *
 * Usage: test-kill KILLS SEED. The parent never uses a thread, so that it may fork; each child opens the database, checks it,
 * and writes until it is killed.
 */

#define IN_FLIGHT 8
#define KILLS_A_DIRECTORY 100
#define WAIT_MS 20000
/* A child that is killed while it writes first acknowledges this many transactions, and then lives for up to WRITE_US. */
#define FIRST_WRITES 2
#define WRITE_US 15000

/* What a child tells: 'o': opened and checked, `number` is there; 'a': `number` was acknowledged; 's': `number` is submitted. */
typedef struct
{
  char what;
  guint number;
  guint64 revision;
} Message;

typedef struct
{
  Fixture fixture;
  Ledger ledger;
  int fd;
} Child;

typedef struct
{
  Child *child;
  guint number;
} Submission;

static void
tell (Child   *child,
      char     what,
      guint    number,
      guint64  revision)
{
  Message message;

  memset (&message, 0, sizeof message);
  message.what = what;
  message.number = number;
  message.revision = revision;
  if (write (child->fd, &message, sizeof message) != sizeof message)
    _exit (3);
}

static void submit_next (Child *child);

static void
done_cb (guint64       index,
         const GError *error,
         gpointer      user_data)
{
  g_autofree Submission *submission = user_data;

  if (error != NULL)
    g_error ("%s", error->message);
  tell (submission->child, 'a', submission->number, index);
  submit_next (submission->child);
}

static void
submit_next (Child *child)
{
  Submission *submission = g_new0 (Submission, 1);

  submission->child = child;
  submission->number = ++child->ledger.submitted;
  tell (child, 's', submission->number, 0);
  cs_database_submit (child->fixture.database, ledger_transaction (submission->number), 0, done_cb, submission);
}

static void G_GNUC_NORETURN
run_child (const char *directory,
           Ledger      ledger,
           int         fd)
{
  Child child = { .ledger = ledger, .fd = fd };
  g_autofree char *problem = NULL;

  child.fixture.directory = g_strdup (directory);
  fixture_must_open (&child.fixture);
  problem = ledger_check (&child.ledger, child.fixture.database);
  if (problem != NULL)
    {
      g_printerr ("%s\n", problem);
      _exit (4);
    }
  tell (&child, 'o', child.ledger.submitted, cs_database_get_revision (child.fixture.database));
  for (guint i = 0; i < IN_FLIGHT; i++)
    submit_next (&child);
  while (TRUE)
    g_main_context_iteration (NULL, TRUE);
}

static void
note_message (Ledger        *ledger,
              const Message *message)
{
  switch (message->what)
    {
    case 'o':
      ledger->submitted = ledger->acknowledged = message->number;
      break;
    case 's':
      ledger->submitted = MAX (ledger->submitted, message->number);
      break;
    default:
      ledger->acknowledged = MAX (ledger->acknowledged, message->number);
      break;
    }
  ledger->revision = MAX (ledger->revision, message->revision);
}

/* Returns how long the child took to open the database and acknowledge FIRST_WRITES transactions, or -1 if it did not. */
static gint64
wait_for_writes (int     fd,
                 Ledger *ledger)
{
  gint64 begin = g_get_monotonic_time ();
  struct pollfd poll_fd = { fd, POLLIN, 0 };
  Message message;

  for (guint writes = 0; writes < FIRST_WRITES; writes += message.what == 'a')
    {
      if (poll (&poll_fd, 1, WAIT_MS) != 1 || read (fd, &message, sizeof message) != sizeof message)
        {
          g_printerr ("a child stopped before it acknowledged %u transactions\n", FIRST_WRITES);
          return -1;
        }
      note_message (ledger, &message);
    }
  return g_get_monotonic_time () - begin;
}

/* Reads what the child tells until the end, killing it when its time has come. Returns whether it ended as it should. */
static gboolean
watch_child (pid_t   pid,
             int     fd,
             Ledger *ledger,
             gint64  life_us)
{
  gint64 begin = g_get_monotonic_time ();
  gboolean is_killed = FALSE;
  Message message;
  int status;

  while (TRUE)
    {
      gint64 left = is_killed ? WAIT_MS * 1000 : MAX (begin + life_us - g_get_monotonic_time (), 0);
      struct pollfd poll_fd = { fd, POLLIN, 0 };
      struct timespec wait = { left / G_USEC_PER_SEC, left % G_USEC_PER_SEC * 1000 };
      ssize_t length;

      if (ppoll (&poll_fd, 1, &wait, NULL) == 0)
        {
          kill (pid, SIGKILL);
          is_killed = TRUE;
          continue;
        }
      length = read (fd, &message, sizeof message);
      if (length != sizeof message)
        break;
      note_message (ledger, &message);
    }
  waitpid (pid, &status, 0);
  return WIFSIGNALED (status) && WTERMSIG (status) == SIGKILL;
}

/*
 * Every other child is killed while it writes, and its start is timed. The next one is killed within that time, while it
 * recovers the database. Both phases are thus hit equally often, however busy the machine is.
 */
static gboolean
kill_one (const char *directory,
          Ledger     *ledger,
          double      fraction,
          gint64     *start_us)
{
  gint64 phase_us = *start_us > 0 ? *start_us : WRITE_US;
  int fds[2];
  gboolean ok;
  pid_t pid;

  if (pipe (fds) != 0)
    g_error ("pipe: %s", g_strerror (errno));
  pid = fork ();
  if (pid == 0)
    {
      close (fds[0]);
      run_child (directory, *ledger, fds[1]);
    }
  close (fds[1]);
  *start_us = *start_us > 0 ? 0 : wait_for_writes (fds[0], ledger);
  ok = watch_child (pid, fds[0], ledger, fraction * phase_us) && *start_us >= 0;
  close (fds[0]);
  return ok;
}

/* What libgda loads at its first connection is there for all children, which have more of their short lives for the database. */
static void
load_library (void)
{
  Fixture fixture;
  g_autofree char *path = NULL;

  fixture_init (&fixture, "/dev/shm");
  path = g_build_filename (fixture.directory, "first.db", NULL);
  if (!g_file_set_contents (path, "", 0, NULL))
    g_error ("%s cannot be written", path);
  cs_sql_close (cs_sql_open (path, NULL));
  fixture_delete (fixture.directory);
  g_free (fixture.directory);
}

int
main (int    argc,
      char **argv)
{
  guint kills = argc > 1 ? atoi (argv[1]) : 200;
  g_autoptr(GRand) rand = g_rand_new_with_seed (argc > 2 ? atoi (argv[2]) : 1);
  guint acknowledged = 0;
  guint done = 0;
  gint64 start_us = 0;
  gboolean ok = TRUE;

  load_library ();
  while (done < kills && ok)
    {
      Ledger ledger = { 0 };
      Fixture fixture;

      fixture_init (&fixture, "/dev/shm");
      for (guint i = 0; i < KILLS_A_DIRECTORY && ok; i++, done++)
        ok = kill_one (fixture.directory, &ledger, g_rand_double (rand), &start_us);
      acknowledged += ledger.acknowledged;
      fixture_delete (fixture.directory);
      g_free (fixture.directory);
    }
  g_print ("%u kills, %u transactions acknowledged\n", done, acknowledged);
  if (ok && acknowledged < done)
    g_printerr ("too few transactions for that many kills\n");
  return ok && acknowledged >= done ? EXIT_SUCCESS : EXIT_FAILURE;
}
