/** The kinds of write. A write id begins with the prefix of its kind. Engine, member and window all import this file. */

export type WriteOrigin = 'merged' | 'apart' | 'moved';

/** How the features treat a kind of write. */
interface WriteTraits {
  /** The `origin` that reads report. */
  readonly origin: WriteOrigin | undefined;
  /** Its mentions, assignments and resolved conflicts send notices. */
  readonly notifies: boolean;
  /** Its links follow a target that was moved concurrently. The author of an imported link has seen no target. */
  readonly watchesLinks: boolean;
  /** Its links are those of other versions. */
  readonly repeatsLinks: boolean;
  /** Its writer counts as the author of the links that it adds. */
  readonly authorsLinks: boolean;
  /** Siblings with this trait and equal content are joined after a move. */
  readonly isMoveCopy: boolean;
  /** It differs from the version before it in rewritten links at most. */
  readonly changesOnlyLinks: boolean;
  /** It can count as the creation of a record in a folder that has moved. */
  readonly mayCreate: boolean;
  /** A merge does not take its counts for a stocktaking. */
  readonly isImported: boolean;
  /** A member wrote it without a user's request: as a copy, as a merge, or to rewrite links. */
  readonly isByMember: boolean;
}

interface KindRow {
  readonly prefix: string;
  readonly traits: WriteTraits;
}

const APART = 'apart-';

const EDIT = {
  origin: undefined,
  notifies: true,
  watchesLinks: true,
  repeatsLinks: false,
  authorsLinks: true,
  isMoveCopy: false,
  changesOnlyLinks: false,
  mayCreate: true,
  isImported: false,
  isByMember: false,
} as const satisfies WriteTraits;

/** The first row that matches an id gives its kind, so `moved-import-` precedes `moved-`. */
const WRITE_KINDS = {
  /** An automatic merge. */
  merge: {
    prefix: 'merged-',
    traits: {
      origin: 'merged',
      notifies: false,
      watchesLinks: false,
      repeatsLinks: true,
      authorsLinks: false,
      isMoveCopy: false,
      changesOnlyLinks: false,
      mayCreate: true,
      isImported: false,
      isByMember: true,
    },
  },
  /** A version that the undo of a merge has restored, or a later copy. It is never merged automatically. */
  apart: {
    prefix: APART,
    traits: {
      origin: 'apart',
      notifies: false,
      watchesLinks: false,
      repeatsLinks: true,
      authorsLinks: false,
      isMoveCopy: false,
      changesOnlyLinks: false,
      mayCreate: true,
      isImported: false,
      isByMember: false,
    },
  },
  /** The deletion with which the import of a backup vacates a key. */
  vacate: {
    prefix: 'moved-import-',
    traits: {
      origin: 'moved',
      notifies: false,
      watchesLinks: false,
      repeatsLinks: true,
      authorsLinks: false,
      isMoveCopy: true,
      changesOnlyLinks: true,
      mayCreate: true,
      isImported: false,
      isByMember: false,
    },
  },
  /** The two writes of a move: the copy at the new key and the deletion at the old one. */
  move: {
    prefix: 'moved-',
    traits: {
      origin: 'moved',
      notifies: false,
      watchesLinks: false,
      repeatsLinks: true,
      authorsLinks: false,
      isMoveCopy: true,
      changesOnlyLinks: true,
      mayCreate: true,
      isImported: false,
      isByMember: true,
    },
  },
  /** The other writes of moves, such as a late edit that follows its record. */
  follow: {
    prefix: 'followed-',
    traits: {
      origin: undefined,
      notifies: false,
      watchesLinks: false,
      repeatsLinks: true,
      authorsLinks: false,
      isMoveCopy: true,
      changesOnlyLinks: false,
      mayCreate: false,
      isImported: false,
      isByMember: true,
    },
  },
  /** A write that changes only links. */
  relink: {
    prefix: 'relinked-',
    traits: {
      origin: undefined,
      notifies: false,
      watchesLinks: true,
      repeatsLinks: false,
      authorsLinks: false,
      isMoveCopy: true,
      changesOnlyLinks: true,
      mayCreate: true,
      isImported: false,
      isByMember: true,
    },
  },
  /** A write that restores an earlier version, and with it that version's record. */
  revive: {
    prefix: 'revived-',
    traits: {
      origin: undefined,
      notifies: false,
      watchesLinks: false,
      repeatsLinks: true,
      authorsLinks: true,
      isMoveCopy: false,
      changesOnlyLinks: false,
      mayCreate: false,
      isImported: false,
      isByMember: false,
    },
  },
  /** A deletion that moves its record to another team. */
  depart: {
    prefix: 'departing-',
    traits: {
      origin: undefined,
      notifies: false,
      watchesLinks: true,
      repeatsLinks: false,
      authorsLinks: true,
      isMoveCopy: false,
      changesOnlyLinks: false,
      mayCreate: true,
      isImported: false,
      isByMember: false,
    },
  },
  /** A version that an import of files, or its undo, wrote. */
  import: {
    prefix: 'import-',
    traits: {
      origin: undefined,
      notifies: true,
      watchesLinks: false,
      repeatsLinks: false,
      authorsLinks: true,
      isMoveCopy: false,
      changesOnlyLinks: false,
      mayCreate: true,
      isImported: true,
      isByMember: false,
    },
  },
  /** A row that an import of a spreadsheet wrote. */
  sheetRow: {
    prefix: 'sheet-row-',
    traits: {
      origin: undefined,
      notifies: true,
      watchesLinks: false,
      repeatsLinks: false,
      authorsLinks: true,
      isMoveCopy: false,
      changesOnlyLinks: false,
      mayCreate: true,
      isImported: true,
      isByMember: false,
    },
  },
  /** The undo of an import of a spreadsheet. */
  sheetUndo: { prefix: 'undo-sheet-', traits: EDIT },
  /** The undo of any other job. */
  undo: { prefix: 'undo-', traits: EDIT },
  /** The deletion of a comment that was erased with its record. */
  erase: { prefix: 'erased-', traits: EDIT },
  /** An addition to a count. */
  count: { prefix: 'counted-', traits: EDIT },
  /** An entry in a count's ledger. */
  ledger: { prefix: 'ledger-', traits: EDIT },
  /** An entry in the log of moves. */
  moveLog: { prefix: 'log-', traits: EDIT },
  /** The deletion of an expired version. */
  expire: { prefix: 'expired-', traits: EDIT },
  /** A change of a file in a mirrored folder. */
  mirror: { prefix: 'mirror-', traits: EDIT },
  /** A save of a file that is open in another app. */
  workingCopy: { prefix: 'edit-', traits: EDIT },
  /** A conflict that a change of a table has resolved. */
  tableMerge: { prefix: 'bulk-', traits: EDIT },
  /** A write of a user or a program. */
  edit: { prefix: '', traits: EDIT },
} as const satisfies Record<string, KindRow>;

