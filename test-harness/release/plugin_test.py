"""What the kubectl plugin does with backups and volumes, against a kubectl that plays answers back. PluginIT runs it against Kubernetes."""
import json
import os
import pathlib
import subprocess
import tempfile
import unittest

from rendering import DEPLOY, Tree

# Each read of one ValkeyBackup takes the first line of "reads", and the last line stays.
KUBECTL = """#!/bin/bash
cd "${0%/*}"
echo "$*" >>calls
case $* in
    *"get valkeyclusters"*) cat objects ;;
    *"get valkeybackups"*--ignore-not-found*)
        read -r answer <reads
        [ "$(wc -l <reads)" = 1 ] || sed -i 1d reads
        [ "$answer" != away ] && printf %s "$answer" ;;
    *"get valkeybackups"*) cat backups ;;
    *"get deployments --all-namespaces"*) cat all-deployments ;;
    *"get deployments"*) cat deployments && [ ! -e forbidden ] ;;
    *"get secret"*) cat password ;;
    *"cat >/dev/shm/"*) cat >handed ;;
    *"get leases"*) echo valkey-operator-abc ;;
    *"get persistentvolumeclaims"*) cat claims ;;
    *"get pod/"*) sed "s/TOKEN/$(grep -o 'list-backups=[0-9]*' calls | tail -1 | cut -d= -f2)/" pod ;;
    *"logs pod/"* | *logs*"-l app=valkey-operator --tail=-1"*) cat log ;;
    *create*) cat >created ;;
esac
"""
STORE: Tree = {"backup": {"store": {"volume": {"claimName": "backups"}}}}
OWNED: Tree = {"namespace": "shop", "ownerReferences": [{"uid": "1"}]}


def backup(name: str, status: Tree, cluster: str = "orders") -> Tree:
    return {"kind": "ValkeyBackup", "metadata": {"name": name, "namespace": "shop", "creationTimestamp": name},
            "spec": {"clusterRef": cluster}, "status": status}


