"""What deploy/release/manifests.py writes, and which images the repository names."""
import hashlib
import json
import os
import pathlib
import re
import subprocess
import tarfile
import tempfile
import unittest
from xml.etree import ElementTree

import yaml
from rendering import CHART, DEPLOY, ROOT, objects, pod, render

DEFAULT_IMAGE = pod(objects((DEPLOY / "operator.yaml").read_text()))["spec"]["containers"][0]["image"]
VERSION = yaml.safe_load((CHART / "Chart.yaml").read_text())["version"]
IMAGE = "registry.example:5000/team/operator:1"
URL = "https://example.com/releases/v1/"


class Release(unittest.TestCase):
    def write(self) -> pathlib.Path:
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run([DEPLOY / "release/manifests.py", folder, IMAGE], env=os.environ | {"VALKEY_OPERATOR_RELEASE_URL": URL}, check=True)
        return folder

    def test_manifests_and_chart_differ_from_the_repository_only_in_the_image(self) -> None:
        folder = self.write()
        self.assertEqual(objects((DEPLOY / "operator.yaml").read_text().replace(DEFAULT_IMAGE, IMAGE)),
                         objects((folder / "operator.yaml").read_text()))
        packaged = render({}, "--include-crds", chart=folder / f"valkey-operator-{VERSION}.tgz")
        self.assertEqual(render({"image": IMAGE}, "--include-crds"), packaged)
        crds = {key: item for key, item in packaged.items() if key.startswith("CustomResourceDefinition/")}
        self.assertEqual(6, len(crds))
        self.assertEqual(crds, objects((folder / "crds.yaml").read_text()))

    def test_the_crds_are_also_one_list_in_json(self) -> None:
        folder = self.write()
        self.assertEqual({"apiVersion": "v1", "kind": "List", "items": list(objects((folder / "crds.yaml").read_text()).values())},
                         json.loads((folder / "crds.json").read_text()))

    def test_the_catalog_is_a_file_and_a_part_of_the_chart(self) -> None:
        folder = self.write()
        self.assertEqual((DEPLOY / "catalog.yaml").read_text(), (folder / "catalog.yaml").read_text())
        self.assertIn("ValkeyConfig/default", render({"catalog": {"enabled": True}}, chart=next(folder.glob("valkey-*.tgz"))))

    def test_the_confinement_is_a_file_and_a_part_of_the_chart(self) -> None:
        folder = self.write()
        self.assertEqual((DEPLOY / "confinement.yaml").read_text(), (folder / "confinement.yaml").read_text())
        self.assertEqual(render({"image": IMAGE, "confinement": True}), render({"confinement": True}, chart=next(folder.glob("valkey-*.tgz"))))

    def test_the_columns_of_v06_come_first_and_no_other_is_lost(self) -> None:
        folder = self.write()
        usual, old = objects((folder / "crds.yaml").read_text()), objects((folder / "crds-v06-columns.yaml").read_text())
        shown = {}
        for key, crd in old.items():
            columns, usual_columns = (item["spec"]["versions"][0].pop("additionalPrinterColumns") for item in (crd, usual[key]))
            self.assertLessEqual({column["jsonPath"] for column in usual_columns}, {column["jsonPath"] for column in columns})
            shown[crd["spec"]["names"]["kind"]] = [column["name"] for column in columns if "priority" not in column]
        self.assertEqual(["Config", "Shards", "Replicas", "State"], shown["ValkeyCluster"])
        self.assertEqual(usual, old)

    def test_the_plugin_can_be_run(self) -> None:
        with tarfile.open(self.write() / "kubectl-valkey.tgz") as plugin:
            self.assertEqual({"kubectl-valkey": 0o755, "kubectl_complete-valkey": 0o755}, {file.name: file.mode for file in plugin})

    def test_krew_finds_and_verifies_the_plugin(self) -> None:
        folder = self.write()
        spec = yaml.safe_load((folder / "valkey.yaml").read_text())["spec"]
        (platform,) = spec["platforms"]
        archive = folder / platform["uri"].removeprefix(URL)
        self.assertEqual(hashlib.sha256(archive.read_bytes()).hexdigest(), platform["sha256"])
        self.assertEqual(f"v{VERSION}", spec["version"])
        with tarfile.open(archive) as plugin:
            self.assertIn(platform["bin"], plugin.getnames())

    def test_a_second_run_writes_the_same_bytes(self) -> None:
        first, second = ({file.name: file.read_bytes() for file in self.write().iterdir()} for _ in range(2))
        self.assertEqual(first, second)


class Names(unittest.TestCase):
    def test_chart_image_and_libraries_have_one_version(self) -> None:
        self.assertEqual(VERSION, yaml.safe_load((CHART / "Chart.yaml").read_text())["appVersion"])
        self.assertEqual(f"v{VERSION}", DEFAULT_IMAGE.split(":")[1])
        self.assertEqual(VERSION, ElementTree.parse(ROOT / "pom.xml").findtext("{*}version", "").removesuffix("-SNAPSHOT"))

    def test_the_first_steps_build_the_image_that_the_manifest_names(self) -> None:
        for page in ("README.md", "docs/user/START.md"):
            with self.subTest(page=page):
                self.assertEqual({DEFAULT_IMAGE}, set(re.findall(r"unpublished\.invalid/\S+", (ROOT / page).read_text())))

    def test_nobody_else_can_publish_an_image_that_is_named(self) -> None:
        """Whoever owns such a name could run code with the operator's rights. The domains here are reserved (RFC 2606)."""
        text = subprocess.run(["git", "grep", "-Ih", "", "--", "deploy", "docs", "examples", ":(glob)*.md"],
                              cwd=ROOT, capture_output=True, text=True, check=True).stdout
        named = set(re.findall(r"(?:\bimage[:=]|repository:) ?\"?([\w.-]+[:/][\w.:/@-]+)", text))
        named |= set(re.findall(r"[\w.:/-]+/valkey-operator[:@]\w[\w.]*", text))
        self.assertIn(DEFAULT_IMAGE, named)
        allowed = r"[\w.]+\.(invalid|example)/|([\w.]+\.)?example\.com/|YOUR/|ghcr\.io/OWNER/"
        allowed += r"|docker\.io/valkey/valkey(-bundle)?(:|$)"  # These two are the Valkey project's own.
        self.assertEqual([], [image for image in named if not re.match(allowed, image)])
