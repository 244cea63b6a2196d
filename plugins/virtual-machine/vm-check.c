/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <linux/magic.h>
#include <net/if.h>
#include <sys/vfs.h>

#include "cluster-resource-state.h"
#include "cluster-review-private.h"
#include "vm-migration.h"
#include "vm-xml.h"

/* The input of a check is the properties. A review or a plan adds the saved `definition`, `cpu` and `devices`, and the
 * flags `may-be-absent` and `can-migrate`. */

#define DEVICES "/domain/devices/"
#define ZFS_SUPER_MAGIC 0x2fc12fc1
#define LIBVIRT_STATE "/var/lib/libvirt"
#define VM_HOOK "/etc/libvirt/hooks/qemu.d/cluster-server"

typedef struct
{
  GVariant *input;
  GVariantBuilder problems;
  virConnect *connection;
  const char *definition;
  GVariant *disks; /* (nullable) (floating) */
} Check;

static const char *
get_text (GVariant *input, const char *key, const char *fallback)
{
  const char *text;

  return g_variant_lookup (input, key, "&s", &text) && *text != '\0' ? text : fallback;
}

static gboolean
get_flag (GVariant *input, const char *key)
{
  gboolean flag;

  return g_variant_lookup (input, key, "b", &flag) && flag;
}

static void
add_problem (Check *self, const char *property, const char *message)
{
  g_variant_builder_add_parsed (&self->problems, "{'property': <%s>, 'message': <%s>}", property, message);
}

/* Reports something that does not endanger a failover. */
static void
add_advice (Check *self, const char *message)
{
  g_variant_builder_add_parsed (&self->problems, "{'property': <'Domain'>, 'message': <%s>, 'advice': <true>}",
                                message);
}

/* Reports something without which the guest cannot run on this node. */
G_GNUC_PRINTF (2, 3)
static void
add_missing (Check *self, const char *format, ...)
{
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_variant_builder_add_parsed (&self->problems, "{'property': <'Domain'>, 'message': <%s>, 'missing': <true>}",
                                message);
}

/* A URI can name another host or a program to run, and `choices` needs no permission to configure. */
static gboolean
is_local_uri (const char *uri)
{
  return g_regex_match_simple ("^[a-z]+(\\+unix)?:///(system|default)?\\z", uri, 0, 0);
}

static gboolean
check_properties (Check *self)
{
  const char *path = get_text (self->input, "ConfigFile", NULL);

  if (!is_local_uri (get_text (self->input, "Hypervisor", VM_DEFAULT_URI)))
    add_problem (self, "Hypervisor", _("use the URI of a local hypervisor, such as qemu:///system"));
  else if (path != NULL && !g_path_is_absolute (path))
    add_problem (self, "ConfigFile", _("the path must be absolute"));
  else if (path == NULL && get_text (self->input, "Domain", NULL) == NULL)
    add_problem (self, "Domain", _("set Domain to the name or UUID of a guest"));
  else
    return TRUE;
  return FALSE;
}

static void
check_storage (Check *self)
{
  g_auto(GStrv) paths = vm_xml_list (
    self->definition, DEVICES "disk/source[not(@startupPolicy='optional')]/@*[name()='file' or name()='dev'] | " DEVICES
                              "emulator | /domain/os/loader/text()");
  g_auto(GStrv) pools = vm_xml_list (self->definition, DEVICES "disk/source/@pool");

  for (guint i = 0; paths[i] != NULL; i++)
    if (!g_file_test (paths[i], G_FILE_TEST_EXISTS))
      add_missing (self, _("the guest needs “%s”, which does not exist"), paths[i]);
  for (guint i = 0; pools[i] != NULL; i++)
    {
      virStoragePool *pool = virStoragePoolLookupByName (self->connection, pools[i]);

      if (pool == NULL || virStoragePoolIsActive (pool) != 1)
        add_missing (self, _("the guest needs the storage pool “%s”, which is not active"), pools[i]);
      g_clear_pointer (&pool, virStoragePoolFree);
    }
}

