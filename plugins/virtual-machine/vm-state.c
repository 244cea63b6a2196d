/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-attributes.h"
#include "cluster-review-private.h"
#include "vm-conflict.h"
#include "vm-firmware.h"
#include "vm-places.h"
#include "vm-xml.h"

/* Keeps a guest defined on its owner and nowhere else. README.md has the rules. */

/* Several nodes can save at the same time. */
#define ATTEMPTS 5

/* One examination of this node's copy, with the commit that follows from it. */
typedef struct
{
  VmSave mode;
  gboolean may_move;         /* it may define and undefine the guest */
  gboolean is_bystander;     /* this node is no possible owner */
  gboolean makes_persistent; /* it defines a running guest that was undefined */
  VmFiles files;             /* added when files are restored */
  ClusterReview *review;     /* (nullable): gets the paths to watch */
  const char *node;          /* of a choice */
  const GError *failure;     /* to be reported */
  gboolean has_copy;         /* the failure concerns a definition on this node */
  virDomain *domain;         /* the result of a restore */
} Pass;

typedef gboolean (*PassFunc) (VmRecord *record, Pass *pass, GError **error);

static gboolean
run (VmGuest *guest, PassFunc func, Pass *pass, GError **error)
{
  for (guint attempt = 1;; attempt++)
    {
      g_autoptr (GError) problem = NULL;
      g_autoptr (VmRecord) record = vm_record_lock (guest, &problem);

      if (record != NULL && func (record, pass, &problem))
        return TRUE;
      if (attempt == ATTEMPTS || !g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT))
        {
          g_propagate_error (error, g_steal_pointer (&problem));
          return FALSE;
        }
    }
}

/* Returns: (nullable): the contents of ConfigFile, if they are newer than the saved definition */
static char *
take_config_file (VmRecord *record, GError **error)
{
  g_autofree char *path = cluster_resource_dup_string (record->guest->resource, "ConfigFile"), *checksum = NULL;
  g_autofree char *text = *path != '\0' ? vm_xml_read_definition (path, error) : NULL;

  if (text == NULL)
    return NULL;
  checksum = g_compute_checksum_for_string (G_CHECKSUM_SHA256, text, -1);
  if (g_strcmp0 (checksum, vm_record_get_text (record, "file-checksum")) == 0
      || (g_strcmp0 (path, vm_record_get_text (record, "file")) == 0
          && vm_firmware_get_mtime (path) <= vm_record_get_time (record, "defined")))
    return NULL;
  vm_record_set_text (record, "file", path);
  vm_record_set_text (record, "file-checksum", checksum);
  return g_steal_pointer (&text);
}

/* The file is not applied at a later start unless it changes, because the guest may have been edited since. */
static void
skip_config_file (VmRecord *record)
{
  g_autofree char *path = cluster_resource_dup_string (record->guest->resource, "ConfigFile");

  g_free (take_config_file (record, NULL));
  vm_record_set_text (record, "file", path);
}

/* With a mistyped Domain, the guest of ConfigFile would start as a new one, and its saved state would be replaced. */
static gboolean
check_file_name (VmRecord *record, const char *file, GError **error)
{
  g_autofree char *domain = cluster_resource_dup_string (record->guest->resource, "Domain");
  g_autofree char *name = vm_xml_get (file, "/domain/name");

  if (*domain == '\0' || g_uuid_string_is_valid (domain) || g_strcmp0 (domain, name) == 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
               _ ("Domain is “%1$s”, but ConfigFile defines “%2$s”; correct or clear one of them"), domain, name);
  return FALSE;
}

