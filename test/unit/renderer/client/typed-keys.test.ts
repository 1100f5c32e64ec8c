import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyRow, Params } from '../../../../main/contract/index.ts';
import { storedTitle } from '../../../../main/shared/meaning/rows.ts';
import { inExistingFolder, findSameTitleKey } from '../../../../renderer/client/typed-keys.ts';

const KEYS = ['Office/Rota', 'Plan.md', `${storedTitle('Q1/Q2')}/Goals`, 'Trip.md.bak', 'Tube 26/28'];
const api = {
  keys: ({ prefix = '' }: Params<'keys'>) =>
    Promise.resolve({ keys: KEYS.filter((key) => key.startsWith(prefix)).map((key) => ({ key }) as KeyRow) }),
};

test('a title is taken by a key that looks the same', async () => {
  const find = (title: string, isRow: boolean) =>
    findSameTitleKey(api, { bucket: 'b', key: storedTitle(title) }, isRow);
  assert.equal(await find('Plan', false), 'Plan.md');
  assert.equal(await find('Trip', false), undefined);
  assert.equal(await find('Tube 26/28', true), 'Tube 26/28');
  assert.equal(await find('Office/Rota', false), undefined);
});

test('a typed path enters existing subfolders and creates none', async () => {
  for (const [key, expected] of [
    ['Plain', 'Plain'],
    ['Salaries 2026/27', storedTitle('Salaries 2026/27')],
    ['Office/Salaries 2026/27', `Office/${storedTitle('Salaries 2026/27')}`],
    ['Q1/Q2/Plan', `${storedTitle('Q1/Q2')}/Plan`],
  ] as const)
    assert.equal((await inExistingFolder(api, { bucket: 'b', key })).key, expected);
});
