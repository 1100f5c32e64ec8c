# Each push and each manual run builds and smoke-tests the installers. A tag such as v1.2.3 also attaches them to a
# draft release.
#
# A tag's installers are signed if these secrets exist, and are unsigned otherwise:
#   Windows        WINDOWS_CERTIFICATE (a base64 .pfx), WINDOWS_CERTIFICATE_PASSWORD
#   macOS          MACOS_CERTIFICATE (a base64 .p12), MACOS_CERTIFICATE_PASSWORD
#   notarization   APPLE_ID, APPLE_APP_SPECIFIC_PASSWORD, APPLE_TEAM_ID
name: Release

on:
  push:
    branches: ['**']
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: release-${{ github.ref }}
  cancel-in-progress: true

defaults:
  run:
    shell: bash

jobs:
  test:
    if: github.ref_type == 'tag'
    uses: ./.github/workflows/test.yml

  build:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, windows-2025, macos-26, macos-26-intel]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - name: Check that the tag matches package.json
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci --no-audit --no-fund
      - run: npx install-electron

      - name: Build the installers
        run: npm run dist:installers
        env:
          WIN_CSC_LINK: ${{ github.ref_type == 'tag' && runner.os == 'Windows' && secrets.WINDOWS_CERTIFICATE || '' }}
          WIN_CSC_KEY_PASSWORD: ${{ github.ref_type == 'tag' && runner.os == 'Windows' && secrets.WINDOWS_CERTIFICATE_PASSWORD || '' }}
          CSC_LINK: ${{ github.ref_type == 'tag' && runner.os == 'macOS' && secrets.MACOS_CERTIFICATE || '' }}
          CSC_KEY_PASSWORD: ${{ github.ref_type == 'tag' && runner.os == 'macOS' && secrets.MACOS_CERTIFICATE_PASSWORD || '' }}
          APPLE_ID: ${{ github.ref_type == 'tag' && runner.os == 'macOS' && secrets.APPLE_ID || '' }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ github.ref_type == 'tag' && runner.os == 'macOS' && secrets.APPLE_APP_SPECIFIC_PASSWORD || '' }}
          APPLE_TEAM_ID: ${{ github.ref_type == 'tag' && runner.os == 'macOS' && secrets.APPLE_TEAM_ID || '' }}

      - name: Install and smoke-test on Linux
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install --yes xvfb ./release/*.deb
          xvfb-run --auto-servernum npm run smoke -- /opt/Ringleaf/ringleaf
          ringleaf --version
          # An AppImage has no setuid sandbox helper, so it needs user namespaces, which Ubuntu restricts.
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          images=(./release/*.AppImage)
          "${images[0]}" --appimage-extract > /dev/null
          xvfb-run --auto-servernum npm run smoke -- squashfs-root/AppRun
      - name: Install and smoke-test on Windows
        if: runner.os == 'Windows'
        shell: pwsh
        run: |
          $PSNativeCommandUseErrorActionPreference = $true
          $folder = "$env:RUNNER_TEMP\Ringleaf"
          function Test-Rule { (Get-NetFirewallApplicationFilter).Program -contains "$folder\Ringleaf.exe" }
          function Test-Command { [Environment]::GetEnvironmentVariable('Path', 'User') -split ';' -contains "$folder\bin" }
          $installer = (Get-Item release/*.exe).FullName
          Start-Process -Wait $installer -ArgumentList '/S', "/D=$folder"
          if (-not (Test-Rule)) { throw 'The firewall rule is missing.' }
          if (-not (Test-Command)) { throw 'The command is not on PATH.' }
          if (-not ((icacls "$folder\icudtl.dat") -match 'ALL APPLICATION PACKAGES')) { throw 'The sandbox has no access.' }
          if (-not ((& "$folder\bin\ringleaf.cmd" --version) -match '\d+\.\d+')) { throw 'The command prints no version.' }
          node test/smoke.ts "$folder\Ringleaf.exe"
          Start-Process -Wait "$folder\Uninstall Ringleaf.exe" -ArgumentList '/S'
          if ((Test-Rule) -or (Test-Command)) { throw 'The uninstaller left the firewall rule or the PATH entry.' }
      - name: Install and smoke-test on macOS
        if: runner.os == 'macOS'
        run: |
          hdiutil attach -nobrowse -mountpoint "$RUNNER_TEMP/dmg" release/*.dmg
          ditto "$RUNNER_TEMP/dmg/Ringleaf.app" /Applications/Ringleaf.app
          hdiutil detach -force "$RUNNER_TEMP/dmg"
          codesign --verify --deep --strict /Applications/Ringleaf.app
          contents=/Applications/Ringleaf.app/Contents
          uuid() { dwarfdump --uuid "$1" | cut -d ' ' -f 2; }
          test "$(uuid "$contents/MacOS/Ringleaf")" != "$(uuid node_modules/electron/dist/Electron.app/Contents/MacOS/Electron)"
          ls "$contents"/Resources/{LICENSE.electron.txt,LICENSES.chromium.html}
          "$contents/Resources/bin/ringleaf" --version
          npm run smoke -- "$contents/MacOS/Ringleaf"

      - uses: actions/upload-artifact@v7
        with:
          name: installers-${{ matrix.os }}
          path: |
            release/*.deb
            release/*.AppImage
            release/*.exe
            release/*.dmg
          if-no-files-found: error
          retention-days: 7

  release:
    if: github.ref_type == 'tag'
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: installers-*
          merge-multiple: true
      - run: sha256sum -- * > SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes ./*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
