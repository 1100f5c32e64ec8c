/** The product's change log on rows in memory. It draws none of the members' randomness. */
import { createHash } from 'node:crypto';
import { unseal } from '../../storage/base/envelope.ts';
import { StoredChangeLog } from '../../storage/rows/change-log.ts';
import type { LogRows, LogStep } from '../../storage/rows/change-rows.ts';

/** @param saved The payloads by their keys in hex. They outlast a restart. */
export function memoryChangeLog(saved: Map<string, Buffer>, bootNonce: string, wallMs: () => number) {
  const rows: LogRows = {
    ready: () => Promise.resolve(),
    get: (key) => saved.get(key.toString('hex')),
    isKnownEmpty: () => Promise.resolve(false),
    async walk({ gte, lt }, _chunkRows, visit) {
      const [from, to] = [gte.toString('hex'), lt.toString('hex')];
      for (const key of [...saved.keys()].filter((one) => one >= from && one < to).sort())
        if (!visit(Buffer.from(key, 'hex'), saved.get(key))) return;
    },
    walkStored: (range, chunkRows, visit) =>
      rows.walk(range, chunkRows, (key, payload) => visit({ stored: key, key, payload })),
  };
  let draws = 0;
  const randomBytes = (length: number): Buffer =>
    createHash('sha256').update(`${bootNonce} ${draws++}`).digest().subarray(0, length);
  const log = new StoredChangeLog({ rows, epoch: '', bootNonce, wallMs, randomBytes });
  let last = Promise.resolve();
  const commit = (steps: readonly LogStep[]): Promise<void> =>
    (last = last.then(async () => {
      const draft = await log.draft(steps);
      for (const { key, value } of draft.operations)
        if (value === undefined) saved.delete(key.toString('hex'));
        else saved.set(key.toString('hex'), unseal(key, value)!);
      log.accept(draft);
    }));
  log.commit = (step) => commit([step]);
  log.reload();
  return { log, commit };
}
