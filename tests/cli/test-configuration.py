#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Configuration files and `config commands`, against the real service."""
import json
import os
import random
import shlex
import subprocess
import unicodedata
import unittest

from real_service import ENVIRONMENT, LIMIT_S, SOURCE, ServiceCase

FIXTURE = (SOURCE / "tests/compat/0.2/format-2.conf").read_text()
RELEASED = (SOURCE / "tests/compat/0.2/format-2.exported").read_text()
# The file does not mention the initial values of the cluster, so they stay. An export now states them all.
EXPORTED = RELEASED.replace("12h\n", "12h\nOnLeaseLost = auto\nOnStopFailure = fence\n", 1).replace(
    "Address = 192.0.2.50", "SafeWithoutFencing = no\nAddress = 192.0.2.50")
FORMAT_3 = (SOURCE / "tests/compat/format-3.conf").read_text()
CHANGED_DEFAULTS = ("OnLeaseLost", "OnStopFailure", "SafeWithoutFencing")
WEB = "format = 2\n[group web]\n[resource app]\nGroup = web\nType = generic-application\nCommandLine = /bin/true\n"


class Format2(ServiceCase):
    def changed(self, text, options=""):
        item = json.loads(self.apply(text, f"--json {options}"))["items"][0]
        self.assertEqual(item["already"], not item["changed"])
        return item["changed"]

    def test_file_of_release_0_2(self):
        self.assertTrue(self.changed(FIXTURE))
        self.assertEqual(self.export(), EXPORTED)
        self.assertEqual(self.get("fence/ipmi", "DelayMs"), "5000")
        values = json.loads(self.check("resource show 'web server' --json"))["resource"]["private_properties"]
        self.assertEqual((values["Environment"], values["StopTimeoutMs"]),
                         (["ACCOUNT=(secret)", "LIST=(secret)"], 60500))
        self.assertIn(r"Environment = ['ACCOUNT=CORP\\anna', 'LIST=a,b']", self.check("config export"))
        revision = self.get("group/web", "Revision")
        for text in (FIXTURE, RELEASED, EXPORTED, self.check("config export")):
            self.assertFalse(self.changed(text))
        self.assertEqual(self.get("group/web", "Revision"), revision)

    def test_new_group_can_be_started(self):
        self.apply(WEB.replace("/bin/true", "/bin/sleep 600"))
        self.check("group online web")
        self.check("group offline web")

    def test_default_export_is_format_1(self):
        self.assertIn("\nformat = 1\n", self.check("config export"))
        self.check("config export --format=4", 2)

    def test_format_1_takes_plain_booleans_and_durations(self):
        self.apply(FIXTURE)
        text = self.check("config export")
        for exact, plain in [("AutoFailback = true", "AutoFailback = Yes"), ("uint32 5000", "5s"),
                             ("format = 1", "Format = 1  # edited")]:
            self.assertIn(exact, text)
            text = text.replace(exact, plain)
        self.assertFalse(self.changed(text))

    def test_format_1_takes_values_as_typed(self):
        self.apply("format = 2\n[group café]\nDescription = Zürich\nFailbackWindow = 22-8\n[resource ip]\n"
                   "Group = café\nType = ip-address\nRestartAction = none\nAddress = 192.0.2.7/24\n")
        text = self.check("config export")
        for exact, typed in [("(22, 8)", "(022, 08)"), ("'none'", "'None'"), ("PrefixLength = uint32 24\n", ""),
                             ("192.0.2.7", "192.0.2.7/24")]:
            self.assertIn(exact, text)
            text = text.replace(exact, typed)
        self.assertFalse(self.changed(text))
        self.assertIn("PrefixLength has another value", self.apply(text + "PrefixLength = 16\n", code=2))
        for export in (text, self.export()):
            self.assertFalse(self.changed(unicodedata.normalize("NFD", export)))

    def test_missing_format_line_is_named(self):
        self.assertIn("format = 3", self.apply("[group web]\n", code=2))
        self.assertIn("format = 1", self.apply("[/groups/a]\n", code=2))

    def test_diff_compares_meaning(self):
        self.apply(FIXTURE)
        for text in (FIXTURE, self.check("config export")):
            saved = "\ufeff# kept in git\r\n" + text.replace("\n", " \r\n")
            for encoding in ("utf-8", "utf-16-le", "utf-16-be"):
                self.assertEqual(self.check("config diff -", 0, saved.encode(encoding)), "")
        self.check("config diff -", 0, FIXTURE.replace("[group web]", "[Group WEB]").encode())
        difference = self.check("config diff -", 1, FIXTURE.replace("03000", "7").encode())
        self.assertEqual([line for line in difference.splitlines()[2:] if line[0] in "+-"],
                         ["-Priority = 3000", "+Priority = 7"])
        self.assertIn("+CommandLine = /bin/true", self.check("config diff - --merge", 1, WEB.encode()))
        self.assertIn("Line 3", self.check("config diff -", 2, b"format = 2\n[group x]\nDescription = caf\xe9\n"))

    def test_errors_name_the_line(self):
        for lines, words in [
            ("RestartTreshold = 2", "Did you mean “RestartThreshold”?"),
            ("PendingTimeout = 30", "PendingTimeout=30s"),
            ("PendingTimeoutMs = 60.000", "thousands separator"),
            ("RestartAction = sometimes", "none|restart|failover"),
            ("commandline = again", "already set on line 6"),
            ("PossibleOwners = Z", "node “Z” does not exist"),
            ("DependencyExpression = ap", "Did you mean “app”?"),
            ("Checkpoints = relative/path", "relative/path"),
            ("Maintenance = yes", "cannot be set"),
            ('Description = "C:\\data"', "backslash"),
            ("just words", "expected a [section]"),
            ("[resource app]", "line 3"),
            ("[resouce x]", "Did you mean “resource”?"),
            ("[node Z]", "node “Z” does not exist"),
            ("[resource x]\nGroup = web", "no Type"),
            ("[fence x]", "no Agent"),
        ]:
            with self.subTest(lines):
                message = self.apply(WEB + lines, code=2)
                self.assertIn("Line 7", message)
                self.assertIn(words, message)
        self.assertIn("Line 8", self.apply(WEB + "[fence x]\nAgent = /bin/sh", code=2))
        self.assertEqual(self.export(), self.empty)

    def test_number_without_unit_gets_a_warning(self):
        self.assertIn("Line 7: PendingTimeout=30000 has no unit", self.apply(WEB + "PendingTimeout = 30000"))

    def test_merge_and_scope(self):
        self.apply(FIXTURE)
        self.apply("format = 2\n[group other]\n[group web]\nPriority =\n[resource data]\nParameters.motd = hi\n",
                   "--merge")
        merged = EXPORTED.replace("Priority = 3000\n", "").replace('"two\\nlines"', "hi")
        self.assertEqual(self.export(), merged.replace("[group web]", "[group other]\n\n[group web]"))
        part = self.check("config export group/other --format=2")
        self.assertIn("outside the file's scope", self.apply(part + "[group web]\n", code=2))
        self.apply(part + "Priority = 1\n")
        self.assertEqual(self.export(), merged.replace("[group web]", "[group other]\nPriority = 1\n\n[group web]"))
        self.assertFalse(self.changed(self.check("config export group/web --format=2")))

    def test_secrets_stay(self):
        self.check("fence create ipmi --agent=fence_ipmilan ip=192.0.2.11 username=admin password=-", given=b"sesame\n")
        text = self.export()
        self.assertNotIn("sesame", text + self.check("config commands"))
        self.assertFalse(self.changed(text))
        self.assertFalse(self.changed(text + "password = sesame\n"))
        self.assertIn("is a secret", self.apply(text + "password =\n", code=2))
        self.assertIn("password=@FILE", self.check("config commands"))

    def test_masked_secrets_stay(self):
        text = WEB + "SecretProperties = StopCommand\nStopCommand = /bin/true sesame\n"
        text += "Environment = DB_PASSWORD=sesame\n"
        self.apply(text)
        self.assertIn("Environment = DB_PASSWORD=(secret)", self.export())
        for export in (self.export(), self.check("config export")):
            self.assertNotIn("sesame", export)
            self.assertFalse(self.changed(export))
            self.check("config diff -", 0, export.encode())
        self.assertFalse(self.changed(text))
        self.check("config diff -", 0, text.encode())
        other = text.replace("true sesame", "false sesame")
        for output in (self.check("config diff -", 1, other.encode()), self.apply(other, "--plan")):
            self.assertIn("StopCommand: changed (secret)", output)
            self.assertNotIn("sesame", output)
        self.assertNotIn("sesame", self.apply(WEB + "StopCommand: sesame==\n", code=2))
        unmarked = self.check("config diff - --merge", 1, b"format = 2\n[resource app]\nSecretProperties =\n")
        self.assertNotIn("sesame", unmarked + self.check("config commands"))


