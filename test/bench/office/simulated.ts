/** An office in the engine's simulator, which has neither renames nor files. */
import assert from 'node:assert/strict';
import { agedLine } from '../../aged.ts';
import { Lab } from '../../sim/world/lab.ts';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import { add, type BytesByKind } from './messages.ts';
import type { Office } from './workday.ts';

const bucket = 'notes';

export function simulatedOffice(size: number): Office {
  const running = Array.from({ length: size }, (_, index) => (index === 0 ? 'ada' : `m${index}`));
  const lab = new Lab({ up: running, buckets: { [bucket]: 'all' }, partitions: 64, config: DEFAULT_CONFIG });
  lab.ask('ada', { kind: 'set-bucket', bucket, settings: { w: 2, merging: 'auto' } });
  const kinds: BytesByKind = {};
  lab.onMessage = (_from, _to, { kind }, bytes) => add(kinds, kind, bytes);
  return {
    running: () => running.length,
    nowMs: () => lab.queue.nowMs,
    pass: (ms) => lab.run(ms),
    sent: () => ({ kinds: { ...kinds } }),
    importAged(key, boots) {
      const line = JSON.parse(agedLine(bucket, key, '', 'text/plain', boots));
      const siblings = [{ ...line.siblings[0], value: new Uint8Array(), writtenAt: 0, writeId: '', stamp: 1 }];
      const outcome = lab.ask('ada', { kind: 'import', bucket, key, context: line.context, siblings, dryRun: false });
      assert.equal(outcome?.kind, 'imported', JSON.stringify(outcome));
    },
    save(key, text) {
      const read = lab.ask('ada', { kind: 'get', bucket, key, r: 'one' });
      assert.ok(read?.kind === 'read');
      const written = lab.put(bucket, key, text, 'ada', read.context === '' ? {} : { context: read.context });
      assert.ok(written?.kind === 'written', JSON.stringify(written));
    },
    history(key) {
      const history = lab.ask('ada', { kind: 'history', bucket, key, r: 'one' });
      assert.ok(history?.kind === 'history');
      return history.versions.length;
    },
    stopAllBut(count) {
      for (const name of running.splice(count)) lab.member(name).stop();
    },
  };
}
