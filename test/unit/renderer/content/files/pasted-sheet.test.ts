import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pastedSheet } from '../../../../../renderer/content/files/pasted-sheet.ts';

const clipboard = (text: string, html = '') => ({ getData: (type: string) => (type === 'text/plain' ? text : html) });

test('copied cells become a spreadsheet, plain text does not', async () => {
  const cells = 'Item\tPlace\r\n"Lamp\ttall"\tB12\r\n';
  assert.equal(await pastedSheet(clipboard(cells), [])?.text(), cells);
  assert.notEqual(
    pastedSheet(clipboard('Item\nLamp\n', '<table><tr><td>Item'), []),
    null,
    'a single copied column must count as a spreadsheet',
  );
  for (const words of ['', 'Call Ben', 'Call Ben\nOrder oil', 'one\ttab', 'if:\n\treturn\n'])
    assert.equal(pastedSheet(clipboard(words), []), null, words);
});

test('a pasted table goes into a folder of its own', () => {
  const nameBeside = (...folders: string[]): string | undefined =>
    pastedSheet(clipboard('Item\tPlace\nLamp\tB12\n'), folders)?.name;
  assert.equal(nameBeside('Notes'), 'Pasted table.tsv');
  assert.equal(nameBeside('Pasted table', 'Pasted table 2'), 'Pasted table 3.tsv');
});
