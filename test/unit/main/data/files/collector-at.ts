import assert from 'node:assert/strict';
import { Scope } from '../../../../../main/base/runtime/scope.ts';
import { PLAIN_FILES } from '../../../../../main/base/runtime/data-files.ts';
import { Collector } from '../../../../../main/data/files/collector.ts';
import type { SweeperInit } from '../../../../../main/data/files/key-versions.ts';
import { VirtualClock } from '../../../../virtual-time.ts';

/** A collector that sweeps only when it is asked to, and does not rest between files. */
export function collectorAt(
  wallMs: () => number,
  init: Omit<SweeperInit, 'earliestMs' | 'hasOlderWriter'> & Partial<SweeperInit>,
  warned: (line: string) => void = (line) => assert.fail(line),
): Collector {
  const clock = Object.assign(new VirtualClock(), { wallMs, sleep: () => Promise.resolve() });
  const scope = new Scope({ files: PLAIN_FILES, clock, emit: () => undefined, log: (_level, line) => warned(line) });
  return new Collector(scope, { earliestMs: wallMs, hasOlderWriter: () => false, ...init });
}
