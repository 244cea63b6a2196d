/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* Defines the replacement of a function that meson.build passes to the linker's --wrap. */
#define WRAP(type, name, ...)                                                                                          \
  type wrapped_##name (__VA_ARGS__) __asm__ ("__wrap_" #name);                                                         \
  type wrapped_##name (__VA_ARGS__)

/* poll() reports this descriptor as readable once the process has exited. */
#define FAKE_PIDFD 1000
