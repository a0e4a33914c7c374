#!/usr/bin/env python3
"""Makes crds.yaml, operator.yaml and a Helm chart from the folder deploy. Usage: manifests.py DEPLOY TARGET IMAGE VERSION"""
import pathlib
import re
import shutil
import sys
import textwrap

VALUES = """image: {image}
imagePullSecrets: []
{resources}# RUST_LOG. It must not be empty.
logLevel: info
# For clusters without a zoneSpread of their own: bestEffort or required.
defaultZoneSpread: bestEffort
# The only namespace to look after; all if it is empty. The operator then has no right on objects of other namespaces.
watchNamespace: ""
monitoring:
  # Serves the operator's own metrics; 0 opens no port.
  metricsPort: 0
  # Creates a PrometheusRule. It needs the Prometheus operator.
  rules: false
"""

RULES = """{{- if .Values.monitoring.rules }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {name: valkey, namespace: {{ .Release.Namespace | quote }}}
spec: {{- .Files.Get "rules.yaml" | nindent 2 }}
{{- end }}
"""

V06_COLUMNS = {
    "valkeyclusters": [("Config", "string", "spec.configRef"), ("Shards", "integer", "spec.shards"),
                       ("Replicas", "integer", "spec.replicasPerShard"), ("State", "string", "status.state")],
    "valkeynodes": [("Cluster", "string", "spec.clusterName"), ("Image", "string", "spec.image"),
                    ("Lifecycle", "string", "status.lifecycle")],
    "valkeyconfigs": [("ImageRef", "string", "spec.imageRef"), ("BaseRef", "string", "spec.baseRef")],
    "valkeyimages": [("Repository", "string", "spec.repository"), ("Tag", "string", "spec.tag"), ("Version", "string", "spec.version")],
    "valkeyroles": [("Age", "date", "metadata.creationTimestamp")],
}


def replaced(text, pattern, new):
    """Fails if the manifest has changed so that a value would have no effect."""
    result, count = re.subn(pattern, new, text)
    if not count:
        sys.exit(f"deploy/operator.yaml has nothing like {pattern}")
    return result


def with_v06_columns(crd):
    """Returns a CRD that prints just the columns of v0.6. The others come with -o wide."""
    columns = V06_COLUMNS[crd.stem]

    def arranged(match):
        first = [f"        - {{name: {name}, type: {kind}, jsonPath: .{path}}}\n" for name, kind, path in columns]
        wide = [re.sub("(, priority: 1)?}", ", priority: 1}", line) for line in match[0].splitlines(keepends=True)
                if not any(path in line for _, _, path in columns)]
        return "".join(first + wide)

    return replaced(crd.read_text(), r"(?<=additionalPrinterColumns:\n)( {8}- .*\n)+", arranged)


def template(manifest, resources, one_namespace):
    documents = [part for part in manifest.split("---\n") if "\nkind: Namespace" not in part]
    text = "---\n".join("{{ if .Values.watchNamespace }}\n" + one_namespace + "{{ else }}\n" + part + "{{ end }}\n"
                        if "\nkind: ClusterRoleBinding" in part else part for part in documents)
    for pattern, new in {
            "namespace: valkey-operator": "namespace: {{ .Release.Namespace | quote }}",
            "image: .*": "image: {{ .Values.image | quote }}",
            "value: info": 'value: {{ required "logLevel is empty, so nothing would be logged" .Values.logLevel | quote }}',
            "defaultZoneSpread: bestEffort": "defaultZoneSpread: {{ .Values.defaultZoneSpread | quote }}\n"
                                             "  watchNamespace: {{ .Values.watchNamespace | quote }}",
            "# metricsPort: .*": "metricsPort: {{ .Values.monitoring.metricsPort | quote }}",
            re.escape(resources): "          resources: {{ toJson .Values.resources }}\n",
            "( +)enableServiceLinks": r"\1imagePullSecrets: {{ toJson .Values.imagePullSecrets }}\n\g<0>",
            # The operator reads its ConfigMap only when it starts.
            "( +)linkerd.io/inject": r"\1checksum/values: {{ toJson .Values | sha256sum | quote }}\n\g<0>"}.items():
        text = replaced(text, pattern, new)
    return text


def main(deploy, target, image, version):
    manifest = replaced((deploy / "operator.yaml").read_text(), "image: .*", f"image: {image}")
    (target / "operator.yaml").write_text(manifest)
    (target / "crds.yaml").write_text("---\n".join(file.read_text() for file in sorted(deploy.glob("crds/*.yaml"))))
    (target / "crds-v06-columns.yaml").write_text("---\n".join(map(with_v06_columns, sorted(deploy.glob("crds/*.yaml")))))

    chart = target / "valkey-operator"
    shutil.copytree(deploy / "crds", chart / "crds")
    shutil.copy(deploy / "monitoring/rules.yaml", chart)
    resources = re.search(r" {10}resources:\n( {12}.*\n)+", manifest)[0]
    (chart / "Chart.yaml").write_text(f"apiVersion: v2\nname: valkey-operator\ndescription: Runs Valkey clusters.\n"
                                      f"version: {version}\nappVersion: '{version}'\nkubeVersion: '>=1.30.0-0'\n")
    (chart / "values.yaml").write_text(VALUES.format(image=image, resources=textwrap.dedent(resources)))
    (chart / "templates").mkdir()
    (chart / "templates/rules.yaml").write_text(RULES)
    (chart / "templates/operator.yaml").write_text(
        template(manifest, resources, pathlib.Path(__file__).with_name("one-namespace.tpl").read_text()))


main(pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2]), *sys.argv[3:])