class Defaults(ServiceCase):
    def exact(self) -> str:
        return self.check("config export --format=3")

    def drop_changed_defaults(self) -> None:
        """Stores the objects as release 0.3 did."""
        lines = self.check("config export --format=1").splitlines(keepends=True)
        self.apply("".join(line for line in lines if line.split(" ")[0] not in CHANGED_DEFAULTS))

    def list_changed_defaults(self) -> list[str]:
        return [line for line in self.exact().splitlines() if line.split(" ")[0] in CHANGED_DEFAULTS]

    def test_a_reset_gives_what_a_new_object_has(self) -> None:
        self.apply(FORMAT_3)
        new = self.list_changed_defaults()
        old = ["OnLeaseLost = terminate", "OnStopFailure = block", "SafeWithoutFencing = no"]
        self.drop_changed_defaults()
        self.assertEqual(sorted(set(self.list_changed_defaults())), old)
        self.assertEqual(self.get("resource/address", "SafeWithoutFencing"), "no")
        self.check("cluster set OnStopFailure= OnLeaseLost=")
        self.check("resource set address SafeWithoutFencing=")
        self.assertEqual(self.list_changed_defaults(), new)
        self.check("undo --yes")
        self.assertEqual(self.get("resource/address", "SafeWithoutFencing"), "no")
        for number in 2, 3:
            self.drop_changed_defaults()
            self.apply(f"format = {number}\n[cluster]\nOnStopFailure =\nOnLeaseLost =\n"
                       "[resource address]\nSafeWithoutFencing =\n", "--merge")
            self.assertEqual(self.list_changed_defaults(), new)

    def test_old_data_stores_the_former_defaults(self) -> None:
        self.apply(FORMAT_3)
        lines = self.check("config export").splitlines(keepends=True)
        old = "".join(line for line in lines if line.split(" ")[0] not in CHANGED_DEFAULTS)
        for start in self.check("config export"), self.empty:
            self.apply(start)
            self.apply(old)
            stored = [line for line in self.check("config export").splitlines() if line.startswith(CHANGED_DEFAULTS)]
            self.assertEqual(sorted(stored), ["OnLeaseLost = 'terminate'", "OnStopFailure = 'block'",
                                              "SafeWithoutFencing = 'no'", "SafeWithoutFencing = 'no'"])
            self.assertFalse(json.loads(self.apply(old, "--json"))["items"][0]["changed"])
            self.check("config diff -", 0, old.encode())

    def test_a_retired_event_kind_gets_its_successor(self) -> None:
        text = "format = 3\n[alert ops]\nProgram = /bin/true\nKinds = owner-assigned,failover\n"
        self.apply(text, "--merge")
        self.assertIn("Kinds = failover,group-placed\n", self.exact().replace(", ", ","))
        self.assertFalse(json.loads(self.apply(text, "--merge --json"))["items"][0]["changed"])

    def test_format_3_gives_what_commands_give(self) -> None:
        self.check("group create web Priority=2000")
        self.check("resource create address --group=web --type=ip-address Address=192.0.2.50")
        self.check("resource create fenced --group=web --type=ip-address Address=192.0.2.51 SafeWithoutFencing=no")
        self.check("resource create app --group=web --type=generic-application CommandLine=/bin/true "
                   "RestartThreshold=3 HealthCheckMisses=3")
        by_commands = self.exact()
        self.check("config diff -", 0, FORMAT_3.encode())
        self.apply(self.empty)
        self.drop_changed_defaults()
        self.apply(FORMAT_3, "--strict")
        self.assertEqual(self.exact(), by_commands)
        self.assertEqual(self.get("resource/address", "SafeWithoutFencing"), "auto")
        without = FORMAT_3.replace("RestartThreshold = 3\n", "")
        self.assertIn("-RestartThreshold = 3", self.check("config diff -", 1, without.encode()))

    def test_a_claim_of_safety_without_effect_is_a_warning(self) -> None:
        self.check("group create web")
        said = self.check("resource create files --group=web --type=file-system Device=/dev/vdz1 MountPoint=/srv/files")
        self.assertNotIn("has no effect", said)
        self.assertIn("has no effect on “files”", self.check("resource set files SafeWithoutFencing=yes"))

    def test_format_2_keeps_its_defaults_and_warns(self) -> None:
        text = FORMAT_3.replace("format = 3", "format = 2")
        self.drop_changed_defaults()
        for options in ("--plan", ""):
            said = self.apply(text, options)
            self.assertIn("without SafeWithoutFencing gets 'no'", said)
        self.apply(text, "--strict")
        self.apply(FORMAT_3.replace("Priority = 2000", ""), "--merge")
        self.assertEqual(self.get("resource/address", "SafeWithoutFencing"), "no")
        old, commands = self.exact(), self.check("config commands")
        self.assertIn("OnStopFailure = block", old)
        self.apply(self.empty)
        self.apply(old)
        self.assertEqual(self.exact(), old)
        self.apply(self.empty)
        subprocess.run(["sh", "-ec", commands], env=ENVIRONMENT, stdout=subprocess.DEVNULL, timeout=LIMIT_S, check=True)
        self.assertEqual(self.exact(), old)

    def test_format_3_refuses_what_commands_refuse(self) -> None:
        for line, word in (("SecretProperties = Description", "cannot hide"), ("CheckCommand = a && b", "shell")):
            with self.subTest(line):
                self.assertIn(word, self.apply(WEB.replace("= 2", "= 3") + line + "\n", code=2))
                self.assertIn(word, self.apply(WEB + line + "\n"))
            self.apply(self.empty)

    def test_format_2_resets_no_initial_value_without_a_line(self) -> None:
        self.apply(FORMAT_3)
        new = self.exact()
        self.assertIn("OnLeaseLost = auto", new)
        self.apply(FORMAT_3.replace("format = 3", "format = 2"), "--strict")
        self.assertEqual(self.exact(), new)

    def test_an_export_in_format_2_brings_back_old_defaults(self) -> None:
        self.apply(FORMAT_3)
        self.drop_changed_defaults()
        old, exported = self.exact(), self.export()
        self.check("config diff -", 0, exported.encode())
        self.apply(FORMAT_3)
        self.assertNotEqual(self.exact(), old)
        self.apply(exported, "--strict")
        self.assertEqual((self.exact(), self.export()), (old, exported))

    def test_a_new_redis_needs_its_loss_accepted(self) -> None:
        create = "resource create cache --group=db --type=redis-replicated"
        section = "[group db]\nClone = yes\nPrimaryCount = 1\n[resource cache]\nGroup = db\nType = redis-replicated\n"
        for number in 2, 3:
            self.assertIn("AcceptLoss=yes", self.apply(f"format = {number}\n{section}", "--merge", 2))
        self.check("group create db Clone=yes PrimaryCount=1")
        for answer in "", "AcceptLoss=no":
            self.assertIn("can lose the last writes", self.check(f"{create} {answer}", 2))
        self.check(f"{create} AcceptLoss=yes")
        self.check("resource set cache AcceptLoss=")
        self.apply(self.exact() + "Port = 7000\n")

    def test_only_redis_renames_synchronous(self) -> None:
        self.check("group create db Clone=yes PrimaryCount=1")
        settings = "--group=db Replication=synchronous"
        self.check(f"resource create cache --type=redis-replicated AcceptLoss=yes {settings}")
        for number in 1, 2, 3:
            self.check("resource set cache Replication=strict")
            text = self.check(f"config export --format={number}").replace("strict", "synchronous")
            self.apply(text)
            self.assertNotRegex(self.exact(), "strict|synchronous")
        self.assertIn("Replication = guarded", self.exact())
        self.check("config diff -", 0, text.encode())
        self.check("resource set cache Replication=synchronous")
        self.assertNotRegex(self.exact() + self.check("resource show cache"), r"\bsynchronous")
        self.check(f"resource create sql --type=postgresql-replicated {settings}")
        self.assertIn("Replication = synchronous", self.exact())

    def test_format_2_keeps_a_default_that_means_more_when_set(self) -> None:
        self.apply(WEB + "[resource unit]\nGroup = web\nType = generic-service\n"
                   "ServiceName = a.service\nStopGrace = 1h\n")
        self.assertIn("StopGrace = 1h", self.exact())
        self.assertIn("StopGrace = 1h", self.export())

    def test_three_means_three_in_format_2(self) -> None:
        self.apply(WEB + "RestartThreshold = 3\n")
        self.assertIn("RestartThreshold = uint32 3", self.check("config export"))
        # Release 0.4 exported this cluster without the line.
        self.apply(WEB)
        self.assertIn("RestartThreshold = 3", self.export())
        self.apply(WEB + "RestartThreshold =\n")
        self.assertNotIn("RestartThreshold", self.check("config export"))