export type WriteKind = keyof typeof WRITE_KINDS;

const ROWS = /* @__PURE__ */ Object.entries(WRITE_KINDS) as readonly (readonly [WriteKind, KindRow])[];
const IMPORT_UNDO = '-undo';
const MEMBER_SHAPE = /^(?:merged-[\w-]{43}$|(?!merged-)[a-z]+-(?:[\w-]{14}$|[\w-]+ ))/;

/** The message of the refusal of a write whose id the key has already recorded with another value. */
export const WRITE_ID_REUSED =
  'the Idempotency-Key was given to another write of this key already; each write needs a new one';

/** A version, or a command that may have no id yet. */
interface Write {
  readonly writeId?: string | undefined;
}

export function writeKind({ writeId = '' }: Write): WriteKind {
  for (const [kind, { prefix }] of ROWS) if (writeId.startsWith(prefix)) return kind;
  return 'edit';
}

export function writeTraits(write: Write): WriteTraits {
  return WRITE_KINDS[writeKind(write)].traits;
}

/** @param rest Distinguishes the write from others of its kind. It may be the id of another kind. */
export function createWriteId(kind: WriteKind, rest: string): string {
  return WRITE_KINDS[kind].prefix + rest;
}

/** Unlike `createWriteId`, keeps the table out of the window's first bundle. */
export function createApartId(rest: string): string {
  return APART + rest;
}

/** Also checks the id's shape, because a client's id may begin with the same word. Only a last change adds a space. */
export function isByMember(write: Write): boolean {
  return writeTraits(write).isByMember && MEMBER_SHAPE.test(write.writeId ?? '');
}

export function createImportUndoId(jobId: string): string {
  return createWriteId('import', jobId + IMPORT_UNDO);
}

export function isImportUndo(write: Write): boolean {
  return writeKind(write) === 'import' && write.writeId?.includes(IMPORT_UNDO) === true;
}

/** Whether the undo with this id made the write. An undo may add another kind's prefix, and the number of a sibling. */
export function isByUndo({ writeId = '' }: Write, undoId: string): boolean {
  return writeId.includes(undoId);
}
