/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <arpa/inet.h>
#include <gio/gio.h>
#include <glib/gi18n.h>
#include <ifaddrs.h>
#include <stdlib.h>

#include "pcmk-operations.h"
#include "pcmk-primitive.h"
#include "pcmk-rules.h"

/* Returns: the element that has the class, provider and type: the primitive's template, or the primitive */
xmlNode *
pcmk_primitive_get_agent (PcmkConversion *self, xmlNode *primitive)
{
  const char *id = pcmk_xml_get (primitive, "template");
  xmlNode *template = id != NULL ? g_hash_table_lookup (self->cib->elements, id) : NULL;

  if (!pcmk_xml_is (template, "template"))
    return primitive;
  pcmk_xml_mark (template);
  return template;
}

/* Returns: the options of a resource, with those that it inherits from its template, its parents and the defaults */
PcmkOptions *
pcmk_primitive_get_options (PcmkConversion *self, xmlNode *element, const char *set_name)
{
  xmlNode *agent = pcmk_primitive_get_agent (self, element);
  PcmkOptions *options = pcmk_options_new (self, agent);

  pcmk_options_add (options, element, set_name);
  if (agent != element)
    pcmk_options_add (options, agent, set_name);
  for (xmlNode *parent = element->parent; !pcmk_xml_is (parent, "resources"); parent = parent->parent)
    pcmk_options_add (options, parent, set_name);
  if (g_str_equal (set_name, "meta_attributes"))
    pcmk_options_add (options, pcmk_conversion_get_part (self, "rsc_defaults"), set_name);
  return options;
}

static gboolean
is_agent (xmlNode *agent, const char *provider, const char *types)
{
  return pcmk_text_is (pcmk_xml_get (agent, "class"), "ocf")
         && pcmk_text_is (pcmk_xml_get (agent, "provider"), provider)
         && pcmk_text_is (pcmk_xml_get (agent, "type"), types);
}

gboolean
pcmk_primitive_is_cluster_monitor (PcmkConversion *self, xmlNode *primitive)
{
  return is_agent (pcmk_primitive_get_agent (self, primitive), "pacemaker heartbeat", "ClusterMon");
}

/* Reports a primitive that cannot be converted at all. */
gboolean
pcmk_primitive_is_supported (PcmkConversion *self, xmlNode *primitive)
{
  xmlNode *agent = pcmk_primitive_get_agent (self, primitive);
  const char *class = pcmk_xml_get (agent, "class");

  if (pcmk_xml_get (agent, "type") == NULL || !pcmk_text_is (class, "ocf lsb systemd service")
      || (pcmk_text_is (class, "ocf") && pcmk_xml_get (agent, "provider") == NULL))
    pcmk_loss (
      self, primitive,
      _ (
        "The resource is left out, because its class is not supported. Use an OCF agent, an LSB script or a systemd unit."));
  else if (is_agent (agent, "pacemaker", "remote"))
    pcmk_loss (self, primitive, _ ("Remote and guest nodes are not supported. Make “%s” a full cluster node."),
               pcmk_xml_get_id (primitive));
  else if (pcmk_primitive_is_cluster_monitor (self, primitive))
    pcmk_note (
      self, primitive,
      _ ("The resource monitors Pacemaker, and is left out. Use “cluster alert create” or “cluster metrics”."));
  else
    return TRUE;
  pcmk_xml_mark_tree (primitive);
  return FALSE;
}

/* Sets the entry @name of the dictionary @property to the value of @pair. */
void
pcmk_primitive_copy_parameter (PcmkConversion *self,
                               xmlNode *pair,
                               PcmkSection *section,
                               const char *property,
                               const char *name)
{
  const char *value = pcmk_pair_get_value (pair);

  if (g_str_equal (value, "lrm://") || g_str_equal (value, "(secret)") || g_str_has_prefix (value, "secret:"))
    pcmk_loss (
      self, pair,
      _ (
        "The value is a secret that is not in the CIB, or would be read as one. Store it in a file under /etc/cluster/secrets.d, and set secret:NAME."));
  else
    pcmk_section_set_entry (section, property, name, value);
}

static gboolean
has_only (GPtrArray *pairs, const char *names)
{
  for (guint i = 0; i < pairs->len; i++)
    if (!pcmk_text_is (pcmk_pair_get_name (pairs->pdata[i]), names))
      return FALSE;
  return TRUE;
}

