version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule: { interval: weekly }
    groups:
      # Electron carries Chromium's security fixes, so its update does not wait for the others.
      compatible:
        patterns: ['*']
        exclude-patterns: [electron]
        update-types: [minor, patch]
  - package-ecosystem: npm
    directory: /build/node
    schedule: { interval: monthly }
    ignore:
      - dependency-name: '*'
        update-types: [version-update:semver-major]
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
    groups:
      actions:
        patterns: ['*']
  - package-ecosystem: docker
    directory: /
    schedule: { interval: monthly }