class RoundTrips(ServiceCase):
    """Random configurations, made by commands, come back from an export and from `config commands`."""

    PIECES = ["a", "B", "é", "日本", " ", " # ", "#", "'", '"', "\\", ",", ";", "=", "[", "]", "$HOME", "&", "|", "-",
              "(", "."]

    def text(self):
        return "".join(self.random.choices(self.PIECES, k=self.random.randint(1, 5)))

    def names(self, count):
        return [f"{self.text().strip()}{number}" for number in range(count)]

    def some(self, **values):
        return [f"{name}={value}" for name, value in values.items() if self.random.random() < 0.6]

    def do(self, verb, *words):
        self.check(f"{verb} -- {shlex.join(words)}")

    def duration(self):
        return f"{self.random.choice([1001, 60500, 3600000, self.random.randint(1000, 86400000)])}ms"

    def make_resources(self, group, names):
        for number, name in enumerate(names):
            common = self.some(Description=self.text() + "\n", RestartPeriod=self.duration(), SeparateMonitor="on",
                               RestartAction=self.random.choice(["none", "restart", "failover"]))
            environment = json.dumps([f"A={self.text()}", f"B={self.text()}"], ensure_ascii=False)
            parameters = json.dumps({"z": self.text(), "a": ""}, ensure_ascii=False)
            kind, private = self.random.choice([
                ("generic-application",
                 ["CommandLine=/bin/true", *self.some(Environment=environment, StopTimeout=self.duration())]),
                ("generic-script", ["ScriptPath=/bin/true", *self.some(Parameters=parameters)]),
                ("ip-address", [f"Address=192.0.2.{self.random.randint(1, 254)}/24", *self.some(ConflictCheck="no")])])
            self.do(f"resource create --type={kind} --group={shlex.quote(group)}", name, *common, *private)
            if number > 0:
                quoted = [json.dumps(other, ensure_ascii=False) for other in names[:number]]
                self.do("resource set-dependencies", name, self.random.choice([" & ", " | "]).join(quoted))
        self.do("resource add-checkpoint", names[0], f"/etc/a, {self.random.random()}.conf")

    def make_configuration(self):
        devices = ["pdu 1", "pdu'2", "ipmi"]
        for device in devices:
            self.do("fence create --agent=fence_apc", device, "ip=192.0.2.1", f"username=u{self.text()}",
                    *self.some(DelayMs="7s", Action="off", Plugs="A=7", Description=self.text()))
        self.random.shuffle(devices)
        self.do("node fence-levels", "A", devices[0], ",".join(devices[1:]))
        self.do("cluster set", f"Description={self.text()}", *self.some(BackupsKept=3, OnFenced="stop"))
        self.do("node set --private", "A", f"rack={self.text()}")
        self.do("type set", "ip-address", f"IsAlivePollInterval={self.duration()}")
        resources = self.names(6)
        for number, group in enumerate(self.names(2)):
            self.do("group create", group, *self.some(Priority=self.random.randint(0, 4999), FailbackWindow="22-6",
                                                      AntiAffinity=json.dumps([self.text()], ensure_ascii=False)))
            self.do("group set --private", group, f"k {self.text().replace('=', '')}k={self.text()}")
            self.do("group owners", group, "A")
            self.make_resources(group, resources[3 * number:3 * number + 3])

    def describe(self):
        """What the service shows of the objects, independently of the export."""
        def strip(value):
            if isinstance(value, dict):
                return {key: strip(item) for key, item in value.items()
                        if key not in ("id", "revision", "owner_node", "monitor_process")}
            return sorted((strip(item) for item in value), key=repr) if isinstance(value, list) else value
        return [strip(json.loads(self.check(f"{noun} list --json"))["items"]) for noun in ("resource", "fence")]

    def test_round_trips(self):
        first = int(os.environ.get("CLUSTER_TEST_SEED", "1"))
        for seed in range(first, first + 3):
            with self.subTest(seed=seed):
                self.random = random.Random(seed)
                self.apply(self.empty)
                self.make_configuration()
                text, commands, shown = self.export(), self.check("config commands"), self.describe()
                self.assertEqual(self.check("config diff -", 0, text.encode()), "")
                self.apply(self.empty)
                self.apply(text)
                self.assertEqual((self.export(), self.describe()), (text, shown))
                self.apply(self.empty)
                subprocess.run(["sh", "-ec", commands], env=ENVIRONMENT, stdout=subprocess.DEVNULL, timeout=LIMIT_S,
                               check=True)
                self.assertEqual((self.export(), self.describe()), (text, shown))


if __name__ == "__main__":
    unittest.main()
