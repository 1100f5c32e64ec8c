import { performance } from 'node:perf_hooks';

/**
 * Returns a function that reports this thread's CPU time as a share of the real time since its previous call.
 * `eventLoopUtilization()` cannot do this, because it is always 0 in Electron's utility process.
 */
export function watchThreadLoad(): () => number {
  let last = sample();
  return () => {
    const before = last;
    last = sample();
    return (last.cpuMs - before.cpuMs) / (last.atMs - before.atMs) || 0;
  };
}

function sample(): { readonly cpuMs: number; readonly atMs: number } {
  const { user, system } = process.threadCpuUsage();
  return { cpuMs: (user + system) / 1_000, atMs: performance.now() };
}
