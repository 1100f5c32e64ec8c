// @tier full: installing, packaging or developer commands
/** Runs `npm run demo` as a new user would. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { TableSchema } from '../../../main/contract/index.ts';
import { stockTable } from '../../../main/shared/ready-tables/schemas.ts';
import { TIMEOUT } from '../../patience.ts';

const DEMO = fileURLToPath(new URL('../../../main/scripts/demo.ts', import.meta.url));
const URL_LINE = /(http:\/\/127\.0\.0\.1:\d+)\/\?token=([0-9a-f]+)/;

test('the demo shows three members and two conflicts, and stops', TIMEOUT, async () => {
  const demo = spawn(process.execPath, [DEMO, '--no-open'], { stdio: ['ignore', 'pipe', 'pipe'] });
  let trouble = '';
  demo.stderr.on('data', (chunk: Buffer) => (trouble += String(chunk)));
  const ended = new Promise<number | null>((resolve) => demo.once('exit', resolve));
  try {
    const members: { url: string; token: string }[] = [];
    for await (const line of createInterface({ input: demo.stdout })) {
      const [, url, token] = URL_LINE.exec(line) ?? [];
      if (url !== undefined && token !== undefined) members.push({ url, token });
      if (line.includes('Ctrl-C')) break;
    }
    assert.equal(members.length, 3, trouble);
    for (const { url, token } of members) {
      const ask = async (path: string) =>
        (await fetch(url + path, { headers: { authorization: `Bearer ${token}` } })).json();
      const { conflicts } = (await ask('/v1/conflicts')) as { conflicts: { bucket: string; key: string }[] };
      assert.deepEqual(
        conflicts.map(({ bucket, key }) => `${bucket}/${key}`),
        ['inventory/desk-lamp', 'notes/shopping.md'],
      );
      const { columns } = (await ask('/v1/buckets/inventory/columns')) as TableSchema;
      assert.partialDeepStrictEqual(columns, stockTable({ currency: 'EUR', suppliers: 'suppliers' }).columns);
      const belt = (await ask('/v1/buckets/inventory/keys/Sanding%20belt%20P80')) as Record<string, unknown>;
      assert.equal(belt['In stock'], 11, 'each member took one of 14');
      assert.partialDeepStrictEqual(await ask('/v1/buckets/bookings/keys/Oak%20stairs?r=3'), { price: 4200 });
    }
    demo.kill('SIGINT');
    assert.equal(await ended, 0);
    for (const { url } of members) await assert.rejects(fetch(url), 'nobody is left');
  } finally {
    demo.kill('SIGKILL');
  }
});
