/**
 * Every key that means something, for the help. A test holds it to the code that listens, and each
 * `command` to the palette.
 */
import { ALL_SCREENS } from '../context/screens.ts';

export interface Shortcut {
  /** `Mod` is Ctrl, or ⌘ on a Mac. */
  readonly keys: readonly string[];
  readonly words: string;
  /** The command of the palette that does the same; absent: it goes with the place one writes or stands at. */
  readonly command?: string;
}

export interface ShortcutGroup {
  readonly title: string;
  readonly rows: readonly Shortcut[];
}

const row = (keys: string, words: string, command?: string): Shortcut => ({
  keys: keys.split(' '),
  words,
  ...(command === undefined ? {} : { command }),
});

export const SHORTCUTS: readonly ShortcutGroup[] = [
  {
    title: 'Everywhere',
    rows: [
      row('Mod K', 'Search, commands'),
      row('Mod P', 'Print', 'print'),
      ...ALL_SCREENS.flatMap(({ screen, label, letter }) =>
        label === null || letter === null ? [] : [row(`g ${letter}`, `Go to ${label}`, screen)],
      ),
      row('?', 'This help', 'help'),
    ],
  },
  {
    title: 'Editor',
    rows: [
      row('Mod S', 'Save', 'save'),
      row('Mod Z', 'Undo'),
      row('Mod Shift Z', 'Do again'),
      row('Mod Y', 'Do again'),
      row('Mod E', 'Formatted, or source', 'form-or-source'),
      row('Mod F', 'Find and replace', 'find-in-text'),
      row('F3', 'Next place found'),
      row('Mod G', 'Next place found'),
      row('Shift F3', 'Place found before'),
      row('Ctrl H', 'History', 'history'),
      row('F2', 'Rename', 'rename'),
      row('Esc', 'Back to the list'),
    ],
  },
  {
    title: 'Note',
    rows: [
      row('Mod B', 'Bold'),
      row('Mod I', 'Italic'),
      row('Mod Shift X', 'Struck out'),
      row('Mod Shift K', 'Link'),
      row('Mod Alt 1', 'Heading; also 2 3'),
      row('Mod Alt 0', 'Text'),
      row('Mod Shift 7', 'Numbered list'),
      row('Mod Shift 8', 'List'),
      row('Mod Shift 9', 'List to tick off'),
      row('Mod Enter', 'Tick, or not'),
      row('Alt Enter', 'Open the link'),
      row('/', 'On an empty line: what it can become'),
      row('Enter', 'Next item, or row of a table; an empty one ends it'),
      row('Tab', 'Under the item above, or next cell; with Shift back'),
      row('↑ ↓ ← →', 'In a table: the cells around'),
      row('Esc', 'Out of a table; back to the list'),
      row('Backspace', 'Before the first word: plain text'),
      row('Del', 'At the end of a line: joins the next'),
      row('Home', 'First word, then what stands before it'),
      row('←', 'Before the first word: the line above'),
    ],
  },
  {
    title: 'Checklist',
    rows: [
      row('Enter', 'Next item'),
      row('Shift Enter', 'Line in an item'),
      row('Mod Enter', 'Tick, or not'),
      row('Alt ↑', 'Move up'),
      row('Alt ↓', 'Move down'),
      row('↑ ↓', 'Item above, below'),
      row('Backspace', 'Remove an empty item'),
      row('Del', 'Remove an empty item'),
      row('Mod Shift Backspace', 'Remove the item'),
    ],
  },
  {
    title: 'Notes & lists',
    rows: [
      row('/', 'Find in this folder'),
      row('j', 'Next; also ↓'),
      row('k', 'Previous; also ↑'),
      row('Home', 'First'),
      row('End', 'Last'),
      row('Enter', 'Open'),
      row('Esc', 'Show all again'),
      row('Backspace', 'Folder above', 'folder-above'),
      row('F2', 'Rename or move', 'move'),
      row('n', 'New note', 'new-key'),
      row('Del', 'Delete', 'delete'),
      row('c', 'Where its copies are', 'copies'),
      row('d', 'Trash', 'trash'),
    ],
  },
  {
    title: 'Table',
    rows: [
      row('Enter', 'Edit the cell, save it; open the record'),
      row('F2', 'Edit the cell'),
      row('Tab', 'Save it, and to the next'),
      row('Esc', 'Leave it as it was; filter by nothing'),
      row('Mod Enter', 'What is typed into all chosen cells'),
      row('Space', 'Yes or no'),
      row('Del', 'Empty the chosen cells; also Backspace'),
      row('Mod D', 'The first chosen row into those below'),
      row('Mod Z', 'Undo'),
      row('Mod Y', 'Do again; also with Shift Z'),
      row('← →', 'Cell to the left, right'),
      row('↑ ↓', 'Row above, below'),
      row('PgUp PgDn', 'A page up, down'),
      row('Home End', 'First cell, last; with Ctrl of all rows'),
      row('Mod A', 'Choose all cells'),
      row('Mod Space', 'Choose the column; with Shift the row'),
      row('Alt ← →', 'On the name of a column: narrower, wider'),
      row('/', 'Filter by words'),
      row('Mod F', 'Filter by words'),
      row('n', 'New record', 'new-record'),
    ],
  },
  {
    title: 'History and trash',
    rows: [
      row('j', 'Next; also ↓'),
      row('k', 'Previous; also ↑'),
      row('Home', 'First'),
      row('End', 'Last'),
      row('e', 'An earlier version as the page that it was, or its source'),
      row('r', 'Restore, bring back', 'bring-back'),
      row('Enter', 'History of what was deleted', 'deleted-history'),
      row('d', 'Back to the notes', 'keys'),
      row('Esc', 'Back', 'keys'),
    ],
  },
  {
    title: 'To merge',
    rows: [
      row('j', 'Next; also ↓'),
      row('k', 'Previous; also ↑'),
      row('PgUp PgDn', 'Eight up, down'),
      row('Home End', 'First, last'),
      row('a', 'Merge what has no question', 'apply-all-safe'),
    ],
  },
  {
    title: 'Merging',
    rows: [
      row('1 – 9', 'Take a version; 1 2 is the twelfth'),
      row('0', 'Take what was before'),
      row('Shift 1 – 9', 'Take all of a version'),
      row('b', 'Both, or all'),
      row('s', 'Sum of the changes; also +'),
      row('x', 'Leave it out'),
      row('e', 'Edit the result'),
      row('Backspace', 'Back to the rule'),
      row('j', 'Next; also ↓'),
      row('k', 'Previous; also ↑'),
      row('← →', 'Version to the left, right'),
      row('Enter', 'Unfold a passage'),
      row('n', 'Next question', 'merge-question'),
      row('v', 'Columns or variants', 'merge-layout'),
      row('a', 'The rest as Ringleaf would', 'merge-safe'),
      row('[', 'The one before', 'merge-previous'),
      row(']', 'The next one', 'merge-next'),
      row('u', 'Undo', 'merge-undo'),
      row('Mod Enter', 'Save', 'merge-save'),
      row('Esc', 'Leave, keeping the draft', 'conflicts'),
    ],
  },
  {
    title: 'Where copies are',
    rows: [
      row('/', 'Look up a record'),
      row('t', 'Drawing or table', 'ring-table'),
      row('← →', 'Go round it; also ↑ ↓'),
      row('PgUp PgDn', 'A sixteenth of it'),
      row('Home End', 'First part, last'),
      row('Esc', 'Show none'),
    ],
  },
  {
    title: 'Team',
    rows: [
      row('i', 'Invite', 'invite'),
      row('a', 'Open invitations', 'invitations'),
      row('d', 'Connection help', 'doctor'),
    ],
  },
  { title: 'Changes', rows: [row('f', 'Filter'), row('Esc', 'Filter by nothing')] },
];
