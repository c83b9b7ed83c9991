name: Assay
description: Tests a server under faults, and uploads the reports.
inputs:
  command:
    description: The command of Assay, which is run, suite or explore.
    default: suite
  file:
    description: The description file, or the empty string if the options name a built-in system.
    default: assay.yaml
  options:
    description: More options of the command. Quotes group words; nothing is expanded.
    default: ""
  schedules:
    description: >-
      A pattern of schedule files, such as regressions/*.schedule. Each is run before the command.
      With the command run, only these are run, each with the options.
    default: ""
  allow-unknown:
    description: If true, an unknown verdict is only a warning.
    default: "false"
  name:
    description: The name of the uploaded artifact, which must be unique in the workflow.
    default: assay-results
outputs:
  exit-code:
    description: Assay's exit code, which is 0 for valid, 1 for invalid and 2 for unknown.
    value: ${{ steps.test.outputs.exit-code }}
  reports:
    description: A folder with the reports and their index, for publishing.
    value: ${{ steps.collect.outputs.path }}
runs:
  using: composite
  steps:
    - name: Prepare the machine
      id: prepare
      shell: bash
      env:
        ACTION: ${{ github.action_path }}
        INPUT_COMMAND: ${{ inputs.command }}
        INPUT_FILE: ${{ inputs.file }}
        INPUT_OPTIONS: ${{ inputs.options }}
        INPUT_NAME: ${{ inputs.name }}
      run: '"$ACTION/.build/action" prepare'
    - name: Install Maven
      uses: stCarolas/setup-maven@d6af6abeda15e98926a57b5aa970a96bb37f97d1 # v5
      with:
        maven-version: 3.10.3
    - name: Restore the build of Assay
      id: built
      uses: actions/cache/restore@v6
      with:
        path: ${{ steps.prepare.outputs.dist }}
        key: ${{ steps.prepare.outputs.build-key }}
    - name: Build Assay
      shell: bash
      env:
        ACTION: ${{ github.action_path }}
        RESTORED: ${{ steps.built.outputs.cache-hit }}
      run: '"$ACTION/.build/action" build'
    - name: Save the build of Assay
      if: steps.built.outputs.cache-hit != 'true'
      uses: actions/cache/save@v6
      with:
        path: ${{ steps.prepare.outputs.dist }}
        key: ${{ steps.prepare.outputs.build-key }}
    - name: Restore the history
      if: steps.prepare.outputs.state != ''
      uses: actions/cache/restore@v6
      with:
        path: |
          ${{ steps.prepare.outputs.out }}/suite-*
          ${{ steps.prepare.outputs.out }}/explore-*/explore.*
        key: ${{ steps.prepare.outputs.history-key }}${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: ${{ steps.prepare.outputs.history-key }}
    - name: Restore the earlier search or the failed seeds
      if: steps.prepare.outputs.state != ''
      uses: actions/cache/restore@v6
      with:
        path: ${{ steps.prepare.outputs.state }}
        key: ${{ steps.prepare.outputs.state-key }}${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: ${{ steps.prepare.outputs.state-key }}
    - name: Test
      id: test
      shell: bash
      env:
        ACTION: ${{ github.action_path }}
        INPUT_COMMAND: ${{ inputs.command }}
        INPUT_FILE: ${{ inputs.file }}
        INPUT_OPTIONS: ${{ inputs.options }}
        INPUT_NAME: ${{ inputs.name }}
        INPUT_SCHEDULES: ${{ inputs.schedules }}
        INPUT_ALLOW_UNKNOWN: ${{ inputs.allow-unknown }}
      run: '"$ACTION/.build/action" test'
    - name: Save the search or the failed seeds
      if: always() && steps.prepare.outputs.state != ''
      uses: actions/cache/save@v6
      with:
        path: ${{ steps.prepare.outputs.state }}
        key: ${{ steps.prepare.outputs.state-key }}${{ github.run_id }}-${{ github.run_attempt }}
    - name: Save the history
      if: always() && steps.prepare.outputs.state != ''
      uses: actions/cache/save@v6
      with:
        path: |
          ${{ steps.prepare.outputs.out }}/suite-*
          ${{ steps.prepare.outputs.out }}/explore-*/explore.*
        key: ${{ steps.prepare.outputs.history-key }}${{ github.run_id }}-${{ github.run_attempt }}
    - name: Collect the reports
      id: collect
      if: always() && steps.prepare.outputs.out != ''
      shell: bash
      env:
        ACTION: ${{ github.action_path }}
        INPUT_NAME: ${{ inputs.name }}
      run: '"$ACTION/.build/action" collect'
    - name: Upload the reports
      if: always() && steps.collect.outputs.path != ''
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.name }}
        path: ${{ steps.collect.outputs.path }}
