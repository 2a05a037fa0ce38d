# Publishes the packages of a version tag. See docs/contributors/releases.md.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+"]

permissions:
  contents: read

jobs:
  package:
    name: Build and try (${{ matrix.arch }})
    runs-on: ubuntu-24.04
    # Programs that are built on Debian 12 also run on later releases. The trial boots systems, runs
    # Docker and registers an emulator, so the container is privileged.
    container:
      image: rust:1.95-bookworm
      options: --privileged --tmpfs /run:exec
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        include:
          - { arch: amd64, folder: package, options: --image }
          - { arch: arm64, folder: package-arm64, options: "" }
          - { arch: armhf, folder: package-armhf, options: "" }
    env:
      CARGO_INCREMENTAL: "0"
      CARGO_TARGET_DIR: target
      # The checkout belongs to the runner's user, and the container runs as root.
      GIT_CONFIG_COUNT: "1"
      GIT_CONFIG_KEY_0: safe.directory
      GIT_CONFIG_VALUE_0: "*"
    steps:
      - uses: actions/checkout@v5
        with:
          # The package's changelog lists the last 100 commits.
          fetch-depth: 100
          persist-credentials: false
      - run: cargo xtask package --tag "$GITHUB_REF_NAME" --arch ${{ matrix.arch }} --try ${{ matrix.options }}
      - uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.arch }}
          path: target/${{ matrix.folder }}
          if-no-files-found: error

  publish:
    name: Publish
    needs: package
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          merge-multiple: true
      - run: |
          cat SHA256SUMS-* >SHA256SUMS
          sha256sum --check SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "DCTRL ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($DOCS/changelog.md), and how to [install]($DOCS/operators/install.md) or [upgrade]($DOCS/operators/upgrade.md)." \
            ./*.deb ./*.tar.gz SHA256SUMS
        env:
          DOCS: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.ref_name }}/docs
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
