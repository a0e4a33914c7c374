# shellcheck shell=bash
# The manual as a site. mkdocs.yml configures it, and test-harness/site has its hooks and tests.

SITE_SOURCES=$ROOT/test-harness/site
SITE_TOOLS=$CACHE/site
# The theme and the redirects would each announce a successor with each build.
SITE_PYTHON=(env NO_MKDOCS_2_WARNING=1 DISABLE_MKDOCS_2_WARNING=true "$SITE_TOOLS/bin/python" -B)

ensure_site_tools() {
    mkdir -p "$CACHE"
    python3 -c 'import ensurepip' 2>/dev/null || with_lock "$CACHE/apt.lock" 600 install_packages python3-venv
    with_lock "$SITE_TOOLS.lock" 900 install_site_tools
}

install_site_tools() {
    local sources
    sources=$(python3 --version | cat - "$SITE_SOURCES/requirements.txt" | sha256sum)
    [ "$(cat "$SITE_TOOLS/sources" 2>/dev/null)" != "$sources" ] || return 0
    step MkDocs
    python3 -m venv --clear "$SITE_TOOLS"
    "$SITE_TOOLS/bin/pip" install --quiet --disable-pip-version-check -r "$SITE_SOURCES/requirements.txt" ||
        die "pip could not install test-harness/site/requirements.txt"
    echo "$sources" >"$SITE_TOOLS/sources"
    step_done
}

# command_docs [--port PORT | --build]
command_docs() {
    case $#${1:-} in
        0) serve_site 8000 ;;
        2--port) serve_site "$2" ;;
        1--build) build_site "$ROOT/target/manual" ;;
        *) die "docs: no '$*'; there are --port PORT and --build" ;;
    esac
}

serve_site() {
    if ! [[ "$1" =~ ^[1-9][0-9]{0,4}$ ]] || [ "$1" -gt 65535 ]; then
        die "docs: --port is '$1', allowed is 1 to 65535"
    fi
    if (: <>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; then
        die "docs: port $1 is in use; choose another with --port"
    fi
    ensure_site_tools
    exec "${SITE_PYTHON[@]}" -m mkdocs serve --livereload --config-file "$ROOT/mkdocs.yml" --dev-addr "127.0.0.1:$1"
}

# build_site FOLDER: fails on a broken link or anchor, and on a page that the sidebar lacks.
build_site() {
    ensure_site_tools
    "${SITE_PYTHON[@]}" -m mkdocs build --strict --config-file "$ROOT/mkdocs.yml" --site-dir "$1"
}

# test_site hooks|browser: builds the site, and runs those tests. The folder is not under target, which a build beside it may clean.
test_site() (
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    build_site "$work/manual"
    SITE=$work/manual "${SITE_PYTHON[@]}" -m unittest discover --start-directory "$SITE_SOURCES" --pattern "$1_test.py"
)
