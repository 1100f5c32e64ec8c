/** The durable record of one folder of working copies. It is stored beside the folder, where programs do not see it. */
import * as v from 'valibot';
import { storedContext, contextJsonReplacer } from '../../base/formats/versions.ts';
import { savedFile, type SavedFile } from '../../base/runtime/saved.ts';
import type { DataFiles } from '../../base/runtime/data-files.ts';

const FORMAT = 1;

/** The content of a file on disk. */
const content = v.object({ hash: v.string(), size: v.number(), stamp: v.string() });

const copyRecord = v.object({
  file: v.string(),
  name: v.object({ bucket: v.string(), key: v.string() }),
  contentType: v.string(),
  /** The token of the read, then of the copy's last write. Empty after a move, for one sibling, and for a new file. */
  context: v.string(),
  /** Identifies the file among those that have had this key. A save also replaces these versions. */
  seen: storedContext,
  /** The hash of the value that the copy continues. Empty for a new file. */
  base: v.string(),
  /** The content that the team has. */
  stored: content,
  saves: v.number(),
  /** The wall time of the last opening or save, in ms. */
  usedAt: v.number(),
  lock: v.picklist(['none', 'held', 'released']),
  isDone: v.boolean(),
  /** The file was moved to another team. No save is stored until it is back. */
  hasDeparted: v.optional(v.boolean()),
  /** A save was made meanwhile. It may be private, so it also waits until the user opens the file again. */
  isWithheld: v.optional(v.boolean()),
  /** A write that may have happened. It is repeated exactly, so that its context is known before the next save. */
  pending: v.optional(v.object({ content, value: v.string(), contentType: v.string(), past: storedContext })),
});

const journal = v.object({ version: v.literal(FORMAT), team: v.string(), copies: v.array(copyRecord) });

export type CopyRecord = v.InferOutput<typeof copyRecord>;
export type Journal = Omit<v.InferOutput<typeof journal>, 'version'>;

/** @throws if the journal is damaged or has a later format. */
export async function readJournal(files: DataFiles, folder: string): Promise<Journal> {
  const read = await fileOf(files, folder).read();
  if ('problem' in read) throw new Error(`The journal is ${read.problem}.`);
  return read.value;
}

export function writeJournal(files: DataFiles, folder: string, { team, copies }: Journal): Promise<void> {
  return fileOf(files, folder).write({ version: FORMAT, team, copies });
}

function fileOf(files: DataFiles, folder: string): SavedFile<v.InferOutput<typeof journal>> {
  const format = { schema: journal, version: ['version', FORMAT], replacer: contextJsonReplacer } as const;
  return savedFile(files, journalOf(folder), format, { mode: 0o600 });
}

export function journalOf(folder: string): string {
  return `${folder}.json`;
}