static void
check_networks (Check *self)
{
  g_auto(GStrv) links = vm_xml_list (self->definition, DEVICES "interface[@type='bridge']/source/@bridge | " DEVICES
                                                                "interface[@type='direct']/source/@dev");
  g_auto(GStrv) networks = vm_xml_list (self->definition, DEVICES "interface[@type='network']/source/@network");

  for (guint i = 0; links[i] != NULL; i++)
    if (if_nametoindex (links[i]) == 0)
      add_missing (self, _("the guest needs the bridge or interface “%s”, which does not exist"), links[i]);
  for (guint i = 0; networks[i] != NULL; i++)
    {
      virNetwork *network = virNetworkLookupByName (self->connection, networks[i]);

      if (network == NULL || virNetworkIsActive (network) != 1)
        add_missing (self, _("the guest needs the libvirt network “%s”, which is not active"), networks[i]);
      g_clear_pointer (&network, virNetworkFree);
    }
}

static void
check_machine (Check *self, gboolean is_migration)
{
  g_autofree char *emulator = vm_xml_get (self->definition, DEVICES "emulator"),
                  *type = vm_xml_get (self->definition, "/domain/@type");
  g_autofree char *arch = vm_xml_get (self->definition, "/domain/os/type/@arch"),
                  *machine = vm_xml_get (self->definition, "/domain/os/type/@machine");
  g_autofree char *configured = vm_xml_dump (self->definition, "/domain/cpu[model/text()][not(@check='none')]");
  g_autofree char *capabilities = virConnectGetDomainCapabilities (self->connection, emulator, arch, machine, type, 0);
  const char *cpu = is_migration ? get_text (self->input, "cpu", configured) : configured;

  if (capabilities == NULL && virGetLastErrorCode () != VIR_ERR_NO_SUPPORT)
    add_missing (self, _("the hypervisor cannot run this kind of guest: %s"), virGetLastErrorMessage ());
  else if (cpu != NULL
           && virConnectCompareHypervisorCPU (self->connection, emulator, arch, machine, type, cpu,
                                              VIR_CONNECT_COMPARE_CPU_FAIL_INCOMPATIBLE)
                < 0
           && virGetLastErrorCode () == VIR_ERR_CPU_INCOMPATIBLE)
    add_missing (self, _("this node cannot provide the guest's CPU: %s"), virGetLastErrorMessage ());
}

static void
check_local_definition (Check *self, gboolean is_migration)
{
  g_autofree char *name = vm_xml_get (self->definition, "/domain/name"),
                  *uuid = vm_xml_get (self->definition, "/domain/uuid");
  g_autoptr(virDomain) domain = name != NULL ? virDomainLookupByName (self->connection, name) : NULL;
  char local[VIR_UUID_STRING_BUFLEN];
  int autostart;

  if (domain == NULL || virDomainGetUUIDString (domain, local) != 0)
    return;
  if (uuid != NULL && g_ascii_strcasecmp (uuid, local) != 0)
    add_missing (self, _("another guest is also named “%s”; rename it with “virsh domrename”"), name);
  else if (!is_migration && virDomainGetAutostart (domain, &autostart) == 0 && autostart)
    {
      g_autofree char *message =
        g_strdup_printf (_("libvirt tries to start the guest at boot. Run: virsh autostart --disable %s"), name);

      add_problem (self, "Domain", message);
    }
}

static gboolean
is_on_local_file_system (const char *path)
{
  static const guint32 types[] = { BTRFS_SUPER_MAGIC, EXT4_SUPER_MAGIC, OVERLAYFS_SUPER_MAGIC,
                                   TMPFS_MAGIC,       XFS_SUPER_MAGIC,  ZFS_SUPER_MAGIC };
  struct statfs info;

  if (statfs (path, &info) != 0)
    return FALSE;
  for (guint i = 0; i < G_N_ELEMENTS (types); i++)
    if ((guint32) info.f_type == types[i])
      return TRUE;
  return FALSE;
}

static void
check_space (Check *self)
{
  struct statfs info;

  if (statfs (LIBVIRT_STATE, &info) == 0 && info.f_blocks > 0 && info.f_bavail == 0)
    add_missing (self, _("the file system of %s is full"), LIBVIRT_STATE);
}

