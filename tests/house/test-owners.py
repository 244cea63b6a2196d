#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Tests check-owners.py on small trees."""
import pathlib
import subprocess
import sys
import tempfile
import unittest

CHECK = pathlib.Path(__file__).resolve().parent / "check-owners.py"
HOSTED = "../monitor/host/hosted/"
HEADERS = {
    "state/core/cs-run.h": "typedef struct\n{\n  /* Written by a.c */\n  Retry retry, other;\n} CsResourceRun;\n"
                           "typedef struct\n{\n  /* Written by b.c */\n  Migration migration;\n} CsGroupRun;\n",
    "state/core/cs-watch.h": "typedef struct\n{\n  /* Written by b.c */\n  GHashTable *ids;\n} CsWatch;\n",
    HOSTED + "cs-hosted-private.h": "struct _CsHosted\n{\n  /* Written by a.c */\n  Role role;\n};\n",
}
PASSED = (0, "each field has one writer")
WRITES = [
    "cs_engine_resource_run (get (all[i]))->retry = none;",
    "CsResourceRun *own = get (); x = own->retry.waits |= 1;",
    "CsResourceRun *one = get (), *two = get (); two->retry.ms[i]++;",
    "CsResourceRun *run; --run->retry.waits;",
    "CsResourceRun *run; Retry *alias = &run->retry;",
]
GROUP_WRITES = [
    "cs_engine_group_run (((Claim *) all[i])->group)->migration.n_resumes = 0;",
    "CsGroupRun *run = get (); run->migration = (Migration){ 0 };",
    "Step step = { self, &cs_engine_group_run (group)->migration };",
]


class Owners(unittest.TestCase):
    def check(self, name, code):
        with tempfile.TemporaryDirectory() as root:
            for file, text in {**HEADERS, name: code}.items():
                path = pathlib.Path(root, "service/engine", file)
                path.parent.mkdir(parents=True, exist_ok=True)
                path.write_text(text)
            done = subprocess.run([sys.executable, CHECK, root], stdout=subprocess.PIPE, text=True, check=False)
        return done.returncode, done.stdout.strip()

    def test_only_the_owner_writes(self):
        for code in WRITES:
            with self.subTest(code):
                self.assertEqual(self.check("a.c", code), PASSED)
                self.assertEqual(self.check("b.c", code), (1, "b.c writes CsResourceRun.retry, which belongs to a.c"))

    def test_a_nested_struct_of_a_group_has_one_owner(self):
        for code in GROUP_WRITES:
            with self.subTest(code):
                self.assertEqual(self.check("b.c", code), PASSED)
                self.assertEqual(self.check("a.c", code), (1, "a.c writes CsGroupRun.migration, which belongs to b.c"))

    def test_a_part_of_a_hosted_resource_has_one_owner(self):
        code = "void f (CsHosted *self)\n{\n  self->role.deadline = 0;"
        self.assertEqual(self.check(HOSTED + "a.c", code), PASSED)
        self.assertEqual(self.check(HOSTED + "b.c", code), (1, "b.c writes CsHosted.role, which belongs to a.c"))

    def test_changing_a_container_is_a_write(self):
        self.assertEqual(self.check("a.c", "g_hash_table_add (self->watch->ids, id);"),
                         (1, "a.c writes CsWatch.ids, which belongs to b.c"))

    def test_no_file_overwrites_the_whole_struct(self):
        self.assertEqual(self.check("a.c", "CsResourceRun *run; *run = empty;"),
                         (1, "a.c writes CsResourceRun.*, which belongs to several files"))

    def test_reads_and_other_types_are_accepted(self):
        code = "CsResourceRun *run; const Retry *r = &run->retry; x = y && run->other == 1;\n}\n"
        self.assertEqual(self.check("b.c", code + "CsJobRun *run; run->retry = 1;"), PASSED)

    def test_a_field_needs_an_owner(self):
        self.assertEqual(self.check("state/core/cs-watch.h", "typedef struct\n{\n  int ms;\n} CsWatch;"),
                         (1, "state/core/cs-watch.h: CsWatch.ms has no owner"))

    def test_reports_only_read(self):
        self.assertEqual(self.check("report/c.c", "cs_engine_group_run (group)->token = 0;"),
                         (1, "report/c.c writes CsGroupRun.token, but report/ only reads"))


if __name__ == "__main__":
    unittest.main()