static gboolean
apply_config_file (VmCopy *copy, const char *file, GError **error)
{
  VmGuest *guest = copy->record->guest;
  g_autofree char *uuid = vm_guest_dup_uuid (guest, NULL), *given = vm_xml_get (file, "/domain/uuid");
  g_autofree char *name = vm_xml_get (file, "/domain/name");
  g_autofree char *complete = uuid != NULL && given == NULL ? vm_xml_add_uuid (file, uuid) : g_strdup (file);

  if (copy->record->generation == 0 && !check_file_name (copy->record, file, error))
    return FALSE;
  if (uuid != NULL && given != NULL && g_ascii_strcasecmp (uuid, given) != 0)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("ConfigFile has the UUID %1$s, but the guest of this resource has %2$s"), given, uuid);
      return FALSE;
    }
  if (copy->local != NULL && !vm_definition_back_up (copy->local, guest, error))
    return FALSE;
  if (copy->local != NULL && g_strcmp0 (name, copy->local->name) != 0)
    virDomainRename (copy->domain, name, 0);
  return vm_copy_set_domain (copy, vm_definition_define (copy->connection, complete, error), error);
}

/* libvirt deletes the TPM state of a transient guest when it stops. */
static gboolean
make_persistent (VmCopy *copy, GError **error)
{
  g_autofree char *xml = NULL;

  if (virDomainIsPersistent (copy->domain) != 0)
    return TRUE;
  g_variant_dict_lookup (copy->record->next, "definition", "s", &xml);
  return vm_copy_set_domain (copy, vm_definition_define (copy->connection, xml, error), error);
}

/* The guest runs here under the cluster's control, or has just stopped. */
static gboolean
follow_running (VmCopy *copy, const Pass *pass, GError **error)
{
  VmRecord *record = copy->record;
  gboolean is_first = record->generation == 0;

  if (is_first)
    skip_config_file (record);
  if (copy->standing != VM_COPY_CURRENT && (is_first || record->is_from_backup))
    vm_record_begin_lineage (record);
  else if (copy->standing == VM_COPY_OUTDATED && !vm_copy_install (copy, error))
    return FALSE;
  if (copy->standing == VM_COPY_EDITED && !vm_definition_back_up (copy->saved, record->guest, error))
    return FALSE;
  record->is_managed = TRUE;
  return vm_copy_take (copy, pass->mode == VM_SAVE_RUNNING || is_first ? VM_FILES_TRUST : 0, error)
         && (!(is_first || pass->makes_persistent) || make_persistent (copy, error));
}

/* Saves the holder's changes. Until the cluster has run the guest, nothing else is done. */
static gboolean
follow_owner (VmCopy *copy, const Pass *pass, GError **error)
{
  VmRecord *record = copy->record;
  gboolean may_move = pass->may_move && record->generation > 0;
  VmFiles restores = may_move && record->is_owner && !copy->is_active ? VM_FILES_RESTORE | pass->files : 0;

  if (copy->standing == VM_COPY_CURRENT)
    return vm_copy_take (copy, record->generation == 0 ? VM_FILES_TRUST : restores, error);
  if (!may_move || record->is_from_backup || copy->standing == VM_COPY_EDITED
      || (copy->is_active && !(record->is_owner && copy->standing == VM_COPY_OUTDATED)))
    return TRUE;
  /* Another node is the holder now, so the guest is complete there. */
  if (!record->is_owner)
    return copy->is_holder || vm_copy_remove (copy, error);
  /* A guest that was undefined by hand may be about to be created again. */
  if (copy->is_holder || copy->namesake != NULL)
    return TRUE;
  return vm_copy_install (copy, error) && vm_copy_take (copy, restores, error);
}

static void
watch_guest (ClusterReview *review, const char *name)
{
  static const char *const formats[] = {
    "/etc/libvirt/qemu/%s.xml",
    "/var/lib/libvirt/qemu/snapshot/%s",
    "/var/lib/libvirt/qemu/snapshot/%s/*",
    "/var/lib/libvirt/qemu/checkpoint/%s",
    "/var/lib/libvirt/qemu/checkpoint/%s/*",
  };

  for (guint i = 0; name != NULL && i < G_N_ELEMENTS (formats); i++)
    g_ptr_array_add (review->paths, g_strdup_printf (formats[i], name));
}

