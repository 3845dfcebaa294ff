# Publishes a version when its tag is pushed: images, Helm chart and programs.
# Run by hand, it pushes images and chart to the given registry and publishes nothing on GitHub:
#   pawskind ci release --event workflow_dispatch --input registry=localhost:5000 --input architectures='["amd64"]'
name: release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
    inputs:
      registry:
        description: Registry and path for images and chart
        required: true
      architectures:
        description: Architectures, as JSON
        default: '["amd64", "arm64"]'
permissions:
  contents: write
  packages: write
env:
  REGISTRY: ${{ inputs.registry || 'ghcr.io/paws360/pawskind' }}
  VERSION: ${{ github.ref_type == 'tag' && github.ref_name || 'v0.0.0' }}
  CGO_ENABLED: "0"
  GOFLAGS: -trimpath '-gcflags=all=-dwarf=false -d=gcstart=1000'

jobs:
  build:
    strategy:
      matrix:
        arch: ${{ fromJSON(inputs.architectures || '["amd64", "arm64"]') }}
    runs-on: ${{ matrix.arch == 'arm64' && 'ubuntu-24.04-arm' || 'ubuntu-24.04' }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
      - uses: actions/setup-go@d35c59abb061a4a6fb18e82ac0862c26744d6ab5 # v5.5.0
        with:
          go-version-file: go.mod
      - name: Log in
        if: github.event_name == 'push'
        run: echo '${{ github.token }}' | docker login ghcr.io -u '${{ github.actor }}' --password-stdin
      - name: Build and push the images
        run: |
          make build
          bin/pawskind images build
          bin/pawskind images build logs patroni patroni-14 patroni-15 patroni-16 patroni-18 traces metrics
          mkdir -p dist
          bin/pawskind images push "$REGISTRY" -o json > images/published.json
          cp images/published.json 'dist/images-${{ matrix.arch }}.json'
          bin/pawskind images sbom --write 'dist/sbom-${{ matrix.arch }}' > /dev/null
      - name: Build the programs
        run: |
          platforms='linux/${{ matrix.arch }}'
          if [ '${{ github.event_name }}' = push ]; then platforms+=' darwin/${{ matrix.arch }}'; fi
          PLATFORMS=$platforms hack/release/build.sh dist
          tar -czf 'dist/sbom-${{ matrix.arch }}.tar.gz' -C dist 'sbom-${{ matrix.arch }}'
          rm -r 'dist/sbom-${{ matrix.arch }}'
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: release-${{ matrix.arch }}
          path: dist

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
      - uses: actions/setup-go@d35c59abb061a4a6fb18e82ac0862c26744d6ab5 # v5.5.0
        with:
          go-version-file: go.mod
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with:
          pattern: release-*
          merge-multiple: true
          path: dist
      - name: Log in
        if: github.event_name == 'push'
        run: |
          echo '${{ github.token }}' | docker login ghcr.io -u '${{ github.actor }}' --password-stdin
          echo '${{ github.token }}' | helm registry login ghcr.io -u '${{ github.actor }}' --password-stdin
      - name: Publish images and chart
        env:
          PLAIN_HTTP: ${{ startsWith(inputs.registry, 'localhost') && '1' || '' }}
        run: hack/release/publish.sh "$REGISTRY" dist
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: release
          path: dist
      - name: Publish the programs
        if: github.event_name == 'push'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          rm dist/images-*.json
          gh release create "$VERSION" --generate-notes dist/*
