import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ApiEvent, Params } from '../../../../../main/contract/index.ts';
import { FormulaError } from '../../../../../main/shared/formula/formula-error.ts';
import { compileFormulas } from '../../../../../main/shared/formula/formulas.ts';
import { RANDOM_LETTERS, spellRecordId } from '../../../../../main/shared/record-id.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { tablePorts } from '../../workspace/table/table-ports.ts';

const { LinkedRecords } = await import('../../../../../renderer/content/columns/linked-records.svelte.ts');

test('a sum reads its table once, follows changes, and needs every row', async (t) => {
  const s = spellRecordId(new Uint8Array(RANDOM_LETTERS));
  /** `null` is a row on an offline device. */
  const amounts = new Map<string, number | null>(Object.entries({ a: 1, b: 2 }));
  const asked: Params<'rows'>['only'][] = [];
  const ports = tablePorts(
    ({ only }) => {
      asked.push(only);
      const rows = [...amounts]
        .filter(([key]) => only?.includes(key) ?? true)
        .map(([key, n]) => ({ key, context: '', siblings: 1, ...(n !== null && { text: JSON.stringify({ n, s }) }) }));
      return Promise.resolve({ rows, others: 0 });
    },
    { columns: [{ field: 's', label: 'S', kind: 'link' }], ids: new Map([[s, { bucket: 'Suppliers', key: 'Velo' }]]) },
  );
  const links = new LinkedRecords(ports);
  t.after(() => links.close());
  const sum = () => {
    const columns = [{ field: 'f', label: 'F', kind: 'formula', formula: 'SUM(Stock[s].n)' }] as const;
    const value = compileFormulas(columns, links.sources('Suppliers', '')).valueOf('f', { key: 'Velo', values: {} });
    return value instanceof FormulaError ? value.code : value;
  };
  const change = (amount: number | null, expected: unknown) => {
    amounts.set('b', amount);
    ports.emit({ type: 'put', bucket: 'Stock', key: 'b' } as ApiEvent);
    return soon(async () => assert.equal(sum(), expected));
  };

  assert.equal(sum(), 'loading');
  await links.settled(sum);
  assert.equal(sum(), 3);
  await change(5, 6);
  assert.deepEqual(asked, [undefined, ['b']]);
  await change(null, 'incomplete');
  await change(7, 8);
});
