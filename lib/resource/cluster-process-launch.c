/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <glib/gi18n-lib.h>
#include <linux/close_range.h>
#include <linux/sched.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-process-launch.h"

/* Descriptors that stay open are moved to KEPT_FD_BASE or above, unless they are among the first few. */
#define FEW_FDS 32
#define KEPT_FD_BASE 256

/* The soft limit of open files is raised for this process, which keeps two descriptors for each program; a program gets the limit it would have had. */
static struct rlimit original_files;

typedef struct
{
  const ClusterProcessPlan *plan;
  gboolean shares_files; /* whether the child begins with the parent's table of descriptors, and not with a copy */
  /* The child writes these in a function that never returns, so the compiler assumes that the parent sees no change. */
  volatile int error_number;
  volatile ClusterProcessStage stage;
} Launch;

static gpointer
raise_file_limit (gpointer data)
{
  struct rlimit limit;

  if (getrlimit (RLIMIT_NOFILE, &original_files) != 0)
    return NULL;
  limit = original_files;
  limit.rlim_cur = limit.rlim_max;
  setrlimit (RLIMIT_NOFILE, &limit);
  return &original_files;
}

/* In the child, which shares the parent's memory: glibc's wrappers would tell the parent's other threads to change their user too. */
static int
take_user (const ClusterProcessPlan *plan)
{
  if (!plan->switch_user)
    return 0;
  if (syscall (SYS_setgroups, plan->n_groups, plan->groups) != 0)
    return -1;
  if (syscall (SYS_setresgid, plan->gid, plan->gid, plan->gid) != 0)
    return -1;
  return (int) syscall (SYS_setresuid, plan->uid, plan->uid, plan->uid);
}

static void
reset_signals (void)
{
  const struct sigaction action = { .sa_handler = SIG_DFL };
  sigset_t none;

  for (int number = 1; number < NSIG; number++)
    if (number != SIGKILL && number != SIGSTOP)
      sigaction (number, &action, NULL);
  sigemptyset (&none);
  sigprocmask (SIG_SETMASK, &none, NULL);
}

