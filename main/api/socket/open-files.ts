/** How many files this process may hold open for connections: the store and the team need some, too. */

/** LevelDB keeps up to 1,000 tables open, the network 300 connections. */
const RESERVED = 2_048;

/** Where the system has few in all, half of them. `Infinity` where it sets no limit, as on Windows. */
export function filesToSpare(limit = openFilesLimit()): number {
  return Math.floor(Math.max(limit - RESERVED, limit / 2));
}

function openFilesLimit(): number {
  // Looking up the names of open connections would take seconds.
  Object.assign(process.report, { excludeNetwork: true });
  const report: unknown = process.report.getReport();
  const limits = partOf(partOf(report, 'userLimits'), 'open_files');
  const soft = partOf(limits, 'soft');
  return typeof soft === 'number' ? soft : Infinity;
}

function partOf(whole: unknown, name: string): unknown {
  return typeof whole === 'object' && whole !== null
    ? Object.entries(whole).find(([key]) => key === name)?.[1]
    : undefined;
}
