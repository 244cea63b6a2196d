#!/usr/bin/python3
# SPDX-License-Identifier: GPL-2.0-or-later
"""Tests `cluster config from-pacemaker`, and applies its result to the demo cluster."""
import configparser
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

BUILD = pathlib.Path(os.environ["CLUSTER_BUILD_DIR"]).resolve()
CIBS = pathlib.Path(__file__).resolve().parent / "cibs"
DATABASE = (CIBS / "database.xml").read_text()
PROMOTABLE = '<master id="m"><primitive id="p" class="ocf" provider="heartbeat" type="Stateful"/></master>'


def cluster(*words, given=b""):
    done = subprocess.run([BUILD / "cli/cluster", *words], input=given, capture_output=True, check=False, timeout=300)
    return done.returncode, done.stdout.decode(), done.stderr.decode()


def convert(cib, *options):
    return cluster("config", "from-pacemaker", "-", *options, given=cib if isinstance(cib, bytes) else cib.encode())


def parse(text):
    parser = configparser.ConfigParser(delimiters=[" = "], interpolation=None)
    parser.optionxform = str
    parser.read_string("[top]\n" + text)
    return {name: dict(parser[name]) for name in parser.sections()}


def pairs(owner, values):
    return "".join(f'<nvpair id="{owner}-{name}" name="{name}" value="{value}"/>' for name, value in values.items())


def device(name, agent, **parameters):
    return f"""<primitive id="{name}" class="stonith" type="{agent}">
      <instance_attributes id="{name}-parameters">{pairs(name, parameters)}</instance_attributes></primitive>"""


def primitive(name, meta):
    return f"""<primitive id="{name}" class="lsb" type="{name}">
      <meta_attributes id="{name}-meta">{pairs(name, meta)}</meta_attributes></primitive>"""


def colocation(dependent, provider, score="INFINITY", more=""):
    return f'<rsc_colocation id="{dependent}-with" rsc="{dependent}" with-rsc="{provider}" score="{score}" {more}/>'


def location(name, node, score, more=""):
    return f'<rsc_location id="{name}-on-{node}" rsc="{name}" node="{node}" score="{score}" {more}/>'


def small_cib(constraints, names="abcd", extra="", options="", devices=None, nodes=2):
    primitives = "".join(f'<primitive id="{name}" class="lsb" type="{name}"/>' for name in names)
    primitives += device("pdu", "fence_example") if devices is None else devices
    members = "".join(f'<node id="{number}" uname="n{number}"/>' for number in range(1, nodes + 1))
    return f"""<configuration>
      <crm_config><cluster_property_set id="options">{options}</cluster_property_set></crm_config>
      <nodes>{members}</nodes>
      <resources>{primitives}{extra}</resources><constraints>{constraints}</constraints></configuration>"""


def resource_set(names, attributes=""):
    members = "".join(f'<resource_ref id="{name}"/>' for name in names)
    return f'<resource_set id="set-{names}" {attributes}>{members}</resource_set>'