static gboolean
convert_address (PcmkOptions *parameters, GPtrArray *pairs, PcmkSection *section)
{
  const char *address = pcmk_options_get (parameters, "ip"), *prefix = pcmk_options_get (parameters, "cidr_netmask");
  const char *interface = pcmk_options_get (parameters, "nic");

  if (!has_only (pairs, "ip cidr_netmask nic") || address == NULL || !g_hostname_is_ip_address (address)
      || (prefix != NULL && !g_ascii_string_to_unsigned (prefix, 10, 1, 128, NULL, NULL))
      || (interface != NULL && strchr (interface, ':') != NULL))
    return FALSE;
  pcmk_section_set (section, "Type", "ip-address");
  pcmk_section_set (section, "Address", address);
  pcmk_section_set (section, "PrefixLength", prefix);
  pcmk_section_set (section, "Interface", interface);
  return TRUE;
}

static gboolean
convert_file_system (PcmkOptions *parameters, GPtrArray *pairs, PcmkSection *section)
{
  const char *device = pcmk_options_get (parameters, "device"), *directory = pcmk_options_get (parameters, "directory");
  const char *type = pcmk_options_get (parameters, "fstype"), *options = pcmk_options_get (parameters, "options");
  g_autofree char *source = NULL, *mount_point = NULL;

  if (!has_only (pairs, "device directory fstype options") || device == NULL || directory == NULL
      || !g_path_is_absolute (directory) || pcmk_text_is (type, "gfs2 ocfs2")
      || (options != NULL && g_regex_match_simple ("(^|,)(rbind|loop|offset|sizelimit)\\b", options, 0, 0)))
    return FALSE;
  if (g_str_has_prefix (device, "-U") || g_str_has_prefix (device, "-L"))
    device = source = g_strconcat (device[1] == 'U' ? "UUID=" : "LABEL=", device + 2 + strspn (device + 2, " "), NULL);
  mount_point = g_canonicalize_filename (directory, NULL);
  pcmk_section_set (section, "Type", "file-system");
  pcmk_section_set (section, "Device", device);
  pcmk_section_set (section, "MountPoint", mount_point);
  pcmk_section_set (section, "FileSystemType", pcmk_text_is (type, "none") ? NULL : type);
  pcmk_section_set (section, "Options", options);
  return TRUE;
}

/* Returns: whether the interface has another IPv4 address on this machine, whose subnet contains @address */
static gboolean
is_in_subnet (const char *address, const char *interface)
{
  gboolean is_found = FALSE;
  struct ifaddrs *entries;
  struct in_addr wanted;

  if (address == NULL || inet_pton (AF_INET, address, &wanted) != 1 || getifaddrs (&entries) < 0)
    return FALSE;
  for (const struct ifaddrs *entry = entries; entry != NULL; entry = entry->ifa_next)
    {
      const struct sockaddr_in *own = (void *) entry->ifa_addr, *mask = (void *) entry->ifa_netmask;

      if (own == NULL || own->sin_family != AF_INET || !g_str_equal (entry->ifa_name, interface)
          || ((own->sin_addr.s_addr ^ wanted.s_addr) & mask->sin_addr.s_addr) != 0)
        continue;
      /* The kernel lists the first address of a subnet first. */
      is_found = own->sin_addr.s_addr != wanted.s_addr;
      break;
    }
  freeifaddrs (entries);
  return is_found;
}

/* The built-in types adopt no address outside the interface's subnets, and follow no symbolic link. The CIB shows
 * neither. IPaddr2 itself needs such a subnet unless it is given an interface. */
static gboolean
suits_machine (PcmkOptions *parameters)
{
  const char *interface = pcmk_options_get (parameters, "nic"), *directory = pcmk_options_get (parameters, "directory");
  g_autofree char *real = directory != NULL ? realpath (directory, NULL) : NULL;
  g_autofree char *given = real != NULL ? g_canonicalize_filename (directory, NULL) : NULL;

  return g_strcmp0 (real, given) == 0
         && (interface == NULL || is_in_subnet (pcmk_options_get (parameters, "ip"), interface));
}

static gboolean
convert_natively (PcmkConversion *self, PcmkResource *resource, PcmkOptions *parameters, GPtrArray *pairs)
{
  gboolean is_address = is_agent (parameters->agent, "heartbeat", "IPaddr2");

  if ((self->flags & PCMK_CONVERT_NATIVE) == 0
      || !(is_address || is_agent (parameters->agent, "heartbeat", "Filesystem")))
    return FALSE;
  if (((self->flags & PCMK_CONVERT_ASK_MACHINE) == 0 || suits_machine (parameters))
      && (is_address ? !resource->group->is_clone && convert_address (parameters, pairs, resource->section)
                     : convert_file_system (parameters, pairs, resource->section)))
    {
      if (!is_address)
        pcmk_note (self, resource->element,
                   _ ("MountPoint must not contain a symbolic link on any node. Check it there with realpath."));
      return TRUE;
    }
  pcmk_note (self, resource->element,
             _ ("The resource keeps its OCF agent, because the built-in type would not do the same."));
  return FALSE;
}

