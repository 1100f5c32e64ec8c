/** Selects the operations that a seed draws. */
import { SeededRandom } from '../world/random.ts';
import type { Operation } from './operation.ts';

/** Notes link to things and show pictures, which people move, delete and let expire. */
const LINKS = {
  create: 3,
  link: 9,
  attach: 4,
  'link-row': 2,
  move: 10,
  'move-folder': 3,
  'move-bucket': 1,
  undo: 2,
  delete: 1,
  undelete: 2,
  expire: 1,
  join: 1,
  separate: 3,
  crash: 1,
  start: 2,
  heal: 3,
};

/** Each mix lists the weights of its operations. */
export const MIXES: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  /** Few things, which people often move and edit apart. */
  moves: {
    move: 12,
    'move-folder': 6,
    'move-bucket': 2,
    edit: 8,
    'take-back': 5,
    take: 3,
    link: 2,
    label: 1,
    resolve: 2,
    delete: 3,
    undelete: 4,
    undo: 3,
    'reuse-title': 1,
    separate: 7,
    heal: 2,
    'catch-up': 2,
    'move-to-same': 2,
  },
  /** People create things at one place apart, and work on them before and after they meet. */
  twins: {
    create: 4,
    replace: 2,
    'reuse-title': 4,
    'create-at-same': 30,
    'keep-both': 4,
    'keep-one': 3,
    edit: 5,
    take: 4,
    label: 3,
    'link-row': 2,
    mention: 3,
    move: 5,
    'move-folder': 2,
    delete: 5,
    undelete: 4,
    'empty-trash': 1,
    separate: 8,
    heal: 4,
  },
  /** People drag rows, which others edit, rename, import again, delete and restore. */
  order: {
    create: 8,
    import: 3,
    'import-again': 3,
    'drag-row': 16,
    edit: 3,
    move: 5,
    delete: 3,
    undelete: 4,
    undo: 2,
    separate: 5,
    heal: 4,
  },
  links: LINKS,
  unindexed: { ...LINKS, 'turn-off-search': 8 },
  /** People disagree about a field, and go on working on the row. */
  disputes: {
    create: 1,
    quote: 10,
    'edit-in-conflict': 30,
    'take-in-conflict': 15,
    'merge-and-undo': 8,
    edit: 2,
    take: 1,
    resolve: 2,
    move: 2,
    separate: 7,
    heal: 5,
  },
  /** People delete notes with their pictures, while others edit them or link to those pictures. */
  pictures: { create: 5, attach: 14, link: 6, edit: 5, 'delete-with-pictures': 10, undelete: 5, separate: 6, heal: 4 },
  /** People go on typing in notes that are in conflict. */
  typing: {
    create: 1,
    reword: 20,
    'type-in-conflict': 30,
    'choose-first': 6,
    'merge-and-undo': 3,
    resolve: 3,
    move: 1,
    separate: 8,
    heal: 4,
  },
};

/** Lists each operation as often as its weight says. */
export function operationsOf(
  all: Readonly<Record<string, Operation>>,
  seed: number,
  mix?: string,
  only?: readonly string[],
): string[] {
  return Object.entries(all).flatMap(([name, { weight, isBasic }]) => {
    const isDrawn = only?.includes(name) ?? isBasic ?? (mix !== undefined || new SeededRandom(seed, name).chance(0.55));
    return isDrawn ? Array<string>(mix === undefined ? weight : (MIXES[mix]![name] ?? 0)).fill(name) : [];
  });
}
