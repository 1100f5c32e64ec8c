/**
 * Follows a rename by a member of release 0.1 or earlier. Such a rename is a new key with the same content plus an
 * ordinary deletion, and the two events arrive in either order.
 */
import type { KeyName, ReadResult, Sibling } from '../../../../main/contract/index.ts';
import type { Client } from '../../../client/client.ts';
import { readKey } from '../../../../main/shared/reads.ts';
import { authorName } from '../../../client/writer.ts';
import type { EntryContext } from '../entry/entry-context.ts';

/**
 * How many recent writes to remember. A folder moves in batches, so a copy and its deletion are at most this many
 * writes apart.
 */
const RECENT_PUTS_MAX = 100;
/** The longest time between copy and deletion, by the clock of the device that wrote both. */
const APART_MS_MAX = 10_000;
/** Later releases mark every move, so their ordinary deletions are never renames. */
const UNMARKED_RELEASE = /^0\.[01]\./;

interface RenameContext extends EntryContext {
  readonly saving: { readonly isRunning: boolean };
  readonly onRenamed: (to: KeyName, read: ReadResult) => void;
}

export class UnmarkedRename {
  readonly #context: RenameContext;
  /** Other keys that were written recently, newest first. One of them may be the new name. */
  #recentPuts: readonly KeyName[] = [];

  constructor(context: RenameContext) {
    this.#context = context;
  }

  onOtherPut(name: KeyName): void {
    this.#recentPuts = [name, ...this.#recentPuts.slice(0, RECENT_PUTS_MAX - 1)];
    void this.#follow([name]);
  }

  /** Call when the open key has changed, since the change may be the deletion. */
  onNewVersion(): void {
    void this.#follow(this.#recentPuts);
  }

  async #follow(candidates: readonly KeyName[]): Promise<void> {
    const { app, name, text, saving, isClosed, onRenamed } = this.#context;
    const { current, remoteVersion } = text;
    const [tombstone, ...others] = remoteVersion?.siblings ?? [];
    if (current === null || tombstone?.deleted !== true || others.length > 0 || app.moves.isMoving(name())) return;
    const release = app.members.find(({ memberId }) => memberId === tombstone.writtenBy)?.release ?? null;
    if (tombstone.origin === 'moved' || (release !== null && !UNMARKED_RELEASE.test(release))) return;
    const copy = await findCopy(app.client, candidates, current, tombstone);
    if (copy === undefined || isClosed() || saving.isRunning || text.remoteVersion !== remoteVersion) return;
    if (app.moves.follow(name(), copy.name, authorName(tombstone))) onRenamed(copy.name, copy.read);
  }
}

async function findCopy(
  client: Pick<Client, 'get'>,
  candidates: readonly KeyName[],
  original: Sibling,
  tombstone: Sibling,
): Promise<{ readonly name: KeyName; readonly read: ReadResult } | undefined> {
  for (const { bucket, key } of candidates) {
    const read = await readKey(client, { bucket, key }, { here: true }).catch(() => null);
    const [only, ...others] = read?.siblings ?? [];
    if (read === null || only === undefined || others.length > 0) continue;
    // A rename writes the copy first. A key created after the deletion is unrelated, even with the same content.
    const apartMs = Date.parse(tombstone.writtenAt) - Date.parse(only.writtenAt);
    const isSame =
      only.value !== '' &&
      only.value === original.value &&
      only.contentType === original.contentType &&
      only.writtenBy === tombstone.writtenBy;
    if (isSame && apartMs >= 0 && apartMs <= APART_MS_MAX) return { name: { bucket, key }, read };
  }
  return undefined;
}
