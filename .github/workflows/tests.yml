# The steps of every tier, which the other workflows call. CONTRIBUTING.md describes the tiers.
name: tests
on:
  workflow_call:
    inputs:
      tier:
        description: quick, full or release
        type: string
        default: quick
permissions:
  contents: read
jobs:
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.tier == 'quick' && 45 || 360 }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The quick tier lints the files that have changed since an earlier commit.
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@d6af6abeda15e98926a57b5aa970a96bb37f97d1 # v5
        with:
          maven-version: 3.10.3
      - name: Allow user namespaces, in which some tests run without root
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Restore what the release tier has downloaded and built
        if: inputs.tier == 'release'
        uses: actions/cache@v6
        with:
          path: ~/release-cache
          key: release-${{ hashFiles('**/pom.xml', 'examples/**/go.mod', 'examples/**/fetch', 'examples/**/prepare') }}
          restore-keys: release-
      - name: Let root's Maven, Go and pip use that cache
        if: inputs.tier == 'release'
        run: |
          for folder in .m2 .cache go; do
            mkdir -p ~/release-cache/"$folder"
            sudo ln -sT ~/release-cache/"$folder" /root/"$folder" || echo "/root/$folder is not cached"
          done
      # As root, .ci/run installs the servers that it needs, and can inject disk faults.
      - name: Run the tests
        env:
          TIER: ${{ inputs.tier != 'quick' && format('--{0}', inputs.tier) || '' }}
          # The release tier fails without it, since Ubuntu's apt has no source of Debian.
          DEBIAN_MIRROR: ${{ vars.DEBIAN_MIRROR }}
        run: |
          sudo git config --system --add safe.directory "$PWD"
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "DEBIAN_MIRROR=$DEBIAN_MIRROR" .ci/run ${TIER:+"$TIER"}
      - name: Make the cache readable
        if: inputs.tier == 'release'
        run: sudo chown -R "$USER" ~/release-cache
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: test-logs-${{ inputs.tier }}
          path: target/ci/
