/** The sentences about a checklist's changes. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { changeLabel, itemSentence } from '../../../../../renderer/workspace/history/change-text.ts';
import { fieldDiff } from '../../../../../renderer/workspace/history/field-diff.ts';

const item = (id: string, text: string, done = false) => ({ id, text, done });

test('a checklist’s changes are sentences about its items, also when they are reordered', () => {
  const before = [item('a', 'Gas off'), item('b', 'Lights', true), item('c', 'Door')];
  const after = [item('b', 'All lights'), { ...item('a', 'Gas off', true), owner: 'Ben' }, item('d', '')];
  for (const { fields } of [fieldDiff({ items: before }, { items: after }), fieldDiff(before, after)])
    assert.deepEqual(
      fields.map((field) => itemSentence(field) ?? changeLabel(field)),
      [
        'Checked “Gas off”',
        'owner of “Gas off”',
        'Changed “Lights” to “All lights”',
        'Unchecked “All lights”',
        'Removed “Door”',
        'Added an empty item',
        'Reordered the items',
      ],
    );
});

test('the result of a merge says so', () => {
  const { fields } = fieldDiff([item('a', 'Gas off')], [item('a', 'Gas off', true)]);
  assert.equal(itemSentence({ ...fields[0]!, isMerged: true }), 'Checked “Gas off” in a merge');
});
