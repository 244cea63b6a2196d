#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Tests the checks of this folder: each law, on a small tree that breaks it and on one that does not."""
import pathlib
import subprocess
import sys
import tempfile
import unittest

HERE = pathlib.Path(__file__).resolve().parent
GPL = "/* SPDX-License-Identifier: GPL-2.0-or-later */\n"
LGPL = "/* SPDX-License-Identifier: LGPL-2.1-or-later */\n"
SERVICE_FOLDERS = ["model", "engine", "replication", "database", "network", "monitor", "fencing", "bus", "demo", "main"]


class Fixture(unittest.TestCase):
    def setUp(self):
        self.place = tempfile.TemporaryDirectory()
        self.addCleanup(self.place.cleanup)
        self.root = pathlib.Path(self.place.name)

    def write(self, path, text):
        file = self.root / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def check(self, name):
        done = subprocess.run([sys.executable, HERE / f"check-{name}.py", self.root], capture_output=True, text=True,
                              check=False)
        self.assertEqual(done.stderr, "")
        return done.returncode, done.stdout

    def assert_accepted(self, name):
        code, output = self.check(name)
        self.assertEqual(code, 0, output)

    def assert_refused(self, name, *words):
        code, output = self.check(name)
        self.assertEqual(code, 1, output)
        for word in words:
            self.assertIn(word, output)


class Includes(Fixture):
    def setUp(self):
        super().setUp()
        for folder in SERVICE_FOLDERS:
            self.write(f"service/{folder}/cs-{folder}.h", "")
        self.write("lib/cluster-error.h", "")
        self.write("cli/cli-table.h", "")
        self.write("plugins/one/one.h", "")
        self.write("plugins/two/two.h", "")

    def include(self, source, target):
        self.write(source, f'#include "config.h"\n\n#include <glib.h>\n\n#include "{target}"\n')

    def test_down_is_accepted(self):
        order = [["model"], ["engine", "replication"], ["database", "network", "monitor", "fencing"], ["bus"],
                 ["main"], ["demo"]]
        for rank, layer in enumerate(order):
            for folder in layer:
                for below in sum(order[:rank], []):
                    self.include(f"service/{folder}/{folder}-{below}.c", f"cs-{below}.h")
                self.include(f"service/{folder}/own-{folder}.c", f"cs-{folder}.h")
                self.include(f"service/{folder}/error-{folder}.c", "cluster-error.h")
        self.include("cli/a.c", "cluster-error.h")
        self.include("plugins/one/a.c", "cluster-error.h")
        self.include("plugins/one/b.c", "one.h")
        self.assert_accepted("includes")

    def test_every_way_up_is_refused(self):
        for low, high in [("model", "engine"), ("engine", "database"), ("replication", "database"), ("engine", "bus"),
                          ("database", "bus"), ("network", "bus"), ("monitor", "bus"), ("fencing", "bus"),
                          ("bus", "main"), ("bus", "demo"), ("model", "main"), ("main", "demo")]:
            with self.subTest(low=low, high=high):
                self.include(f"service/{low}/up.c", f"cs-{high}.h")
                self.assert_refused("includes", f"service/{low}/up.c", "goes up")
                (self.root / f"service/{low}/up.c").unlink()

    def test_the_engine_has_layers(self):
        self.write("service/engine/state/nodes/cs-lease.h", "")
        self.write("service/engine/local/cs-drain.h", "")
        self.include("service/engine/local/a.c", "cs-lease.h")
        self.assert_accepted("includes")
        for header in ["cs-drain.h", "cs-engine.h"]:
            self.include("service/engine/state/up.c", header)
            self.assert_refused("includes", "service/engine/state/up.c", "goes up")

    def test_processes_share_only_their_protocol(self):
        for folder in ["pool", "host", "protocol"]:
            self.write(f"service/monitor/{folder}/cs-{folder}.h", "")
            self.include(f"service/monitor/{folder}/{folder}.c", "cs-protocol.h")
        self.include("service/main/a.c", "cs-pool.h")
        self.assert_accepted("includes")
        for folder, header in [("monitor/pool", "cs-host.h"), ("monitor/host", "cs-pool.h"),
                               ("monitor/protocol", "cs-pool.h"), ("main", "cs-host.h")]:
            with self.subTest(folder=folder):
                self.include(f"service/{folder}/across.c", header)
                self.assert_refused("includes", f"service/{folder}/across.c", "crosses processes")
                (self.root / f"service/{folder}/across.c").unlink()

    def test_sideways_is_refused(self):
        self.include("service/engine/side.c", "cs-replication.h")
        self.assert_refused("includes", "goes sideways")

    def test_a_folder_path_hides_nothing(self):
        self.include("service/model/up.c", "../bus/cs-bus.h")
        self.assert_refused("includes", "goes up")

    def test_angle_brackets_hide_nothing(self):
        self.write("service/model/up.c", "#include <cs-bus.h>\n")
        self.assert_refused("includes", "goes up")

    def test_lib_may_not_see_the_service(self):
        self.include("lib/a.c", "cs-model.h")
        self.assert_refused("includes", "lib/a.c", "lib/ may include")

    def test_programs_and_modules_see_lib_only(self):
        for source, target in [("cli/a.c", "cs-model.h"), ("admin-gui/a.c", "cs-bus.h"), ("admin-gui/b.c", "cli-table.h"),
                               ("plugins/one/a.c", "cs-monitor.h"), ("plugins/one/b.c", "two.h"),
                               ("plugins/one/c.c", "cli-table.h")]:
            with self.subTest(source=source, target=target):
                self.include(source, target)
                self.assert_refused("includes", source, "its own folder only")
                (self.root / source).unlink()

    def test_the_service_may_not_see_programs(self):
        self.include("service/bus/a.c", "cli-table.h")
        self.assert_refused("includes", "service/ may include")

    def test_generated_headers_belong_to_their_folder(self):
        self.write("introspection/meson.build", "gnome.gdbus_codegen('cluster-interfaces')\n")
        self.include("lib/a.c", "cluster-interfaces.h")
        self.assert_accepted("includes")
        self.include("cli/a.c", "cluster-interfaces.h")
        self.assert_refused("includes", "cli/a.c")

    def test_an_unknown_header_is_refused(self):
        self.include("cli/a.c", "from-nowhere.h")
        self.assert_refused("includes", "from-nowhere.h")

    def test_a_ring_is_refused(self):
        self.write("service/model/cs-a.h", '#include "cs-b.h"\n')
        self.write("service/model/cs-b.h", '#include "cs-c.h"\n')
        self.write("service/model/cs-c.h", '#include "cs-a.h"\n')
        self.assert_refused("includes", "a ring of includes")

    def test_a_folder_without_a_place_is_refused(self):
        self.write("service/elsewhere/cs-new.h", "")
        self.include("service/main/a.c", "cs-new.h")
        self.assert_refused("includes", "no place in the order")


