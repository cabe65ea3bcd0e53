# Builds the installers for all systems, and creates a draft of a release with their checksums.
# Starts for each tag such as v1.2.3. A start by hand only builds and tests.
name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  installers:
    strategy:
      fail-fast: false
      matrix:
        machine: [ubuntu-24.04, ubuntu-24.04-arm, windows-2025, windows-11-arm, macos-15, macos-15-intel]
    runs-on: ${{ matrix.machine }}
    env:
      # The app looks for newer versions on this page.
      RAFTPAD_RELEASE_PAGE: ${{ github.server_url }}/${{ github.repository }}/releases
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install --yes rpm
      - run: npm ci
      - run: npm run audit -- --required
      - run: npm run package -- --release
        env:
          # Without a certificate, the installers are not signed by name.
          CSC_LINK: ${{ runner.os == 'macOS' && secrets.MAC_CERTIFICATE || '' }}
          CSC_KEY_PASSWORD: ${{ runner.os == 'macOS' && secrets.MAC_CERTIFICATE_PASSWORD || '' }}
          # With a certificate and these three, Apple notarizes the app.
          APPLE_ID: ${{ runner.os == 'macOS' && secrets.APPLE_ID || '' }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ runner.os == 'macOS' && secrets.APPLE_APP_SPECIFIC_PASSWORD || '' }}
          APPLE_TEAM_ID: ${{ runner.os == 'macOS' && secrets.APPLE_TEAM_ID || '' }}
          # With these, Azure's service signs for Windows. The key never leaves the service. Its tools do not run on Arm.
          AZURE_TENANT_ID: ${{ matrix.machine == 'windows-2025' && secrets.AZURE_TENANT_ID || '' }}
          AZURE_CLIENT_ID: ${{ matrix.machine == 'windows-2025' && secrets.AZURE_CLIENT_ID || '' }}
          AZURE_CLIENT_SECRET: ${{ matrix.machine == 'windows-2025' && secrets.AZURE_CLIENT_SECRET || '' }}
          AZURE_SIGNING_ENDPOINT: ${{ matrix.machine == 'windows-2025' && secrets.AZURE_SIGNING_ENDPOINT || '' }}
          AZURE_SIGNING_ACCOUNT: ${{ matrix.machine == 'windows-2025' && secrets.AZURE_SIGNING_ACCOUNT || '' }}
          AZURE_SIGNING_PROFILE: ${{ matrix.machine == 'windows-2025' && secrets.AZURE_SIGNING_PROFILE || '' }}
          AZURE_SIGNING_PUBLISHER: ${{ matrix.machine == 'windows-2025' && secrets.AZURE_SIGNING_PUBLISHER || '' }}
      - if: runner.os == 'Windows'
        name: Install the .exe
        shell: pwsh
        run: |
          $folder = Join-Path $env:RUNNER_TEMP 'installed'
          $installer = Start-Process (Get-Item dist/*.exe).FullName -ArgumentList '/S', "/D=$folder" -Wait -PassThru
          if ($installer.ExitCode -ne 0) { exit $installer.ExitCode }
          "RAFTPAD_INSTALLED_APP=$(Join-Path $folder 'Raftpad.exe')" >> $env:GITHUB_ENV
      - if: runner.os == 'macOS'
        name: Copy the app out of the .dmg
        run: |
          hdiutil attach dist/*.dmg -nobrowse -readonly -mountpoint "$RUNNER_TEMP/image"
          ditto "$RUNNER_TEMP/image/Raftpad.app" "$RUNNER_TEMP/installed/Raftpad.app"
          hdiutil detach "$RUNNER_TEMP/image"
          echo "RAFTPAD_INSTALLED_APP=$RUNNER_TEMP/installed/Raftpad.app/Contents/MacOS/Raftpad" >> "$GITHUB_ENV"
      - if: runner.os == 'Linux'
        name: Run and unpack the AppImage
        run: |
          # The AppImage refuses to start without Chromium's sandbox.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          image=$(realpath dist/*.AppImage)
          test "$("$image" --version)" = "$(node -p 'require("./package.json").version')"
          (cd "$RUNNER_TEMP" && "$image" --appimage-extract > /dev/null && chmod -R a+rX squashfs-root)
          echo "RAFTPAD_INSTALLED_APP=$RUNNER_TEMP/squashfs-root/raftpad" >> "$GITHUB_ENV"
      # Checks the fuses. On macOS and Windows, this also checks that the app rejects a changed archive.
      - if: runner.os != 'Linux'
        run: npm run test:desktop -- --packaged
        env:
          # The usual folder of Windows has a shortened name, which differs from the paths that the system reports.
          TEMP: ${{ runner.temp }}
      # As root, the script installs the missing system packages.
      - if: runner.os == 'Linux'
        run: sudo env "PATH=$PATH" "RAFTPAD_INSTALLED_APP=$RAFTPAD_INSTALLED_APP" npm run test:desktop -- --packaged
      - uses: actions/upload-artifact@v7
        with:
          name: installers-${{ matrix.machine }}
          if-no-files-found: error
          path: |
            dist/*.deb
            dist/*.rpm
            dist/*.tar.gz
            dist/*.AppImage
            dist/*.exe
            dist/*.dmg

  tests:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
        with:
          # The tests build earlier releases.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm ci
      # debootstrap checks the packages of Debian with these keys.
      - run: sudo apt-get update && sudo apt-get install --yes debian-archive-keyring
      - run: npm run lint
      - run: sudo env "PATH=$PATH" CI=true npm test
      - run: sudo env "PATH=$PATH" CI=true npm run test:slow
      # With fixed seeds, so that a new one cannot block a release. The weekly run tries new ones.
      - run: sudo env "PATH=$PATH" CI=true RAFTPAD_SEED=1.. npm run test:thorough

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: [installers, tests]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
      - run: test "v$(node -p 'require("./package.json").version')" = "$GITHUB_REF_NAME"
      - uses: actions/download-artifact@v7
        with:
          path: installers
          merge-multiple: true
      - run: sha256sum -- * > SHA256SUMS
        working-directory: installers
      # The app links to these notes. The changelog's first section is about updating, and its second is this release.
      - run: awk '/^## / { section++ } section == 1 || section == 2' CHANGELOG.md > notes.md
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file notes.md --prerelease="$IS_PRERELEASE" installers/*
        env:
          # A tag such as v1.2.0-beta.1 must not become the latest release, which the apps announce.
          IS_PRERELEASE: ${{ contains(github.ref_name, '-') }}
          GH_TOKEN: ${{ github.token }}
