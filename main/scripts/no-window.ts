/** Diagnoses a failed Electron start from its exit and its stderr, and suggests a fix. */

export interface ExitStatus {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

const FATAL_SIGNALS: readonly unknown[] = ['SIGTRAP', 'SIGABRT', 'SIGSEGV', 'SIGBUS', 'SIGILL'];
const MISSING_LIBRARY_EXIT = 127;
/** Windows has no signals. A crashed process exits with the status of its exception, which has the highest bit set. */
const WINDOWS_EXCEPTION_MIN = 0x8000_0000;
/** Ctrl+C and PowerShell's `Stop-Process`. */
const WINDOWS_INTERRUPTIONS: readonly number[] = [0xc000_013a, 0xffff_ffff];

/** Chromium's errors when unprivileged user namespaces are disabled, as on Ubuntu 23.10+ and hardened kernels. */
const NO_SANDBOX = /SUID sandbox helper binary was found, but is not configured correctly|No usable sandbox/;
/** The dynamic linker's error for a missing library. */
const NO_LIBRARY = /error while loading shared libraries: ([^\s:]+)/;
/** Electron's error on Windows when its folder has inherited another program's AppContainer entry. */
const NO_FOLDER_ACCESS = /Sandboxed processes cannot read /;

export function isCrash({ code, signal }: ExitStatus): boolean {
  if (code === null) return FATAL_SIGNALS.includes(signal);
  return code === MISSING_LIBRARY_EXIT || (code >= WINDOWS_EXCEPTION_MIN && !WINDOWS_INTERRUPTIONS.includes(code));
}

/** @param folder The folder of Electron's executable. */
export function diagnoseCrash(stderr: string, folder: string): string {
  if (NO_FOLDER_ACCESS.test(stderr))
    return `Electron's sandbox cannot read its folder. To use the desktop app, run: icacls "${folder}" /grant "*S-1-15-2-1:(OI)(CI)(RX)"`;
  if (NO_SANDBOX.test(stderr)) {
    const file = `'${folder.replaceAll("'", "'\\''")}/chrome-sandbox'`;
    return `Electron's sandbox needs user namespaces, which are disabled on this system. To use the desktop app, run: sudo chown root:root ${file} && sudo chmod 4755 ${file}`;
  }
  const library = NO_LIBRARY.exec(stderr)?.[1];
  if (library !== undefined)
    return `Electron needs the library ${library}. To use the desktop app, install the package that provides it.`;
  return 'Electron failed to start. See the error above.';
}