class Files(Fixture):
    def source(self, body="", head=GPL):
        return f'{head}#include "config.h"\n\n{body}'

    def test_a_good_file_is_accepted(self):
        self.write("service/model/cs-tree.c", self.source("\n" * 490))
        self.write("lib/cluster-a.c", self.source(head=LGPL))
        self.assert_accepted("files")

    def test_length(self):
        self.write("service/model/cs-tree.c", self.source("\n" * 500))
        self.assert_refused("files", "500 are allowed")

    def test_length_of_a_function(self):
        self.write("service/model/cs-tree.c", self.source("void\nf (void)\n{\n" + "  g ();\n" * 61 + "}\n"))
        self.assert_refused("files", "a function of 61 lines")

    def test_licence(self):
        self.write("service/model/cs-tree.c", self.source(head=""))
        self.assert_refused("files", "no SPDX line")
        self.write("service/model/cs-tree.c", self.source(head=LGPL))
        self.assert_refused("files", "the programs are")
        self.write("service/model/cs-tree.c", self.source())
        self.write("lib/cluster-a.c", self.source())
        self.assert_refused("files", "the library is")

    def test_names(self):
        for name in ["cs-util.c", "cs-common.h", "cs-tree-helper.c", "cs-manager.c", "utils.py"]:
            with self.subTest(name=name):
                self.write(f"service/model/{name}", self.source())
                self.assert_refused("files", "named after nothing")
                (self.root / "service/model" / name).unlink()

    def test_a_name_twice(self):
        self.write("service/model/cs-tree.c", self.source())
        self.write("service/engine/cs-tree.c", self.source())
        self.assert_refused("files", "more than once")

    def test_half_done(self):
        self.write("service/model/cs-tree.c", self.source("/* TO" "DO: the rest */\n"))
        self.assert_refused("files", "half done")

    def test_space(self):
        self.write("service/model/cs-tree.c", self.source("int a; \n"))
        self.assert_refused("files", "space at the end")

    def test_config(self):
        self.write("service/model/cs-tree.c", GPL)
        self.assert_refused("files", "config.h")