/* Finds why libvirt would refuse to migrate a guest that runs on this node. Only a plan (@is_source) lists jobs. */
static void
check_departure (Check *self, gboolean is_source)
{
  g_autofree char *uuid = vm_xml_get (self->definition, "/domain/uuid");
  g_autoptr(virDomain) domain = uuid != NULL ? vm_libvirt_look_up (self->connection, uuid, NULL) : NULL;
  g_autofree char *live = domain != NULL && virDomainIsActive (domain) == 1 ? virDomainGetXMLDesc (domain, 0) : NULL;
  g_autofree char *device = vm_xml_get (live, DEVICES "hostdev[@type='pci'][not(teaming)] | " DEVICES
                                                      "interface[@type='hostdev'][not(teaming)]");
  g_auto(GStrv) images = vm_xml_list (live, DEVICES "disk[not(readonly)]/source/@file");
  g_autoptr(GError) busy = NULL;

  if (is_source && live != NULL && !vm_transfer_check_idle (domain, &busy))
    add_advice (self, busy->message);
  if (device != NULL)
    add_advice (self, _("the guest cannot migrate live, because it uses a PCI device of its node"));
  if (live != NULL && virDomainSnapshotNum (domain, 0) > 0)
    add_advice (self, _("the guest cannot migrate live while it has snapshots; see “virsh snapshot-list”"));
  for (guint i = 0; images[i] != NULL; i++)
    if (is_on_local_file_system (images[i]))
      {
        g_autofree char *message = g_strdup_printf (
          _("“%s” is on a local file system, so the guest cannot migrate, and another node would not have its data"),
             images[i]);

        add_advice (self, message);
      }
}

/* A migration needs the devices of the running guest, which may differ from those of its next start. */
static void
check_devices (Check *self, gboolean is_migration)
{
  const char *definition = self->definition, *devices = is_migration ? get_text (self->input, "devices", NULL) : NULL;
  g_autofree char *os = vm_xml_dump (definition, "/domain/os");
  g_autofree char *live =
    devices != NULL ? g_strconcat ("<domain>", devices, os != NULL ? os : "", "</domain>", NULL) : NULL;

  self->definition = live != NULL ? live : definition;
  if (is_migration || !get_flag (self->input, "may-be-absent"))
    check_storage (self);
  check_networks (self);
  self->definition = definition;
}

/* A guest has to be defined on only one node, so finding nothing is not a problem. */
static char *
find_definition (Check *self)
{
  const char *saved = get_text (self->input, "definition", NULL), *path = get_text (self->input, "ConfigFile", NULL);
  g_autoptr(virDomain) domain = NULL;

  if (saved != NULL)
    return g_strdup (saved);
  if (path != NULL)
    {
      g_autoptr(GError) error = NULL;
      char *text = vm_xml_read_definition (path, &error);

      if (text == NULL && !g_error_matches (error, G_FILE_ERROR, G_FILE_ERROR_NOENT))
        add_problem (self, "ConfigFile", error->message);
      return text;
    }
  domain = vm_libvirt_look_up (self->connection, get_text (self->input, "Domain", ""), NULL);
  return domain != NULL ? virDomainGetXMLDesc (domain, VIR_DOMAIN_XML_INACTIVE) : NULL;
}

static void
check_node (Check *self, const char *verb)
{
  const char *uri = get_text (self->input, "Hypervisor", VM_DEFAULT_URI);
  g_autoptr(GError) error = NULL;
  g_autoptr(virConnect) connection = vm_libvirt_is_installed (uri, &error) ? vm_libvirt_connect (uri, &error) : NULL;
  g_autofree char *definition = NULL;
  gboolean is_migration = !g_str_equal (verb, "check"), is_source = g_str_equal (verb, "check-departure");

  if (connection == NULL)
    {
      add_missing (self, "%s", error->message);
      return;
    }
  if (!is_migration && g_str_has_prefix (uri, "qemu") && !g_file_test (VM_HOOK, G_FILE_TEST_IS_EXECUTABLE))
    {
      g_autofree char *message = g_strdup_printf (
        _("the hook %s is missing, so nothing prevents a second start of the guest with virsh"), VM_HOOK);

      add_problem (self, "Hypervisor", message);
    }
  self->connection = connection;
  self->definition = definition = find_definition (self);
  if (definition == NULL)
    return;
  if (is_source || get_flag (self->input, "can-migrate"))
    check_departure (self, is_source);
  if (is_source)
    return;
  if (!is_migration)
    self->disks = vm_xml_list_disks (definition);
  check_space (self);
  check_devices (self, is_migration);
  check_machine (self, is_migration);
  check_local_definition (self, is_migration);
}

