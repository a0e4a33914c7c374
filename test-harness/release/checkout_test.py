"""What users build and install from, in a checkout with the defaults of Git for Windows."""
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

from chart_test import ALL_OBJECTS
from rendering import ROOT, render

WINDOWS = ("-c", "core.autocrlf=true", "-c", "core.symlinks=false")
# Windows allows 259 characters, and the checkout's own folder needs some of them.
LONGEST_PATH = 160


class OnWindows(unittest.TestCase):
    folder: pathlib.Path
    checkout: pathlib.Path
    files: list[str]

    @classmethod
    def setUpClass(cls) -> None:
        """Commits the files as they are now to another repository, so that a change is tested before it is committed here."""
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.checkout = cls.folder / "checkout"
        origin = cls.folder / "origin"
        listed = subprocess.check_output(["git", "ls-files", "-z"], cwd=ROOT, text=True).split("\0")
        cls.files = [name for name in listed if name and os.path.lexists(ROOT / name)]
        for name in cls.files:
            (origin / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, origin / name, follow_symlinks=False)
        environment = {"PATH": os.environ["PATH"], "GIT_CONFIG_NOSYSTEM": "1"}
        for words in (("init",), ("add", "--force", "."), ("-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "-m", "all"),
                      ("clone", *WINDOWS, ".", str(cls.checkout))):
            subprocess.run(["git", "-c", "maintenance.auto=false", *words], cwd=origin, env=environment, capture_output=True, check=True)

    def test_each_file_has_the_same_bytes(self) -> None:
        """A script with CRLF does not start in the image's build, and a symbolic link becomes a file that holds the target's name."""
        changed = [name for name in self.files
                   if (ROOT / name).is_symlink() or (ROOT / name).read_bytes() != (self.checkout / name).read_bytes()]
        self.assertEqual([], changed[:20])

    def test_windows_allows_each_name(self) -> None:
        refused = re.compile(r'(?i)[<>:"\\|?*]|[. ](/|$)|(^|/)(con|prn|aux|nul|com\d|lpt\d)([./]|$)')
        self.assertEqual([], [name for name in self.files if refused.search(name) or len(name) > LONGEST_PATH])
        self.assertEqual(len(self.files), len({name.lower() for name in self.files}), "two names differ only in case")

    def test_the_scripts_of_the_image_and_the_plugin_start(self) -> None:
        for script, answer in {"image/operator.sh": "usage: operator.sh", "image/system.sh": "usage: system.sh",
                               "image/train.sh": "usage: train.sh", "plugin/kubectl-valkey": "which command",
                               "plugin/kubectl_complete-valkey": "failover"}.items():
            with self.subTest(script=script):
                result = subprocess.run([self.checkout / "deploy" / script], capture_output=True, text=True, timeout=60, check=False)
                self.assertIn(answer, result.stdout + result.stderr)

    def test_the_chart_and_its_package_have_all_objects(self) -> None:
        expected = render(ALL_OBJECTS, "--include-crds")
        self.assertIn("CustomResourceDefinition/valkeyclusters.valkey.gomomento.com", expected)
        chart = self.checkout / "deploy/helm"
        subprocess.run([os.environ["HELM"], "package", chart, "--destination", self.folder], capture_output=True, check=True)
        for source in (chart, next(self.folder.glob("*.tgz"))):
            with self.subTest(source=source.name):
                self.assertEqual(expected, render(ALL_OBJECTS, "--include-crds", chart=source))
