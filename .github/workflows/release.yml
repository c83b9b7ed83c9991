# A tag such as v1.2.0 publishes the archives and their checksums, and pushes the image.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  tests:
    strategy:
      matrix:
        tier: [full, release]
    uses: ./.github/workflows/tests.yml
    with:
      tier: ${{ matrix.tier }}
  release:
    needs: tests
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@d6af6abeda15e98926a57b5aa970a96bb37f97d1 # v5
        with:
          maven-version: 3.10.3
      - name: Build the archives and the image, if the tag matches the version
        run: .build/release --tag "$GITHUB_REF_NAME"
      - name: Try the image
        run: docker run --rm --init -w /tmp "assay:${GITHUB_REF_NAME#v}" assay run
      - name: Publish
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          version=${GITHUB_REF_NAME#v}
          image=ghcr.io/${GITHUB_REPOSITORY,,}:$version
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          docker tag "assay:$version" "$image"
          docker push "$image"
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag \
            --title "Assay $version" --notes "CHANGELOG.md lists the changes. The image is $image." \
            target/assay-*.tar.gz target/SHA256SUMS
