/** Diagnoses a failed Electron start from its stderr, and suggests a fix. */

/** Chromium's errors when unprivileged user namespaces are disabled, as on Ubuntu 23.10+ and hardened kernels. */
const NO_SANDBOX = /SUID sandbox helper binary was found, but is not configured correctly|No usable sandbox/;
/** The dynamic linker's error for a missing library. */
const NO_LIBRARY = /error while loading shared libraries: ([^\s:]+)/;

/** @param sandbox Path of Electron's `chrome-sandbox`. */
export function diagnoseCrash(stderr: string, sandbox: string): string {
  if (NO_SANDBOX.test(stderr)) {
    const file = `'${sandbox.replaceAll("'", "'\\''")}'`;
    return `Electron's sandbox needs user namespaces, which are disabled on this system. To use the desktop app, run: sudo chown root:root ${file} && sudo chmod 4755 ${file}`;
  }
  const library = NO_LIBRARY.exec(stderr)?.[1];
  if (library !== undefined)
    return `Electron needs the library ${library}. To use the desktop app, install the package that provides it.`;
  return 'Electron failed to start. See the error above.';
}
