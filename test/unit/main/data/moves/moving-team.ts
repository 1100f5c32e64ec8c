/** A real member whose keys the test moves, with access to its engine. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { exportLines } from '../../../../../main/exchange/backup/transfer-export.ts';
import { importLines } from '../../../../../main/exchange/backup/transfer-import.ts';
import type { KeyName } from '../../../../../main/contract/index.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { realParts } from '../../../../../main/server/member/parts.ts';
import { beginBucket } from '../../../../../main/data/folders/everywhere.ts';
import { loneMember } from '../columns/lone-member.ts';

/** Splits `bucket/key`. */
export function nameOf(path: string): KeyName {
  const [bucket = '', ...key] = path.split('/');
  return { bucket, key: key.join('/') };
}

export async function backupOf(engine: Engine, bucket?: string): Promise<string[]> {
  const lines: string[] = [];
  for await (const { text } of exportLines(engine, bucket)) lines.push(text);
  return lines;
}

export async function movingTeam() {
  let opened: Engine | undefined;
  const member = await loneMember({
    ...realParts,
    async openMembership(init) {
      const membership = await realParts.openMembership(init);
      opened = membership.engine;
      return membership;
    },
  });
  const engine = opened ?? assert.fail();
  return {
    member,
    engine,
    async put(path: string, value: string, contentType = 'application/json'): Promise<void> {
      const name = nameOf(path);
      await beginBucket(engine, name.bucket);
      const { context } = await member.call('get', name);
      await member.call('put', { ...name, value, encoding: 'utf8', contentType, ...(context !== '' && { context }) });
    },
    /** A path that ends with a slash names a folder. */
    async move(from: string, to: string): Promise<void> {
      const { failures } = await member.call('move', {
        from: nameOf(from),
        to: nameOf(to),
        folder: from.endsWith('/'),
      });
      assert.deepEqual(failures, []);
    },
    async restore(lines: readonly string[], bringBack = false): Promise<void> {
      const body = Readable.from(lines.map((line) => Buffer.from(line)));
      assert.deepEqual((await importLines(engine, body, { dryRun: false, bringBack })).failed, []);
    },
  };
}
