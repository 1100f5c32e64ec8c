appId: org.ringleaf.desktop
productName: Ringleaf
directories: { output: release, buildResources: build }
artifactName: ${productName}-${version}-${os}-${arch}.${ext}
# The release workflow uploads the installers, and the app has no updater.
publish: null
npmRebuild: false
asar: true
# package.json has no `main`, because an installation from npm has no Electron.
# On Linux, `desktopName` gives the window its class, and must name the installed desktop entry.
extraMetadata: { main: dist/main/index.js, desktopName: ringleaf.desktop }
# This AppImage runtime does not need FUSE 2, which current distributions lack.
toolsets: { appimage: '1.0.3' }
# All packages are bundled except LevelDB, libsodium and SQLite, which have binaries. SQLite's WebAssembly is portable.
# Each platform below adds its own binaries, because `${platform}` would expand to the build machine's. It does so with
# `filter`, the only form that applies to node_modules.
files:
  - dist/main/*.{js,cjs}
  - dist/main/tray/*.png
  - dist/renderer/**
  - package.json
  - '!**/.stamp'
  - '!dist/renderer/THIRD-PARTY.txt'
  - '!node_modules/**'
  - 'node_modules/{classic-level,abstract-level,level-supports,level-transcoder,maybe-combine-errors,module-error,node-gyp-build}/{package.json,LICENSE*,*.js,lib/*.js}'
  - 'node_modules/node-sqlite3-wasm/{package.json,LICENSE*,dist/*}'
  - 'node_modules/sodium-native/{package.json,LICENSE*}'
  - '!node_modules/node-gyp-build/{bin,build-test,optional}.js'
# The system's About box cannot read an icon from the archive. Nor can the tray, after an upgrade has replaced it.
asarUnpack: ['**/*.node', 'dist/main/tray/*.png']
protocols: { name: Ringleaf invite, schemes: [ringleaf] }
electronFuses:
  # Flipping fuses and replacing the UUID invalidate the signature, and Apple Silicon does not run unsigned programs.
  resetAdHocDarwinSignature: true
  runAsNode: false
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  grantFileProtocolExtraPrivileges: false
# main/scripts/deb.ts builds the .deb, which adds /usr/bin/ringleaf.
linux:
  target: [AppImage]
  # The licences of bundled packages go next to those of Electron and Chromium.
  extraFiles: &licences
    - { from: LICENSE, to: LICENSE.ringleaf.txt }
    - { from: dist/main/THIRD-PARTY.txt, to: THIRD-PARTY.txt }
    - { from: dist/renderer/THIRD-PARTY.txt, to: THIRD-PARTY-window.txt }
  files:
    [
      {
        filter:
          [
            'node_modules/classic-level/prebuilds/linux-${arch}/classic-level?(.armv8).node',
            'node_modules/sodium-native/prebuilds/linux-${arch}/*.node',
          ],
      },
    ]
  executableName: ringleaf
  category: Office
  icon: build/icons
  synopsis: A team's records on every desk, without a server
win:
  target: [nsis]
  extraFiles: *licences
  files: [{ filter: ['node_modules/{classic-level,sodium-native}/prebuilds/win32-${arch}/*.node'] }]
  executableName: Ringleaf
  icon: build/icon.png
nsis:
  include: build/installer.nsh
  oneClick: false
  perMachine: false
  allowToChangeInstallationDirectory: true
  deleteAppDataOnUninstall: false
  license: LICENSE
mac:
  target: [dmg]
  # codesign rejects plain files directly in Contents/, where extraFiles would go.
  extraResources: *licences
  files:
    [
      {
        filter:
          [
            'node_modules/classic-level/prebuilds/darwin-*/*.node',
            'node_modules/sodium-native/prebuilds/darwin-${arch}/*.node',
          ],
      },
    ]
  category: public.app-category.productivity
  icon: build/icon.png
  hardenedRuntime: true
  # mDNS uses its own UDP sockets instead of the Bonjour API, so the app declares no NSBonjourServices.
  extendInfo:
    NSLocalNetworkUsageDescription: Ringleaf finds and speaks with your team's devices on this network.
dmg:
  title: Ringleaf
