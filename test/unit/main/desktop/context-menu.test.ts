import assert from 'node:assert/strict';
import { test } from 'node:test';
import { contextLines, type MenuPlace } from '../../../../main/desktop/context-menu.ts';

const PLACE: MenuPlace = {
  isEditable: true,
  selectionText: '',
  misspelledWord: '',
  dictionarySuggestions: [],
  editFlags: { canCut: false, canCopy: false, canPaste: true, canUndo: false, canRedo: false },
};
const shown = (place: Partial<MenuPlace>, platform = 'linux'): readonly string[] =>
  contextLines({ ...PLACE, ...place }, platform).map((line) =>
    line.type === 'line' ? '–' : 'label' in line ? line.label : `${line.type} ${line.word}`,
  );

test('a misspelled word has suggestions and can be learned', () => {
  assert.deepEqual(shown({ misspelledWord: 'teh', dictionarySuggestions: ['the', 'tech'] }).slice(0, 4), [
    'replace the',
    'replace tech',
    'learn teh',
    '–',
  ]);
  assert.deepEqual(shown({ misspelledWord: 'Müllabfuhr' }).slice(0, 2), ['No suggestions', 'learn Müllabfuhr']);
});

test('the context menu offers only actions that apply', () => {
  assert.deepEqual(shown({}), ['Cut', 'Copy', 'Paste', 'Paste as plain text', '–', 'Select all']);
  assert.deepEqual(shown({ isEditable: false }), []);
  assert.deepEqual(shown({ isEditable: false, selectionText: 'word' }), ['Copy']);
  assert.deepEqual(shown({ isEditable: false, selectionText: 'word' }, 'darwin'), ['Look up “word”', '–', 'Copy']);
});
