/**
 * The kinds of write. A program's `Idempotency-Key` is stored as the write id and may begin with any word, so only an
 * id's whole shape gives its kind. Engine, member and window all import this file.
 */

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
  /** Patterns for the rest of the id. Stored versions keep their ids, so the forms of every release must stay. */
  readonly forms: readonly string[];
  readonly traits: WriteTraits;
}

/** The result of `hashOfParts`. */
const HASH = '[\\w-]{14}';
const SHA_256 = '[\\w-]{43}';
const UUID = '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}';
const WINDOW_ID = '[0-9a-f]{24}';
const JOB = '[0-9a-f]{16}';
const UNDO_ID = `(?:undo-(?:sheet-)?${JOB}|import-${JOB}-undo)`;
/** Distinguishes the writes with which an undo restores a conflict. */
const PART = '(?:-(?:\\d+|base))?';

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

/** The first row that matches an id gives its kind. */
export const WRITE_KINDS = {
  /** An automatic merge. */
  merge: {
    prefix: 'merged-',
    forms: [SHA_256],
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
  /** A user's edit of an `apart` version. Its id also has a form of `apart`. */
  apartEdit: { prefix: 'apart-edit-', forms: ['[\\w-]{9}'], traits: { ...EDIT, origin: 'apart' } },
  /** A version that the undo of a merge has restored, or a later copy. It is never merged automatically. */
  apart: {
    prefix: 'apart-',
    forms: [WINDOW_ID, HASH, `mirror-${HASH}(?:-2)?`, `${UNDO_ID}${PART}`],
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
    forms: [HASH],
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
    forms: [HASH],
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
    forms: [HASH],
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
    forms: [HASH],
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
    forms: [HASH, UUID, `restore-${JOB}`, `${UNDO_ID}${PART}`],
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
    forms: [HASH, UUID],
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
    forms: [`${JOB}-[\\w-]{16}`, `${JOB}-undo${PART}`],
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
    forms: [UUID],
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
  sheetUndo: { prefix: 'undo-sheet-', forms: [JOB + PART], traits: EDIT },
  /** The undo of any other job. */
  undo: { prefix: 'undo-', forms: [JOB + PART], traits: EDIT },
  /** The deletion of a comment that was erased with its record. */
  erase: { prefix: 'erased-', forms: [UUID], traits: EDIT },
  /** The deletion of a picture that goes to the Trash with its note, and returns if a live note links to it. */
  withNote: { prefix: 'with-note-', forms: [HASH], traits: EDIT },
  /** An addition to a count. */
  count: { prefix: 'counted-', forms: [HASH], traits: EDIT },
  /** A change of undisputed fields in one sibling of a conflict. Its id always has that sibling's last change. */
  amend: { prefix: 'field-', forms: [], traits: EDIT },
  /** An entry in a count's ledger. */
  ledger: { prefix: 'ledger-', forms: [HASH], traits: EDIT },
  /** An entry in the log of moves. */
  moveLog: { prefix: 'log-', forms: [HASH], traits: EDIT },
  /** The deletion of an expired version, or of expired siblings. */
  expire: { prefix: 'expired-', forms: [HASH, `${HASH}\\.(?:[\\w-]{4})+`], traits: EDIT },
  /** A change of a file in a mirrored folder. */
  mirror: { prefix: 'mirror-', forms: [HASH], traits: EDIT },
  /** A save of a file that is open in another app. */
  workingCopy: { prefix: 'edit-', forms: [HASH], traits: EDIT },
  /** A conflict that a change of a table has resolved. */
  tableMerge: { prefix: 'bulk-', forms: [JOB], traits: EDIT },
  /** The resolution of a conflict whose other versions were copied to keys of their own, or into the result. */
  keepBoth: { prefix: 'kept-', forms: [WINDOW_ID, `mirror-${HASH}`], traits: { ...EDIT, notifies: false } },
  /** A write of a user or a program. */
  edit: { prefix: '', forms: ['.*'], traits: EDIT },
} as const satisfies Record<string, KindRow>;

export type WriteKind = keyof typeof WRITE_KINDS;

/** A last change follows a space, which no client's id contains, and may have shortened the id before it. */
const SHAPES = /* @__PURE__ */ Object.entries<KindRow>(WRITE_KINDS).map(([kind, { prefix, forms }]) => ({
  kind: kind as WriteKind,
  prefix,
  shape: new RegExp(`^${prefix}(?:${[...forms.map((form) => `${form}$`), '[\\w-]+ '].join('|')})`),
}));
const IMPORT_UNDO = /^import-[0-9a-f]+-undo(?:-\d+)?$/;
const WITH_NOTE_TAG = 'note-';
const LEGACY_OVERWRITE = /^[0-9a-f]{32}$/;

/** The message of the refusal of a write whose id the key has already recorded with another value. */
export const WRITE_ID_REUSED =
  'the Idempotency-Key was given to another write of this key already; each write needs a new one';

/** A version, or a command that may have no id yet. */
interface Write {
  readonly writeId?: string | undefined;
}

export function writeKind({ writeId = '' }: Write): WriteKind {
  for (const { kind, prefix, shape } of SHAPES) if (writeId.startsWith(prefix) && shape.test(writeId)) return kind;
  return 'edit';
}

export function writeTraits(write: Write): WriteTraits {
  return WRITE_KINDS[writeKind(write)].traits;
}

/** @param rest Must have one of the kind's `forms` or get a last change, or the write counts as an edit. */
export function createWriteId(kind: WriteKind, rest: string): string {
  return WRITE_KINDS[kind].prefix + rest;
}

/** Whether a member has derived the write from a stored version, whose author and time the id keeps. */
export function hasLastChange({ writeId = '' }: Write): boolean {
  return writeId.includes(' ');
}

/** Whether the write was given this id, which a last change may have shortened. */
export function hasWriteId({ writeId = '' }: Write, id: string): boolean {
  const end = writeId.indexOf(' ');
  return end === -1 ? writeId === id : id.startsWith(writeId.slice(0, end));
}

/** Whether the write is one of a patch's amendments, whose hashes all begin with `patchId`. */
export function isAmendmentOf({ writeId = '' }: Write, patchId: string): boolean {
  const prefixes = [createWriteId('amend', patchId), createWriteId('apart', patchId)];
  return hasLastChange({ writeId }) && prefixes.some((prefix) => writeId.startsWith(prefix));
}

/**
 * Whether a release up to 0.3 overwrote a move log from a backup. Such ids have no prefix, so in other buckets they may
 * be a program's.
 */
export function isMoveLogOverwrite({ writeId = '' }: Write): boolean {
  return LEGACY_OVERWRITE.test(writeId);
}

/** The tags that follow the hash in the id of an expiry of siblings. */
export function expiryTagsOf(write: Write): string | undefined {
  return writeKind(write) === 'expire' ? write.writeId?.split('.')[1] : undefined;
}

/** Whether the write deletes a picture with its note, or has carried such a deletion to the picture's new key. */
export function isWithNote(write: Write & { readonly value: Uint8Array | undefined }): boolean {
  if (write.value !== undefined) return false;
  const kind = writeKind(write);
  return (
    kind === 'withNote' || (kind === 'follow' && write.writeId?.startsWith(createWriteId(kind, WITH_NOTE_TAG)) === true)
  );
}

/** The id that carries a picture's deletion after a move. It has the form of any `follow`, which every release recognizes. */
export function createWithNoteFollowId(hash: string): string {
  return createWriteId('follow', WITH_NOTE_TAG + hash.slice(WITH_NOTE_TAG.length));
}

export function isByMember(write: Write): boolean {
  return writeTraits(write).isByMember;
}

export function createImportUndoId(jobId: string): string {
  return createWriteId('import', `${jobId}-undo`);
}

export function isImportUndo(write: Write): boolean {
  return writeKind(write) === 'import' && IMPORT_UNDO.test(write.writeId ?? '');
}

/** Whether the undo with this id made the write. An undo may add another kind's prefix, and the number of a sibling. */
export function isByUndo(write: Write, undoId: string): boolean {
  return write.writeId?.includes(undoId) === true && writeKind(write) !== 'edit';
}