class Statics(Fixture):
    def compile(self, text):
        self.write("a.c", text)
        (self.root / "service/model").mkdir(parents=True, exist_ok=True)
        subprocess.run(["cc", "-c", "-fPIC", "-o", self.root / "service/model/a.o", self.root / "a.c"], check=True)

    def test_constants_are_accepted(self):
        self.compile('static const char *const names[] = { "a", "b" };\n'
                     "static int cs_group_private_offset;\nstatic void *cs_group_parent_class;\nstatic unsigned signals[3];\n"
                     "const char *f (int i) { signals[0]++; cs_group_private_offset++; cs_group_parent_class = signals;\n"
                     "  return names[i]; }\n")
        self.assert_accepted("statics")

    def test_state_is_refused(self):
        for state in ["static int count;", "static int count = 1;", "int count;", "static __thread int count;"]:
            with self.subTest(state=state):
                self.compile(f"{state}\nint f (void) {{ return count++; }}\n")
                self.assert_refused("statics", "'count' is file-level state")

    def test_state_in_a_function_is_refused(self):
        self.compile("int f (void) { static int count; return count++; }\n")
        self.assert_refused("statics", "file-level state")


class TypeNames(Fixture):
    def test_only_the_engine_and_its_model_are_kept_free(self):
        self.write("plugins/db/db.type", "[Resource Type]\nTypes=one-db;other-db\n")
        self.write("service/demo/a.c", 'f ("other-db");\n')
        self.assert_accepted("type-names")
        self.write("service/engine/state/a.c", 'f ("other-db");\n')
        self.assert_refused("type-names", "service/engine/state/a.c:1", "other-db")

    def test_only_its_plugin_names_the_type_of_volumes(self):
        self.write("plugins/mirror/mirror.type", "[Resource Type]\nTypes=mirror\n[Traits]\nImportsData=true\n")
        self.write("plugins/mirror/a.c", 'f ("mirror");\n')
        self.assert_accepted("type-names")
        self.write("cli/b.c", '\nf ("disk mirror share");\n')
        self.assert_refused("type-names", "cli/b.c:2", "mirror")


class Spawns(Fixture):
    def test_the_one_function_is_accepted(self):
        self.write("plugins/one/a.c", 'cluster_run (&run, 1000, NULL, error);\n/* not g_spawn_sync () */\n'
                   'f ("the system (%s)");\ng_spawn_check_wait_status (status, error);\n')
        self.assert_accepted("spawns")

    def test_every_other_way_is_refused(self):
        for call in ["g_spawn_sync", "g_spawn_command_line_sync", "g_spawn_async_with_pipes", "g_subprocess_newv",
                     "g_subprocess_launcher_spawn", "cluster_process_spawn", "popen", "system", "posix_spawnp", "execvp"]:
            with self.subTest(call=call):
                self.write("plugins/one/a.c", f"/* two\n * lines */\nchild = {call} (words);\n")
                self.assert_refused("spawns", "plugins/one/a.c:3", call, "cluster_run")

    def test_an_exception_covers_one_call(self):
        self.write("lib/client/cluster-ssh.c", "g_subprocess_launcher_spawnv (launcher, words, error);\n")
        self.assert_accepted("spawns")
        self.write("lib/client/cluster-ssh.c", "g_subprocess_launcher_spawnv (launcher, words, error);\npopen (a, b);\n")
        self.assert_refused("spawns", "cluster-ssh.c:2")

    def test_an_unused_exception_is_refused(self):
        self.write("lib/client/cluster-ssh.c", "f ();\n")
        self.assert_refused("spawns", "cluster-ssh.c", "remove its exception")