/* The keeper watches the firmware files of a running guest. */
static void
watch (VmCopy *copy, ClusterReview *review)
{
  g_autofree char *selector = cluster_resource_dup_string (copy->record->guest->resource, "Domain");
  g_autoptr (GPtrArray) files = vm_firmware_list (copy->local != NULL && !copy->is_active ? copy->local->xml : NULL);

  watch_guest (review, *selector != '\0' ? selector : NULL);
  watch_guest (review, copy->saved != NULL ? copy->saved->name : NULL);
  watch_guest (review, copy->local != NULL ? copy->local->name : NULL);
  for (guint i = 0; i < files->len; i++)
    cluster_review_watch_path (review, ((VmFirmware *) files->pdata[i])->path);
}

static gboolean
commit (VmCopy *copy, GError **error)
{
  vm_conflict_note (copy);
  if (vm_record_is_here (copy->record, "former") && (copy->domain == NULL || copy->standing == VM_COPY_EDITED)
      && copy->record->taken->len == 0)
    vm_record_set (copy->record, "former", NULL);
  return vm_copy_commit (copy, error);
}

/* A guest that the cluster has never run may be deleted or created again at will. The error causes another attempt. */
static gboolean
withdraw (VmRecord *record, GError **error)
{
  vm_record_clear (record);
  if (vm_record_commit (record, error))
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _ ("the guest was undefined"));
  return FALSE;
}

static gboolean
save_files (VmRecord *record, Pass *pass, GError **error)
{
  VmFiles files = record->is_owner && pass->mode == VM_SAVE_RUNNING ? VM_FILES_TRUST : 0;

  if (record->generation == 0)
    return TRUE;
  vm_record_keep_holding (record);
  return vm_copy_take_files (record, vm_record_get_text (record, "definition"), files, error)
         && vm_record_commit (record, error);
}

static gboolean
update (VmRecord *record, Pass *pass, GError **error)
{
  gboolean is_running = record->is_owner && pass->mode != VM_SAVE_OFFER;
  g_autoptr (VmCopy) copy = NULL;

  /* A changed Domain or ConfigFile takes effect with the next start. */
  if (pass->review != NULL && record->is_for_another_guest)
    return TRUE;
  copy = vm_copy_new (record, error);
  if (copy == NULL)
    return FALSE;
  /* A node that cannot own the group may have an unrelated guest with the same name. */
  if (pass->is_bystander)
    g_clear_pointer (&copy->namesake, virDomainFree);
  if (pass->is_bystander && record->generation == 0)
    return vm_record_set_trouble (record, cluster_resource_get_node_name (record->guest->resource), NULL)
             ? vm_record_commit (record, error)
             : TRUE;
  if (record->generation == 0 && copy->is_holder && copy->domain == NULL)
    return withdraw (record, error);
  /* The running guest's properties may be outdated, so the search for conflicts is left to the sync. */
  if (is_running && copy->domain != NULL)
    return follow_running (copy, pass, error) && vm_copy_commit (copy, error);
  pass->has_copy = copy->domain != NULL;
  if (!follow_owner (copy, pass, error) || !commit (copy, error))
    return FALSE;
  if (pass->review != NULL)
    watch (copy, pass->review);
  return TRUE;
}

/* If libvirt is down on a node that has nothing to do, that is left to its review. */
static gboolean
report_failure (VmRecord *record, Pass *pass, GError **error)
{
  if (record->generation > 0 && pass->failure->code != CLUSTER_ERROR_CONFLICT
      && (pass->has_copy || record->is_owner != vm_record_is_here (record, "node")
          || vm_record_is_here (record, "former")))
    vm_conflict_note_failure (record, pass->failure);
  return vm_record_commit (record, error);
}

