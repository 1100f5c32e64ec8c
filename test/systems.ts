/** Values for the `skip` option of tests that cannot run on every system. All of them are `false` on Linux. */
const isWindows = process.platform === 'win32';
export const isWine = isWindows && 'WINEPREFIX' in process.env;

export const SKIP = {
  withoutFileModes: isWindows && 'needs POSIX file modes',
  withoutShell: isWindows && 'needs a POSIX shell',
  withoutFolderSync: isWindows && 'needs fsync on a folder',
  withoutOpenFiles: isWindows && 'needs a system that lists open files',
  withoutLinks: isWine && 'needs links, which Wine cannot create',
  withoutSecondLoopback: process.platform === 'darwin' && 'needs the address 127.0.0.2',
} as const;