/* The CIB does not show whether DRBD has a fence handler, but LINBIT's guide sets one up. */
static void
protect_drbd (PcmkConversion *self, PcmkResource *resource, const char *drbd_resource)
{
  g_autofree char *attribute = g_strconcat ("drbd-outdated-", drbd_resource, NULL);
  g_autofree char *word = drbd_resource != NULL ? pcmk_rules_quote (attribute) : NULL;

  if (word != NULL && resource->group->is_promotable)
    g_ptr_array_add (resource->group->primary_placement.rules, g_strconcat ("forbid defined ", word, NULL));
  pcmk_loss (
    self, resource->element,
    _ (
      "DRBD’s fence handler crm-fence-peer needs Pacemaker. In DRBD’s configuration on every node, set fence-peer to “%1$s” and unfence-peer to “%1$s --unfence”."),
    CLUSTER_LIBEXEC_DIR "/drbd-fence-peer");
}

static void
convert_type (PcmkConversion *self, PcmkResource *resource)
{
  g_autoptr (PcmkOptions) parameters = pcmk_primitive_get_options (self, resource->element, "instance_attributes");
  const char *class = pcmk_xml_get (parameters->agent, "class"), *type = pcmk_xml_get (parameters->agent, "type");
  gboolean is_ocf = pcmk_text_is (class, "ocf");
  /* Only OCF agents get parameters. */
  g_autoptr (GPtrArray) pairs = is_ocf ? pcmk_options_list (parameters) : g_ptr_array_new ();
  g_autofree char *name = NULL;

  if (pcmk_text_is (class, "systemd service"))
    {
      name = g_regex_match_simple ("\\.(service|socket|mount|timer|path|target)$", type, 0, 0)
               ? g_strdup (type)
               : g_strconcat (type, ".service", NULL);
      pcmk_section_set (resource->section, "Type", "generic-service");
      pcmk_section_set (resource->section, "ServiceName", name);
      return;
    }
  if (convert_natively (self, resource, parameters, pairs))
    return;
  name = is_ocf ? g_strjoin (":", "ocf", pcmk_xml_get (parameters->agent, "provider"), type, NULL)
                : g_strconcat ("lsb:", type, NULL);
  pcmk_section_set (resource->section, "Type", "ocf-agent");
  pcmk_section_set (resource->section, "Agent", name);
  for (guint i = 0; i < pairs->len; i++)
    pcmk_primitive_copy_parameter (self, pairs->pdata[i], resource->section, "Parameters",
                                   pcmk_pair_get_name (pairs->pdata[i]));
  if (pcmk_text_is (type, "controld o2cb"))
    pcmk_loss (
      self, resource->element,
      _ (
        "DLM cannot ask the cluster to fence a node, so its locks stay blocked after a node is lost. Configure a fence agent in dlm.conf, or use a file system that one node mounts at a time."));
  if (is_ocf && pcmk_text_is (type, "drbd"))
    protect_drbd (self, resource, pcmk_options_get (parameters, "drbd_resource"));
}

static void
convert_recovery (PcmkConversion *self, PcmkResource *resource, PcmkOptions *meta)
{
  xmlNode *pair = pcmk_options_find (meta, "migration-threshold");
  int threshold = pcmk_text_to_score (pcmk_pair_get_value (pair), 0);

  if (threshold > 0 && threshold < PCMK_INFINITY)
    pcmk_section_set_number (resource->section, "RestartThreshold", threshold - 1);
  else
    pcmk_note (
      self, pair != NULL ? pair : pcmk_xml_first (self->cib->configuration, "resources"),
      _ (
        "Without a migration threshold, a resource fails over after three restarts in 15 minutes. To keep it on its node, set RestartAction=restart."));
  pcmk_section_set_duration (resource->section, "RestartPeriodMs",
                             pcmk_text_to_milliseconds (pcmk_options_get (meta, "failure-timeout")));
  pair = pcmk_options_find (meta, "multiple-active");
  if (pcmk_text_is (pcmk_pair_get_value (pair), "block stop_only"))
    pcmk_loss (
      self, pair,
      _ (
        "If the resource runs on several nodes, the extra copies are stopped. To leave them alone, set OnStrayCopy=ignore."));
}

