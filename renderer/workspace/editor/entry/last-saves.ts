/** Remembers the last save of recently edited notes, because a minute of a teammate's typing thins it from the history. */
import type { KeyName, SavedBy, Sibling, Status } from '../../../../main/contract/index.ts';
import { keyId } from '../../../../main/shared/same-key.ts';
import { fingerprint } from '../../../client/fingerprint.ts';
import { readStoredList } from '../../../client/stored-list.ts';
import { windowStorage } from '../../../client/window-storage.ts';

const NOTES_MAX = 200;

type Device = Pick<Status, 'memberId' | 'team'>;
type LastSave = readonly [note: string, dot: string, atMs: number];

export function rememberSave(device: Device, name: KeyName, { dot, writtenAt }: Sibling): void {
  const note = fingerprint(keyId(name));
  const saves = [[note, dot, Date.parse(writtenAt)], ...readSaves(device).filter(([other]) => other !== note)];
  try {
    windowStorage.setItem(itemOf(device), JSON.stringify(saves.slice(0, NOTES_MAX)));
  } catch {
    // With full or locked storage, the member still searches the history.
  }
}

export function savedBy(device: Device, name: KeyName): SavedBy {
  const note = fingerprint(keyId(name));
  const save = readSaves(device).find(([other]) => other === note);
  return { member: device.memberId, ...(save && { known: { dot: save[1], atMs: save[2] } }) };
}

function itemOf({ team }: Device): string {
  return `ringleaf.last-saves:${team?.teamId ?? ''}`;
}

function readSaves(device: Device): readonly LastSave[] {
  return readStoredList(
    windowStorage,
    itemOf(device),
    (entry): entry is LastSave =>
      Array.isArray(entry) && /^[\w-]+:[1-9]\d*$/.test(String(entry[1])) && Number.isSafeInteger(entry[2]),
  );
}
