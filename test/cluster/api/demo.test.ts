// @tier full: installing, packaging or developer commands
/** Runs `npm run demo` as a new user would. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { ReadResult, TableSchema } from '../../../main/contract/index.ts';
import { stockTable } from '../../../main/shared/ready-tables/schemas.ts';
import { TIMEOUT } from '../../patience.ts';
import { soon } from '../harness/member-harness.ts';

const DEMO = fileURLToPath(new URL('../../../main/scripts/demo.ts', import.meta.url));
const URL_LINE = /(http:\/\/127\.0\.0\.1:\d+)\/\?token=([0-9a-f]+)/;

interface Server {
  readonly url: string;
  readonly token: string;
}

async function request({ url, token }: Server, method: string, path: string, body?: object): Promise<unknown> {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const response = await fetch(url + path, { method, headers, body: body === undefined ? null : JSON.stringify(body) });
  const text = await response.text();
  assert.ok(response.status < 400, `${method} ${path}: ${text}`);
  return JSON.parse(text);
}

/** Takes one from an ordinary row and from the disputed row, on both sides of a cut. */
async function assertCountsAddUp(tour: Server, members: readonly Server[]): Promise<void> {
  const belt = '/v1/buckets/inventory/keys/Sanding%20belt%20P80';
  const lamp = '/v1/buckets/inventory/keys/desk-lamp';
  await request(tour, 'POST', '/cut/1');
  for (const member of members.slice(0, 2))
    for (const row of [belt, lamp]) await request(member, 'PATCH', `${row}?fallback=true`, { add: { 'In stock': -1 } });
  await request(tour, 'POST', '/heal');
  for (const member of members)
    await soon(async () => {
      assert.partialDeepStrictEqual(await request(member, 'GET', belt), { 'In stock': 9 });
      const { siblings } = (await request(member, 'GET', lamp)) as ReadResult;
      const counts = siblings.map(({ value }) => (JSON.parse(value ?? '') as { 'In stock': number })['In stock']);
      assert.deepEqual(
        counts.sort((a, b) => a - b),
        [7, 8],
      );
    });
}

test('the demo shows three members and two conflicts, adds up counts, and stops', TIMEOUT, async () => {
  const demo = spawn(process.execPath, [DEMO, '--no-open'], { stdio: ['ignore', 'pipe', 'pipe'] });
  let trouble = '';
  demo.stderr.on('data', (chunk: Buffer) => (trouble += String(chunk)));
  const ended = new Promise<number | null>((resolve) => demo.once('exit', resolve));
  try {
    const members: Server[] = [];
    let tour: URL | undefined;
    for await (const line of createInterface({ input: demo.stdout })) {
      const [, url, token] = URL_LINE.exec(line) ?? [];
      if (url !== undefined && token !== undefined) members.push({ url, token });
      if (!line.startsWith('Start here: ')) continue;
      tour = new URL(line.replace('Start here: ', ''));
      break;
    }
    assert.equal(members.length, 3, trouble);
    for (const member of members) {
      const ask = (path: string) => request(member, 'GET', path);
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
    assert.ok(tour);
    await assertCountsAddUp({ url: tour.origin, token: tour.hash.slice(1) }, members);
    demo.kill('SIGINT');
    assert.equal(await ended, 0);
    for (const { url } of members) await assert.rejects(fetch(url), 'nobody is left');
  } finally {
    demo.kill('SIGKILL');
  }
});
