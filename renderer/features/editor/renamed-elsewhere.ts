/**
 * An open record that somebody else renames or moves stays open under its new title. To members that is a new record with the
 * same contents, and a deletion; one hears of the two in any order.
 */
import type { KeyName, ReadResult, Sibling } from '../../../main/contract/index.ts';
import { writerOf, writerWords } from '../../client/writer.ts';
import type { Client } from '../../client/client.ts';
import type { KeyText } from './key-text.svelte.ts';
import type { Moves } from '../../context/moves.svelte.ts';
import { readKey } from '../../client/reading.ts';

/** A folder that moves is written in steps: a record and its deletion are no further apart. */
const HEARD_MAX = 100;
/** By the clock of the device that did both. */
const APART_MS_MAX = 10_000;

interface Renamed {
  readonly to: KeyName;
  readonly read: ReadResult;
}

interface RenamePorts {
  readonly client: Client;
  readonly name: () => KeyName;
  readonly text: KeyText;
  readonly moves: Pick<Moves, 'isMoving' | 'follow'>;
  /** It is being saved under its old title, or was closed. */
  readonly isBusy: () => boolean;
  readonly onRenamed: (renamed: Renamed) => void;
}

export class RenamedElsewhere {
  readonly #ports: RenamePorts;
  /** Other keys that were written lately, the latest first: one may be this record. */
  #heard: readonly KeyName[] = [];

  constructor(ports: RenamePorts) {
    this.#ports = ports;
  }

  /** Another key was written. */
  hear(name: KeyName): void {
    this.#heard = [name, ...this.#heard.slice(0, HEARD_MAX - 1)];
    void this.#follow([name]);
  }

  /** This one may have been deleted. */
  look(): void {
    void this.#follow(this.#heard);
  }

  async #follow(among: readonly KeyName[]): Promise<void> {
    const { client, name, text, moves, isBusy, onRenamed } = this.#ports;
    const { current, elsewhere } = text;
    const [gone, ...others] = elsewhere?.siblings ?? [];
    if (current === null || gone?.deleted !== true || others.length > 0 || moves.isMoving(name())) return;
    const renamed = await renamedTo(client, among, current, gone);
    if (renamed === undefined || isBusy() || text.elsewhere !== elsewhere) return;
    if (moves.follow(name(), renamed.to, writerWords(writerOf(gone)))) onRenamed(renamed);
  }
}

/** @param among Written lately, by whomever. @param was What stood under the old title. */
async function renamedTo(
  client: Pick<Client, 'get'>,
  among: readonly KeyName[],
  was: Sibling,
  gone: Sibling,
): Promise<Renamed | undefined> {
  for (const { bucket, key } of among) {
    const read = await readKey(client, { bucket, key }, { here: true }).catch(() => null);
    const [only, ...others] = read?.siblings ?? [];
    if (read === null || only === undefined || others.length > 0) continue;
    // The new title comes first. What is begun after a deletion is another record, if with the same contents.
    const apartMs = Date.parse(gone.writtenAt) - Date.parse(only.writtenAt);
    const isSame =
      only.value !== '' &&
      only.value === was.value &&
      only.contentType === was.contentType &&
      only.writtenBy === gone.writtenBy;
    if (isSame && apartMs >= 0 && apartMs <= APART_MS_MAX) return { to: { bucket, key }, read };
  }
  return undefined;
}
