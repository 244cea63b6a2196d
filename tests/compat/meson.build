# SPDX-License-Identifier: GPL-2.0-or-later
# Each release, with its commit if that is known. README.md says how to add one.
releases = {'0.1': 'ee51772', '0.2': 'dbbfc38f', '0.3': '175650d4', '0.4': '964f8096', '0.5': '3eaf4db6'}
foreach version, commit : releases
  if commit != ''
    newest_release = version
  endif
endforeach

test('compat-type-table', executable('test-type-table', 'test-type-table.c', include_directories: root_inc, dependencies: [monitor_dep, check_dep]),
  suite: 'compat')

test('compat-backup-manifest', executable('test-backup-manifest', 'test-backup-manifest.c', include_directories: root_inc,
  dependencies: [backup_dep, check_dep]), args: files('backup-manifest-1.txt'), suite: 'compat')

test_frames = executable('test-frames', 'test-frames.c', include_directories: root_inc, dependencies: [replication_dep, check_dep])
test_volume_records = executable('test-volume-records', 'test-volume-records.c', '../../plugins/replicated-volume/volume-record.c',
  include_directories: [root_inc, include_directories('../../plugins/replicated-volume')], dependencies: [gio_dep, cluster_text_dep, check_dep])

foreach version, commit : releases
  # Stored data opens in every later release. Programs keep working if they were written for 0.5 or later.
  has_programs = version.version_compare('>= 0.5')
  if has_programs
    test('compat-frames-' + version, test_frames, args: files(version / 'frames.txt'), suite: 'compat')
    test('compat-volume-' + version, test_volume_records, args: files(version / 'volume-records.txt'), suite: 'compat')
    test('compat-units-' + version, bash, args: [files('test-units.sh'), meson.project_build_root(), version],
      suite: ['compat', 'lab'] + (version == newest_release ? ['tier2'] : []), timeout: 300)
  endif

  # These compile and run programs that do not link to the sanitizers.
  if get_option('b_sanitize') == 'none'
    release_test = [files('../monitor/contained.sh'), python3.full_path(), '-B', files('test-release.py'), version, commit]
    test('compat-data-' + version, bash, args: [release_test, 'StoredData'], suite: 'compat', timeout: 120)
    if has_programs
      test('compat-interfaces-' + version, bash, args: [release_test, 'Interfaces'], suite: 'compat', timeout: 120)
    endif
    # The first run builds the release.
    if has_programs and commit != ''
      test('compat-old-client-' + version, bash, args: [release_test, 'OldClient'],
        suite: ['compat', 'lab'] + (version == newest_release ? ['tier2'] : []), timeout: 600)
    endif
  endif
endforeach
