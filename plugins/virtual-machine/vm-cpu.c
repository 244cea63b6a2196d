/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "vm-check.h"
#include "vm-cpu.h"
#include "vm-xml.h"

#define HOST_MODEL "/domainCapabilities/cpu/mode[@name='host-model']"

/* What libvirt needs to know about a guest to say which CPUs it can have. */
typedef struct
{
  char *emulator, *arch, *machine, *type;
} Platform;

static Platform
read_platform (const char *text)
{
  return (Platform){ vm_xml_get (text, VM_DEVICES "emulator"), vm_xml_get (text, "/domain/os/type/@arch"),
                     vm_xml_get (text, "/domain/os/type/@machine"), vm_xml_get (text, "/domain/@type") };
}

static void
platform_clear (Platform *self)
{
  g_free (self->emulator);
  g_free (self->arch);
  g_free (self->machine);
  g_free (self->type);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Platform, platform_clear)

static char *
get_capabilities (virConnect *connection, const Platform *on)
{
  return virConnectGetDomainCapabilities (connection, on->emulator, on->arch, on->machine, on->type, 0);
}

/* @cpu is nullable. If the answer is TRUE, libvirt's last error says why. */
static gboolean
lacks (virConnect *connection, const Platform *on, const char *cpu)
{
  return cpu != NULL && *cpu != '\0'
         && virConnectCompareHypervisorCPU (connection, on->emulator, on->arch, on->machine, on->type, cpu,
                                            VIR_CONNECT_COMPARE_CPU_FAIL_INCOMPATIBLE)
              < 0
         && virGetLastErrorCode () == VIR_ERR_CPU_INCOMPATIBLE;
}

static gboolean
lacks_mode (const char *capabilities, const char *mode)
{
  g_auto (GStrv) lacking = vm_xml_list (capabilities, "/domainCapabilities/cpu/mode[@supported='no']/@name");

  return mode != NULL && g_strv_contains ((const char *const *) lacking, mode);
}

/* A boot needs the CPU of the definition. A migration needs the one that the guest has got at its boot. */
void
vm_check_machine (VmCheck *self)
{
  g_auto (Platform) platform = read_platform (self->definition);
  g_autofree char *configured = vm_xml_dump (self->definition, "/domain/cpu[model/text()][not(@check='none')]");
  g_autofree char *mode = vm_xml_get (self->definition, "/domain/cpu/@mode[. != 'custom']");
  g_autofree char *capabilities = get_capabilities (self->connection, &platform);
  gboolean can_migrate = FALSE;
  const char *booted = "";

  g_variant_lookup (self->input, "cpu", "&s", &booted);
  g_variant_lookup (self->input, "can-migrate", "b", &can_migrate);
  if (capabilities == NULL && virGetLastErrorCode () != VIR_ERR_NO_SUPPORT)
    vm_finding_add (self, VM_OBSTACLE, _ ("the hypervisor cannot run this kind of guest: %s"),
                    virGetLastErrorMessage ());
  else if (lacks_mode (capabilities, mode))
    vm_finding_add (self, VM_OBSTACLE, _ ("this node cannot provide the guest's CPU: %s"), mode);
  else if (lacks (self->connection, &platform, self->is_migration && *booted != '\0' ? booted : configured))
    vm_finding_add (self, VM_OBSTACLE, _ ("this node cannot provide the guest's CPU: %s"), virGetLastErrorMessage ());
  else if (can_migrate && lacks (self->connection, &platform, booted))
    vm_finding_add (self, VM_RISK,
                    _ ("the guest cannot migrate to this node, which lacks its CPU (%s); give it a CPU model that all "
                       "nodes have, or set AllowMigrate=no"),
                    virGetLastErrorMessage ());
}

/* Appends the features of this node's CPU, without those in @disabled. A guest with invtsc does not migrate anyway. */
static void
append_features (GString *cpu, const char *capabilities, char **disabled)
{
  g_auto (GStrv) features = vm_xml_dump_all (capabilities, HOST_MODEL "/feature[@name != 'invtsc']");
  g_auto (GStrv) names = vm_xml_list (capabilities, HOST_MODEL "/feature/@name[. != 'invtsc']");

  for (guint i = 0; features[i] != NULL; i++)
    if (!g_strv_contains ((const char *const *) disabled, names[i]))
      g_string_append (cpu, features[i]);
  for (guint i = 0; disabled[i] != NULL; i++)
    g_string_append_printf (cpu, "<feature policy='disable' name='%s'/>", disabled[i]);
}

/* @live (nullable) has the updated CPU. Returns: (nullable): the <cpu> that the target of a migration must provide */
char *
vm_cpu_describe (virConnect *connection, const char *live)
{
  g_autofree char *passed = vm_xml_get (live, "/domain/cpu[@mode='host-passthrough' or @mode='maximum']");
  g_autofree char *capabilities = NULL, *model = NULL, *vendor = NULL;
  g_auto (Platform) platform = { NULL };
  g_auto (GStrv) disabled = NULL;
  GString *cpu;

  if (passed == NULL)
    return vm_xml_dump (live, "/domain/cpu[model]");
  /* libvirt does not list what such a guest has. It is this node's CPU, without what the definition turns off. */
  platform = read_platform (live);
  capabilities = get_capabilities (connection, &platform);
  model = vm_xml_dump (capabilities, HOST_MODEL "/model");
  vendor = vm_xml_dump (capabilities, HOST_MODEL "/vendor");
  disabled = vm_xml_list (live, "/domain/cpu/feature[@policy='disable']/@name");
  if (model == NULL)
    return NULL;
  cpu = g_string_new (NULL);
  g_string_printf (cpu, "<cpu mode='custom' match='exact'>%s%s", model, vendor != NULL ? vendor : "");
  append_features (cpu, capabilities, disabled);
  return g_string_free (g_string_append (cpu, "</cpu>"), FALSE);
}