static gboolean
define_for_start (VmCopy *copy, GError **error)
{
  VmRecord *record = copy->record;
  g_autoptr (GError) unreadable = NULL;
  g_autofree char *file = take_config_file (record, &unreadable);

  if (copy->standing != VM_COPY_CURRENT && record->is_from_backup)
    vm_record_begin_lineage (record);
  if (copy->standing != VM_COPY_CURRENT && copy->saved != NULL && !vm_copy_install (copy, error))
    return FALSE;
  if (file != NULL)
    return apply_config_file (copy, file, error);
  if (copy->domain != NULL)
    return TRUE;
  if (unreadable == NULL)
    return vm_copy_set_domain (copy, vm_guest_look_up (record->guest, error), error);
  g_propagate_error (error, g_steal_pointer (&unreadable));
  return FALSE;
}

static gboolean
restore (VmRecord *record, Pass *pass, GError **error)
{
  g_autoptr (VmCopy) copy = vm_copy_new (record, error);
  gboolean is_own;

  if (copy == NULL)
    return FALSE;
  if (record->generation == 0 && copy->is_holder && copy->domain == NULL)
    return withdraw (record, error);
  vm_conflict_note (copy);
  if (!vm_conflict_check (record, NULL, NULL))
    return vm_record_commit (record, error) && vm_conflict_check (record, NULL, error);
  is_own = record->generation == 0 && (copy->standing == VM_COPY_CURRENT || copy->saved == NULL);
  record->is_managed = TRUE;
  if (!define_for_start (copy, error) || !vm_places_admit (record, copy->local->xml, copy->connection, FALSE, error))
    return FALSE;
  vm_places_save (record, copy->domain);
  if (!vm_copy_take (copy, VM_FILES_RESTORE | (is_own ? VM_FILES_TRUST : 0), error) || !commit (copy, error)
      || !vm_record_confirm (record, error))
    return FALSE;
  pass->domain = g_steal_pointer (&copy->domain);
  return TRUE;
}

/* If an incoming migration fails, libvirt deletes the TPM state of a guest that is not defined, even on shared storage.
 */
static gboolean
prepare_arrival (VmRecord *record, Pass *pass, GError **error)
{
  g_autoptr (VmCopy) copy = vm_copy_new (record, error);

  if (copy == NULL || !vm_places_admit (record, vm_record_get_text (record, "devices"), copy->connection, TRUE, error))
    return FALSE;
  if (vm_conflict_note (copy))
    return vm_record_commit (record, error)
           && vm_conflict_check (record, cluster_resource_get_node_name (record->guest->resource), error);
  if (copy->saved == NULL || copy->is_active)
    return TRUE;
  if (copy->standing == VM_COPY_CURRENT && !(vm_copy_take (copy, 0, error) && vm_copy_commit (copy, error)))
    return FALSE;
  return (copy->standing == VM_COPY_CURRENT || vm_copy_install (copy, error)) && vm_copy_expect_arrival (copy, error);
}

/* A node that is down cannot remove its definition. If it still has it when it returns, the conflict is back. */
static gboolean
forget_conflict (VmRecord *record, Pass *pass, GError **error)
{
  if (vm_record_set_trouble (record, pass->node, NULL))
    return vm_record_commit (record, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
               _ ("Node “%s” has no conflicting definition of the guest, so nothing was changed"), pass->node);
  return FALSE;
}

static gboolean
choose (VmRecord *record, gboolean (*choice) (VmCopy *, GError **), GError **error)
{
  g_autoptr (VmCopy) copy = vm_copy_new (record, error);

  if (copy != NULL && copy->saved == NULL)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                         _ ("The cluster has not saved this guest yet, so there is nothing to choose"));
  return copy != NULL && copy->saved != NULL && choice (copy, error) && commit (copy, error);
}

static gboolean
use_saved (VmRecord *record, Pass *pass, GError **error)
{
  return choose (record, vm_conflict_use_saved, error);
}

static gboolean
use_local (VmRecord *record, Pass *pass, GError **error)
{
  return choose (record, vm_conflict_use_local, error);
}

