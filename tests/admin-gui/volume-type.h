/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* A type of volumes for the fake cluster. The Administrator must not need the name of the shipped one. */
#define VOLUME_TYPE_PATH "/org/cluster/resource_type/mirror"
#define VOLUME_TYPE_VALUES                                                                                             \
  "{'Name': <'mirror'>, 'Properties': <[{'name': <'VolumeName'>, 'type': <'s'>}, {'name': <'Directories'>, 'type': <'as'>}]>}"