static void
add_choice (GVariantBuilder *choices, virDomain *domain)
{
  g_autofree char *memory = NULL, *description = NULL;
  virDomainInfo info;

  if (virDomainGetInfo (domain, &info) != 0)
    return;
  memory = g_format_size_full ((guint64) info.maxMem * 1024, G_FORMAT_SIZE_IEC_UNITS);
  description = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u CPU, %s", "%u CPUs, %s", info.nrVirtCpu),
                                 info.nrVirtCpu, memory);
  g_variant_builder_add_parsed (choices, "{'value': <%s>, 'description': <%s>, 'state': <%s>}",
                                virDomainGetName (domain), description,
                                info.state == VIR_DOMAIN_SHUTOFF ? "shut off" : "running");
}

static ClusterResourceResult
list_guests (GVariant *input, GVariant **output, GError **error)
{
  const char *uri = get_text (input, "Hypervisor", VM_DEFAULT_URI);
  g_autofree virDomain **domains = NULL;
  GVariantBuilder choices;
  int count = 0;

  if (g_str_equal (get_text (input, "property", "Domain"), "Domain") && is_local_uri (uri))
    {
      g_autoptr(virConnect) connection = vm_libvirt_connect (uri, error);

      if (connection == NULL)
        return CLUSTER_RESOURCE_FAILED;
      count = virConnectListAllDomains (connection, &domains, 0);
      if (count < 0)
        {
          vm_libvirt_fail (error, _("cannot list the guests"));
          return CLUSTER_RESOURCE_FAILED;
        }
    }
  g_variant_builder_init (&choices, G_VARIANT_TYPE ("aa{sv}"));
  for (int i = 0; i < count; i++)
    {
      add_choice (&choices, domains[i]);
      virDomainFree (domains[i]);
    }
  *output = g_variant_new_parsed ("{'choices': <%*>}", g_variant_builder_end (&choices));
  return CLUSTER_RESOURCE_DONE;
}

ClusterResourceResult
vm_type_control (const char *type_name, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  static const char *const local_verbs[] = { "check", "check-departure", "check-migration", NULL };
  gboolean is_local = g_strv_contains (local_verbs, verb);
  Check check = { .input = input };

  if (g_str_equal (verb, "choices"))
    return list_guests (input, output, error);
  if (!is_local && !g_str_equal (verb, "validate"))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  g_variant_builder_init (&check.problems, G_VARIANT_TYPE ("aa{sv}"));
  if (check_properties (&check) && is_local)
    check_node (&check, verb);
  *output = g_variant_new_parsed ("{'problems': <%*>, 'disks': <%*>}", g_variant_builder_end (&check.problems),
                                  check.disks != NULL ? check.disks : g_variant_new_strv (NULL, 0));
  return CLUSTER_RESOURCE_DONE;
}

/* Returns the input of a check. A standby may never have seen the guest, so it includes the saved definition. */
static GVariant *
build_input (ClusterResource *resource, ClusterReview *review, GVariant *state)
{
  g_autoptr(GVariant) properties = cluster_review_dup_input (review, resource);
  GVariantDict input;
  const char *definition;

  g_variant_dict_init (&input, properties);
  if (g_variant_lookup (state, "definition", "&s", &definition))
    g_variant_dict_insert (&input, "definition", "s", definition);
  g_variant_dict_insert (&input, "can-migrate", "b", get_flag (review->config, "CanMigrate"));
  g_variant_dict_insert (&input, "may-be-absent", "b", cluster_review_may_lack_providers (review));
  return g_variant_ref_sink (g_variant_dict_end (&input));
}

void
vm_review (ClusterResource *resource, ClusterReview *review)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) state = cluster_resource_load_state (resource, NULL, NULL, &error);
  g_autoptr(GVariant) input = NULL, output = NULL, problems = NULL;
  g_auto(GStrv) disks = NULL;

  if (state == NULL)
    {
      cluster_review_set_unknown (review, error->message);
      return;
    }
  input = build_input (resource, review, state);
  vm_type_control (NULL, "check", input, &output, NULL);
  problems = g_variant_lookup_value (g_variant_take_ref (output), "problems", NULL);
  cluster_review_add_problems (review, problems, CLUSTER_REVIEW_WARNING);
  g_variant_lookup (output, "disks", "^as", &disks);
  for (guint i = 0; disks[i] != NULL; i++)
    cluster_review_add (review, CLUSTER_REVIEW_DISK, disks[i], "");
}