/* The monitor may be protected from the kernel's killer and run before others; what it starts is an ordinary process. Each may be refused. */
static void
reset_priorities (void)
{
  const struct sched_param parameter = { .sched_priority = 0 };
  int fd = open ("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC);

  if (fd >= 0)
    {
      if (write (fd, "0", 1) != 1)
        errno = 0;
      close (fd);
    }
  syscall (SYS_sched_setscheduler, 0, SCHED_OTHER, &parameter);
  if (getpriority (PRIO_PROCESS, 0) < 0)
    setpriority (PRIO_PROCESS, 0, 0);
  if (original_files.rlim_max != 0)
    syscall (SYS_prlimit64, 0, RLIMIT_NOFILE, &original_files, NULL);
}

/* Copies only the part of the shared table that the child needs. Copying and closing all of it takes as long as the parent has descriptors. */
static int
unshare_files (const ClusterProcessPlan *plan)
{
  int highest = MAX (2, plan->cgroup_tasks_fd);

  for (int fd = 0; fd < 3; fd++)
    highest = MAX (highest, plan->streams[fd]);
  if (syscall (SYS_close_range, highest + 1, ~0U, CLOSE_RANGE_UNSHARE) == 0)
    return 0;
  return (int) syscall (SYS_unshare, CLONE_FILES);
}

/* Closes all others at once and not at the exec: until then the pipe of a program that another thread waits for would have one end more. */
static int
take_streams (const ClusterProcessPlan *plan)
{
  for (int fd = 0; fd < 3; fd++)
    if ((plan->streams[fd] == fd ? fcntl (fd, F_SETFD, 0) : dup2 (plan->streams[fd], fd)) < 0)
      return -1;
  syscall (SYS_close_range, 3, ~0U, 0);
  return 0;
}

static void G_GNUC_NORETURN
give_up (Launch              *launch,
         ClusterProcessStage  stage)
{
  launch->stage = stage;
  launch->error_number = errno;
  _exit (127);
}

/* Runs in the parent's memory while the parent's thread stands still: system calls only. */
static void G_GNUC_NORETURN G_GNUC_NO_INLINE __attribute__ ((no_sanitize_address))
run_child (Launch *launch)
{
  const ClusterProcessPlan *plan = launch->plan;

  if (launch->shares_files && unshare_files (plan) != 0)
    give_up (launch, CLUSTER_PROCESS_STAGE_STREAMS);
  setsid ();
  if (plan->cgroup_tasks_fd >= 0 && write (plan->cgroup_tasks_fd, "0", 1) != 1)
    give_up (launch, CLUSTER_PROCESS_STAGE_CGROUP);
  reset_priorities ();
  if (take_streams (plan) != 0)
    give_up (launch, CLUSTER_PROCESS_STAGE_STREAMS);
  if (take_user (plan) != 0)
    give_up (launch, CLUSTER_PROCESS_STAGE_USER);
  if (chdir (plan->directory) != 0)
    give_up (launch, CLUSTER_PROCESS_STAGE_DIRECTORY);
  reset_signals ();
  execve (plan->path, plan->argv, plan->environment);
  give_up (launch, CLUSTER_PROCESS_STAGE_EXEC);
}

#if defined (__x86_64__)
#define HAVE_BARE_CLONE3 1
/* glibc's syscall() returns through a stack slot that the child would have overwritten; the bare instruction does not. */
static inline __attribute__ ((always_inline)) long
bare_clone3 (struct clone_args *arguments)
{
  long result;

  __asm__ volatile ("syscall"
                    : "=a" (result)
                    : "0" ((long) __NR_clone3), "D" (arguments), "S" (sizeof *arguments)
                    : "rcx", "r11", "memory");
  return result;
}
#elif defined (__aarch64__)
#define HAVE_BARE_CLONE3 1
static inline __attribute__ ((always_inline)) long
bare_clone3 (struct clone_args *arguments)
{
  register long number __asm__ ("x8") = __NR_clone3;
  register long first __asm__ ("x0") = (long) arguments;
  register long second __asm__ ("x1") = sizeof *arguments;

  __asm__ volatile ("svc 0" : "+r" (first) : "r" (number), "r" (second) : "memory");
  return first;
}
#else
#define HAVE_BARE_CLONE3 0
#endif

#if HAVE_BARE_CLONE3
/* vfork() that returns a pidfd too, and into a v2 cgroup where there is one: entering it afterwards would wait for the whole machine's threads (up to
 * tens of milliseconds). */
static pid_t G_GNUC_NO_INLINE __attribute__ ((no_sanitize_address))
clone_at_once (Launch *launch,
               int    *pidfd)
{
  gboolean has_cgroup = launch->plan->cgroup_fd >= 0;
  struct clone_args arguments = {
    .flags = CLONE_VM | CLONE_FILES | CLONE_VFORK | CLONE_PIDFD | (has_cgroup ? CLONE_INTO_CGROUP : 0),
    .pidfd = (guint64) (gsize) pidfd,
    .exit_signal = SIGCHLD,
    .cgroup = has_cgroup ? (guint64) launch->plan->cgroup_fd : 0,
  };
  long result;

  launch->shares_files = TRUE;
  result = bare_clone3 (&arguments);
  if (result == 0)
    run_child (launch);
  if (result < 0)
    {
      errno = (int) -result;
      return -1;
    }
  return (pid_t) result;
}
#endif

static pid_t G_GNUC_NO_INLINE __attribute__ ((no_sanitize_address))
clone_plainly (Launch *launch,
               int    *pidfd)
{
  pid_t pid;

  launch->shares_files = FALSE;
  pid = vfork ();
  if (pid == 0)
    run_child (launch);
  if (pid > 0)
    *pidfd = pidfd_open (pid, 0);
  return pid;
}

static pid_t
clone_child (Launch *launch,
             int    *pidfd)
{
#if HAVE_BARE_CLONE3
  pid_t pid = clone_at_once (launch, pidfd);

  /* Where a container's filter or an emulator does not know the call */
  if (pid >= 0 || launch->plan->cgroup_fd >= 0 || (errno != ENOSYS && errno != EPERM))
    return pid;
#endif
  return clone_plainly (launch, pidfd);
}

/* A child that got no further than _exit() */
static void
reap_failed (pid_t  pid,
             int   *pidfd)
{
  while (waitpid (pid, NULL, 0) < 0 && errno == EINTR)
    continue;
  if (*pidfd >= 0)
    close (*pidfd);
  *pidfd = -1;
}

/**
 * cluster_process_launch: (skip)
 * @plan: what to start
 * @pidfd: (out): a descriptor of the process, close-on-exec
 * @stage: (out): where it failed
 *
 * Starts a program without copying this process's memory, so that the cost does not grow with it. The program leads a session of its own, with no
 * signal blocked or ignored and no descriptor but the three. Waits for the exec, not for the program.
 *
 * Returns: the process id, of which the caller reaps the child; -1 with errno set and @stage saying at which step
 */
pid_t
cluster_process_launch (const ClusterProcessPlan *plan,
                        int                      *pidfd,
                        ClusterProcessStage      *stage)
{
  static GOnce file_limit = G_ONCE_INIT;
  Launch launch = { .plan = plan, .stage = CLUSTER_PROCESS_STAGE_FORK };
  sigset_t all;
  sigset_t before;
  int saved_errno;
  pid_t pid;

  g_once (&file_limit, raise_file_limit, NULL);
  *pidfd = -1;
  /* A handler of this process must not run in the child, on memory that it shares. */
  sigfillset (&all);
  pthread_sigmask (SIG_SETMASK, &all, &before);
  pid = clone_child (&launch, pidfd);
  saved_errno = errno;
  pthread_sigmask (SIG_SETMASK, &before, NULL);

  *stage = launch.stage;
  if (pid > 0 && launch.error_number != 0)
    {
      reap_failed (pid, pidfd);
      pid = -1;
      saved_errno = launch.error_number;
    }
  errno = saved_errno;
  return pid;
}

/**
 * cluster_process_launch_keep_fd: (skip)
 * @fd: (transfer full): a close-on-exec descriptor that stays open for a long time
 *
 * Moves @fd out of the low numbers. They remain free for the streams of later launches, which copy every descriptor below their own.
 *
 * Returns: (transfer full): the descriptor to use instead
 */
int
cluster_process_launch_keep_fd (int fd)
{
  int moved = fd >= FEW_FDS && fd < KEPT_FD_BASE ? fcntl (fd, F_DUPFD_CLOEXEC, KEPT_FD_BASE) : -1;

  if (moved < 0)
    return fd;
  close (fd);
  return moved;
}

/**
 * cluster_process_launch_set_error: (skip)
 * @error: where to
 * @plan: what could not be started
 * @stage: where cluster_process_launch() failed
 * @error_number: and why
 *
 * Says in words why a launch failed, with the code that cluster_process_spawn() promises.
 */
void
cluster_process_launch_set_error (GError                   **error,
                                  const ClusterProcessPlan  *plan,
                                  ClusterProcessStage        stage,
                                  int                        error_number)
{
  static const struct
  {
    const char *format;
    gboolean names_directory;
  } texts[] = {
    [CLUSTER_PROCESS_STAGE_FORK] = { N_("cannot start '%.256s': %s; check the process and cgroup limits"), FALSE },
    [CLUSTER_PROCESS_STAGE_CGROUP] = { N_("cannot start '%.256s' in its cgroup: %s; check the unit's Delegate= setting"), FALSE },
    [CLUSTER_PROCESS_STAGE_STREAMS] = { N_("cannot set up input and output for '%.256s': %s; check the open file limit"), FALSE },
    [CLUSTER_PROCESS_STAGE_USER] = { N_("cannot start '%.256s' as another user: %s; the resource monitor must run as root"), FALSE },
    [CLUSTER_PROCESS_STAGE_DIRECTORY] = { N_("cannot change to directory '%.256s': %s; create it or choose a different one"), TRUE },
    [CLUSTER_PROCESS_STAGE_EXEC] = { N_("cannot run '%.256s': %s; check the path, the file permissions and the #! line"), FALSE },
  };
  const char *subject = texts[stage].names_directory ? plan->directory : plan->path;
  int code = CLUSTER_ERROR_FAILED;

  if (error_number == ENOENT || error_number == ENOTDIR)
    code = CLUSTER_ERROR_NOT_FOUND;
  else if (error_number == EACCES || error_number == EPERM)
    code = CLUSTER_ERROR_NOT_AUTHORIZED;
  else if (error_number == ENOEXEC || error_number == EISDIR || error_number == E2BIG)
    code = CLUSTER_ERROR_INVALID_ARGUMENT;
  g_set_error (error, CLUSTER_ERROR, code, _(texts[stage].format), subject, g_strerror (error_number));
}
