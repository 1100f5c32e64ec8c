appId: org.ringleaf.desktop
productName: Ringleaf
directories: { output: release, buildResources: build }
npmRebuild: false
asar: true
# The project's own manifest names no start: an installation by npm has no Electron.
extraMetadata: { main: dist/main/index.js }
# The program of an AppImage that needs no FUSE 2, which current systems lack.
toolsets: { appimage: '1.0.3' }
# Everything is bundled but the packages with a binary: the database, and SQLite for the search, whose
# binary is the same everywhere. `${platform}` would be the machine that builds, so each platform below
# adds its own binary: as a filter, because only those count for packages.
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
  - '!node_modules/node-gyp-build/{bin,build-test,optional}.js'
asarUnpack: ['**/*.node']
protocols: { name: Ringleaf invite, schemes: [ringleaf] }
electronFuses:
  # A changed program loses its signature, and Apple Silicon starts none without.
  resetAdHocDarwinSignature: true
  runAsNode: false
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  grantFileProtocolExtraPrivileges: false
# Licences of what is bundled stand beside those of Electron and Chromium.
extraFiles:
  - { from: LICENSE, to: LICENSE.ringleaf.txt }
  - { from: dist/main/THIRD-PARTY.txt, to: THIRD-PARTY.txt }
  - { from: dist/renderer/THIRD-PARTY.txt, to: THIRD-PARTY-window.txt }
# The .deb is made of the packed folder by main/scripts/deb.ts (`npm run dist`), with /usr/bin/ringleaf.
linux:
  target: [AppImage]
  files: [{ filter: ['node_modules/classic-level/prebuilds/linux-${arch}/classic-level?(.armv8).node'] }]
  executableName: ringleaf
  category: Office
  icon: build/icons
  synopsis: A team's records on every desk, without a server
win:
  target: [nsis]
  files: [{ filter: ['node_modules/classic-level/prebuilds/win32-${arch}/*.node'] }]
  executableName: Ringleaf
  icon: build/icon.png
nsis:
  oneClick: false
  perMachine: false
  allowToChangeInstallationDirectory: true
  deleteAppDataOnUninstall: false
  license: LICENSE
mac:
  target: [dmg]
  files: [{ filter: ['node_modules/classic-level/prebuilds/darwin-*/*.node'] }]
  category: public.app-category.productivity
  icon: build/icon.png
  hardenedRuntime: true
  extendInfo:
    NSLocalNetworkUsageDescription: Ringleaf finds and speaks with your team's devices on this network.
    NSBonjourServices: [_p2p._udp]
dmg:
  title: Ringleaf
