/** Explains why no member responds on a data folder. */
import { shellWord } from '../../base/formats/shell-word.ts';
import type { FolderFacts } from '../../contract/status/doctor-facts.ts';
import { bySeverity, type Finding } from '../../contract/status/doctor-report.ts';

/** A store cannot start with less free space than this. */
const DISK_FULL_BYTES = 16_000_000;
/** Advice for each kind of key protection. */
const HOW_TO_START: Readonly<Record<'nothing' | 'passphrase' | 'keychain', string>> = {
  nothing: 'Start it: "ringleaf start", or the desktop app.',
  passphrase: 'Start it: the desktop app, or "ringleaf start" in a terminal. Both ask for the passphrase of its key.',
  keychain:
    'Start the desktop app: the key is protected by this computer’s keychain, which "ringleaf start" cannot ask.',
};

/** The id, the title and the advice for each state of a folder that cannot be used. */
const FOLDER_PROBLEMS = {
  missing: [
    'folder-missing',
    'There is no data folder',
    'Start Ringleaf, which makes one, or name the right one with "--data-dir".',
  ],
  'no-folder': [
    'folder-is-none',
    'Where the data folder should be is no folder',
    'Move that file away, or name another folder with "--data-dir".',
  ],
  denied: [
    'folder-denied',
    'This user may not use the data folder',
    'Run Ringleaf as the user whose folder it is, or give that user the right to read and write it.',
  ],
  'read-only': [
    'folder-read-only',
    'The data folder cannot be written to',
    'Its disk is read-only: have it checked, or mount it for writing.',
  ],
} as const;

export function folderFindings(facts: FolderFacts): readonly Finding[] {
  return bySeverity([...placeFindings(facts), process(facts)]);
}

/** Problems with the folder itself or its disk. */
export function placeFindings(facts: Pick<FolderFacts, 'dataDir' | 'folder' | 'freeBytes'>): readonly Finding[] {
  return [...folder(facts), ...disk(facts)];
}

function folder({ dataDir, folder: state }: Pick<FolderFacts, 'dataDir' | 'folder'>): readonly Finding[] {
  if (state === 'there') return [];
  const [id, title, advice] = FOLDER_PROBLEMS[state];
  const rescue = `Its records can be saved on another disk: "ringleaf export --from ${shellWord(dataDir)} --file FILE".`;
  const todo = state === 'read-only' ? [advice, rescue] : [advice];
  return [{ id, severity: 'problem', layer: 'folder', title, seen: [dataDir], todo }];
}

function disk({ freeBytes }: Pick<FolderFacts, 'freeBytes'>): readonly Finding[] {
  if (freeBytes === null || freeBytes >= DISK_FULL_BYTES) return [];
  return [
    {
      id: 'disk-full',
      severity: 'problem',
      layer: 'disk',
      title: 'The disk is full',
      seen: [`${Math.floor(freeBytes / 1_000_000)} MB are left.`],
      todo: ['Make room on the disk that holds the data folder.'],
    },
  ];
}

/** Always returns a finding, since this runs only if the member did not respond. */
function process({ dataDir, socket, lock, lockedBy, hasStore, keyBy }: FolderFacts): Finding {
  const problem = (id: string, title: string, seen: readonly string[], todo: string): Finding => ({
    id,
    severity: 'problem',
    layer: 'process',
    title,
    seen,
    todo: [todo],
  });
  const holder = lockedBy === null ? 'Another process' : `The process ${lockedBy}`;
  if (socket === 'silent')
    return problem(
      'member-silent',
      'Ringleaf runs, and does not answer',
      lock === 'held' ? [`${holder} holds its store.`] : [],
      'Give it a moment. If it stays so, quit it and start it again: nothing that was saved is lost.',
    );
  if (socket === 'denied')
    return problem(
      'socket-denied',
      'This user may not talk to Ringleaf',
      [dataDir],
      'Run the command as the user who runs Ringleaf.',
    );
  if (lock === 'held')
    return problem(
      'store-locked',
      'Something holds the store, and no command line is served there',
      [`${holder} holds it.`],
      'It may be starting or ending: try again in a moment. If not, quit it.',
    );
  if (socket === 'too-long')
    return problem(
      'path-too-long',
      'The path of the data folder is too long for the command line',
      [dataDir],
      'Use a shorter one with "--data-dir".',
    );
  return problem(
    'not-running',
    'Ringleaf does not run on this data folder',
    hasStore ? [dataDir] : ['It has never been started here.', dataDir],
    HOW_TO_START[keyBy ?? 'nothing'],
  );
}
