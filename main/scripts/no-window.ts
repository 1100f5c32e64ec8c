/** Why Electron shows no window, and what helps, read from what it says before it dies. */

/** Chromium's words where programs may make no user namespaces: Ubuntu since 23.10, hardened kernels. */
const NO_SANDBOX = /SUID sandbox helper binary was found, but is not configured correctly|No usable sandbox/;
/** The dynamic linker's. */
const NO_LIBRARY = /error while loading shared libraries: ([^\s:]+)/;

/** @param sandbox Path of Electron's `chrome-sandbox`. */
export function whyItDied(said: string, sandbox: string): string {
  if (NO_SANDBOX.test(said)) {
    const file = `'${sandbox.replaceAll("'", "'\\''")}'`;
    return `this system lets programs make no user namespaces, which Electron's sandbox needs; for a window, run: sudo chown root:root ${file} && sudo chmod 4755 ${file}`;
  }
  const library = NO_LIBRARY.exec(said)?.[1];
  if (library !== undefined)
    return `Electron needs the library ${library}; for a window, install the package that has it`;
  return 'Electron could not start here, for the reason that it gives above';
}