static gboolean
use_disks (VmRecord *record, Pass *pass, GError **error)
{
  return vm_places_use_local (record, error);
}

/* Brings this node up to date for a start. Returns: (nullable): the guest. A conflict is CLUSTER_ERROR_INVALID_STATE */
virDomain *
vm_state_restore (VmGuest *self, GError **error)
{
  Pass pass = { .domain = NULL };

  run (self, restore, &pass, error);
  return pass.domain;
}

gboolean
vm_state_prepare_arrival (VmGuest *self, GError **error)
{
  return run (self, prepare_arrival, NULL, error);
}

/* Without a @domain, only the firmware files of a guest that the cluster runs here are saved. */
gboolean
vm_state_save (VmGuest *self, virDomain *domain, VmSave mode, GError **error)
{
  return run (self, domain == NULL && mode != VM_SAVE_OFFER ? save_files : update, &(Pass){ .mode = mode }, error);
}

/* Defines the guest again if it was undefined while it runs here. */
gboolean
vm_state_make_persistent (VmGuest *self, GError **error)
{
  return run (self, update, &(Pass){ .mode = VM_SAVE_PAUSED, .makes_persistent = TRUE }, error);
}

void
vm_sync_definition (ClusterResource *resource, ClusterReview *review, gboolean may_move)
{
  Pass pass = { .mode = VM_SAVE_OFFER, .may_move = may_move, .review = review };
  VmGuest *guest = vm_guest_new (resource);
  g_autoptr (GError) error = NULL;
  gboolean may_own;

  pass.is_bystander = g_variant_lookup (review->config, "MayOwn", "b", &may_own) && !may_own;
  pass.files = cluster_review_may_lack_storage (review) ? VM_FILES_MAY_BE_ELSEWHERE : 0;
  if (!run (guest, update, &pass, &error))
    {
      pass.failure = error;
      run (guest, report_failure, &pass, NULL);
      cluster_review_set_unknown (review, error->message);
    }
  vm_guest_free (guest);
}

ClusterResourceResult
vm_control (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  const char *here = cluster_resource_get_node_name (resource);
  gboolean is_local = g_str_equal (verb, "use-local");
  PassFunc choice = is_local ? use_local : use_saved;
  Pass pass = { .node = here };

  if (g_str_equal (verb, "use-disks"))
    return run (cluster_resource_get_instance (resource), use_disks, &pass, error) ? CLUSTER_RESOURCE_DONE
                                                                                   : CLUSTER_RESOURCE_FAILED;
  if (!is_local && !g_str_equal (verb, "use-saved"))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  g_variant_lookup (input, "node", "&s", &pass.node);
  if (!g_str_equal (pass.node, here) && is_local)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                   _ ("This command must run on the node that has the definition. Add --node=%s"), pass.node);
      return CLUSTER_RESOURCE_FAILED;
    }
  if (!g_str_equal (pass.node, here))
    choice = forget_conflict;
  return run (cluster_resource_get_instance (resource), choice, &pass, error) ? CLUSTER_RESOURCE_DONE
                                                                              : CLUSTER_RESOURCE_FAILED;
}

/* Without a @definition, this reports what the next start will need, unless the guest may be running elsewhere. */
void
vm_state_report_demands (VmGuest *self, const char *definition)
{
  g_autoptr (VmRecord) record = definition == NULL ? vm_record_load (self, NULL) : NULL;
  g_autofree char *file = NULL, *demands = NULL;

  if (record != NULL && (record->is_owner || record->generation == 0 || vm_record_is_here (record, "node")))
    {
      file = take_config_file (record, NULL);
      definition = file != NULL ? file : vm_record_get_text (record, "definition");
    }
  if (definition == NULL)
    return;
  demands = g_strdup_printf ("memory=%" G_GUINT64_FORMAT ",cpu=%u", vm_xml_get_memory (definition) >> 20,
                             vm_xml_get_cpus (definition));
  cluster_resource_set_demands (self->resource, demands, NULL);
}
