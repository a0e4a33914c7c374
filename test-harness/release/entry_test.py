"""What ./dev and ./mvnw say to somebody who lacks what they need."""
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest

from rendering import ROOT


class FirstWords(unittest.TestCase):
    def setUp(self) -> None:
        self.home = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.home / "dirname").symlink_to(str(shutil.which("dirname")))

    def refusal(self, script: str, **variables: str) -> str:
        """Runs a script in a POSIX shell with a PATH that has no Maven, and returns the last line of its complaint."""
        environment = {"PATH": str(self.home), "HOME": str(self.home)} | variables
        result = subprocess.run(["/bin/sh", ROOT / script, "help"], env=environment, capture_output=True, text=True, check=False)
        self.assertEqual((1, ""), (result.returncode, result.stdout), result.stderr)
        self.assertLessEqual(len(result.stderr.splitlines()), 2, result.stderr)
        return result.stderr.splitlines()[-1]

    def test_dev_names_the_way_out_before_it_uses_a_newer_bash(self) -> None:
        self.assertRegex(self.refusal("dev", BASH_VERSION="3.2.57(1)-release"), "needs bash 5.*mvnw verify")

    def test_mvnw_asks_for_the_jdk(self) -> None:
        self.assertIn("needs JDK 25", self.refusal("mvnw"))

    def test_mvnw_asks_for_maven_or_its_repository(self) -> None:
        self.assertIn("set MVNW_REPOURL", self.refusal("mvnw", JAVA_HOME=os.environ["JAVA_HOME"]))

    def test_mvnw_keeps_no_download_with_another_checksum(self) -> None:
        version = (ROOT / ".mvn/FetchMaven.java").read_text().split('VERSION = "')[1].split('"')[0]
        archive = self.home / f"org/apache/maven/apache-maven/{version}/apache-maven-{version}-bin.zip"
        archive.parent.mkdir(parents=True)
        archive.write_text("something else")
        self.assertIn("its SHA-256 is", self.refusal("mvnw", JAVA_HOME=os.environ["JAVA_HOME"], MVNW_REPOURL=self.home.as_uri()))
        self.assertFalse((self.home / ".m2").exists())
