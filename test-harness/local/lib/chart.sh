# shellcheck shell=bash
# Tests of the Helm chart, the release's manifests and the GitHub workflows. They need no Kubernetes.

# ensure_program VARIABLE NAME CONDA_PACKAGE GO_PACKAGE: sets and exports VARIABLE to the program's path. Without conda, it is built
# from the Go module test-harness/release/NAME.
ensure_program() {
    local name=$2 path
    if has_conda; then
        step "$name"
        ensure_conda "$3"
        path=$(conda_folder "$3")/bin/$name
        step_done
    else
        path=$CACHE/$name
        build_go_program "$ROOT/test-harness/release/$name" "$4" "$path"
    fi
    export "$1=$path"
}

# ensure_helm: sets HELM.
ensure_helm() {
    ensure_program HELM helm kubernetes-helm=4.2.0 helm.sh/helm/v4/cmd/helm
}

test_chart() {
    ensure_packages jq jq
    ensure_packages lua5.1 lua5.1
    ensure_helm
    # Debian's python3-yaml is only for Debian's Python, which may not be the first on the PATH.
    ensure_packages /usr/lib/python3/dist-packages/yaml python3-yaml
    /usr/bin/python3 -B -m unittest discover --start-directory "$ROOT/test-harness/release" --pattern '*_test.py'
}

# test_workflows: actionlint also runs shellcheck on each step, if that is installed.
test_workflows() {
    local workflows=("$ROOT"/.github/workflows/*.yaml)
    ensure_packages shellcheck shellcheck
    ensure_program ACTIONLINT actionlint actionlint=1.7.12 github.com/rhysd/actionlint/cmd/actionlint
    "$ACTIONLINT" "${workflows[@]}"
    say "actionlint: ${#workflows[@]} workflows, nothing found"
}
