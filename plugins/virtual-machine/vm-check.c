/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <linux/magic.h>
#include <sys/vfs.h>

#include "cluster-lookup.h"
#include "cluster-reach.h"
#include "vm-check.h"
#include "vm-disks.h"
#include "vm-identity.h"
#include "vm-migration.h"
#include "vm-places.h"
#include "vm-xml.h"

#define VM_HOOK "/etc/libvirt/hooks/qemu.d/cluster-server"

static const char *
get_text (GVariant *input, const char *key, const char *fallback)
{
  const char *text;

  return g_variant_lookup (input, key, "&s", &text) && *text != '\0' ? text : fallback;
}

static void
add_problem (VmCheck *self, const char *property, const char *message)
{
  g_variant_builder_add_parsed (&self->problems, "{'property': <%s>, 'message': <%s>}", property, message);
}

/* A URI can name another host or a program to run, and `choices` needs no permission to configure. */
static gboolean
is_local_uri (const char *uri)
{
  return g_regex_match_simple ("^[a-z]+(\\+unix)?:///(system|default)?\\z", uri, 0, 0);
}

static gboolean
check_properties (VmCheck *self)
{
  const char *path = get_text (self->input, "ConfigFile", NULL);

  if (!is_local_uri (get_text (self->input, "Hypervisor", VM_DEFAULT_URI)))
    add_problem (self, "Hypervisor", _ ("use the URI of a local hypervisor, such as qemu:///system"));
  else if (path != NULL && !g_path_is_absolute (path))
    add_problem (self, "ConfigFile", _ ("the path must be absolute"));
  else if (path == NULL && get_text (self->input, "Domain", NULL) == NULL)
    add_problem (self, "Domain", _ ("set Domain to the name or UUID of a guest"));
  else
    return TRUE;
  return FALSE;
}

