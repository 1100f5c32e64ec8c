version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule: { interval: weekly }
    groups:
      compatible:
        patterns: ['*']
        exclude-patterns:
          # Electron carries Chromium's security fixes, so its update does not wait for the others.
          - electron
          # Held packages, whose updates need a review: see main/base/runtime/README.md.
          - '@libp2p/noise'
          - '@libp2p/tcp'
          - '@libp2p/yamux'
          - node-sqlite3-wasm
          - sodium-native
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
    groups:
      actions:
        patterns: ['*']
  - package-ecosystem: docker
    directory: /
    schedule: { interval: monthly }