class Conversion(unittest.TestCase):
    maxDiff = None

    def sections(self, cib, *options, code=0):
        result, output, errors = convert(cib, *options)
        self.assertEqual(result, code, errors)
        return parse(output)

    def dependencies(self, constraints, code=0, **more):
        return {f"{name[6:]}>{key[10:]}".replace("-group", ""): value
                for name, section in self.sections(small_cib(constraints, **more), code=code).items()
                for key, value in section.items() if key.startswith("DependsOn.")}

    def losses(self, cib):
        """Returns the messages by the id of their element."""
        found = {}
        for item in json.loads(convert(cib, "--json")[1])["items"]:
            if item["severity"] == "loss":
                found[item["id"]] = found.get(item["id"], "") + item["message"]
        return found

    def test_utilization_becomes_capacity_and_demands(self):
        def size(owner, **values):
            return f'<utilization id="{owner}-size">{pairs(owner, values)}</utilization>'

        extra = f"""<template id="t" class="lsb" type="t">{size("t", cpu=2, memory=100)}</template><group id="g">
          <primitive id="x" template="t">{size("x", memory=512)}</primitive><primitive id="y" template="t"/></group>"""
        cib = small_cib("", "", extra, pairs("o", {"placement-strategy": "balanced"}))
        cib = cib.replace('uname="n1"/>', f'uname="n1">{size("n1", cpu=8, memory=4096)}</node>')
        code, text, errors = convert(cib)
        sections = parse(text)
        self.assertEqual(code, 0, errors)
        self.assertEqual((sections["group g"]["Demands.cpu"], sections["group g"]["Demands.memory"]), ("4", "612"))
        self.assertEqual([sections[node]["Capacity.memory"] for node in ("node n1", "node n2")], ["4096", "0"])
        self.assertNotIn("Demands", convert(cib.replace("balanced", "default"))[1])
        self.assertEqual(convert(cib.replace("balanced", "minimal"))[0], 12)
        self.assertEqual(convert(cib.replace("512", "many"))[0], 12)

    def test_a_database(self):
        self.assertEqual(list(self.losses(DATABASE)), ["web-apart"])
        self.assertEqual(self.sections(DATABASE, code=12), {
            "top": {"format": "2"},
            "cluster": {"OnStopFailure": "fence"},
            "node ash": {"Attributes.site": "Zürich", "FenceLevels": "ipmi-ash; pdu"},
            "node elm": {"FenceLevels": "pdu"},
            "node oak": {"FenceLevels": "pdu"},
            "fence pdu": {"Agent": "fence_apc", "Action": "off", "DelayMs": "5s", "Plugs.ash": "1", "Plugs.elm": "2",
                          "Plugs.oak": "3", "private.ip": "192.0.2.9", "private.password": r'"s3cr3t # \"one\""'},
            "fence ipmi-ash": {"Agent": "fence_ipmilan", "Action": "off", "private.ip": "192.0.2.11",
                               "private.password": "s3cr3t"},
            "group ms-data": {"Clone": "yes", "InstanceCount": "2", "PrimaryCount": "1",
                              "PlacementRules": "forbid #uname = oak",
                              "PrimaryRules": "prefer #uname = elm weight 500", "AutoFailback": "yes"},
            "resource data": {"Group": "ms-data", "Type": "ocf-agent", "Agent": "ocf:heartbeat:Stateful",
                              "RestartThreshold": "1", "IsAlivePollIntervalMs": "11s", "PrimaryMonitorIntervalMs": "9s",
                              "MonitorTimeoutMs": "25s", "PromoteTimeoutMs": "5min"},
            "group db": {"DependsOn.ms-data": "same-node primary", "AntiAffinity": "web-apart",
                         "EnforceAntiAffinity": "yes"},
            "resource files": {"Group": "db", "Type": "ocf-agent", "Agent": "ocf:heartbeat:Filesystem",
                               "Parameters.device": "-U 1234", "Parameters.directory": "/srv/db/",
                               "RestartThreshold": "1", "IsAlivePollIntervalMs": "20s", "StopTimeoutMs": "1min 30s"},
            "resource address": {"Group": "db", "Type": "ocf-agent", "Agent": "ocf:heartbeat:IPaddr2",
                                 "Parameters.ip": "192.0.2.50", "Parameters.cidr_netmask": "24",
                                 "RestartThreshold": "1", "IsAlivePollIntervalMs": "10s",
                                 "DependencyExpression": "files"},
            "group web-group": {"DependsOn.db": "anywhere", "AntiAffinity": "web-apart", "EnforceAntiAffinity": "yes",
                                "PlacementRules": "forbid not defined site or site != 'Zürich'", "Priority": "1999"},
            "resource web": {"Group": "web-group", "Type": "generic-service", "ServiceName": "nginx.service",
                             "RestartThreshold": "1", "IsAlivePollIntervalMs": "1min"},
            "alert log": {"Program": "/usr/share/pacemaker/alerts/alert_file.sh", "Recipient": "/var/log/alerts",
                          "Severity": "info", "Kinds": "fencing"},
        })

    def test_native_types_only_where_they_do_the_same(self):
        sections = self.sections(DATABASE, "--native", code=12)
        self.assertLessEqual({"Type": "ip-address", "Address": "192.0.2.50", "PrefixLength": "24"}.items(),
                             sections["resource address"].items())
        self.assertLessEqual({"Type": "file-system", "Device": "UUID=1234", "MountPoint": "/srv/db"}.items(),
                             sections["resource files"].items())
        sections = self.sections(DATABASE.replace("cidr_netmask", "iflabel"), "--native", code=12)
        self.assertEqual(sections["resource address"]["Type"], "ocf-agent")

    def test_native_types_only_where_they_can_adopt(self):
        on_loopback = DATABASE.replace('name="cidr_netmask" value="24"', 'name="nic" value="lo"')
        for address, expected in ("127.0.0.9", "ip-address"), ("127.0.0.1", "ocf-agent"), ("192.0.2.50", "ocf-agent"):
            sections = self.sections(on_loopback.replace("192.0.2.50", address), "--native", code=12)
            self.assertEqual(sections["resource address"]["Type"], expected)
        with tempfile.TemporaryDirectory() as folder:
            os.symlink(".", f"{folder}/link")
            sections = self.sections(DATABASE.replace("/srv/db/", f"{folder}/link"), "--native", code=12)
        self.assertEqual(sections["resource files"]["Type"], "ocf-agent")

    def test_an_order_after_a_member_of_a_group(self):
        group = f'<group id="g">{primitive("x", {})}{primitive("y", {})}</group>'
        for member, code in ("x", 12), ("y", 0):
            self.assertEqual(self.dependencies(f'<rsc_order id="o" first="{member}" then="a"/>', code, extra=group),
                             {"a>g": "anywhere"})

    def test_every_loss_is_named_without_passwords(self):
        code, output, errors = cluster("config", "from-pacemaker", CIBS / "losses.xml")
        json_code, report, _ = cluster("config", "from-pacemaker", CIBS / "losses.xml", "--json")
        items = json.loads(report)["items"]
        self.assertEqual((code, json_code, json.loads(report)["same_meaning"]), (12, 12, False))
        self.assertCountEqual([item["id"] for item in items if item["severity"] == "loss"],
                              ["far", "scsi", "vm-at-night", "nowhere", "vm-monitor", "check",
                               "containers", "vm-after-check", "vm-ticket", "vm-weekends", "from-the-future"])
        self.assertCountEqual(["{severity}: {id} ({element}): {message}".format(**item) for item in items],
                              [line for line in errors.splitlines() if line.startswith(("loss: ", "note: "))])
        self.assertIn("resource vm", parse(output))
        self.assertNotIn("s3cr3t", errors + report + convert(DATABASE)[2] + convert(DATABASE, "--json")[1])

    def test_live_migration(self):
        def guest(name):
            return f"""<primitive id="{name}" class="ocf" provider="heartbeat" type="VirtualDomain">
              <meta_attributes id="{name}-meta">{pairs(name, {"allow-migrate": "true"})}</meta_attributes>
              <operations><op id="{name}-to" name="migrate_to" interval="0" timeout="600"/></operations></primitive>"""

        sections = self.sections(small_cib("", extra=guest("v"), options=pairs("o", {"migration-limit": 3})))
        self.assertEqual(sections["cluster"]["ParallelMigrations"], "3")
        self.assertEqual(sections["resource v"]["AllowMigrate"], "yes")
        self.assertEqual(sections["resource v"]["MigrateToTimeoutMs"], "10min")
        group = f'<group id="g">{guest("v")}{guest("w")}</group>'
        self.assertEqual(list(self.losses(small_cib("", extra=group))), ["w"])
        self.assertIn("A move restarts", self.losses(small_cib(colocation("v", "a"), extra=guest("v")))["v"])

    def test_sets(self):
        sets = resource_set("ab", 'sequential="false"') + resource_set("cd")
        self.assertEqual(self.dependencies(f'<rsc_order id="o">{sets}</rsc_order>'),
                         {"c>a": "anywhere", "c>b": "anywhere", "d>c": "anywhere"})
        self.assertEqual(self.dependencies(f'<rsc_colocation id="o" score="INFINITY">{sets}</rsc_colocation>'),
                         {"a>d": "same-node", "b>d": "same-node", "d>c": "same-node"})
        either = sets.replace('sequential="false"', 'sequential="false" require-all="false"')
        self.assertEqual(self.dependencies(f'<rsc_order id="o">{either}</rsc_order>', code=12)["c>a"],
                         "anywhere optional")

    def test_kinds_of_order(self):
        for attributes, expected in [('kind="Optional"', {"b>a": "anywhere optional"}),
                                     ('score="0"', {"b>a": "anywhere optional"}),
                                     ('symmetrical="false"', {"b>a": "anywhere start-only"})]:
            self.assertEqual(self.dependencies(f'<rsc_order id="o" first="a" then="b" {attributes}/>'), expected)
        self.assertEqual(self.dependencies('<rsc_order id="o" first="a" then="b" kind="Serialize"/>', code=12), {})
        self.assertEqual(self.dependencies('<rsc_order id="o" first="a" then="b" first-action="stop"/>', code=12),
                         {"a>b": "anywhere"})

    def test_cycles(self):
        order = '<rsc_order id="o" first="a" then="b"/>'
        self.assertEqual(self.dependencies(order + colocation("a", "b"), code=12), {"b>a": "same-node"})
        self.assertEqual(self.dependencies(order + '<rsc_order id="p" first="b" then="a"/>', code=12),
                         {"b>a": "anywhere"})

    def test_a_primary_follows_a_group(self):
        constraint = colocation("m", "a", more='rsc-role="Promoted"')
        self.assertEqual(self.dependencies(constraint, extra=PROMOTABLE, code=12), {"m>a": "same-node for-primary"})

    def test_primaries_that_share_a_node(self):
        both = PROMOTABLE + f"""<clone id="k"><meta_attributes id="k-meta">{pairs("k", {"promotable": "true"})}
          </meta_attributes>{primitive("k1", {})}</clone>"""
        follows = colocation("a", "m", more='with-rsc-role="Promoted"')
        roles = 'rsc-role="Promoted" with-rsc-role="Promoted"'
        for constraints, expected in [
                (colocation("k", "m", more=roles), {"k>m": "same-node primary for-primary"}),
                (colocation("k", "m", more=f'{roles} influence="false"'),
                 {"k>m": "same-node primary for-primary follow-only"}),
                (follows + follows.replace("a-with", "a-too").replace('"m"', '"k"'),
                 {"a>m": "same-node primary", "a>k": "same-node primary"}),
                (follows + colocation("k", "a", more='rsc-role="Promoted"'),
                 {"a>m": "same-node primary", "k>a": "same-node for-primary"})]:
            self.assertEqual(self.dependencies(constraints, extra=both, code=0), expected)

    def test_a_group_follows_a_primary(self):
        for score, more, code, words in [("INFINITY", "", 0, "same-node primary"),
                                         ("INFINITY", 'influence="false"', 0, "same-node primary follow-only"),
                                         (2000, "", 12, "anywhere primary optional prefer-node")]:
            constraint = colocation("a", "m", score, f'with-rsc-role="Promoted" {more}')
            self.assertEqual(self.dependencies(constraint, extra=PROMOTABLE, code=code), {"a>m": words})

    def test_the_dependent_of_a_negative_colocation_gives_way(self):
        sections = self.sections(small_cib(colocation("t", "a", "-INFINITY"), extra=primitive("t", {"priority": 5})))
        self.assertEqual([sections[f"group {name}-group"].get("Priority") for name in "at"], [None, "1999"])

    def test_scores_and_stickiness_add_up_over_colocations(self):
        sticky = "".join(primitive(name, {"resource-stickiness": 100}) for name in "xy")
        for score, failback in (40, None), (60, "yes"):
            constraints = colocation("y", "x") + location("x", "n2", 150) + location("y", "n2", score)
            group = self.sections(small_cib(constraints, extra=sticky))["group x-group"]
            self.assertEqual((group["PreferredOwners"], group.get("AutoFailback")), ("n2", failback))

    def test_a_negative_total_bans_the_node(self):
        self.assertEqual(self.sections(small_cib(location("a", "n1", -5)))["group a-group"],
                         {"PlacementRules": "forbid #uname = n1"})

    def test_resource_discovery(self):
        for node, score, discovery in ("n1", "-INFINITY", "never"), ("n2", 0, "exclusive"):
            sections = self.sections(small_cib(location("a", node, score, f'resource-discovery="{discovery}"')))
            self.assertEqual(sections["resource a"]["PossibleOwners"], "n2")
        self.assertIn("a-on-n1", self.losses(small_cib(location("a", "n1", 5, 'resource-discovery="never"'))))

    def test_what_is_unknown_is_a_loss(self):
        cib = small_cib(location("a", "n1", 5, 'season="s3cr3t"') + location("b", "n1", "red")
                        + '<rsc_order id="o" first="a" then="b" kind="Sometimes"/>', extra=primitive("x", {"mood": 1}),
                        options=pairs("option", {"batch-limit": 3, "novelty": 1}))
        self.assertCountEqual(self.losses(cib), ["a-on-n1", "b-on-n1", "o", "x-mood", "option-novelty"])
        self.assertNotIn("s3cr3t", convert(cib)[2])

    def test_two_nodes_need_power_fencing_or_a_witness(self):
        for option in {"stonith-enabled": "false"}, {"stonith-watchdog-timeout": 10, "no-quorum-policy": "freeze"}:
            options = pairs("option", option)
            self.assertIn("quorum witness", self.losses(small_cib("", options=options, devices=""))["nodes"])
            sections = self.sections(small_cib("", options=options, devices="", nodes=3))
            self.assertNotIn("OnLeaseLost", sections["cluster"])
        one_sided = device("pdu", "fence_example", pcmk_host_list="n1")
        self.assertIn("“n2” has no fence device", self.losses(small_cib("", devices=one_sided))["nodes"])

    def test_devices_that_prove_nothing(self):
        for agent, word in [("external/sbd", "SBD"), ("fence_sbd", "SBD"), ("fence_kdump", "crash dump"),
                            ("fence_mpath", "Fabric"), ("null", "does not prove")]:
            cib = small_cib("", extra=device("f", agent))
            self.assertIn(word, self.losses(cib)["f"])
            self.assertNotIn("fence f", self.sections(cib, code=12))

    def test_the_sbd_disk_becomes_the_witness(self):
        for sbd in (device("f", "fence_sbd", devices="/dev/a$b,/dev/c"),
                    device("f", "external/sbd", sbd_device="/dev/a$b;/dev/c")):
            losses = self.losses(small_cib("", devices=sbd, nodes=3))
            self.assertEqual(list(losses), ["f"])
            self.assertTrue(losses["f"].endswith("cluster quorum witness disk Path='/dev/a$b'"))

    def test_a_reserved_disk_does_not_become_the_witness(self):
        for path, kind in (("/dev/sda2", "server"), ("/dev/sdab", "disk")):
            devices = device("f", "fence_sbd", devices=path) + device("s", "fence_scsi", devices="/dev/sda")
            self.assertIn(f"cluster quorum witness {kind}", self.losses(small_cib("", devices=devices, nodes=3))["f"])

    def test_scsi_fencing_becomes_reservations(self):
        def mount(name, path):
            values = pairs(name, {"device": path, "directory": f"/{name}", "fstype": "ext4"})
            return f"""<primitive id="{name}" class="ocf" provider="heartbeat" type="Filesystem">
              <instance_attributes id="{name}-parameters">{values}</instance_attributes></primitive>"""

        def cib(*resources):
            scsi = [device(name, "fence_scsi", devices="/dev/sdb, /dev/disk/by-id/wwn-1") for name in "fg"]
            return small_cib("", extra="".join(resources), devices="".join(scsi))

        def reserved(*resources):
            return {section["Path"]: section["Group"] for section in self.sections(cib(*resources), code=12).values()
                    if section.get("Type") == "physical-disk"}

        self.assertEqual(reserved(mount("x", "/dev/sdb1"), mount("y", "/dev/disk/by-id/wwn-1-part2"),
                                  mount("z", "/dev/disk/by-id/wwn-12")),
                         {"/dev/sdb": "x-group", "/dev/disk/by-id/wwn-1": "y-group"})
        self.assertEqual(reserved(mount("x", "/dev/sdb1"), mount("y", "/dev/sdb2")), {})
        clone = f'<clone id="all">{mount("x", "/dev/sdb")}</clone>'
        self.assertEqual(reserved(clone), {})
        self.assertIn("“/dev/sdb” is not reserved", self.losses(cib(clone))["f"])
        group = f'<group id="db">{primitive("login", {})}{mount("x", "/dev/vg/data")}</group>'
        for options in [], ["--native"]:
            sections = self.sections(cib(group, mount("y", "nas:/y")), *options, code=12)
            self.assertEqual(sections["resource db-disk-1"], {
                "Group": "db", "Type": "physical-disk", "Path": "/dev/sdb", "Reservation": "scsi",
                "DependencyExpression": "login"})
            self.assertEqual(sections["resource x"]["DependencyExpression"], "db-disk-2 and db-disk-1 and login")

    def test_a_controller_fences_one_node(self):
        def controllers(*addresses):
            return small_cib("", devices="".join(device(f"f{number}", "external/ibmrsa-telnet", nodename=f"n{number}",
                                                        ip_address=address)
                                                 for number, address in enumerate(addresses, 1)))

        self.assertEqual(self.sections(controllers("192.0.2.1", "192.0.2.2"))["node n2"], {"FenceLevels": "f2"})
        self.assertIn("the same machine", self.losses(controllers("192.0.2.1", "192.0.2.1"))["f2"])

    def test_a_slow_device_keeps_its_time(self):
        cib = small_cib("", devices=device("f", "fence_example", pcmk_reboot_timeout="8min", power_timeout=240))
        self.assertEqual(self.sections(cib)["fence f"]["private.power_timeout"], "480")

    def test_fencing_on_failure(self):
        resource = """<primitive id="x" class="lsb" type="x">
          <operations><op id="o" name="monitor" interval="5" on-fail="fence"/></operations></primitive>"""
        self.assertEqual(self.sections(small_cib("", extra=resource))["resource x"]["FenceOnFailure"], "yes")

    def test_drbd_needs_another_fence_handler(self):
        drbd = f"""<master id="m"><primitive id="p" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="i">{pairs("p", {"drbd_resource": "r0"})}</instance_attributes>
        </primitive></master>"""
        ban = location("m", "n2", "-INFINITY", 'role="Promoted"').replace("m-on-n2", "drbd-fence-by-handler-r0-m")
        cib = small_cib(ban, extra=drbd)
        self.assertCountEqual(self.losses(cib), ["p", "drbd-fence-by-handler-r0-m"])
        self.assertEqual(self.sections(cib, code=12)["group m"]["PrimaryRules"], "forbid defined drbd-outdated-r0")

    def test_the_state_of_an_agent_is_to_be_copied(self):
        errors = convert(small_cib("", options=pairs("option", {"hana_ha1_site_srHook_B": "SFAIL"})))[2]
        self.assertIn("cluster attribute set hana_ha1_site_srHook_B VALUE", errors)

    def test_what_waits_for_a_stopped_resource_stays_offline(self):
        stopped = """<primitive id="s" class="lsb" type="s">
          <meta_attributes id="m"><nvpair id="role" name="target-role" value="Stopped"/></meta_attributes>
        </primitive>"""
        cib = small_cib(f'<rsc_order id="o">{resource_set("sab")}</rsc_order>'
                        '<rsc_order id="p" first="s" then="c" kind="Optional"/>', extra=stopped)
        self.assertEqual(json.loads(convert(cib, "--json")[1])["running_groups"], ["c-group", "d-group"])

    @unittest.skipUnless(os.path.exists("/usr/sbin/fence_apc"), "needs fence-agents")
    def test_a_parameter_that_the_fence_agent_lacks(self):
        _, output, errors = convert(DATABASE.replace('name="ip" value="192.0.2.9"', 'name="rechecks" value="3"'))
        self.assertNotIn("private.rechecks", parse(output)["fence pdu"])
        self.assertIn("note: pdu-ip (nvpair)", errors)

    def test_cluster_monitor_becomes_an_alert(self):
        monitor = """<primitive id="m" class="ocf" provider="pacemaker" type="ClusterMon"><instance_attributes id="i">
          <nvpair id="e" name="extra_options" value="{}"/></instance_attributes></primitive>"""
        sections = self.sections(small_cib("", extra=monitor.format("--mail-to ops@example.org")))
        self.assertEqual((sections["alert m"]["Mail"], "resource m" in sections), ("ops@example.org", False))
        self.assertNotIn("alert m", self.sections(small_cib("", extra=monitor.format("-E /bin/notify")), code=12))

    def test_letter_case_of_elements(self):
        self.sections(small_cib("", extra='<Group id="g"><primitive id="p" class="lsb" type="x"/></Group>'), code=12)

    def test_an_opt_in_cluster(self):
        sections = self.sections(small_cib('<rsc_location id="l" rsc-pattern="^[ab]" node="n2" score="0"/>',
                                           options='<nvpair id="s" name="symmetric-cluster" value="false"/>'))
        self.assertEqual([sections[f"group {name}-group"]["PlacementRules"] for name in "abc"],
                         ["require (#uname = n2)"] * 2 + ["forbid defined #uname"])

    def test_files_as_people_save_them(self):
        expected = convert(DATABASE)
        for cib in [DATABASE.encode("utf-16"), DATABASE.encode("utf-8-sig"), "\n" + DATABASE.replace("\n", "\r\n"),
                    DATABASE.replace("UTF-8", "ISO-8859-1").encode("latin-1")]:
            self.assertEqual(convert(cib), expected)

    def test_what_is_not_a_cib(self):
        entity = f'<!DOCTYPE cib [<!ENTITY e SYSTEM "{CIBS / "losses.xml"}">]>' + small_cib("&e;")
        many = [f"r{number}" for number in range(200)]
        everything = "".join(resource_set(many, 'sequential="false"') for _ in range(2))
        for cib in ["", "primitive a Dummy", "<html/>", DATABASE[:900], b"\xff\x00\x01", entity,
                    small_cib(f'<rsc_order id="o">{everything}</rsc_order>', names=many)]:
            code, output, errors = convert(cib)
            self.assertEqual((code, output), (2, ""))
            self.assertIn("is not a readable CIB", errors)
        self.assertEqual(cluster("config", "from-pacemaker", CIBS / "missing.xml")[0], 2)
        self.assertEqual(cluster("config", "from-pacemaker", "/dev/zero")[0], 2)

    def test_the_result_applies_and_is_placed(self):
        with subprocess.Popen([BUILD / "service/demo/cluster-demo", "--quiet"], stdin=subprocess.PIPE,
                              stdout=subprocess.PIPE, text=True) as demo:
            address = f"--bus-address={demo.stdout.readline().strip()}"

            def check(*words, given=b""):
                code, output, errors = cluster(address, *words, given=given)
                self.assertEqual(code, 0, errors)
                return output.strip()

            check("config", "apply", "-", "--merge", "--yes", given=convert(DATABASE)[1].encode())
            for node in ("ash", "elm"):
                check("attribute", "set", "master-data", "5", f"--node={node}")
            for name in json.loads(convert(DATABASE, "--json")[1])["running_groups"]:
                check("group", "online", name)
            self.assertEqual([check("group", "show", name, "-g", "State,OwnerNode")
                              for name in ("ms-data", "db", "web-group")],
                             ["online\telm", "online\telm", "online\tash"])


if __name__ == "__main__":
    unittest.main()
