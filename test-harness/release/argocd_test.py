"""The health checks for Argo CD, in the version of Lua that it has."""
import subprocess
import unittest

import yaml
from rendering import DEPLOY

SCRIPTS = yaml.safe_load((DEPLOY / "argocd-health.yaml").read_text())


def health(kind: str, status: str) -> str:
    """Returns the verdict on an object whose status is this Lua expression."""
    script = SCRIPTS[f"resource.customizations.health.valkey.gomomento.com_{kind}"]
    program = f"obj = {{metadata = {{generation = 1}}, status = {status}}} print((function() {script} end)().status)"
    return subprocess.run(["lua5.1", "-"], input=program, capture_output=True, text=True, check=True).stdout.strip()


class Health(unittest.TestCase):
    def test_backup(self) -> None:
        for status, expected in (("nil", "Progressing"), ('{state = "Running"}', "Progressing"), ('{state = "Completed"}', "Healthy"),
                                 ('{state = "Failed"}', "Degraded")):
            self.assertEqual(expected, health("ValkeyBackup", status), status)

    def test_cluster_with_a_restore_or_an_import(self) -> None:
        for state, part, progress, expected in (
                ("Creating", "restore", "Running", "Progressing"), ("Creating", "restore", "Failed", "Degraded"),
                ("Active", "restore", "Completed", "Healthy"), ("Creating", "import", "Following", "Suspended"),
                ("Creating", "import", "Scanned", "Suspended"), ("Invalid", "import", "Following", "Degraded")):
            status = f'{{observedGeneration = 1, state = "{state}", {part} = {{state = "{progress}"}}}}'
            self.assertEqual(expected, health("ValkeyCluster", status), status)

    def test_invalid_cluster_is_degraded_only_after_the_wait_for_late_inputs(self) -> None:
        for stalled, expected in (("False", "Progressing"), ("True", "Degraded")):
            conditions = f'{{{{type = "Ready", status = "False"}}, {{type = "Stalled", status = "{stalled}"}}}}'
            status = f'{{observedGeneration = 1, state = "Invalid", conditions = {conditions}}}'
            self.assertEqual(expected, health("ValkeyCluster", status), status)
