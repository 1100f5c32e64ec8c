import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Enclosure } from '../../../../../../renderer/workspace/conflicts/passages/note-structure.ts';
import { TypedPassage } from '../../../../../../renderer/workspace/conflicts/passages/typed-passage.ts';

/** The source after typing at the end of the field, which must show every key. */
function typed(source: string, keys: string, enclosure: Enclosure = { is: 'page' }): string {
  let passage = TypedPassage.of(source, enclosure) ?? assert.fail();
  for (const key of keys) {
    const shown = passage.shown + key;
    passage = passage.edited(shown, shown.length);
    assert.equal(passage.shown, shown);
  }
  return passage.source;
}

test('a passage of a merge is typed like a note', () => {
  assert.equal(typed('', '2*3*9 **net**'), '2\\*3*9 **net**');
  assert.equal(typed('un*believ*able 2\\*3*8', ' \\\\nas'), 'un*believ*able 2\\*3*8 \\\\\\nas');
  assert.equal(typed('      - ', '2*3*9', { is: 'list' }), '      - 2\\*3*9');
  assert.equal(typed('| a\\|b ', '2*3*9 |', { is: 'table', head: '| a |\n| - |\n' }), '| a\\|b 2\\*3*9 |');
  assert.equal(typed('', '2*3*9', { is: 'code', head: '```\n' }), '2*3*9');
  assert.equal(TypedPassage.of('2\\*3*8', { is: 'page' })?.edited('23*8', 1).source, '23*8');
  assert.equal(TypedPassage.of('2*3*9', undefined), undefined);
});
