/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <errno.h>
#include <signal.h>
#include <unistd.h>

#include "cluster-process-cgroup.h"
#include "cluster-process-launch.h"
#include "cluster-process-object.h"
#include "cluster-process-prepare.h"
#include "cluster-process-session.h"
#include "cluster-resource-private.h"

/* How often an empty cgroup may be removed by who cleans up, between its being opened and entered */
/* On a busy machine, the process that removes empty cgroups can win many times in a row. */
#define LAUNCH_ATTEMPTS 1000

/* Descriptors that are needed for the launch only */
typedef struct
{
  int input; /* but for the one /dev/null */
  int output;
  int error;
  int cgroup;
} LaunchFds;

static void
launch_fds_clear (LaunchFds *fds)
{
  if (fds->input >= 0)
    close (fds->input);
  if (fds->output >= 0)
    close (fds->output);
  if (fds->error >= 0)
    close (fds->error);
  if (fds->cgroup >= 0)
    close (fds->cgroup);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (LaunchFds, launch_fds_clear)

static gboolean
prepare_outputs (ClusterProcess               *process,
                 const ClusterProcessOptions  *options,
                 LaunchFds                    *fds,
                 ClusterProcessPlan           *plan,
                 GError                      **error)
{
  if (options->capture == CLUSTER_PROCESS_CAPTURE_ERRORS)
    plan->streams[1] = cluster_process_prepare_null (error);
  else if ((process->captured[0] = cluster_process_output_new (process->resource, &fds->output, error)) != NULL)
    plan->streams[1] = fds->output;
  if (plan->streams[1] < 0)
    return FALSE;

  plan->streams[2] = plan->streams[1];
  if (!options->capture)
    return TRUE;
  process->captured[1] = cluster_process_output_new (process->resource, &fds->error, error);
  plan->streams[2] = fds->error;
  return process->captured[1] != NULL;
}

/* The tree must be findable before the first process of it exists. */
static gboolean
prepare_tree (ClusterResource     *resource,
              ClusterProcessPlan  *plan,
              LaunchFds           *fds,
              GError             **error)
{
  ClusterProcessCgroupKind kind;

  plan->cgroup_fd = -1;
  plan->cgroup_tasks_fd = -1;
  if (resource == NULL)
    return TRUE;
  kind = cluster_process_cgroup_get_kind ();
  if (kind == CLUSTER_PROCESS_CGROUP_NONE)
    return cluster_process_session_prepare (resource->run_directory, resource->id, error);
  fds->cgroup = cluster_process_cgroup_open (resource->id, error);
  if (kind == CLUSTER_PROCESS_CGROUP_V2)
    plan->cgroup_fd = fds->cgroup;
  else
    plan->cgroup_tasks_fd = fds->cgroup;
  return fds->cgroup >= 0;
}

/* Returns: 0, or an error number with @stage */
static int
launch_once (ClusterProcess           *process,
             const ClusterProcessPlan *plan,
             ClusterProcessStage      *stage)
{
  pid_t pid;
  int error_number;

  cluster_process_children_begin ();
  pid = cluster_process_launch (plan, &process->pidfd, stage);
  error_number = errno;
  if (pid > 0)
    process->child.pid = pid;
  cluster_process_children_end (pid > 0 ? &process->child : NULL);
  return pid > 0 ? 0 : error_number;
}

/* Whether the cgroup was removed between its being opened and entered */
static gboolean
is_cgroup_gone (ClusterProcessStage stage,
                int                 error_number)
{
  return (stage == CLUSTER_PROCESS_STAGE_FORK || stage == CLUSTER_PROCESS_STAGE_CGROUP) && (error_number == ENODEV || error_number == ENOENT);
}

static gboolean
launch (ClusterProcess      *process,
        ClusterProcessPlan  *plan,
        LaunchFds           *fds,
        GError             **error)
{
  ClusterProcessStage stage = CLUSTER_PROCESS_STAGE_CGROUP;
  int error_number = ENODEV;

  for (guint i = 0; i < LAUNCH_ATTEMPTS && is_cgroup_gone (stage, error_number); i++)
    {
      if (fds->cgroup >= 0)
        close (fds->cgroup);
      fds->cgroup = -1;
      if (!prepare_tree (process->resource, plan, fds, error))
        return FALSE;
      error_number = launch_once (process, plan, &stage);
    }
  if (error_number == 0)
    return TRUE;
  cluster_process_launch_set_error (error, plan, stage, error_number);
  return FALSE;
}

static gboolean
record (ClusterProcess  *process,
        GError         **error)
{
  if (process->resource == NULL || cluster_process_cgroup_get_kind () != CLUSTER_PROCESS_CGROUP_NONE)
    return TRUE;
  if (cluster_process_session_record (process->resource->run_directory, process->resource->id, process->child.pid, error))
    return TRUE;
  kill (-process->child.pid, SIGKILL);
  return FALSE;
}

/**
 * cluster_process_spawn:
 * @resource: the resource that owns the program
 * @options: the program and its settings
 * @error: %CLUSTER_ERROR_NOT_FOUND if the program, directory or user does not exist on this node;
 *   %CLUSTER_ERROR_NOT_AUTHORIZED if permission is denied; %CLUSTER_ERROR_INVALID_ARGUMENT for an invalid
 *   environment entry, too many or too long arguments, or a file that is not a program; otherwise
 *   %CLUSTER_ERROR_FAILED
 *
 * Starts a program in the resource's process tree, without a shell. The program gets its own session, default
 * signal handling, normal priority, and no open files except the three standard streams. Returns as soon as the
 * program is running.
 *
 * Returns: (transfer full): the process, or %NULL with @error set
 */
ClusterProcess *
cluster_process_spawn (ClusterResource              *resource,
                       const ClusterProcessOptions  *options,
                       GError                      **error)
{
  return cluster_process_start (resource, options, NULL, 0, error);
}

/* The same with an optional @identity instead of the user's name, and the size of an input that is not a string. Without @resource the program is in no
 * process tree, and its environment is that of @options, or else that of this process. */
ClusterProcess *
cluster_process_start (ClusterResource              *resource,
                       const ClusterProcessOptions  *options,
                       const ClusterProcessUser     *identity,
                       gsize                         input_size,
                       GError                      **error)
{
  g_autoptr(ClusterProcess) process = cluster_process_new (resource);
  g_autoptr(ClusterProcessUser) named = identity == NULL ? cluster_process_prepare_user (options->user, error) : NULL;
  const ClusterProcessUser *user = identity != NULL ? identity : named;
  g_auto(GStrv) inherited = resource == NULL && options->environment == NULL ? g_get_environ () : NULL;
  g_auto(ClusterProcessEnvironment) environment = { 0 };
  g_autofree char *path = NULL;
  g_auto(LaunchFds) fds = { -1, -1, -1, -1 };
  ClusterProcessPlan plan = { .argv = (char *const *) options->argv, .streams = { -1, -1, -1 } };

  if (user == NULL || (resource != NULL && !cluster_process_prepare_environment (&environment, resource, user, options, error)))
    return NULL;
  if (resource != NULL)
    plan.environment = (char *const *) environment.entries->pdata;
  else
    plan.environment = inherited != NULL ? inherited : (char *const *) options->environment;
  path = cluster_process_prepare_path (options->argv[0], (char **) plan.environment, error);
  if (path == NULL || !prepare_outputs (process, options, &fds, &plan, error))
    return NULL;
  plan.streams[0] = cluster_process_prepare_input (options->input, input_size, &fds.input, error);
  if (plan.streams[0] < 0)
    return NULL;

  plan.path = path;
  plan.directory = options->directory != NULL && *options->directory != '\0' ? options->directory : "/";
  plan.switch_user = user->is_switched;
  plan.uid = user->uid;
  plan.gid = user->gid;
  plan.groups = user->groups != NULL ? (const gid_t *) (gpointer) user->groups->data : NULL;
  plan.n_groups = user->groups != NULL ? user->groups->len : 0;
  if (!launch (process, &plan, &fds, error) || !record (process, error))
    return NULL;

  if (!options->capture)
    {
      process->pidfd = cluster_process_launch_keep_fd (process->pidfd);
      cluster_process_output_send_to_log (g_steal_pointer (&process->captured[0]));
    }
  return g_steal_pointer (&process);
}
