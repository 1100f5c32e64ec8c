/** Divides the file descriptors among the store, peers and HTTP clients. */

/** Kept from HTTP clients, for the store and for peers. */
const RESERVED = 2_048;
/** Kept from peers, for the store's tables and other files. */
const STORE_FILES = 1_024;
/**
 * Each connection uses about 30 KB. The limit exceeds the engine's request limit, so that excess requests get an error
 * response instead of a reset.
 */
export const HTTP_CONNECTIONS_MAX = 16_384;

/** A diagnostic report blocks the process, so the servers of all teams share one. */
let knownLimit: number | undefined;

/** Returns at least half of the limit, and `Infinity` if there is none, as on Windows. */
export function filesToSpare(limit = (knownLimit ??= openFilesLimit())): number {
  return Math.floor(Math.max(limit - RESERVED, limit / 2));
}

/** Returns the descriptors that remain when HTTP clients use all of theirs. */
export function filesForPeers(limit = (knownLimit ??= openFilesLimit())): number {
  return Math.max(0, limit - Math.min(HTTP_CONNECTIONS_MAX, filesToSpare(limit)) - STORE_FILES);
}

function openFilesLimit(): number {
  if (process.platform === 'win32') return Infinity;
  // Without `excludeNetwork`, the report resolves the host names of open connections, which takes seconds.
  Object.assign(process.report, { excludeNetwork: true });
  const report = process.report.getReport() as { userLimits?: { open_files?: { soft?: unknown } } };
  const soft = report.userLimits?.open_files?.soft;
  return typeof soft === 'number' ? soft : Infinity;
}