class Messages(Fixture):
    def test_comparisons_and_other_texts_are_accepted(self):
        self.write("cli/a.c", 'strstr (message, name); g_str_has_suffix (summary, "."); strchr (word, \'=\');\n'
                   '/* strstr (message, "full") */ g_str_has_prefix (command, "cluster ");\n')
        self.assert_accepted("messages")

    def test_searches_for_wording_are_refused(self):
        for search in ('strstr (error->message, "is full")', 'strstr (text, MARKER)', 'strchr (summary, \' \')',
                       'g_str_has_prefix (get_reason (a, b),\n _ ("Node"))', 'g_strsplit (details, "; ", -1)',
                       'g_regex_match_simple ("[0-9]+", cause, 0, 0)', 'g_regex_match (pattern, message, 0, NULL)'):
            with self.subTest(search):
                self.write("admin-gui/base/a.c", f'#define MARKER ": cluster "\n/*\n */\nf ({search});\n')
                self.assert_refused("messages", "admin-gui/base/a.c:4")


class Potfiles(Fixture):
    def test_listed(self):
        self.write("po/POTFILES.in", "cli/a.c\n")
        self.write("cli/a.c", 'f (_("online"));\n')
        self.assert_accepted("potfiles")

    def test_missing(self):
        self.write("po/POTFILES.in", "")
        self.write("cli/a.c", 'f (_("online"));\n')
        self.assert_refused("potfiles", "not in po/POTFILES.in")

    def test_superfluous(self):
        self.write("po/POTFILES.in", "cli/a.c\n")
        self.write("cli/a.c", "f ();\n")
        self.assert_refused("potfiles", "no string to translate")


class Translations(Fixture):
    HEADER = 'msgid ""\nmsgstr "Content-Type: text/plain; charset=UTF-8\\n"\n\n'

    def setUp(self):
        super().setUp()
        self.write("po/POTFILES.in", "cli/a.c\n")
        self.write("po/LINGUAS", "# languages\nde\n")
        self.write("cli/a.c", 'f (_("online"));\n')

    def test_complete(self):
        self.write("po/de.po", self.HEADER + 'msgid "online"\nmsgstr "online"\n')
        self.assert_accepted("translations")

    def test_new_string(self):
        self.write("po/de.po", self.HEADER + 'msgid "offline"\nmsgstr "offline"\n')
        self.assert_accepted("translations")

    def test_format_specifiers_must_match(self):
        self.write("po/de.po", self.HEADER + '#, c-format\nmsgid "%s is online"\nmsgstr "%d ist online"\n')
        self.assert_refused("translations", "format specifications")

    def test_string_with_a_hole(self):
        self.write("cli/a.c", 'f (_("%" G_GUINT64_FORMAT " bytes"));\n')
        self.write("po/de.po", self.HEADER + 'msgid "%"\nmsgstr "%"\n')
        self.assert_refused("translations", "PRIu64")


class AccessKeys(Fixture):
    ROW = '  {{\n    .name = "{0}", .label = N_("{1}"), .scope = {2},{3}\n  }},\n'
    ADVANCED = ("probe", "_Probe", "RESOURCE", " .menu = ADMIN_MENU_ADVANCED")

    def setUp(self):
        super().setUp()
        self.write("admin-gui/actions/admin-action-menu.c",
                   'append (cluster, _("_Settings"), "s", NULL);\nappend (more, _("_Inspector"), "i", NULL);\n'
                   'append (configuration, _("_History"), "h", NULL);\nappend (quorum, _("_Votes"), "v", NULL);\nappend (others, _("E_xplain"), "x", NULL);\n'
                   'append (data, _("_Backups"), "b", NULL);\n')

    def write_all(self, german, *rows):
        self.write("admin-gui/actions/admin-actions.c", "".join(self.ROW.format(*row) for row in [*rows, self.ADVANCED]))
        self.write("po/de.po", "".join(f'msgid "{original}"\nmsgstr "{text}"\n\n' for original, text in german.items()))

    def test_different_or_never_together(self):
        self.write_all({"_Move": "_Verschieben", "_Mend": "_Verbinden"}, ("move", "_Move", "GROUP", ""), ("mend", "_Mend", "NODE", ""),
                       ("hold", "_Keep", "GROUP", ' .inverse = "release"'), ("release", "Ta_ke", "GROUP", ""))
        self.assert_accepted("access-keys")

    def test_twins(self):
        self.write_all({}, ("move", "_Move", "GROUP", ""), ("mend", "_Mend", "GROUP | NODE", ""))
        self.assert_refused("access-keys", "English", "“_Move” and “_Mend”")

    def test_twins_in_translation(self):
        self.write_all({"_Move": "E_xistenz", "E_xplain": "E_xplizieren"}, ("move", "_Move", "GROUP", ""))
        self.assert_refused("access-keys", "de.po", "E_xistenz", "E_xplizieren")

    def test_missing_translation(self):
        self.write_all({"_Move": "E_xistenz"}, ("move", "_Move", "GROUP", ""))
        self.assert_accepted("access-keys")