class Plugin(unittest.TestCase):
    maxDiff = None

    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in {"kubectl": KUBECTL, "sleep": "#!/bin/sh\n"}.items():
            (self.folder / name).write_text(text)
            (self.folder / name).chmod(0o755)
        self.given(STORE, {})

    def given(self, spec: Tree, status: Tree, *others: Tree) -> None:
        cluster = {"kind": "ValkeyCluster", "metadata": {"name": "orders", "namespace": "shop", "uid": "1"}, "spec": spec, "status": status}
        (self.folder / "objects").write_text(json.dumps({"items": [cluster, *others]}))

    def reads(self, *answers: Tree | str) -> None:
        lines = (answer if isinstance(answer, str) else json.dumps({"status": answer or None}) for answer in answers)
        (self.folder / "reads").write_text("".join(line + "\n" for line in lines))

    def run_plugin(self, *words: str, program: str = "kubectl-valkey", fails: str = "", warns: str = "") -> list[str]:
        result = subprocess.run([DEPLOY / "plugin" / program, *words], capture_output=True, text=True, timeout=60, check=False,
                                stdin=subprocess.DEVNULL, env={"PATH": f"{self.folder}:{os.environ['PATH']}"})
        self.assertEqual(1 if fails else 0, result.returncode, result.stderr)
        self.assertIn(fails or warns, result.stderr)
        return result.stdout.splitlines()

    def test_backup_prints_each_change_once_and_outlasts_a_failed_read(self) -> None:
        running: Tree = {"state": "Running", "bytes": 10}
        self.reads({}, running, "away", running, {"state": "Completed", "keys": 3, "bytes": 20, "location": "s3://b/monday", "message": ""})
        self.assertEqual(["Pending", "Running, 10 bytes", "Completed, 3 keys, 20 bytes, in s3://b/monday"],
                         self.run_plugin("backup", "orders", "monday", "-n", "shop"))
        created = json.loads((self.folder / "created").read_text())
        self.assertEqual(({"name": "monday"}, {"clusterRef": "orders"}), (created["metadata"], created["spec"]))
        self.assertEqual([], [call for call in (self.folder / "calls").read_text().splitlines() if not call.startswith("-n shop ")])

    def test_backup_fails_unless_it_is_completed(self) -> None:
        self.reads({"state": "Failed", "message": "the store is full"})
        self.assertEqual(["Failed: the store is full"], self.run_plugin("backup", "orders", "monday", fails="monday has failed"))
        self.reads({}, "")
        self.run_plugin("backup", "orders", "monday", fails="monday was deleted")
        self.reads({"state": "Pending", "message": "Completed"})
        self.run_plugin("backup", "orders", "monday", "--timeout=1s", fails="is not done after 1s, and goes on")

    def test_backup_need_not_wait_or_be_named(self) -> None:
        self.run_plugin("backup", "orders", "--no-wait")
        self.assertRegex(json.loads((self.folder / "created").read_text())["metadata"]["name"], r"^orders-manual-\d{8}-\d{6}$")
        self.assertNotIn("get valkeybackups", (self.folder / "calls").read_text())

    def test_backup_creates_nothing_on_bad_input(self) -> None:
        self.run_plugin("backup", "orders", "--timeout", "soon", fails="--timeout is 'soon'")
        self.run_plugin("backup", "ordres", fails="found 0 ValkeyClusters")
        self.given({}, {})
        self.run_plugin("backup", "orders", fails="set its spec.backup.store")
        self.assertFalse((self.folder / "created").exists())

    def annotations(self) -> list[str]:
        return [call.split(".com/")[-1] for call in (self.folder / "calls").read_text().splitlines() if call.startswith("annotate")]

    def test_restore_asks_for_nothing_unless_it_is_confirmed_and_can_work(self) -> None:
        said = self.run_plugin("restore", "orders", "monday", fails="nothing was changed")
        self.assertEqual("This replaces all data of shop/orders with backup monday.", said[0])
        self.assertIn("for about 20 s for each GB. Reads and writes get NOPERM.", said[3])
        (self.folder / "backups").write_text(json.dumps({"items": [
            backup("monday", {"takenAt": "1", "keys": 3, "bytes": 9 * 10**9}), backup("tuesday", {"takenAt": "2", "bytes": 10**9}),
            backup("wednesday", {"takenAt": "3", "bytes": 1}, "other")]}))
        said = self.run_plugin("restore", "orders", "monday", fails="nothing was changed")
        self.assertIn("backed up, for about 25 s. Clients can read", said[2])
        self.assertIn("replaced, for about 3 min.", said[3])
        self.given(STORE | {"storage": {"size": "40Gi"}}, {})
        self.assertIn("replaced, for about 6 min.", self.run_plugin("restore", "orders", "monday", fails="nothing was changed")[3])
        self.run_plugin("restore", "orders", "--yes", fails="which backup?")
        self.run_plugin("restore", "orders", "mon day", "--yes", fails="which backup?")
        self.given(STORE | {"paused": True}, {})
        self.run_plugin("restore", "orders", "monday", "--yes", fails="is paused")
        self.assertEqual([], self.annotations())

    def test_restore_is_later_than_a_request_from_a_fast_clock_and_reports_its_end(self) -> None:
        request = "monday 1 2096-01-01T03:00:01Z"
        asked: Tree = {"request": request, "latest": "2096-01-01T03:00:00Z", "message": "said"}
        self.given(STORE, {"restoreRequest": asked | {"state": "Completed"}, "restore": {"copiedKeys": 3}})
        self.assertEqual("Completed, 3 keys: said", self.run_plugin("restore", "orders", "monday", "--yes")[-1])
        self.assertEqual([f"restore={request}"], self.annotations())
        self.given(STORE, {"restoreRequest": asked | {"state": "Restoring"}, "restore": {"state": "Failed"}, "message": "stays closed"})
        self.assertEqual("Failed: stays closed", self.run_plugin("restore", "orders", "monday", "--yes", fails="has failed")[-1])

    def test_backups_lists_the_store_by_time_and_removes_its_annotation(self) -> None:
        def mover(phase: str, *lines: Tree) -> None:
            pod = {"metadata": {"annotations": {"valkey.gomomento.com/token": "list-TOKEN"}}, "status": {"phase": phase}}
            (self.folder / "pod").write_text(json.dumps(pod))
            (self.folder / "log").write_text("a warning\n" + "".join(json.dumps(line) + "\n" for line in lines))

        size: Tree = {"cluster": "shop/orders", "shards": 1, "keys": 2, "bytes": 3}
        (self.folder / "backups").write_text(json.dumps({"items": [backup("b", {})]}))
        mover("Succeeded", {"stored": "a", "takenAt": "04:00"} | size, {"stored": "b", "takenAt": "03:00"} | size, {"state": "Completed"})
        self.assertEqual(["BACKUP  TAKEN  CLUSTER      SHARDS  KEYS  BYTES  NOTE",
                          "b       03:00  shop/orders  1       2     3",
                          "a       04:00  shop/orders  1       2     3      has no ValkeyBackup"], self.run_plugin("backups", "orders"))
        mover("Failed", {"state": "Refused", "message": "no such bucket"})
        self.run_plugin("backups", "orders", fails="no such bucket")
        self.assertEqual(["list-backups-"] * 2, self.annotations()[1::2])

    def test_report_has_no_secret_and_status_reads_it(self) -> None:
        notes = {"kubectl.kubernetes.io/last-applied-configuration": "SECRET", "valkey.gomomento.com/directives": "requirepass SECRET"}
        self.given({"acl": [{"username": "app", "passwordHashes": ["SECRET"]}], "podAnnotations": {"token": "SECRET"},
                    "bootstrap": {"import": {"address": "redis://app:SECRET@old:6379"}},
                    "service": {"annotations": {"name": "SECRET"}}, "podLabels": {"team": "SECRET"}, "aFieldOfTomorrow": ["SECRET"]},
                   {"state": "Active", "message": "it is '" + "ab" * 32 + "'", "specInForce": [{"spec": "SECRET"}],
                    "config": {"directives": ["tls-key-file-pass: SECRET\nSECRET"], "image": {"modules": [{"args": ["SECRET"]}]}}},
                   {"kind": "Pod", "metadata": OWNED | {"name": "orders-f0000", "annotations": notes},
                    "spec": {"containers": [{"env": [{"name": "TOKEN", "value": "SECRET"}], "image": "proxy:1", "command": ["sh", "-c", "SECRET"],
                                             "livenessProbe": {"httpGet": {"path": "/?token=SECRET"}}}]},
                    "status": {"containerStatuses": [{"state": {"terminated": {"exitCode": 7, "message": "SECRET"}}}]}})
        file = self.folder / "report.json"
        self.run_plugin("report", "orders", str(file))
        self.assertNotRegex(file.read_text(), "SECRET|abab")
        for kept in "orders-f0000", "proxy:1", "tls-key-file-pass", '"exitCode": 7':
            self.assertIn(kept, file.read_text())
        self.assertIn("shop/orders is Active", self.run_plugin("status", "orders", "-f", str(file))[0])

    def test_backup_is_completed_by_the_shell(self) -> None:
        self.assertIn("backup", self.run_plugin("", program="kubectl_complete-valkey"))

    def test_status_shows_the_last_five_backups_of_this_cluster(self) -> None:
        self.given(STORE, {"backup": {"lastBackup": "b5", "lastSuccess": "03:00", "next": "04:00"}})
        items = [backup("b6", {"state": "Failed", "message": "the store is full"}), backup("b7", {}, cluster="other"),
                 *(backup(f"b{day}", {"state": "Completed", "takenAt": "03:00", "keys": 0, "bytes": 20}) for day in range(6))]
        (self.folder / "backups").write_text(json.dumps({"items": items}))
        lines = self.run_plugin("status", "orders")
        self.assertIn("Backups: b5 was taken at 03:00, the next is due at 04:00", lines)
        self.assertEqual(["BACKUP  STATE      TAKEN  KEYS  BYTES  MESSAGE",
                          *(f"b{day}      Completed  03:00  0     20" for day in range(2, 6)),
                          "b6      Failed     -      -     -      the store is full"], lines[-6:])

    def test_status_shows_the_volumes_of_members_with_their_pods(self) -> None:
        def claim(name: str, labels: Tree, standing: Tree) -> Tree:
            return {"kind": "PersistentVolumeClaim", "spec": {"storageClassName": "ssd"},
                    "metadata": {"name": name, "namespace": "shop", "labels": {"app.kubernetes.io/instance": "orders"} | labels,
                                 "annotations": standing},
                    "status": {"phase": "Bound", "capacity": {"storage": "1Gi"}}}

        self.given({}, {}, {"kind": "Pod", "metadata": OWNED | {"name": "orders-f0000"},
                            "spec": {"volumes": [{"name": "config"}, {"persistentVolumeClaim": {"claimName": "new"}}]}})
        shard: Tree = {"valkey.gomomento.com/shard": "0"}
        items = [claim("old", shard, {"valkey.gomomento.com/standing": "SKIPPED"}), claim("new", shard, {}), claim("backups", {}, {})]
        (self.folder / "claims").write_text(json.dumps({"items": items}))
        self.assertEqual(["SHARD  VOLUME  POD           STATUS  CAPACITY  STORAGECLASS  STANDING",
                          "0      new     orders-f0000  Bound   1Gi       ssd           current",
                          "0      old     -             Bound   1Gi       ssd           skipped"], self.run_plugin("status", "orders")[-3:])

    def test_status_reads_backups_from_a_file(self) -> None:
        self.given({"backup": STORE["backup"] | {"suspend": True}}, {}, backup("b1", {"state": "Running"}))
        lines = self.run_plugin("status", "orders", "-f", str(self.folder / "objects"))
        self.assertIn("Backups: no ValkeyBackup of its data is Completed, the schedule is suspended", lines)
        self.assertEqual(["b1", "Running"], lines[-1].split()[:2])

    def test_status_shows_progress_to_a_user_who_may_not_list_backups(self) -> None:
        cases: dict[str, Tree] = {
            "Restore: Running, backup b1, taken at 03:00, slots 0-99, 7 keys, 33 %": {"restore": {
                "state": "Running", "backup": "b1", "takenAt": "03:00", "slots": "0-99", "copiedKeys": 7,
                "copiedBytes": 1, "totalBytes": 3}},
            "Restore: Pending, next attempt at 04:00: no such bucket": {"restore": {
                "state": "Pending", "retryAt": "04:00", "message": "no such bucket", "slots": ""}},
            "Import: Running": {"import": {"state": "Running", "totalBytes": 0, "crossSlotCommands": 0, "message": ""}},
            "Import: Following, 0 bytes behind, 2 commands across slots": {"import": {
                "state": "Following", "lagBytes": 0, "crossSlotCommands": 2}}}
        for line, status in cases.items():
            self.given({}, status)
            self.assertEqual([line, ""], self.run_plugin("status", "orders")[1:3])

    def test_status_does_not_repeat_a_message(self) -> None:
        self.given({}, {"message": "a pod is Pending; a file is damaged", "restore": {"state": "Failed", "message": "a file is damaged"}})
        self.assertEqual(["a pod is Pending; a file is damaged", "Restore: Failed"], self.run_plugin("status", "orders")[1:3])

    def test_no_health_is_reported_that_the_pods_contradict(self) -> None:
        def pod(ready: str, more: Tree) -> Tree:
            return {"kind": "Pod", "metadata": OWNED | {"name": "orders-f0000", "labels": {"app.kubernetes.io/name": "valkey"}} | more,
                    "status": {"conditions": [{"type": "Ready", "status": ready}]}}

        status: Tree = {"state": "Active", "ready": "1/1"}
        for command in "status", "explain":
            for pods in [], [pod("False", {})], [pod("True", {"deletionTimestamp": "03:00"})]:
                self.given({}, status, *pods)
                self.assertEqual("shop/orders has 0 of its pods ready, although its status still says Active, 1/1 pods ready",
                                 self.run_plugin(command, "orders")[0])
            self.given({}, status, pod("True", {}))
            self.assertEqual("shop/orders is Active, 1/1 pods ready", self.run_plugin(command, "orders")[0])

    def test_a_status_that_nobody_keeps_is_called_old(self) -> None:
        self.given({}, {}, {"kind": "ValkeyNode", "metadata": OWNED | {"name": "orders-f0000"}, "spec": {"shard": 0},
                            "status": {"utilization": {"sampledAt": "2020-01-01T03:00:00.5Z"}}})
        self.assertIn("No pod has been sampled since 2020-01-01T03:00:00.5Z", self.run_plugin("explain", "orders")[1])
        self.assertEqual([], self.run_plugin("explain", "orders", "-f", str(self.folder / "objects"))[1:])
        (self.folder / "deployments").write_text(json.dumps({"items": [{"status": {"replicas": 1}}]}))
        self.assertEqual("No operator runs, so the status is old and nothing is repaired.", self.run_plugin("status", "orders")[1])

    def test_an_operator_that_was_uninstalled_is_missed_at_once(self) -> None:
        (self.folder / "deployments").write_text(json.dumps({"items": []}))
        self.assertEqual([], self.run_plugin("explain", "orders")[1:], "it may be in a namespace that the user can't read")
        (self.folder / "all-deployments").write_text(json.dumps({"items": [{"status": {"readyReplicas": 1}}]}))
        self.assertEqual([], self.run_plugin("explain", "orders")[1:])
        (self.folder / "all-deployments").write_text(json.dumps({"items": []}))
        self.assertIn("No Deployment of the operator was found", self.run_plugin("explain", "orders")[1])

    def test_status_names_the_lead_of_two_operators(self) -> None:
        for ready, expected in ((1, []), (2, ["Operators: 2 run, and pod valkey-operator-abc leads"])):
            (self.folder / "deployments").write_text(json.dumps({"items": [{"status": {"readyReplicas": ready}}]}))
            self.assertEqual(expected, [line for line in self.run_plugin("status", "orders") if line.startswith("Operators")])

    def test_a_shard_has_one_primary(self) -> None:
        def node(name: str, lifecycle: str) -> Tree:
            return {"kind": "ValkeyNode", "metadata": OWNED | {"name": name}, "spec": {"shard": 0}, "status": {"role": "primary", "lifecycle": lifecycle}}

        nodes = [node("dead", "Active"), node("heir", "Active"), node("new", "Joining")]
        self.given({}, {"nodes": [{"name": "dead", "shard": 0}, {"name": "heir", "shard": 0, "slots": "0-16383"}]}, *nodes)
        self.assertEqual([["dead", "former-primary"], ["heir", "primary"], ["new", "-"]],
                         [line.split()[1:3] for line in self.run_plugin("status", "orders")[-3:]])

    def test_global_flags_reach_each_kubectl_and_each_printed_command(self) -> None:
        flags = ["--context", "my prod", "--as=admin", "--insecure-skip-tls-verify", "-v2", "--token", "SECRET"]
        printed = " --context my\\ prod --as=admin --insecure-skip-tls-verify -v2 --token=..."
        self.given(STORE, {"conditions": [{"type": "DataLost", "status": "True", "message": "to acknowledge it: kubectl annotate -n shop x"}]})
        self.assertTrue(self.run_plugin("restore", "orders", "monday", "--yes", "--no-wait", "-n", "shop", *flags)[-1].endswith(
            f"kubectl annotate valkeycluster/orders valkey.gomomento.com/restore- -n shop{printed}"))
        self.assertIn(f"kubectl annotate{printed} -n shop x", self.run_plugin("explain", "orders", *flags)[-1])
        self.assertIn(f"kubectl valkey explain{printed} orders -nshop", self.run_plugin("status", "orders", "-nshop", *flags)[1])
        self.run_plugin("restore", "orders", "--namespace=shop", *flags, fails=f"kubectl valkey backups orders --namespace=shop{printed}")
        self.assertEqual([], [call for call in (self.folder / "calls").read_text().splitlines() if " ".join(flags) not in call])
        self.run_plugin("status", "orders", "--contxt=prod", fails="option --contxt=prod is not known")

    def test_logs_has_the_lines_of_all_operators_in_their_order(self) -> None:
        lines = [json.dumps({"timestamp": time, "level": "INFO", "span": {"object.ref": f"ValkeyCluster/{name}.shop"}, "fields": {"message": text}})
                 for time, name, text in (("03:02", "orders", "second"), ("03:03", "jobs", "other"), ("03:01", "orders", "first"))]
        (self.folder / "log").write_text("\n".join(["error: no route to host", *lines]) + "\n")
        self.assertEqual(["03:01 INFO first", "03:02 INFO second", "error: no route to host"], self.run_plugin("logs", "orders"))

    def test_logs_fails_only_if_no_operator_can_be_read(self) -> None:
        (self.folder / "log").write_text("error: no route to host\nerror: forbidden\n")
        self.assertIn("error: forbidden", self.run_plugin("logs", "orders", fails="no log of an operator could be read"))
        (self.folder / "log").write_text('error: forbidden\n{"level": "INFO"}\n')
        self.assertEqual(["error: forbidden"], self.run_plugin("logs", "orders"))
        (self.folder / "log").write_text("")
        self.assertEqual([], self.run_plugin("logs", "orders"))

    def test_cli_asks_for_the_password_of_a_user(self) -> None:
        self.given({}, {"nodes": [{"name": "orders-f0000", "shard": 0, "ready": True}]})
        for words, asks in (("--user", "shop", "ping"), True), (("--user", "shop", "--pass", "secret"), False), (("ping",), False):
            self.run_plugin("cli", "orders", "--", *words)
            self.assertEqual(asks, "--askpass" in (self.folder / "calls").read_text().splitlines()[-1])

    def test_cli_logs_in_by_itself_and_asks_only_if_it_may_not_read_the_secret(self) -> None:
        self.given({}, {"binding": {"name": "orders-app"}, "nodes": [{"name": "orders-f0000", "shard": 0, "ready": True}]})
        self.run_plugin("cli", "orders", "--", "ping")
        self.assertTrue((self.folder / "calls").read_text().endswith("valkey-cli -c --askpass ping\n"))
        (self.folder / "password").write_text("c2Vzw6RtZQ==")
        self.run_plugin("cli", "orders", "--", "ping")
        self.assertEqual("sesäme", (self.folder / "handed").read_text())
        calls = (self.folder / "calls").read_text()
        self.assertTrue(calls.endswith("valkey-cli -c ping\n"))
        self.assertNotRegex(calls, "ses.me|c2Vz")

    def test_cli_asks_each_primary_or_says_that_it_does_not(self) -> None:
        nodes = [{"name": f"orders-{shard}{role}", "shard": shard, "role": role, "ready": True} for shard in (0, 1) for role in ("replica", "primary")]
        self.given({}, {"nodes": nodes})
        for words, pods in ((("--", "--memkeys"), ["orders-0primary", "orders-1primary"]), (("--shard", "1", "--", "--bigkeys"), ["orders-1primary"]),
                            (("--all-shards", "--", "dbsize"), ["orders-0primary", "orders-1primary"]), (("--", "flushall"), ["orders-0primary"])):
            (self.folder / "calls").write_text("")
            self.run_plugin("cli", "orders", *words, warns="reaches only shard 0" if "flushall" in words else "")
            self.assertEqual(pods, [call.split()[2] for call in (self.folder / "calls").read_text().splitlines() if call.startswith("exec")])
        self.run_plugin("cli", "orders", "--shard=2", fails="no pod of shard 2 of orders is ready")
        self.run_plugin("cli", "orders", "--shard", "x", fails="allowed is a number")
        self.given({}, {"nodes": [*nodes[:2], {"name": "orders-1", "shard": 1, "ready": False}]})
        self.run_plugin("cli", "orders", "--", "--memkeys", fails="shard 1 of orders has no ready pod")

    def test_a_forbidden_list_is_no_missing_operator(self) -> None:
        for name in "deployments", "all-deployments":
            (self.folder / name).write_text('{"items": []}')
        self.assertIn("No Deployment", "".join(self.run_plugin("explain", "orders")))
        (self.folder / "forbidden").touch()
        self.assertNotIn("No Deployment", "".join(self.run_plugin("explain", "orders")))

    def test_restore_from_the_source_takes_the_newest_backup_unless_one_is_named(self) -> None:
        self.run_plugin("restore", "orders", "--from-source", "--yes", fails="orders names no store that it was made from")
        copy: Tree = STORE | {"bootstrap": {"restore": {"store": {}}}}
        self.given(copy, {})
        for words, backup_name in ((), "source/@newest"), (("monday",), "source/monday"):
            self.run_plugin("restore", "orders", "--from-source", *words, "--yes", "--no-wait")
            self.assertIn(f"restore={backup_name} 1 ", (self.folder / "calls").read_text().splitlines()[-1])
        self.given(copy | {"hibernate": True}, {})
        self.run_plugin("restore", "orders", "--from-source", "--yes", fails="orders hibernates")

    def test_restore_takes_a_time_in_any_usual_spelling_and_status_names_the_gaps(self) -> None:
        for time, name in ("latest", "@latest"), ("2027-03-01 10:30+01:00", "@2027-03-01T10:30+01:00"):
            said = self.run_plugin("restore", "orders", "--time", time, "--yes", "--no-wait")
            self.assertEqual(f"This replaces all data of shop/orders with the data of {time}.", said[0])
            self.assertIn(f"restore={name} 1 ", (self.folder / "calls").read_text().splitlines()[-1])
        self.run_plugin("restore", "orders", "--time=10:30", "--yes", fails="--time is '10:30', allowed is Latest")
        self.run_plugin("restore", "orders", "monday", "--time=Latest", "--yes", fails="but not both")
        self.given(STORE, {"backup": {"continuous": {"from": "01:00", "until": "04:00", "gaps": [{"from": "02:00", "until": "02:01"}]}},
                           "restore": {"state": "Following", "backup": "@Latest", "reached": "03:59", "lagSeconds": 4}})
        said = self.run_plugin("status", "orders")
        self.assertIn("Journal: from 01:00 until 04:00, a gap from 02:00 until 02:01", said)
        self.assertIn("Restore: Following, the data is of 03:59, 4 s behind", said)

    def test_no_command_takes_the_mover_for_a_server(self) -> None:
        server = {"name": "orders-f0000", "shard": 0, "role": "primary", "ready": True}
        self.given({"replicasPerShard": 1}, {"state": "Active", "nodes": [server]},
                   {"kind": "Pod", "metadata": OWNED | {"name": "orders-backup"}, "spec": {"nodeName": "node1"}},
                   {"kind": "ValkeyNode", "metadata": OWNED | {"name": "orders-f0000"}, "spec": {"shard": 0}})
        said = [*self.run_plugin("status", "orders"), *self.run_plugin("cli", "orders"), *self.run_plugin("failover", "orders", "0")]
        everything = "\n".join(said) + (self.folder / "calls").read_text()
        self.assertRegex(everything, "(?s)0 +orders-f0000 .*exec -i orders-f0000 .*/pods/orders-f0000/eviction")
        self.assertNotIn("orders-backup", everything)
