/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"

G_BEGIN_DECLS

typedef enum
{
  CS_CONFIGURATION_UNTESTED, /* the resource has no ConfigurationTest */
  CS_CONFIGURATION_PASSED,
  CS_CONFIGURATION_REJECTED,
  CS_CONFIGURATION_UNKNOWN,  /* the test could not run, or timed out */
  CS_CONFIGURATION_DEFERRED, /* it failed on an address or a disk that arrives with the group, so it proves nothing */
} CsConfigurationResult;

CsConfigurationResult
cs_configuration_test (ClusterResource *resource, GVariant *config, GCancellable *cancellable, char **message);

G_END_DECLS