static void
check_local_definition (VmCheck *self)
{
  g_autofree char *name = vm_xml_get (self->definition, "/domain/name"),
                  *uuid = vm_xml_get (self->definition, "/domain/uuid");
  g_autoptr (virDomain) domain = name != NULL ? virDomainLookupByName (self->connection, name) : NULL;
  char local[VIR_UUID_STRING_BUFLEN];
  int autostart;

  if (domain == NULL || virDomainGetUUIDString (domain, local) != 0)
    return;
  if (uuid != NULL && g_ascii_strcasecmp (uuid, local) != 0)
    vm_finding_add (self, VM_OBSTACLE, _ ("another guest is also named “%s”; rename it with “virsh domrename”"), name);
  else if (!self->is_migration && virDomainGetAutostart (domain, &autostart) == 0 && autostart)
    {
      g_autofree char *message =
        g_strdup_printf (_ ("libvirt tries to start the guest at boot. Run: virsh autostart --disable %s"), name);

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

/* Returns: (nullable): the first part of the running guest that libvirt refuses to migrate */
static const char *
find_bound_part (VmCheck *self, const char *live)
{
  /* clang-format off */
  static const struct
  {
    const char *xpath;
    const char *name;
    gulong last_version; /* of libvirt that is known to refuse it, or 0 for all */
  } parts[] = {
    { VM_DEVICES "hostdev[@type!='usb'][not(teaming)]", N_("a device of its node") },
    { VM_DEVICES "interface[@type='hostdev'][not(teaming)]", N_("a device of its node") },
    { VM_DEVICES "disk[@type='nvme']", N_("a device of its node") },
    { VM_DEVICES "disk/transient", N_("a transient disk") },
    { VM_DEVICES "shmem[not(@role='master')]", N_("a shared memory device") },
    { VM_DEVICES "filesystem/driver[@type='virtiofs']", N_("virtiofs"), 10000000 },
    { "/domain[not(clock/timer[@name='tsc']/@frequency)]/cpu/feature[@name='invtsc'][@policy='require']",
      N_("the CPU feature invtsc without a TSC frequency") },
  };
  /* clang-format on */
  gulong version = 0;

  virConnectGetLibVersion (self->connection, &version);
  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    {
      g_autofree char *found = vm_xml_get (live, parts[i].xpath);

      if (found != NULL && (parts[i].last_version == 0 || version <= parts[i].last_version))
        return _ (parts[i].name);
    }
  return NULL;
}

/* Consumes @reason. A review reports it only if the guest has a node to migrate to. */
static void
add_bond (VmCheck *self, char *reason)
{
  g_autofree char *owned = reason;

  if (self->review == NULL)
    vm_finding_add (self, VM_ADVICE, "%s", reason);
  else if (self->why_bound == NULL)
    self->why_bound = g_steal_pointer (&owned);
}

/* Finds why libvirt would refuse to migrate a guest that runs on this node. Only a plan (@is_source) lists jobs. */
static void
check_departure (VmCheck *self, gboolean is_source)
{
  g_autofree char *uuid = vm_xml_get (self->definition, "/domain/uuid");
  g_autoptr (virDomain) domain = uuid != NULL ? vm_libvirt_look_up (self->connection, uuid, NULL) : NULL;
  g_autofree char *live = domain != NULL && virDomainIsActive (domain) == 1 ? virDomainGetXMLDesc (domain, 0) : NULL;
  g_auto (GStrv) images = vm_xml_list (live, VM_DEVICES "disk[not(readonly)]/source/@file");
  g_autoptr (GError) busy = NULL;
  const char *part;

  if (live == NULL)
    return;
  if (is_source && !vm_transfer_check_idle (domain, &busy))
    vm_finding_add (self, VM_ADVICE, "%s", busy->message);
  for (guint i = 0; images[i] != NULL; i++)
    if (is_on_local_file_system (images[i]))
      add_bond (
        self,
        g_strdup_printf (
          _ ("“%s” is on a local file system, so the guest cannot migrate, and another node would not have its data"),
          images[i]));
  part = find_bound_part (self, live);
  if (part != NULL)
    add_bond (self, g_strdup_printf (_ ("the guest cannot migrate live, because it uses %s"), part));
  if (virDomainSnapshotNum (domain, 0) > 0)
    add_bond (self, g_strdup (_ ("the guest cannot migrate live while it has snapshots; see “virsh snapshot-list”")));
}

/* For the plan of a migration. A review knows its node and resource, and makes this check itself. */
static void
check_places (VmCheck *self)
{
  g_autofree char *difference = NULL;
  gboolean is_compared = TRUE;

  g_variant_lookup (self->input, "CompareDisks", "b", &is_compared);
  if (self->is_migration && is_compared)
    difference = vm_places_find_difference (self->input, self->disks);
  if (difference != NULL)
    vm_finding_add (self, VM_OBSTACLE, "%s", difference);
}

/* A migration needs the devices of the running guest, which may differ from those of its next start. */
static void
check_devices (VmCheck *self)
{
  const char *devices = self->is_migration ? get_text (self->input, "devices", NULL) : NULL;
  g_autofree char *os = vm_xml_dump (self->definition, "/domain/os");
  g_autofree char *text = devices != NULL ? g_strconcat ("<domain>", devices, os != NULL ? os : "", "</domain>", NULL)
                                          : g_strdup (self->definition);

  if (self->is_migration || !cluster_lookup_flag (self->input, "may-be-absent"))
    {
      vm_check_storage (self, text);
      vm_check_consoles (self, text);
    }
  else if (self->review != NULL)
    vm_check_local_files (self, text);
  vm_check_secrets (self, text);
  vm_check_networks (self, text);
  vm_check_ports (self, text);
}

/* A restart uses the owner's definition, which is saved only a moment after an edit. */
static char *
dup_next_definition (VmCheck *self, const char *saved)
{
  gboolean is_running = self->review != NULL && cluster_review_is_running (self->review);
  g_autofree char *uuid = is_running ? vm_xml_get (saved, "/domain/uuid") : NULL;
  g_autoptr (virDomain) domain = uuid != NULL ? vm_libvirt_look_up (self->connection, uuid, NULL) : NULL;
  char *local = domain != NULL ? virDomainGetXMLDesc (domain, VIR_DOMAIN_XML_INACTIVE) : NULL;

  return local != NULL ? local : g_strdup (saved);
}

/* A guest has to be defined on only one node, so finding nothing is not a problem. */
static char *
find_definition (VmCheck *self)
{
  const char *saved = get_text (self->input, "definition", NULL), *path = get_text (self->input, "ConfigFile", NULL);
  g_autoptr (virDomain) domain = NULL;

  if (saved != NULL)
    return dup_next_definition (self, saved);
  if (path != NULL)
    {
      g_autoptr (GError) error = NULL;
      char *text = vm_xml_read_definition (path, &error);

      if (text == NULL && !g_error_matches (error, G_FILE_ERROR, G_FILE_ERROR_NOENT))
        add_problem (self, "ConfigFile", error->message);
      return text;
    }
  domain = vm_libvirt_look_up (self->connection, get_text (self->input, "Domain", ""), NULL);
  return domain != NULL ? virDomainGetXMLDesc (domain, VIR_DOMAIN_XML_INACTIVE) : NULL;
}

static void
check_hypervisor (VmCheck *self, gboolean is_source)
{
  const char *uri = get_text (self->input, "Hypervisor", VM_DEFAULT_URI);
  g_autoptr (GError) error = NULL;

  self->connection = vm_libvirt_is_installed (uri, &error) ? vm_libvirt_connect (uri, &error) : NULL;
  if (self->connection == NULL)
    {
      vm_finding_add (self, VM_OBSTACLE, "%s", error->message);
      return;
    }
  if (!self->is_migration && g_str_has_prefix (uri, "qemu") && !g_file_test (VM_HOOK, G_FILE_TEST_IS_EXECUTABLE))
    {
      g_autofree char *message = g_strdup_printf (
        _ ("the hook %s is missing, so nothing prevents a second start of the guest with virsh"), VM_HOOK);

      add_problem (self, "Hypervisor", message);
    }
  self->definition = find_definition (self);
  if (self->definition == NULL)
    return;
  if (is_source || cluster_lookup_flag (self->input, "can-migrate"))
    check_departure (self, is_source);
  if (is_source)
    return;
  vm_check_space (self);
  check_devices (self);
  check_places (self);
  vm_check_machine (self);
  check_local_definition (self);
}

/* Returns: (transfer floating): the `problems` for @verb, which is "validate" or one of the checks */
GVariant *
vm_check_node (VmCheck *self, const char *verb)
{
  g_variant_builder_init (&self->problems, G_VARIANT_TYPE ("aa{sv}"));
  self->messages = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->is_migration = !g_str_equal (verb, "check");
  if (check_properties (self) && !g_str_equal (verb, "validate"))
    check_hypervisor (self, g_str_equal (verb, "check-departure"));
  return g_variant_builder_end (&self->problems);
}

void
vm_check_clear (VmCheck *self)
{
  g_clear_pointer (&self->messages, g_hash_table_unref);
  g_clear_pointer (&self->connection, virConnectClose);
  g_clear_pointer (&self->definition, g_free);
  g_clear_pointer (&self->why_bound, g_free);
  g_clear_pointer (&self->disks, g_ptr_array_unref);
}

static void
add_choice (GVariantBuilder *choices, virDomain *domain)
{
  g_autofree char *memory = NULL, *description = NULL;
  char uuid[VIR_UUID_STRING_BUFLEN];
  virDomainInfo info;

  if (virDomainGetInfo (domain, &info) != 0 || virDomainGetUUIDString (domain, uuid) != 0)
    return;
  memory = g_format_size_full ((guint64) info.maxMem * 1024, G_FORMAT_SIZE_IEC_UNITS);
  description = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE, "%u CPU, %s", "%u CPUs, %s", info.nrVirtCpu),
                                 info.nrVirtCpu, memory);
  g_variant_builder_add_parsed (choices, "{'value': <%s>, 'uuid': <%s>, 'description': <%s>, 'state': <%s>}",
                                virDomainGetName (domain), uuid, description,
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
      g_autoptr (virConnect) connection = vm_libvirt_connect (uri, error);

      if (connection == NULL)
        return CLUSTER_RESOURCE_FAILED;
      count = virConnectListAllDomains (connection, &domains, 0);
      if (count < 0)
        {
          vm_libvirt_fail (error, _ ("cannot list the guests"));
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

static ClusterResourceResult
list_users (GVariant *input, GVariant **output, GError **error)
{
  const char *uri = get_text (input, "Hypervisor", VM_DEFAULT_URI);

  *output = vm_users_list (is_local_uri (uri) ? uri : VM_DEFAULT_URI, error);
  return *output != NULL ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

static ClusterResourceResult
check_reach (GVariant *input, GVariant **output, GError **error)
{
  const char *uri = get_text (input, "Hypervisor", VM_DEFAULT_URI);

  if (get_text (input, "interfaces", NULL) == NULL)
    return cluster_reach_control (input, output, error);
  *output = g_variant_new_parsed ("{'reachable': <%b>}", is_local_uri (uri) && vm_uplink_is_present (uri, input));
  return CLUSTER_RESOURCE_DONE;
}

ClusterResourceResult
vm_type_control (const char *type_name, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  static const char *const checks[] = { "check", "check-departure", "check-migration", "validate", NULL };
  g_auto (VmCheck) check = { .input = input };
  GVariant *problems;

  if (g_str_equal (verb, "choices"))
    return list_guests (input, output, error);
  if (g_str_equal (verb, VM_USERS_VERB))
    return list_users (input, output, error);
  if (g_str_equal (verb, CLUSTER_REACH_VERB))
    return check_reach (input, output, error);
  if (!g_strv_contains (checks, verb))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  problems = vm_check_node (&check, verb);
  *output = g_variant_new_parsed ("{'problems': %v, 'disk-keys': %v}", problems,
                                  vm_disks_list_keys (check.is_migration ? NULL : check.disks));
  return CLUSTER_RESOURCE_DONE;
}
