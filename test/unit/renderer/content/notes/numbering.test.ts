import assert from 'node:assert/strict';
import { test } from 'node:test';
import { moveLineDown, moveLineUp } from '@codemirror/commands';
import { insertNewlineContinueMarkup } from '@codemirror/lang-markdown';
import type { StateCommand, Transaction } from '@codemirror/state';
import { numbering } from '../../../../../renderer/content/notes/numbering.ts';
import { dropMark, indent, outdent } from '../../../../../renderer/content/notes/page-keys.ts';
import { noteState } from './notes.ts';

/** The note after a command, which must dispatch one transaction: that is one undo step. */
function edited(command: StateCommand, marked: string): string {
  const transactions: Transaction[] = [];
  command({ state: noteState(marked, numbering), dispatch: (transaction) => transactions.push(transaction) });
  assert.equal(transactions.length, 1);
  return String(transactions[0]?.newDoc);
}

function replace(text: string, userEvent?: string): StateCommand {
  return ({ state, dispatch }) => {
    dispatch(state.update(state.replaceSelection(text), userEvent === undefined ? {} : { userEvent }));
    return true;
  };
}

const remove = replace('', 'delete.selection');

test('numbers follow when an item is indented or outdented', () => {
  assert.equal(edited(indent, '1. a\n2. b|\n3. c\n4. d'), '1. a\n   1. b\n2. c\n3. d');
  assert.equal(edited(indent, '1. a\n   1. b\n2. c|\n3. d'), '1. a\n   1. b\n   2. c\n2. d');
  assert.equal(edited(outdent, '1. a\n   1. b|\n   2. c\n2. d'), '1. a\n2. b\n   1. c\n3. d');
  assert.equal(edited(indent, '> 1) a\n> 2) b|\n> 3) c'), '> 1) a\n>    1) b\n> 2) c');
});

test('numbers follow when a line is deleted, moved or added', () => {
  assert.equal(edited(remove, '1. a\n|2. b\n|3. c\n4. d'), '1. a\n2. c\n3. d');
  assert.equal(edited(remove, '1. a\n2. |b\n3. |c\n4. d'), '1. a\n2. c\n3. d');
  assert.equal(edited(remove, 'Text\n|1. a\n|2. b\n3. c'), 'Text\n1. b\n2. c');
  assert.equal(edited(dropMark, '1. a\n2. |b\n3. c'), '1. a\n\nb\n\n2. c');
  assert.equal(edited(moveLineUp, '1. a\n2. b|\n3. c'), '1. b\n2. a\n3. c');
  assert.equal(edited(moveLineDown, '1. a|\n2. b\n3. c'), '1. b\n2. a\n3. c');
  assert.equal(edited(insertNewlineContinueMarkup, '1. a|\n2. b\n3. c'), '1. a\n2. \n3. b\n4. c');
  const eight = Array.from({ length: 8 }, (_, index) => `${index + 1}. a`).join('\n');
  assert.equal(edited(insertNewlineContinueMarkup, `${eight}|\n9. b\n   - c`), `${eight}\n9. \n10. b\n    - c`);
});

test('a list that continues after a paragraph keeps counting', () => {
  const above = '1. a\n2. b\n\nText\n\n';
  assert.equal(edited(insertNewlineContinueMarkup, `${above}3. c|\n4. d`), `${above}3. c\n4. \n5. d`);
  assert.equal(edited(remove, `${above}|3. c\n|4. d`), `${above}3. d`);
  assert.equal(edited(remove, `${above}|4. Mai\n|5. Mai`), `${above}5. Mai`);
});

test('chosen numbers stay, and only the user’s own edits renumber', () => {
  assert.equal(edited(replace('x', 'input.type'), '1. a|\n1. b\n7. c\n\nd\n\n3. e'), '1. ax\n1. b\n7. c\n\nd\n\n3. e');
  assert.equal(edited(insertNewlineContinueMarkup, '1. a|\n1. b'), '1. a\n1. \n1. b');
  assert.equal(edited(remove, '|6. Dec\n|24. Dec\n31. Dec'), '24. Dec\n31. Dec');
  assert.equal(edited(replace('7', 'input.type'), '1. a\n|2|. b'), '1. a\n7. b');
  assert.equal(edited(remove, '|3. Mai\n|4. Juni\n5. Juli'), '4. Juni\n5. Juli');
  assert.equal(edited(insertNewlineContinueMarkup, '03. Mai|\n04. Juni'), '03. Mai\n4. \n04. Juni');
  assert.equal(edited(replace('5', 'input.type'), '|1|. a\n2. b'), '5. a\n2. b');
  assert.equal(edited(remove, '1. a\n|2|. b\n3. c'), '1. a\n. b\n3. c');
  assert.equal(edited(replace('28. Mai\n', 'input.paste'), '1. a\n|2. b'), '1. a\n28. Mai\n2. b');
  assert.equal(edited(replace(''), '1. a\n|2. b\n|3. c'), '1. a\n3. c');
  assert.equal(edited(replace('', 'undo'), '1. a\n|2. b\n|3. c'), '1. a\n3. c');
});
