"""The Helm chart, without Kubernetes. helm-test.sh installs it."""
import json
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest
from typing import Any

import yaml
from rendering import CHART, DEPLOY, ROOT, RefusedError, Tree, helm, leaves, nested, objects, pod, render

DEFAULTS = yaml.safe_load((CHART / "values.yaml").read_text())
PEERS = [{"ipBlock": {"cidr": "10.0.0.1/32"}}]
ALL_OBJECTS: Tree = {"watchNamespace": "shop", "networkPolicy": {"enabled": True}, "replicaCount": 2, "confinement": True,
                     "catalog": {"enabled": True},
                     "monitoring": {"metricsPort": 8080, "rules": True, "podMonitor": {"enabled": True}}}


def without_helm(rendered: dict[str, Tree]) -> dict[str, Tree]:
    """Removes what only a release of Helm has."""
    for item in rendered.values():
        for label in ("app.kubernetes.io/instance", "app.kubernetes.io/version", "app.kubernetes.io/managed-by", "helm.sh/chart"):
            del item["metadata"]["labels"][label]
    del pod(rendered)["metadata"]["annotations"]["checksum/config"]
    assert rendered["Deployment/valkey-operator"]["spec"].pop("replicas") == 1
    return rendered


class Defaults(unittest.TestCase):
    maxDiff = None

    def test_lint_finds_nothing(self) -> None:
        for values in ({}, ALL_OBJECTS):
            self.assertIn(" 0 chart(s) failed", helm("lint", "--strict", CHART, values=values))

    def test_objects_are_those_of_the_manifests(self) -> None:
        expected = objects((DEPLOY / "operator.yaml").read_text())
        del expected["Namespace/valkey-operator"]
        self.assertEqual(expected, without_helm(render({})))

    def test_nothing_stays_in_the_usual_namespace(self) -> None:
        rendered = json.dumps(render(ALL_OBJECTS, "--namespace=123"))
        self.assertEqual({'"123"', '"shop"'}, set(re.findall(r'"namespace": ([^,}]+)', rendered)))

    def test_readme_has_each_value_with_its_default(self) -> None:
        rows = re.findall(r"(?m)^\| `([\w.]+)` \| (.+?) \|", (CHART / "README.md").read_text())
        self.assertEqual([(path, "the release's image" if path == "image" else value) for path, value in leaves(DEFAULTS)],
                         [(path, yaml.safe_load(default.strip("`"))) for path, default in rows])

    def test_schema_has_no_other_values(self) -> None:
        def shape(schema: Tree) -> Tree:
            return {name: shape(part) for name, part in schema.get("properties", {}).items()}

        described = dict(leaves(shape(json.loads((CHART / "values.schema.json").read_text()))))
        # The last two are for parent charts.
        self.assertEqual({*dict(leaves(DEFAULTS)), "global", "enabled"}, set(described))


class Catalog(unittest.TestCase):
    maxDiff = None
    MANIFEST = objects((DEPLOY / "catalog.yaml").read_text())

    def test_objects_are_those_of_the_manifest_and_outlive_the_release(self) -> None:
        usual = render({})
        added = {key: item for key, item in render({"catalog": {"enabled": True}}).items() if key not in usual}
        self.assertEqual({key: item["spec"] for key, item in self.MANIFEST.items()}, {key: item["spec"] for key, item in added.items()})
        self.assertEqual({"keep"}, {item["metadata"]["annotations"]["helm.sh/resource-policy"] for item in added.values()})
        self.assertEqual("true", added["ValkeyConfig/default"]["metadata"]["annotations"]["valkey.gomomento.com/default"])

    def test_a_value_names_a_newer_patch_release(self) -> None:
        images = {"valkey-9.1": {"version": "9.1.7"}, "valkey-8.1": {"repository": "example.com/valkey"}}
        rendered = render({"catalog": {"enabled": True, "images": images}})
        self.assertEqual({"repository": "docker.io/valkey/valkey", "tag": "9.1.7", "version": "9.1.7"}, rendered["ValkeyImage/valkey-9.1"]["spec"])
        self.assertEqual(self.MANIFEST["ValkeyImage/valkey-8.1"]["spec"] | images["valkey-8.1"], rendered["ValkeyImage/valkey-8.1"]["spec"])

    def test_its_roles_are_those_of_the_sample(self) -> None:
        """Users apply both files, so neither may undo the other."""
        roles = objects((DEPLOY / "samples/role.yaml").read_text())
        self.assertEqual(roles, {key: self.MANIFEST[key] for key in roles})

    def test_the_role_application_has_the_rights_of_a_password(self) -> None:
        role = self.MANIFEST["ValkeyRole/application"]["spec"]
        rules = [{"allow": "+", "deny": "-"}[rule["access"]] + prefix + rule["name"]
                 for prefix, field in (("@", "categories"), ("", "commands")) for rule in role[field]]
        source = next((ROOT / "core/src/main").rglob("Password.java")).read_text()
        rights = "".join(re.findall('"(.*?)"', source.split("RIGHTS =")[1].split(";")[0]))
        self.assertEqual([*rules, "~*", "&*"], rights.split())


