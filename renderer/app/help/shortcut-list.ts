/**
 * The keyboard shortcuts shown in the help. `completeness.test.ts` checks the keys against the handlers in the source,
 * and each `command` against the palette.
 */
/* eslint-disable ringleaf/no-bare-text -- `Kbd` translates the key names. */
import type { Restricted } from '../../context/access.ts';
import { ALL_SCREENS, SCREENS } from '../../context/screens.ts';
import { t } from './messages.ts';
import { modifierKey } from '../../ui/keyboard/modifier-key.ts';

export interface Shortcut extends Restricted {
  /** `Mod` is Ctrl, or ⌘ on a Mac. */
  readonly keys: readonly string[];
  readonly description: string;
  /** The id of the equivalent palette command. Absent if the shortcut depends on the cursor or the selection. */
  readonly command?: string;
}

export interface ShortcutGroup extends Restricted {
  readonly title: string;
  readonly rows: readonly Shortcut[];
}

const row = (keys: string, words: string, command?: string): Shortcut => ({
  keys: keys.split(' '),
  description: words,
  ...(command === undefined ? {} : { command }),
});

const edit = (...args: Parameters<typeof row>): Shortcut => ({ ...row(...args), needs: 'editor' });

export const shortcutGroups = (): readonly ShortcutGroup[] => [
  {
    title: t('everywhere'),
    rows: [
      row('Mod K', t('search')),
      edit('Mod Z', t('undo')),
      row('Mod P', t('print'), 'print'),
      ...ALL_SCREENS.flatMap(({ screen, label, letter }) =>
        label === null || letter === null ? [] : [row(`g ${letter}`, t('goTo', { screen: label() }), screen)],
      ),
      row('Shift F10', t('linkMenu')),
      row('?', t('thisHelp'), 'help'),
      row('Alt ←', t('backInHelp')),
    ],
  },
  {
    title: t('sidebar'),
    rows: [
      row('↑ ↓', t('treeMove')),
      row('→ ←', t('treeExpand')),
      row('Enter', t('treeOpen')),
      row('Shift F10', t('treeMenu')),
    ],
  },
  {
    title: t('editor'),
    rows: [
      edit('Mod S', t('save'), 'save'),
      edit('Mod Z', t('undo')),
      edit('Mod Shift Z', t('redo')),
      edit('Mod Y', t('redo')),
      row('Mod E', t('toggleSource'), 'form-or-source'),
      row('Mod F', t('findAndReplace'), 'find-in-text'),
      row('F3', t('nextMatch')),
      row('Mod G', t('nextMatch')),
      row('Shift F3', t('previousMatch')),
      row('Ctrl H', t('history'), 'history'),
      edit('F2', t('rename'), 'rename'),
      edit('Mod Shift M', t('addComment'), 'add-comment'),
      edit('Mod Enter', t('sendComment')),
      row('Mod Shift O', t('sidePanel'), 'side-panel'),
      row('Mod Shift F', t('wide'), 'wide'),
      row('Esc', t('backToList')),
    ],
  },
  {
    title: t('note'),
    needs: 'editor',
    rows: [
      row('Mod B', t('bold')),
      row('Mod I', t('italic')),
      row('Mod Shift X', t('strikethrough')),
      row('Mod Shift K', t('link')),
      row('Mod Shift V', t('pastePlain')),
      row('Mod Alt 1', t('heading')),
      row('Mod Alt 0', t('plainText')),
      row('Mod Shift 7', t('numberedList')),
      row('Mod Shift 8', t('bulletList')),
      row('Mod Shift 9', t('taskList')),
      row('Mod Enter', t('toggleTick')),
      row('Alt Enter', t('openLink')),
      row('/', t('insertMenu')),
      row('Enter', t('nextItemOrRow')),
      row('Tab', t('indentOrNextCell')),
      row('↑ ↓ ← →', t('moveInTable')),
      row('Esc', t('leaveTable')),
      row('Backspace', t('clearLineFormat')),
      row('Del', t('joinLines')),
      row('Home', t('lineStart')),
      row('←', t('lineAbove')),
    ],
  },
  {
    title: t('checklist'),
    needs: 'editor',
    rows: [
      row('Enter', t('nextItem')),
      row('Shift Enter', t('lineBreakInItem')),
      row('Mod Enter', t('toggleTick')),
      row('Alt ↑', t('moveUp')),
      row('Alt ↓', t('moveDown')),
      row('↑ ↓', t('itemAboveOrBelow')),
      row('Backspace', t('removeEmptyItem')),
      row('Del', t('removeEmptyItem')),
      row('Mod Shift Backspace', t('removeItem')),
    ],
  },
  {
    title: SCREENS.keys.label(),
    rows: [
      row('/', t('findInFolder')),
      row('j', t('next')),
      row('k', t('previous')),
      row('Home', t('first')),
      row('End', t('last')),
      row('Enter', t('open')),
      row('Space', t('chooseOne')),
      row('Shift ↑ ↓', t('chooseRange')),
      row('Mod A', t('chooseAll'), 'choose-all'),
      row('Esc', t('clearSearch')),
      row('Backspace', t('parentFolder'), 'folder-above'),
      edit('F2', t('renameOrMove'), 'move'),
      edit('n', t('newNote'), 'new-key'),
      edit('Tab', t('titleToText')),
      edit('Del', t('delete'), 'delete'),
      row('c', t('showCopies'), 'copies'),
      row('d', SCREENS.trash.label(), 'trash'),
    ],
  },
  {
    title: t('table'),
    rows: [
      row('Enter', t('editCellOrOpen')),
      edit('F2', t('editCell')),
      edit('Tab', t('saveAndNextCell')),
      row('Esc', t('cancelOrClearFilter')),
      edit('Mod Enter', t('fillSelection')),
      edit('Space', t('toggleCell')),
      edit('Alt ↑', t('addToCount')),
      edit('Alt ↓', t('takeFromCount')),
      edit('Alt Shift ↑ ↓', t('moveRow')),
      row('Alt Enter', t('openCellLink')),
      edit('Del', t('clearCells')),
      edit('Mod D', t('fillDown')),
      edit('Mod Z', t('undo')),
      edit('Mod Y', t('redoInTable')),
      row('← →', t('cellLeftOrRight')),
      row('↑ ↓', t('rowAboveOrBelow')),
      row('PgUp PgDn', t('pageUpOrDown')),
      row('Home End', t('firstOrLastCell', { mod: modifierKey() })),
      row('Mod A', t('selectAll')),
      row('Mod Space', t('selectColumn')),
      row('Alt ← →', t('resizeColumn')),
      row('Alt M', t('columnMenu')),
      row('/', t('filterByText')),
      row('Mod F', t('filterByText')),
      edit('n', t('newRecord'), 'new-record'),
      edit('Shift Enter', t('addToGroup')),
    ],
  },
  {
    title: t('boardAndCalendar'),
    rows: [
      row('↑ ↓ ← →', t('otherCard')),
      row('Enter', t('open')),
      edit('Alt ← →', t('moveCardAcross')),
      edit('Alt ↑ ↓', t('moveCardUpOrDown')),
      edit('Shift ↑ ↓ ← →', t('resizeBooking')),
      edit('Mod Z', t('undo')),
      edit('Esc', t('cancelDrag')),
    ],
  },
  {
    title: t('historyAndTrash'),
    rows: [
      row('j', t('next')),
      row('k', t('previous')),
      row('Home', t('first')),
      row('End', t('last')),
      row('→ ←', t('treeExpand')),
      row('e', t('toggleVersionSource')),
      edit('r', t('restore'), 'restore-deleted'),
      row('Enter', t('deletedHistory'), 'deleted-history'),
      row('d', t('backToLibrary'), 'keys'),
      row('Esc', t('back'), 'keys'),
    ],
  },
  {
    title: SCREENS.inbox.label(),
    needs: 'editor',
    rows: [
      row('j', t('next')),
      row('k', t('previous')),
      row('PgUp PgDn', t('eightUpOrDown')),
      row('Home End', t('firstOrLast')),
      row('x', t('selectConflict')),
      row('Shift ↑ ↓', t('chooseRange')),
      row('Mod A', t('chooseAll')),
      row('Esc', t('clearSelection')),
      row('a', t('mergeAllSafe'), 'apply-all-safe'),
      row('Mod Enter', t('resolvePreviewed')),
    ],
  },
  {
    title: t('merging'),
    needs: 'editor',
    rows: [
      row('1 – 9', t('takeVersion')),
      row('0', t('takeBase')),
      row('b', t('takeAll')),
      row('w', t('takePhrases')),
      row('s', t('takeSum')),
      row('e', t('editResult')),
      row('Backspace', t('resetChoice')),
      row('j', t('next')),
      row('k', t('previous')),
      row('← →', t('versionLeftOrRight')),
      row('Enter', t('unfoldPassage')),
      row('n', t('nextQuestion'), 'merge-question'),
      row('[', t('previousConflict'), 'merge-previous'),
      row(']', t('nextConflict'), 'merge-next'),
      edit('u', t('undo'), 'merge-undo'),
      edit('Mod Enter', t('save'), 'merge-save'),
      row('Esc', t('leaveMerge'), 'inbox'),
    ],
  },
  {
    title: SCREENS.ring.label(),
    rows: [
      row('/', t('lookUpRecord')),
      row('t', t('toggleRingTable'), 'ring-table'),
      row('← →', t('moveAroundRing')),
      row('PgUp PgDn', t('skipAroundRing')),
      row('Home End', t('firstOrLastPartition')),
      row('Esc', t('clearSelection')),
    ],
  },
  {
    title: SCREENS.team.label(),
    rows: [
      { ...row('i', t('invite'), 'invite'), needs: 'admin' },
      { ...row('a', t('openInvitations'), 'invitations'), needs: 'admin' },
      row('d', t('connectionHelp'), 'doctor'),
    ],
  },
  { title: SCREENS.home.label(), rows: [row('f', t('filter')), row('Esc', t('clearFilter'))] },
];
