/** The data of the `laptop` benchmark. */
import { randomBytes } from 'node:crypto';
import { note, times } from '../screens/fill.ts';
import { noteText } from '../search/corpus.ts';

const FILE_BYTES = 200_000;

export const OFFICES = [
  { name: 'office', notes: 5_000, rows: 20_000, files: 100 },
  { name: 'tenth', notes: 500, rows: 2_000, files: 10 },
] as const;

export type Office = (typeof OFFICES)[number];

export const notesOf = ({ notes }: Office) => times(notes, (at) => note(`Note-${at + 1}.md`, noteText(at)));

export const filesOf = ({ files }: Office) =>
  times(files, (at) => ({ key: `File-${at + 1}.bin`, value: randomBytes(FILE_BYTES) }));