class Confinement(unittest.TestCase):
    maxDiff = None
    POLICY = "ValidatingAdmissionPolicy/valkey-operator-confinement"

    def test_objects_are_those_of_the_manifest(self) -> None:
        usual = render({})
        added = {key: item for key, item in without_helm(render({"confinement": True})).items() if key not in usual}
        self.assertEqual(objects((DEPLOY / "confinement.yaml").read_text()), added)

    def test_it_applies_to_the_account_of_the_release(self) -> None:
        conditions = render({"confinement": True}, "--namespace=123")[self.POLICY]["spec"]["matchConditions"]
        self.assertEqual(["request.userInfo.username == 'system:serviceaccount:123:valkey-operator'"],
                         [condition["expression"] for condition in conditions])

    def test_the_manual_has_each_rule(self) -> None:
        validations = objects((DEPLOY / "confinement.yaml").read_text())[self.POLICY]["spec"]["validations"]
        rules = {re.sub("^restricted-.*", "restricted-*", rule["message"].split(":")[0]) for rule in validations}
        table = (ROOT / "docs/user/SECURITY_MODEL.md").read_text().split("| rule |")[1].split("\n\n")[0]
        self.assertEqual(rules, {name for row in table.splitlines()[2:] for name in re.findall("`(.+?)`", row.split("|")[1])})

    def test_it_sees_each_write_that_the_roles_allow(self) -> None:
        """A new right of the operator needs a rule in the policy, or a place in this list."""
        rendered = render({"confinement": True})
        operations = {"create": "CREATE", "update": "UPDATE", "patch": "UPDATE", "delete": "DELETE"}
        allowed = {(group, resource, operations.get(verb, verb))
                   for role in ("ClusterRole/valkey-operator", "Role/valkey-operator-lease") for rule in rendered[role]["rules"]
                   for group in rule["apiGroups"] for resource in rule["resources"] for verb in rule["verbs"]
                   if verb not in ("get", "list", "watch") and "resourceNames" not in rule}
        seen = {(group, resource, operation) for rule in rendered[self.POLICY]["spec"]["matchConstraints"]["resourceRules"]
                for group in rule["apiGroups"] for resource in rule["resources"] for operation in rule["operations"]}
        own = {"valkeynodes", "valkeybackups", "valkeynodes/status", "valkeybackups/status", "valkeyclusters/status", "valkeyconfigs/status"}
        only_asked_for_by_admission = {"valkeyclusters/finalizers", "endpointslices/restricted"}
        self.assertEqual(own | only_asked_for_by_admission, {resource for _, resource, _ in allowed - seen})


