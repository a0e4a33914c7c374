# shellcheck shell=bash
# Ready-made programs from conda-forge, for those who have micromamba, mamba or conda on their PATH.

# find_conda: prints the command that installs from conda-forge, or fails.
find_conda() {
    command -v micromamba || command -v mamba || command -v conda
}

has_conda() {
    find_conda >/dev/null
}

# conda_folder NAME=VERSION...: prints where these packages are, or will be after ensure_conda. Their programs are in its "bin".
conda_folder() {
    echo "$CACHE/conda/${1/=/-}-$(printf '%s\n' "$@" | sha256sum | cut -c1-8)"
}

# ensure_conda NAME=VERSION...: installs the packages, unless they are there.
ensure_conda() {
    [ -e "$(conda_folder "$@")/complete" ] || with_lock "$CACHE/conda.lock" 900 install_conda "$@"
}

# A conda environment can't be moved, so a file says that it is complete.
install_conda() {
    local folder log=$CACHE/log/conda.log
    folder=$(conda_folder "$@")
    [ ! -e "$folder/complete" ] || return 0
    has_conda || die "$* must come from conda-forge: put micromamba, mamba or conda on the PATH"
    rm -rf "$folder"
    mkdir -p "$CACHE/log" "$CACHE/conda"
    CONDA_PKGS_DIRS=$CACHE/conda/downloads timeout --foreground 900 \
        "$(find_conda)" create --yes --quiet --prefix "$folder" --override-channels -c conda-forge "$@" >"$log" 2>&1 9>&- ||
        die "$* could not be installed from conda-forge: $(tail -1 "$log") (all of it: $log)"
    touch "$folder/complete"
}