class Contract(Fixture):
    XML = """<node><!-- org.cluster.Group: A group --><interface name="org.cluster.Group">
    {method}<method name="Online"><arg name="options" type="a{{sv}}"/></method>
    </interface></node>"""

    def test_documented(self):
        self.write("introspection/org.cluster.Group.xml",
                   self.XML.format(method="<!-- Online: brings it online -->"))
        self.assert_accepted("contract")

    def test_undocumented(self):
        self.write("introspection/org.cluster.Group.xml",
                   self.XML.format(method=""))
        self.assert_refused("contract", "Online")


class Reference(Fixture):
    def setUp(self):
        super().setUp()
        self.write("docs/api/meson.build", "['one']")
        self.write("lib/one/meson.build", "install_headers('cluster-one.h', subdir: 'x')")
        self.write("lib/one/cluster-one.h", "const char *\ncluster_one_get (int a,\n  int b);\n")
        self.write("lib/one/cluster-one-private.h", "void cluster_one_hidden (void);\n")
        self.write("lib/one/cluster-one.c", "/**\n * cluster_one_get:\n *\n * Returns: a name\n */\n")

    def test_a_described_function_is_accepted(self):
        self.assert_accepted("reference")

    def test_a_function_without_a_comment_is_refused(self):
        self.write("lib/one/cluster-one.c", "/* cluster_one_get: */\n")
        self.assert_refused("reference", "cluster-one.h", "cluster_one_get")

    def test_a_library_without_a_page_is_refused(self):
        self.write("docs/api/meson.build", "['two']")
        self.assert_refused("reference", "lib/one")


class Links(Fixture):
    def test_links_and_index(self):
        self.write("docs/README.md", "[A](a.md#the-nodes-votes) [Web](https://example.org/x.md) `[x](code)`\n")
        self.write("docs/a.md", "# A\n\n## The node's `Votes`\n\n[Up](#a)\n")
        self.assert_accepted("links")
        self.write("docs/b.md", "[Old](a.md#gone) [Lost](c.md)\n")
        self.assert_refused("links", "no heading for #gone", "c.md does not exist", "b.md is not listed")


class Summary(Fixture):
    def run_summary(self):
        done = subprocess.run([sys.executable, HERE.parent / "summary.py", f"a={self.root}"], capture_output=True,
                              text=True, check=False)
        return done.returncode, done.stdout.splitlines()

    def test_counts(self):
        records = [("OK", ""), ("OK", ""), ("SKIP", "x\\nneeds root\\n"), ("EXPECTEDFAIL", "")]
        self.write("meson-logs/testlog.json", "".join(
            f'{{"name": "t", "result": "{result}", "stdout": "{output}"}}\n' for result, output in records))
        self.assertEqual(self.run_summary(), (0, ["skipped  a: t: needs root", "3 passed, 0 failed, 1 skipped"]))

    def test_a_failure_fails(self):
        for result in ["FAIL", "TIMEOUT", "ERROR", "UNEXPECTEDPASS", "INTERRUPT"]:
            self.write("meson-logs/testlog.json", f'{{"name": "t", "result": "{result}"}}\n')
            code, lines = self.run_summary()
            self.assertEqual((code, lines[-1]), (1, "0 passed, 1 failed, 0 skipped"))

    def test_nothing_built_fails(self):
        code, lines = self.run_summary()
        self.assertEqual((code, lines[-1]), (1, "0 passed, 1 failed, 0 skipped"))


if __name__ == "__main__":
    unittest.main()
