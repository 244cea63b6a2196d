/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <netlink/route/link.h>
#include <string.h>

#include "cluster-run.h"
#include "vm-check.h"

/* The kernel does not know which ports belong to a bridge of Open vSwitch, so this asks ovs-vsctl(8). */

/* All guests of a node share one answer. */
#define FRESH_US (4 * G_TIME_SPAN_SECOND)
/* ovs-vsctl itself gives up after 2 s. */
#define RUN_LIMIT_MS 10000
#define LIST_INTERFACES "--format=csv --data=bare --no-headings --columns=name,type,link_state,options list Interface"

enum
{
  COLUMN_NAME,
  COLUMN_TYPE,
  COLUMN_STATE,
  COLUMN_OPTIONS,
  N_COLUMNS,
};

typedef struct
{
  char *output;
  gint64 time;
} Answer;

static GMutex lock;
static GHashTable *answers; /* command -> Answer */

/* Returns: (nullable): the output */
static char *
run (const char *command)
{
  g_auto (GStrv) argv = NULL;
  char *output = NULL;

  if (g_shell_parse_argv (command, NULL, &argv, NULL))
    output = cluster_run_for_output (&(ClusterRun){ .argv = (const char *const *) argv }, RUN_LIMIT_MS, NULL);
  return output != NULL ? g_strchomp (output) : NULL;
}

/* The switch keeps forwarding while its database is down, so the last answer then stays valid. Returns: its lines */
static char **
ask (const char *verb, const char *name)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  g_autofree char *quoted = name != NULL ? g_shell_quote (name) : NULL;
  g_autofree char *command = g_strjoin (" ", "ovs-vsctl --timeout=2", verb, quoted, NULL);
  Answer *answer;

  if (answers == NULL)
    answers = g_hash_table_new (g_str_hash, g_str_equal);
  if (!g_hash_table_contains (answers, command))
    g_hash_table_insert (answers, g_strdup (command), g_new0 (Answer, 1));
  answer = g_hash_table_lookup (answers, command);
  if (g_get_monotonic_time () - answer->time >= FRESH_US)
    {
      char *output = run (command);

      if (output != NULL)
        {
          g_free (answer->output);
          answer->output = output;
        }
      answer->time = g_get_monotonic_time ();
    }
  return g_strsplit (answer->output != NULL ? answer->output : "", "\n", -1);
}

static void
add_bridge (GPtrArray *bridges, const char *verb, const char *name)
{
  g_auto (GStrv) lines = ask (verb, name);

  if (lines[0] != NULL && !g_ptr_array_find_with_equal_func (bridges, lines[0], g_str_equal, NULL))
    g_ptr_array_add (bridges, g_strdup (lines[0]));
}

/* The tap device of a guest that has stopped may still be listed. */
static gboolean
is_uplink (struct nl_sock *kernel, const char *name, const char *type)
{
  struct rtnl_link *link;
  gboolean is_tap;

  if (*type != '\0' && !g_str_equal (type, "system"))
    return g_str_equal (type, "dpdk");
  if (rtnl_link_get_kernel (kernel, 0, name, &link) != 0)
    return FALSE;
  is_tap = g_strcmp0 (rtnl_link_get_type (link), "tun") == 0;
  rtnl_link_put (link);
  return !is_tap;
}

/* Counts the physical ports of @bridge, of its parent if it is a VLAN, and of the bridges that are patched to it. */
VmUplinks
vm_open_vswitch_count_ports (struct nl_sock *kernel, const char *bridge)
{
  g_autoptr (GPtrArray) bridges = g_ptr_array_new_with_free_func (g_free);
  g_auto (GStrv) interfaces = ask (LIST_INTERFACES, NULL);
  VmUplinks ports = { 0 };

  g_ptr_array_add (bridges, g_strdup (bridge));
  for (guint i = 0; i < bridges->len; i++)
    {
      g_auto (GStrv) names = ask ("list-ifaces", bridges->pdata[i]);

      add_bridge (bridges, "br-to-parent", bridges->pdata[i]);
      for (guint j = 0; interfaces[j] != NULL; j++)
        {
          g_auto (GStrv) row = g_strsplit (interfaces[j], ",", N_COLUMNS);

          if (g_strv_length (row) < N_COLUMNS || !g_strv_contains ((const char *const *) names, row[COLUMN_NAME]))
            continue;
          if (g_str_has_prefix (row[COLUMN_OPTIONS], "peer="))
            add_bridge (bridges, "iface-to-br", row[COLUMN_OPTIONS] + strlen ("peer="));
          if (!is_uplink (kernel, row[COLUMN_NAME], row[COLUMN_TYPE]))
            continue;
          if (g_str_equal (row[COLUMN_STATE], "down"))
            ports.n_down++;
          else
            ports.n_up++;
        }
    }
  return ports;
}
