# SPDX-License-Identifier: GPL-2.0-or-later
fs.copyfile('pacemakerd', install: true, install_dir: libexecdir / 'ocf-compat' / 'node-name', install_mode: 'rwxr-xr-x')
