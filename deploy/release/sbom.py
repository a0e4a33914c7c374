#!/usr/bin/env python3
"""Prints the CycloneDX SBOM of the operator's image: the Java libraries, the Java runtime and Debian's packages.

Usage: sbom.py LAYERS OPERATOR_SBOM MOVER_SBOM NAME. LAYERS is the folder that deploy/image has filled, the SBOMs are Maven's,
and NAME is the image's name.
"""

import email
import hashlib
import json
import pathlib
import sys
import urllib.parse
import uuid
from typing import Any

Component = dict[str, Any]


def settings(file: pathlib.Path) -> dict[str, str]:
    pairs = (line.partition("=") for line in file.read_text().splitlines())
    return {name: value.strip('"') for name, _, value in pairs}


def debian_packages(base: pathlib.Path, release: str) -> list[Component]:
    records = (base / "var/lib/dpkg/status").read_text().strip().split("\n\n")
    packages = []
    for record in map(email.message_from_string, records):
        name, version = record["Package"], record["Version"]
        # Debian's security advisories name the source package.
        source = record.get("Source", name).split()[0]
        purl = (f"pkg:deb/debian/{urllib.parse.quote(name)}@{urllib.parse.quote(version)}"
                f"?arch={record['Architecture']}&distro=debian-{release}&upstream={urllib.parse.quote(source)}")
        packages.append({
            "type": "library", "bom-ref": purl, "name": name, "version": version, "purl": purl,
            "supplier": {"name": "Debian"},
            "externalReferences": [{"type": "license", "url": f"file:///usr/share/doc/{name}/copyright"}],
            "properties": [{"name": "aquasecurity:trivy:SrcName", "value": source},
                           {"name": "aquasecurity:trivy:SrcVersion", "value": version}],
        })
    return packages


def java_runtime(home: pathlib.Path) -> Component:
    release = settings(home / "release")
    return {
        "type": "platform", "bom-ref": "java-runtime", "name": "openjdk", "version": release["JAVA_VERSION"],
        "description": f"The modules {release['MODULES']} of Debian's openjdk-25-jre-headless, in /opt/java",
        "licenses": [{"expression": "GPL-2.0-only WITH Classpath-exception-2.0"}],
    }


def check_jars(layers: pathlib.Path, libraries: list[Component]) -> None:
    """An SBOM that was made for another build, or for the other architecture, must not pass as this image's."""
    listed = {digest["content"] for library in libraries for digest in library.get("hashes", [])}
    for jar in layers.glob("libraries/**/*.jar"):
        if hashlib.sha256(jar.read_bytes()).hexdigest() not in listed:
            sys.exit(f"sbom.py: the image holds {jar.name}, but Maven's SBOM has no library with its checksum")


def drop_unshipped(layers: pathlib.Path, sbom: Component) -> None:
    """Maven lists all dependencies, but the image leaves out those that nothing loads."""
    shipped = {hashlib.sha256(jar.read_bytes()).hexdigest() for jar in layers.glob("**/*.jar")}
    unshipped = {library["bom-ref"] for library in sbom["components"]
                 if library.get("hashes") and shipped.isdisjoint(digest["content"] for digest in library["hashes"])}
    sbom["components"] = [library for library in sbom["components"] if library["bom-ref"] not in unshipped]
    sbom["dependencies"] = [entry | {"dependsOn": [ref for ref in entry.get("dependsOn", []) if ref not in unshipped]}
                            for entry in sbom["dependencies"] if entry["ref"] not in unshipped]


def add_program(sbom: Component, other: Component) -> None:
    """Libraries that both programs use are listed once, with the dependencies that the first program has for them."""
    for part, key in ("components", "bom-ref"), ("dependencies", "ref"):
        known = {entry[key] for entry in sbom[part]}
        sbom[part] += [entry for entry in other[part] if entry[key] not in known]


def main(layers: pathlib.Path, operator_sbom: pathlib.Path, mover_sbom: pathlib.Path, name: str) -> None:
    sbom, movers = json.loads(operator_sbom.read_text()), json.loads(mover_sbom.read_text())
    add_program(sbom, movers)
    check_jars(layers, sbom["components"])
    drop_unshipped(layers, sbom)
    release = settings(layers / "base/usr/lib/os-release")["VERSION_ID"]
    debian = {"type": "operating-system", "bom-ref": "debian", "name": "debian", "version": release}
    packages = debian_packages(layers / "base", release)
    java = java_runtime(layers / "runtime/opt/java")
    operator, mover = sbom["metadata"]["component"], movers["metadata"]["component"]
    repository, _, tag = name.rpartition(":")
    sbom["metadata"]["component"] = {"type": "container", "bom-ref": name, "name": repository, "version": tag}
    sbom["components"] += [operator, mover, java, debian, *packages]
    sbom["dependencies"] += [
        {"ref": name, "dependsOn": [part["bom-ref"] for part in (operator, mover, java, debian)]},
        {"ref": "debian", "dependsOn": [package["bom-ref"] for package in packages]},
    ]
    # Maven gives the SBOMs of both architectures one serial number.
    sbom["serialNumber"] = uuid.uuid5(uuid.NAMESPACE_URL, json.dumps(sbom, sort_keys=True)).urn
    print(json.dumps(sbom, indent=2))


if __name__ == "__main__":
    if len(sys.argv) != 5:
        sys.exit(__doc__)
    main(pathlib.Path(sys.argv[1]), pathlib.Path(sys.argv[2]), pathlib.Path(sys.argv[3]), sys.argv[4])
