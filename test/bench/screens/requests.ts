/**
 * The first calls of each screen, as the window sends them over its WebSocket for the data of `fill.ts`. Calls that an
 * earlier screen has sent are omitted, unless they are the screen's subject.
 */
import type { CallName, Params } from '../../../main/contract/index.ts';
import type { Screen } from '../../../renderer/context/screens.ts';

export type Request = { [C in CallName]: readonly [call: C, params: Params<C>] }[CallName];

const inventory = { bucket: 'Inventory' };
const tasks = { bucket: 'Tasks' };
const notes = { bucket: 'Notes' };
const row = { ...inventory, key: 'INV-000001' };
const note = { ...notes, key: 'Handbook.md' };
const conflict = { ...notes, key: 'Plan.md' };

export const TRASH: Request = ['trashItems', inventory];
const NEXT_PAGE: Request = ['rows', { ...inventory, limit: 1_000, after: 'INV-000100' }];

type Name = Exclude<Screen, 'welcome'> | 'shell' | 'note' | 'table' | 'large' | 'row' | 'search';

const OTHERS = 'Team, Settings, Advanced and Ring';
/** Screens with the same title share a row of the table. */
const TITLES: Readonly<Record<string, string>> = {
  shell: 'the window, at start',
  home: 'Home, with activity',
  inbox: 'Inbox',
  merge: 'a conflict',
  keys: 'a folder of notes',
  note: 'a note with backlinks',
  table: 'the table of 30 tasks',
  large: 'the large table: first 100 rows',
  row: "a row's page",
  search: 'three searches',
  tags: 'tags',
  team: OTHERS,
  trash: 'Trash',
  folder: "the large table's settings",
  settings: OTHERS,
  space: 'Disk space',
  advanced: OTHERS,
  ring: OTHERS,
} satisfies Record<Name, string>;

export function titleOf(screen: string, request: Request): string {
  return request === NEXT_PAGE ? 'the large table: next 1,000 rows' : (TITLES[screen] ?? screen);
}

/** @param ids The ids of the rows that the small table links to. */
export function requestsOf(ids: readonly string[]): Record<Name, readonly Request[]> {
  return {
    shell: [
      ['status', {}],
      ['members', {}],
      ['buckets', {}],
      ['conflicts', { limit: 200 }],
      ['jobs', { all: true }],
      ['people', {}],
      ['merging', {}],
      ['due', { days: 0, limit: 1 }],
      ['inbox', { limit: 1, unread: true, notices: true }],
      ['madeFolders', {}],
      ['door', {}],
      ['keys', { ...inventory, limit: 1 }],
      ['declaredTables', {}],
      ['schema', inventory],
      ['keys', { ...inventory, limit: 100, here: true }],
      ['mirrors', {}],
      ['teams', {}],
      ['localCopies', {}],
      ['takeReminders', {}],
      ['takeComments', { notices: true }],
    ],
    home: [
      ['activity', { after: 0, all: true }],
      ['summaries', { ...tasks, keys: ['Task 30', 'Task 29', 'Task 28'] }],
      ['get', { ...tasks, key: 'Task 30', here: true }],
      ['history', { ...tasks, key: 'Task 30', withOlder: true }],
      ['getBucket', tasks],
    ],
    inbox: [
      ['due', { for: 'me', days: 30, limit: 200 }],
      ['inbox', { limit: 50, notices: true }],
    ],
    merge: [
      ['get', conflict],
      ['comments', conflict],
    ],
    keys: [
      ['keys', { ...notes, limit: 200, here: true }],
      ['localExpiry', notes],
      ['summaries', { ...notes, keys: [note.key, conflict.key] }],
      ['copies', { ...notes, keys: [note.key, conflict.key] }],
    ],
    note: [
      ['get', { ...note, here: true }],
      ['placement', note],
      ['comments', note],
      ['inbox', { unread: true, limit: 1_000, notices: false }],
      ['links', note],
    ],
    table: [
      ['rows', { ...tasks, limit: 100 }],
      ['resolveIds', { ids }],
      ['rows', { ...inventory, only: ids.map((_, at) => `INV-${String(at + 1).padStart(6, '0')}`) }],
    ],
    large: [
      ['keys', { ...inventory, limit: 200, here: true }],
      ['localExpiry', inventory],
      ['titles', { ...inventory, order: 'changed', limit: 200 }],
      ['rows', { ...inventory, limit: 100 }],
      NEXT_PAGE,
    ],
    row: [
      ['get', { ...row, here: true }],
      ['links', row],
      ['comments', row],
      ['due', { for: 'all', days: 30, limit: 1_000 }],
      ['linkingRows', { items: [row] }],
    ],
    search: [
      ['keys', { ...inventory, prefix: row.key, limit: 1, here: true, deleted: true }],
      ['search', { q: 'handbook', loose: true, limit: 12 }],
      ['search', { q: 'handbok', loose: true, limit: 12 }],
      ['search', { q: 'microscope', loose: true, limit: 12 }],
      ['keys', { ...inventory, prefix: 'handbook', limit: 5 }],
    ],
    tags: [
      ['tags', {}],
      ['tagged', { tag: 'lab' }],
    ],
    team: [
      ['phones', {}],
      ['invites', {}],
      ['phoneTls', {}],
    ],
    trash: [TRASH, ['trashBuckets', inventory], ['emptying', {}]],
    folder: [
      ['expiry', inventory],
      ['getBucket', inventory],
      ['folderFiles', inventory],
    ],
    settings: [
      ['backups', {}],
      ['tokens', {}],
      ['rename', {}],
      ['relay', {}],
    ],
    space: [['space', {}]],
    advanced: [['dataEncryption', {}]],
    ring: [
      ['ring', {}],
      ['placement', { ...row, vectors: true }],
    ],
  };
}
