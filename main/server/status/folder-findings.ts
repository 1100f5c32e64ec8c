/** Explains why no member responds on a data folder. */
import { shellWord } from '../../base/formats/shell-word.ts';
import type { FolderFacts } from '../../contract/status/doctor-facts.ts';
import { bySeverity, type Finding } from '../../contract/status/doctor-report.ts';

/** A store cannot start with less free space than this. */
const DISK_FULL_BYTES = 16_000_000;
/** Advice for each kind of key protection. */
const HOW_TO_START: Readonly<Record<'nothing' | 'passphrase' | 'keychain', string>> = {
  nothing: 'Open the desktop app or run "ringleaf start".',
  passphrase: 'Open the desktop app or run "ringleaf start" in a terminal, then enter your passphrase.',
  keychain: 'Open the desktop app. The key is in this computer’s keychain, which "ringleaf start" can’t access.',
};

/** The id, the title and the advice for each state of a folder that cannot be used. */
const FOLDER_PROBLEMS = {
  missing: [
    'folder-missing',
    'The data folder doesn’t exist',
    'Start Ringleaf to create it, or specify another folder with "--data-dir".',
  ],
  'no-folder': [
    'folder-is-none',
    'The data folder path points to a file',
    'Move the file, or specify another folder with "--data-dir".',
  ],
  denied: [
    'folder-denied',
    'You don’t have permission to use the data folder',
    'Run Ringleaf as the folder’s owner, or give your user read and write access.',
  ],
  'read-only': [
    'folder-read-only',
    'The data folder is read-only',
    'Check the disk for errors, or remount it with write access.',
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
  const rescue = `To save your data to another disk, run "ringleaf export --from ${shellWord(dataDir)} --file FILE".`;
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
      seen: [`${Math.floor(freeBytes / 1_000_000)} MB of disk space is available.`],
      todo: ['Free up space on the disk with the data folder.'],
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
  const holder = lockedBy === null ? 'Another process' : `Process ${lockedBy}`;
  if (socket === 'silent')
    return problem(
      'member-silent',
      'Ringleaf is running but not responding',
      lock === 'held' ? [`${holder} has locked the database.`] : [],
      'Wait a moment. If Ringleaf still doesn’t respond, restart it. Saved data won’t be lost.',
    );
  if (socket === 'denied')
    return problem(
      'socket-denied',
      'You don’t have permission to connect to Ringleaf',
      [dataDir],
      'Run the command as the user who runs Ringleaf.',
    );
  if (lock === 'held')
    return problem(
      'store-locked',
      'The database is locked by a process that isn’t accepting commands',
      [`${holder} has locked the database.`],
      'Ringleaf may be starting or quitting. Try again in a moment, or quit that process.',
    );
  if (socket === 'too-long')
    return problem(
      'path-too-long',
      'The data folder path is too long for the command line',
      [dataDir],
      'Use a shorter path with "--data-dir".',
    );
  return problem(
    'not-running',
    'Ringleaf isn’t running with this data folder',
    hasStore ? [dataDir] : ['Ringleaf has never been started with this folder.', dataDir],
    HOW_TO_START[keyBy ?? 'nothing'],
  );
}
