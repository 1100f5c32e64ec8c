/** Erases the copies of emptied records that offline devices have made by moving them. */
import type { Engine } from '../../base/engine/engine.ts';
import { groupsOf, HISTORY_BYTES } from '../../base/engine/groups.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { openKeys } from '../../base/engine/keys.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import { findLateCopies } from '../moves/index.ts';
import { markersOfCopies } from './markers.ts';
import type { Marker } from './trash-records.ts';

interface Check {
  readonly id: string;
  /** The marker's keys that may still have a copy to erase. */
  open: Marker['versions'];
  attempts: number;
}

/** With the queue's backoff, about an hour. A copy that is still live by then has survived the deletion. */
const ATTEMPTS_MAX = 20;

/** @returns A function that checks a finished marker, once per start of the member. */
export function lateCopyEraser(
  scope: Scope,
  engine: Engine,
  start: (markers: ReadonlyMap<string, Marker>) => Promise<void>,
): (id: string, marker: Marker) => void {
  const keys = openKeys(engine, { batched: true });
  const checked = new WeakSet<Marker>();
  const checks = new WorkQueue<Check>(scope, {
    idOf: ({ id }) => id,
    failure: 'A copy of an emptied record could not be erased.',
    isDetached: true,
    async run(check) {
      const open: Marker['versions'] = [];
      for (const group of groupsOf(check.open, () => HISTORY_BYTES)) {
        const found = await Promise.all(group.map((erased) => unlessUnreachable(findLateCopies(keys, erased))));
        open.push(...group.filter((_, at) => found[at] === undefined));
        const remains = found.flatMap((copies) => copies?.remains ?? []);
        const deletions = found.flatMap((copies) => copies?.deletions ?? []);
        if (remains.some(({ versions }) => versions.length > 0)) await start(markersOfCopies({ deletions, remains }));
      }
      check.open = open;
      check.attempts += 1;
      return open.length > 0 && check.attempts < ATTEMPTS_MAX ? 'retry' : 'done';
    },
  });
  return (id, marker) => {
    if (!checked.has(marker)) checks.add({ id, open: marker.versions, attempts: 0 });
    checked.add(marker);
  };
}
