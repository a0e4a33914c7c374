# Publishes the tag vVERSION under the account that owns this repository: the image for amd64 and arm64 and the chart in GitHub's
# registry, the folder dist as a GitHub release, and the manual on GitHub Pages.
# This workflow is checked with actionlint, but has never run on GitHub.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  name:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      account: ${{ steps.name.outputs.account }}
      image: ${{ steps.name.outputs.image }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - name: Check the tag, and name the image
        id: name
        run: |
          version=$(awk '$1 == "version:" { print $2 }' deploy/helm/Chart.yaml)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but deploy/helm/Chart.yaml has version $version, so it must be v$version."
            exit 1
          fi
          account=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}
          printf '%s\n' "account=$account" "image=$account/valkey-operator:v$version" >>"$GITHUB_OUTPUT"

  test:
    needs: name
    uses: ./.github/workflows/test.yaml

  # The build runs code of Maven plugins, so it is a job of its own, without the right to publish.
  build:
    needs: name
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container: debian:12
    env:
      HOME: /root
      IMAGE: ${{ needs.name.outputs.image }}
    steps:
      - name: Install git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: ./dev release "$IMAGE"
        env:
          VALKEY_OPERATOR_RELEASE_URL: ${{ github.server_url }}/${{ github.repository }}/releases/download/${{ github.ref_name }}
      - uses: actions/upload-artifact@v7
        with:
          name: dist
          path: dist
          if-no-files-found: error
      - run: ./dev docs --build
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/manual

  publish:
    needs: [name, test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
      packages: write
    env:
      ACCOUNT: ${{ needs.name.outputs.account }}
      IMAGE: ${{ needs.name.outputs.image }}
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: dist
      - run: sha256sum --check SHA256SUMS
      # The image comes first, so that no published chart or manifest names an image that is not there.
      - name: Push the image for both architectures
        run: |
          buildah login --username "$GITHUB_ACTOR" --password-stdin "${ACCOUNT%%/*}" <<<"$GH_TOKEN"
          buildah manifest create operator
          buildah manifest add operator oci-archive:image-amd64.tar
          buildah manifest add operator oci-archive:image-arm64.tar
          buildah manifest push --all operator "docker://$IMAGE"
      - name: Push the chart
        run: |
          helm registry login --username "$GITHUB_ACTOR" --password-stdin "${ACCOUNT%%/*}" <<<"$GH_TOKEN"
          helm push "valkey-operator-${GITHUB_REF_NAME#v}.tgz" "oci://$ACCOUNT/charts"
      - name: Create the release, with the manifests
        run: |
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag \
            --notes "The image is $IMAGE. The chart is oci://$ACCOUNT/charts/valkey-operator." ./*

  # In the repository's settings, the source of Pages must be GitHub Actions, and the environment github-pages must allow the tags v*.
  manual:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - uses: actions/deploy-pages@v5
        id: pages
