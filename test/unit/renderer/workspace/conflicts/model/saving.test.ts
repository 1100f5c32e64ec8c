import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergeInput } from '../../../../../../renderer/workspace/conflicts/model/siblings.ts';
import { runUndo, undoOf } from '../../../../../../renderer/workspace/conflicts/model/saving.ts';
import { savePlan, splitKey } from '../../../../../../renderer/workspace/conflicts/model/save-plan.ts';
import { commonAncestorOf } from '../../../../../../renderer/client/sibling.ts';
import { FakeApi } from '../fake-api.ts';
import { sibling } from '../support.ts';

const NAME = { bucket: 'b', key: 'k' };
const PUT = { do: 'put', value: 'M', encoding: 'utf8', contentType: 'text/plain' } as const;
const QUORUM = { code: 'QUORUM_UNREACHABLE', message: 'not enough' };
const two = (): FakeApi => new FakeApi([sibling('ada:1', 'A'), sibling('bo:1', 'B')]);

test('a save replaces the versions shown and keeps later ones', async () => {
  const api = two();
  api.intrude('Z');
  const saved = await savePlan(api, NAME, 'c0', PUT);
  assert.deepEqual(api.values(), ['Z', 'M']);
  assert.equal(saved.others, 1);
});

test('undo makes the former values siblings again', async () => {
  const api = new FakeApi([sibling('ada:1', 'A'), sibling('bo:1', 'B'), sibling('cy:1', null)]);
  const shown = api.read;
  api.intrude('Z');
  const saved = await savePlan(api, NAME, shown.context, PUT);
  await runUndo(api, undoOf(NAME, shown, saved));
  assert.deepEqual(api.values(), ['Z', 'A', 'B', null]);
});

test('undo restores the common version too', async () => {
  for (const base of [sibling('r:1', 'BASE'), undefined]) {
    const api = new FakeApi([sibling('ada:1', 'A'), sibling('bo:1', 'B')], base);
    const shown = api.read;
    const saved = await savePlan(api, NAME, 'c0', PUT);
    await runUndo(api, undoOf(NAME, shown, saved));
    assert.deepEqual([api.values(), commonAncestorOf(api.read)?.value], [['A', 'B'], base?.value]);
  }
});

test('an undo that fails half way continues there', async () => {
  const api = two();
  const shown = api.read;
  const undo = undoOf(NAME, shown, await savePlan(api, NAME, 'c0', PUT));
  api.failures = [undefined, { code: 'OVERLOADED', message: 'busy' }];
  await assert.rejects(runUndo(api, undo), /busy/);
  await runUndo(api, undo);
  assert.deepEqual(api.values(), ['A', 'B']);
});

test('without a quorum, a save is stored locally and reported as such', async () => {
  const api = two();
  api.failures = [QUORUM];
  const saved = await savePlan(api, NAME, 'c0', PUT);
  assert.equal(saved.hereOnly, true);
  assert.deepEqual(
    api.writes.map(({ w }) => w),
    [undefined, 'any'],
  );
  const [first, second] = api.writes.map(({ writeId }) => writeId);
  assert.ok(first !== undefined && first === second, 'a retry must reuse the write id');
  assert.deepEqual(api.values(), ['M']);
});

test('"keep all" first saves the other versions under unused names', async () => {
  const api = two();
  api.others.set('k (bo)', [sibling('x:1', 'taken')]);
  const saved = await savePlan(api, NAME, 'c0', { do: 'split', columns: mergeInput(api.read).columns });
  assert.deepEqual(
    saved.newKeys.map(({ key }) => key),
    ['k (bo 2)'],
  );
  assert.equal(api.others.get('k (bo 2)')?.[0]?.value, 'B');
  assert.deepEqual(api.values(), ['A']);
});

test('undoing "keep all" removes the keys it made', async () => {
  const api = two();
  const shown = api.read;
  const saved = await savePlan(api, NAME, 'c0', { do: 'split', columns: mergeInput(api.read).columns });
  await runUndo(api, undoOf(NAME, shown, saved));
  assert.deepEqual(api.values(), ['A', 'B']);
  const [made] = saved.newKeys;
  const deletion = api.writes.at(-1);
  assert.deepEqual(
    [deletion?.key, deletion?.context, deletion !== undefined && 'value' in deletion],
    ['k (bo)', made?.context, false],
  );
});

test('split keys are named after their authors', () => {
  assert.equal(splitKey('a/plan', '\u2068דנה\u2069', 1), 'a/plan (דנה)');
  assert.equal(splitKey('a/report.pdf', 'Bo', 1), 'a/report (Bo).pdf');
  assert.equal(splitKey('.hidden', 'Bo', 2), '.hidden (Bo 2)');
});
