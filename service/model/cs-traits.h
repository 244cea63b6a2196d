/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-resource-type.h"
#include "cs-resource.h"

G_BEGIN_DECLS

/*
 * What the service must know about a type, from the group [Traits] of its descriptor (docs/resource-api.md). The
 * descriptor is read from the disk, so the traits do not depend on the release of a running monitor.
 */

/* For cs_resource_has_trait(): `true`, or terms such as `PROPERTY=PATTERN` if it holds only for some resources */
#define CS_TRAIT_MOUNTS "Mounts"
#define CS_TRAIT_NEEDS_REPLICA "NeedsReplica"
#define CS_TRAIT_INSTALLED_ON_NODE "InstalledOnNode"
#define CS_TRAIT_PROVIDES_NO_FILES "ProvidesNoFiles"
#define CS_TRAIT_MAY_HAVE_LOCAL_DATA "MayHaveLocalData"
#define CS_TRAIT_INSPECTABLE "Inspectable"
#define CS_TRAIT_NEEDS_DEVICE "NeedsDevice"
#define CS_TRAIT_FOUND_BY_NAME "FoundByName"
#define CS_TRAIT_HAS_DEFINITION "HasDefinition"
#define CS_TRAIT_SAFE_WITHOUT_FENCING "SafeWithoutFencing"
#define CS_TRAIT_FREEZE_WHEN_ISOLATED "FreezeWhenIsolated"
#define CS_TRAIT_SERVES_IN_KERNEL "ServesInKernel"
#define CS_TRAIT_CHECKS_ITSELF "ChecksItself"
#define CS_TRAIT_TAKES_OVER "TakesOver"
#define CS_TRAIT_SHARES_STATE "SharesState"

/* For cs_resource_get_trait_value(): `PROPERTY`, or `PROPERTY.KEY` for an entry of a map */
#define CS_TRAIT_MOUNT_POINT "MountPointProperty"
#define CS_TRAIT_MOUNT_SOURCE "MountSourceProperty"
#define CS_TRAIT_DISK "DiskProperty"
#define CS_TRAIT_UNIT "UnitProperty"

/* A list of strings; see cs-volumes.h */
#define CS_TRAIT_DIRECTORIES "DirectoriesProperty"
/* The type of the volumes that an adoption creates, and the attributes that its verb `check-create` needs */
#define CS_TRAIT_IMPORTS_DATA "ImportsData"
#define CS_TRAIT_ATTRIBUTE_PREFIX "AttributePrefix"

/* The name of a boolean property that a new resource must set, if its type declares it */
#define CS_TRAIT_ACCEPTANCE "AcceptanceProperty"
/* `FORMER:PRESENT`, for cs_traits_rename_choice() */
#define CS_TRAIT_RENAMED_CHOICE "RenamedChoice"

gboolean cs_traits_rename_choice (CsResourceType *type, const char *property, GVariant **value);
const char *cs_resource_get_trait (const CsResource *resource, const char *trait);
gboolean cs_resource_has_trait (const CsResource *resource, const char *trait);
const char *cs_resource_get_trait_value (const CsResource *resource, const char *trait);

G_END_DECLS