static void
convert_desired_state (PcmkConversion *self, PcmkResource *resource, PcmkOptions *meta)
{
  xmlNode *pair, *managed = pcmk_options_find (meta, "is-managed"),
                 *maintenance = pcmk_options_find (meta, "maintenance");
  const char *name = resource->section->name;

  pair = pcmk_options_find (meta, "target-role");
  if (pair != NULL && !pcmk_text_is (pcmk_pair_get_value (pair), "Stopped") && resource->group->is_stopped)
    pcmk_loss (
      self, pair,
      _ ("The resource may run although its group is stopped. To keep it running, run: cluster resource online %s"),
      name);
  if (pcmk_text_is (pcmk_pair_get_value (pair), "Stopped") && !resource->group->is_stopped)
    {
      resource->group->has_stopped_member = TRUE;
      pcmk_note (self, pair,
                 _ ("The resource is stopped. After you bring its group online, run: cluster resource offline %s"),
                 name);
    }
  if (pcmk_text_is (pcmk_pair_get_value (pair), "Unpromoted Slave") && resource->group->is_promotable)
    pcmk_loss (self, pair,
               _ ("The clone gets a primary when it is brought online. To prevent that, add a rule to PrimaryRules."));
  if (!pcmk_text_to_boolean (pcmk_pair_get_value (managed), TRUE)
      || pcmk_text_to_boolean (pcmk_pair_get_value (maintenance), FALSE))
    pcmk_note (self, maintenance != NULL ? maintenance : managed,
               _ ("The resource is unmanaged. Before you bring it online, run: cluster maintenance on %s"),
               resource->group->section->name);
}

static void
convert_meta (PcmkConversion *self, PcmkResource *resource)
{
  g_autoptr (PcmkOptions) meta = pcmk_primitive_get_options (self, resource->element, "meta_attributes");
  xmlNode *pair = pcmk_options_find (meta, "resource-stickiness");
  int stickiness = pcmk_text_to_score (pcmk_pair_get_value (pair), 0);
  const char *agent = pcmk_section_get (resource->section, "Agent");

  if (stickiness < 0)
    pcmk_loss (self, pair, _ ("Negative stickiness is left out. Move the group with “cluster move” instead."));
  resource->group->stickiness = CLAMP (resource->group->stickiness + stickiness, 0, PCMK_INFINITY);
  convert_recovery (self, resource, meta);
  convert_desired_state (self, resource, meta);
  /* Only OCF agents have the actions. */
  if (pcmk_text_to_boolean (pcmk_options_get (meta, "allow-migrate"), FALSE) && agent != NULL
      && g_str_has_prefix (agent, "ocf:"))
    pcmk_section_set (resource->section, "AllowMigrate", "yes");
  pair = pcmk_options_find (meta, "remote-node");
  if (pair != NULL)
    pcmk_loss (self, pair, _ ("Remote and guest nodes are not supported. Make “%s” a full cluster node."),
               pcmk_pair_get_value (pair));
  pair = pcmk_options_find (meta, "requires");
  if (pcmk_text_is (pcmk_pair_get_value (pair), "unfencing"))
    pcmk_loss (self, pair,
               _ ("Fabric fencing is not supported. Use a fence device that cuts the power, or a watchdog."));
  else if (pcmk_text_is (pcmk_pair_get_value (pair), "nothing quorum"))
    pcmk_note (self, pair, _ ("Every resource waits for quorum, and for the fencing of its previous node."));
  /* This only keeps a resource from moving those that it follows. The first member follows none. */
  if (!pcmk_text_to_boolean (pcmk_options_get (meta, "critical"), TRUE) && resource->group->members->len > 1)
    pcmk_section_set (resource->section, "RestartAction", "restart");
}

void
pcmk_primitive_convert (PcmkConversion *self, PcmkResource *resource)
{
  resource->section = pcmk_conversion_add_section (self, "resource", pcmk_xml_get_id (resource->element));
  g_ptr_array_add (resource->group->members, resource);
  pcmk_section_set (resource->section, "Group", resource->group->section->name);
  pcmk_section_set (resource->section, "Description", pcmk_xml_get (resource->element, "description"));
  convert_type (self, resource);
  convert_meta (self, resource);
  pcmk_operations_convert (self, resource, pcmk_primitive_get_agent (self, resource->element));
}
