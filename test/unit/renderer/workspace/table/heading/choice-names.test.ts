import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';

const { ColumnDraft } = await import('../../../../../../renderer/workspace/table/heading/column-draft.svelte.ts');

/** The dialog's error after the choices A and B get these names. A was once called Z. */
function errorOf(names: string, typed = ''): string | undefined {
  const formerChoices = [{ name: 'Z', choice: 'A' }];
  const column = { field: 's', label: 'S', kind: 'choice', choices: ['A', 'B'], formerChoices } as const;
  const draft = new ColumnDraft({ bucket: 'b', rows: [], nameTitle: 'Name' }, [column], column);
  draft.choices = [...names].map((name, id) => ({ ...draft.choices[id], id, name }));
  draft.typedChoice = typed;
  return draft.choiceError?.text;
}

test('the column dialog gives no name to another choice', () => {
  for (const error of [errorOf('BA'), errorOf('AZ'), errorOf('ABZ'), errorOf('XBA'), errorOf('XB', 'A')])
    assert.match(error ?? '', /is a previous name/);
  assert.match(errorOf('B') ?? '', /already exists/);
  for (const error of [errorOf('ZB'), errorOf('XY', 'C'), errorOf('A', 'B')]) assert.equal(error, undefined);
});
