/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <json-glib/json-glib.h>
#include <libvirt/libvirt-qemu.h>

#include "vm-private.h"
#include "vm-xml.h"

/* The node cannot read a network disk as it reads a file, and QEMU's statistics count only completed requests. So only
 * the queues of the virtio device tell an idle disk from one that hangs. QEMU shows them since version 7.2. */

#define QUERY "{\"execute\": \"x-query-virtio-queue-status\", \"arguments\": {\"path\": \"%s\", \"queue\": %u}}"
/* The queues before it are for control messages and events. */
#define FIRST_SCSI_QUEUE 2

/* Returns: FALSE if there is no such queue */
static gboolean
add_queue (VmQueues *sum, virDomain *domain, const char *device, guint queue)
{
  g_autofree char *path = g_strdup_printf ("/machine/peripheral/%s/virtio-backend", device);
  g_autofree char *command = g_strdup_printf (QUERY, path, queue), *reply = NULL;
  g_autoptr (JsonNode) root = NULL;
  JsonNode *status = NULL;

  if (virDomainQemuMonitorCommand (domain, command, &reply, 0) == 0)
    root = json_from_string (reply, NULL);
  if (root != NULL && JSON_NODE_HOLDS_OBJECT (root))
    status = json_object_get_member (json_node_get_object (root), "return");
  if (status == NULL || !JSON_NODE_HOLDS_OBJECT (status))
    return FALSE;
  sum->pending += json_object_get_int_member_with_default (json_node_get_object (status), "inuse", 0);
  sum->completed += json_object_get_int_member_with_default (json_node_get_object (status), "used-idx", 0);
  return TRUE;
}

/* Blocks while QEMU does. Returns: zeros unless @target in the XML @live is a network disk on a virtio device */
VmQueues
vm_queues_read (virDomain *domain, const char *live, const char *target)
{
  g_autofree char *disk = g_strdup_printf ("/domain/devices/disk[@type='network'][target/@dev='%s']", target);
  g_autofree char *to_own = g_strdup_printf ("%s[target/@bus='virtio']/alias/@name", disk);
  g_autofree char *to_controller =
    g_strdup_printf ("/domain/devices/controller[@type='scsi'][starts-with(@model, 'virtio')]"
                     "[@index=%s[target/@bus='scsi']/address/@controller]/alias/@name",
                     disk);
  g_autofree char *own = vm_xml_get (live, to_own), *controller = vm_xml_get (live, to_controller);
  const char *device = own != NULL ? own : controller;
  guint queue = own != NULL ? 0 : FIRST_SCSI_QUEUE;
  VmQueues sum = { 0 };

  while (device != NULL && add_queue (&sum, domain, device, queue))
    queue++;
  return sum;
}