class Options(unittest.TestCase):
    maxDiff = None

    def test_container(self) -> None:
        image = "registry.example:5000/operator@sha256:" + "a" * 64
        level = 'info,operator[span{name="a: #b"}]=debug'
        rendered = render({"image": image, "imagePullPolicy": "Always", "logLevel": level, "replicaCount": 0,
                           "resources": {"limits": {"memory": "1Gi", "cpu": 2}, "requests": None}})
        container = pod(rendered)["spec"]["containers"][0]
        self.assertEqual((image, "Always"), (container["image"], container["imagePullPolicy"]))
        self.assertEqual([{"name": "RUST_LOG", "value": level}], container["env"])
        self.assertEqual({"limits": {"memory": "1Gi", "cpu": 2}}, container["resources"])
        self.assertEqual(0, rendered["Deployment/valkey-operator"]["spec"]["replicas"])

    def test_values_for_a_large_fleet_agree_with_the_patch_in_the_manual(self) -> None:
        values, patch = map(yaml.safe_load, re.findall(r"(?s)```yaml\n(.*?)```", (ROOT / "docs/user/INSTALL.md").read_text()))
        container = pod(render(values))["spec"]["containers"][0]
        self.assertEqual([{field: container[field] for field in ("name", "command", "resources")}],
                         patch["spec"]["template"]["spec"]["containers"])

    def test_scheduling(self) -> None:
        verbatim: Tree = {
            "imagePullSecrets": [{"name": "login"}], "priorityClassName": "123",
            "affinity": {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [{"weight": 1, "preference": {}}]}},
            "topologySpreadConstraints": [{"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "ScheduleAnyway"}]}
        own = [{"operator": "Exists", "effect": "NoSchedule"},
               {"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 3_000_000}]
        spec = pod(render(verbatim | {"nodeSelector": {"pool": "true"}, "tolerations": own}))["spec"]
        self.assertEqual(verbatim, {name: spec[name] for name in verbatim})
        self.assertEqual({"pool": "true", "kubernetes.io/os": "linux"}, spec["nodeSelector"])
        self.assertEqual(own, spec["tolerations"][:2])
        self.assertEqual(["node.kubernetes.io/unreachable"], [toleration["key"] for toleration in spec["tolerations"][2:]])

    def test_two_operators_are_spread_and_evicted_one_at_a_time(self) -> None:
        rendered = render({"replicaCount": 2})
        (spread,), budget = pod(rendered)["spec"]["topologySpreadConstraints"], rendered["PodDisruptionBudget/valkey-operator"]["spec"]
        for selector in (spread.pop("labelSelector"), budget.pop("selector")):
            self.assertLess(selector["matchLabels"].items(), pod(rendered)["metadata"]["labels"].items())
        self.assertEqual({"topologyKey": "kubernetes.io/hostname", "maxSkew": 1, "whenUnsatisfiable": "ScheduleAnyway",
                          "matchLabelKeys": ["pod-template-hash"]}, spread)
        self.assertEqual({"maxUnavailable": 1, "unhealthyPodEvictionPolicy": "AlwaysAllow"}, budget)

    def test_own_spread_replaces_that_of_two_operators(self) -> None:
        own = [{"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule"}]
        rendered = render({"replicaCount": 2, "topologySpreadConstraints": own})
        self.assertEqual(own, pod(rendered)["spec"]["topologySpreadConstraints"])
        self.assertIn("PodDisruptionBudget/valkey-operator", rendered)

    def test_common_labels_and_annotations_are_everywhere_and_stay_text(self) -> None:
        text = 'a: "b"\n---\n{{ fail "c" }} # ü'
        rendered = render(ALL_OBJECTS | {"commonLabels": {"team": "007", "app.kubernetes.io/name": "other"},
                                         "commonAnnotations": {"example.com/note": text}})
        for item in [*rendered.values(), pod(rendered)]:
            self.assertEqual("007", item["metadata"]["labels"]["team"])
            self.assertEqual("valkey-operator", item["metadata"]["labels"]["app.kubernetes.io/name"])
            self.assertEqual(text, item["metadata"]["annotations"]["example.com/note"])

    def test_labels_and_annotations_of_one_object_are_only_there(self) -> None:
        rendered = render(ALL_OBJECTS | {
            "podLabels": {"mark": "a"}, "podAnnotations": {"mark": "b"}, "serviceAccount": {"annotations": {"mark": "c"}},
            "monitoring": {"metricsPort": 8080, "service": {"annotations": {"mark": "d"}}, "rules": True, "ruleLabels": {"mark": "e"},
                           "podMonitor": {"enabled": True, "labels": {"mark": "f"}}}})
        marks = {(item.get("kind", "Pod"), part, item["metadata"][part]["mark"]) for item in [*rendered.values(), pod(rendered)]
                 for part in ("labels", "annotations") if "mark" in item["metadata"].get(part, {})}
        self.assertEqual({("Pod", "labels", "a"), ("Pod", "annotations", "b"), ("ServiceAccount", "annotations", "c"),
                          ("Service", "annotations", "d"), ("PrometheusRule", "labels", "e"), ("PodMonitor", "labels", "f")}, marks)

    def test_no_value_breaks_the_selector_or_turns_a_mesh_on(self) -> None:
        hostile = {"podLabels": {"app": "other", "sidecar.istio.io/inject": "true", "istio.io/dataplane-mode": "ambient"},
                   "podAnnotations": {"linkerd.io/inject": "enabled"}}
        self.assertEqual(pod(render({})), pod(render(hostile)))

    def test_each_setting_restarts_the_operator(self) -> None:
        settings: list[tuple[str, Any]] = [("defaultZoneSpread", "required"), ("watchNamespace", "123"), ("monitoring.metricsPort", 9000),
                                           ("moverImage", "registry.example/mover:1"), ("transport", "glide"),
                                           ("moverProxy", "http://proxy:3128"), ("moverNoProxy", ".svc"), ("moverNodeRole", "never")]
        usual = pod(render({}))["metadata"]
        for path, value in settings:
            rendered = render(nested(path, value))
            self.assertEqual(str(value), rendered["ConfigMap/valkey-operator-config"]["data"][path.split(".")[-1]])
            self.assertNotEqual(usual, pod(rendered)["metadata"])

    def test_an_operator_for_one_namespace_is_told_the_image_of_the_mover(self) -> None:
        values: Tree = {"image": "registry.example/operator:1", "watchNamespace": "shop"}
        for own, expected in (("", values["image"]), ("registry.example/mover:1", "registry.example/mover:1")):
            self.assertEqual(expected, render(values | {"moverImage": own})["ConfigMap/valkey-operator-config"]["data"]["moverImage"])

    def test_one_namespace_has_every_cluster_scoped_right_and_no_other(self) -> None:
        rendered = render({"watchNamespace": "shop"})
        self.assertEqual({"RoleBinding/shop", "RoleBinding/valkey-operator", "RoleBinding/valkey-operator-lease",
                          "ClusterRoleBinding/valkey-operator-menu"},
                         {key for key in rendered if "RoleBinding/" in key})
        # Namespaces are left out: the RoleBinding allows to get its own, which helm-test.sh shows.
        cluster_scoped = {"nodes", "storageclasses"} | {crd["spec"]["names"]["plural"] for crd in render({}, "--include-crds").values()
                                                        if crd.get("spec", {}).get("scope") == "Cluster"}
        self.assertEqual([rule for rule in rendered["ClusterRole/valkey-operator"]["rules"] if cluster_scoped & set(rule["resources"])],
                         rendered["ClusterRole/valkey-operator-menu"]["rules"])
        self.assertIn("RoleBinding/valkey-operator", render({"watchNamespace": "valkey-operator"}))

    def test_service_and_pod_monitor_lead_to_the_metrics_port(self) -> None:
        rendered = render({"monitoring": {"metricsPort": 9000, "podMonitor": {"enabled": True, "interval": "1m30s"}}})
        service, monitor = rendered["Service/valkey-operator-metrics"]["spec"], rendered["PodMonitor/valkey-operator"]["spec"]
        self.assertEqual([{"name": "metrics", "containerPort": 9000}], pod(rendered)["spec"]["containers"][0]["ports"])
        self.assertEqual([{"name": "metrics", "port": 9000, "targetPort": "metrics"}], service["ports"])
        self.assertEqual([{"port": "metrics", "path": "/metrics", "interval": "1m30s"}], monitor["podMetricsEndpoints"])
        for selector in (service["selector"], monitor["selector"]["matchLabels"]):
            self.assertLess(selector.items(), pod(rendered)["metadata"]["labels"].items())
        self.assertEqual(render({}).keys(), render({"monitoring": {"metricsPort": 9000, "service": {"enabled": False}}}).keys())

    def test_rules_are_the_shipped_ones(self) -> None:
        self.assertEqual(yaml.safe_load((DEPLOY / "monitoring/rules.yaml").read_text()),
                         render({"monitoring": {"rules": True}})["PrometheusRule/valkey"]["spec"])

    def test_network_policy_leaves_api_server_dns_and_valkey_open(self) -> None:
        rendered = render({"networkPolicy": {"enabled": True}})
        policy = rendered["NetworkPolicy/valkey-operator"]["spec"]
        self.assertLess(policy["podSelector"]["matchLabels"].items(), pod(rendered)["metadata"]["labels"].items())
        self.assertEqual(["Ingress", "Egress"], policy["policyTypes"])
        self.assertNotIn("ingress", policy)
        self.assertEqual({"TCP 443", "TCP 6443", "TCP 8443", "UDP 53", "TCP 53", "UDP 5353", "TCP 5353", "TCP 6379", "TCP 16379"},
                         {f"{port['protocol']} {port['port']}" for rule in policy["egress"] if "to" not in rule for port in rule["ports"]})

    def test_network_policies_are_the_enforced_samples(self) -> None:
        """NetworkPoliciesIT runs the two sample files. The chart has a copy of the operator's policy, and GuideTest compares the others."""
        sample = objects((DEPLOY / "samples/operator-network-policy.yaml").read_text())
        operator = "NetworkPolicy/valkey-operator"
        self.assertEqual(sample[operator]["spec"], render({"networkPolicy": {"enabled": True}})[operator]["spec"])

    def test_network_policy_takes_peers_and_ports(self) -> None:
        extra, scrapers = {"ports": [{"protocol": "UDP", "port": 8125}]}, [{"podSelector": {"matchLabels": {"app": "prometheus"}}}]
        policy = render({"monitoring": {"metricsPort": 9000}, "networkPolicy": {
            "enabled": True, "apiServerPorts": [16443], "apiServerPeers": PEERS, "metricsPeers": scrapers, "extraEgress": [extra],
        }})["NetworkPolicy/valkey-operator"]["spec"]
        self.assertEqual([{"ports": [{"protocol": "TCP", "port": 9000}], "from": scrapers}], policy["ingress"])
        self.assertEqual({"ports": [{"protocol": "TCP", "port": 16443}], "to": PEERS}, policy["egress"][0])
        self.assertEqual([extra], policy["egress"][3:])

    def test_bad_values_are_refused_by_name(self) -> None:
        bad: list[tuple[str, Any]] = [
            ("image", ""), ("image", None), ("image", "a b"), ("image", {"tag": "1"}), ("imagePullPolicy", "always"),
            ("transport", "grpc"), ("moverImage", "a b"), ("moverImage", {"tag": "1"}),
            ("imagePullSecrets", ["login"]), ("replicaCount", -1), ("resources.limits.memory", "1GB"), ("resources.limit", {}),
            ("logLevel", ""), ("logLevel", None), ("defaultZoneSpread", "strict"), ("watchNamespace", "a,b"), ("nodeSelectors", {}),
            ("nodeSelector.pool", True), ("tolerations", [{"effect": "Never"}]), ("affinity.node", {}), ("priorityClassName", "High"),
            ("topologySpreadConstraints", [{}]), ("commonLabels.team", "a b"), ("podLabels.a b", "c"), ("podAnnotations.port", 80),
            ("monitoring.metricsPort", 80), ("monitoring.metricsPort", 65536), ("monitoring.metricsPort", "65536"),
            ("monitoring.metricsPort", "http"), ("monitoring.rules", "false"), ("monitoring.podMonitor.interval", "30"),
            ("monitoring.podMonitor.enabled", True), ("networkPolicy.apiServerPorts", []), ("networkPolicy.metricsPeers", [{}])]
        for path, value in bad:
            with self.subTest(path=path, value=value), self.assertRaisesRegex(RefusedError, f"[/' ]{path.split('.')[-1]}|{path}"):
                render(nested(path, value))


class EarlierChart(unittest.TestCase):
    """What users of the chart of commit 6594c212 have."""

    maxDiff = None

    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run([ROOT / "test-harness/release/earlier-chart.sh", self.folder, DEFAULTS["image"]], check=True)
        self.earlier = self.folder / "valkey-operator"

    @staticmethod
    def effect(rendered: dict[str, Tree]) -> Tree:
        newer = ("/valkey-operator-lease", "/valkey-service-binding")  # The earlier chart has no such roles.
        rendered = {key: item for key, item in rendered.items() if not key.endswith(newer)}
        spec = pod(rendered)["spec"]
        settings = rendered["ConfigMap/valkey-operator-config"]["data"]
        return {"selector": rendered["Deployment/valkey-operator"]["spec"]["selector"], "secrets": spec.get("imagePullSecrets") or [],
                "container": {name: spec["containers"][0].get(name) for name in ("name", "image", "env", "resources")},
                "settings": {name: value for name, value in settings.items() if value not in ("", "0", None) and name != "moverImage"},
                "bindings": {key: (item["roleRef"], item["subjects"]) for key, item in rendered.items() if "RoleBinding/" in key},
                "objects": {key for key in rendered if not key.startswith("Service/")}}

    def test_its_values_have_the_same_effect(self) -> None:
        cases: list[Tree] = [
            {}, {"resources": None, "imagePullSecrets": None, "watchNamespace": None}, {"monitoring": {"metricsPort": "8080"}},
            {"image": "registry.example/operator:1", "imagePullSecrets": [{"name": "login"}], "resources": {"limits": {"memory": "1Gi"}},
             "logLevel": "debug", "defaultZoneSpread": "required", "watchNamespace": "shop", "global": {"a": 1},
             "monitoring": {"metricsPort": 8080, "rules": True}}]
        for values in cases:
            with self.subTest(values=values):
                self.assertEqual(self.effect(render(values, chart=self.earlier)), self.effect(render(values)))

    def test_its_defaults_are_enough(self) -> None:
        """helm upgrade --reuse-values takes them in place of today's."""
        reused = shutil.copytree(CHART, self.folder / "reused")
        shutil.copy(self.earlier / "values.yaml", reused)
        for values in ({}, ALL_OBJECTS):
            self.assertEqual(render(values), render(values, chart=reused))
