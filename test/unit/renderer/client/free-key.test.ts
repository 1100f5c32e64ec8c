import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Api, KeyRow, Params } from '../../../../main/contract/index.ts';
import { freeKey } from '../../../../renderer/client/free-key.ts';

function folder(keys: readonly string[]) {
  const asked: string[] = [];
  const api: Pick<Api, 'keys'> = {
    keys: ({ prefix = '', limit = 100 }: Params<'keys'>) => {
      asked.push(prefix);
      return Promise.resolve({
        keys: keys
          .filter((key) => key.startsWith(prefix))
          .toSorted()
          .slice(0, limit)
          .map((key) => ({ key }) as KeyRow),
      });
    },
  };
  return { api, asked };
}

test('a taken name is detected among thousands with the same prefix', async () => {
  const bills = Array.from({ length: 1_001 }, (_, at) => `Bill 2026-${String(at).padStart(4, '0')}.pdf`);
  assert.equal(await freeKey(folder([...bills, 'Bill.pdf', 'Bill 2.pdf']).api, 'b', 'Bill.pdf'), 'Bill 3.pdf');
  assert.equal(await freeKey(folder(bills).api, 'b', 'Bill.pdf'), 'Bill.pdf');
});

test('the next free number is found in few requests', async () => {
  const { api, asked } = folder(['Scan', ...Array.from({ length: 999 }, (_, at) => `Scan ${at + 2}`)]);
  assert.equal(await freeKey(api, 'b', 'Scan'), 'Scan 1001');
  assert.ok(asked.length < 25, `too many requests: ${asked.length}`);
});
