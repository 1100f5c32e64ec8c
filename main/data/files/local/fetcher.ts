/** Fetches the parts of kept files that this device neither owns nor has. The engine paces them behind other requests. */
import { PARTS_BUCKET } from '../../../../p2p/index.ts';
import type { KeyName } from '../../../contract/index.ts';
import type { Ownership } from '../../../base/engine/engine.ts';
import { unlessUnreachable } from '../../../base/engine/outcomes.ts';
import { type Manifest, manifestsIn } from '../../../base/formats/manifest.ts';
import { eachLimit } from '../../../shared/each-limit.ts';
import type { Parts } from '../parts.ts';
import type { Scope } from '../../../base/runtime/scope.ts';
import { partName } from './copy-folder.ts';
import type { LocalCopies } from './local-copies.ts';
import type { OwnStore } from '../../../base/engine/own-store.ts';
import { type Obstacle, OBSTACLES, type Progress, KeyQueue } from './key-queue.ts';

export interface FetcherInit {
  readonly copies: LocalCopies;
  readonly own: Pick<OwnStore, 'listStoredPartKeys'>;
  readonly ownership: Pick<Ownership, 'owns'>;
  /** Reading a part copies it. */
  readonly parts: Pick<Parts, 'read'>;
  readonly isKept: (name: KeyName) => boolean;
  /** Called if the key's copy is missing or damaged. */
  readonly onLost: (name: KeyName) => void;
  readonly onChange: () => void;
}

/** Leaves most of the member's read slots to people. */
const PARTS_AT_ONCE = 2;

export class Fetcher {
  readonly queue: KeyQueue<KeyName>;
  readonly #init: FetcherInit;

  constructor(scope: Scope, init: FetcherInit) {
    this.#init = init;
    this.queue = new KeyQueue(scope, (name) => this.#fetch(name, scope.signal), init.onChange);
  }

  async #fetch(name: KeyName, signal: AbortSignal): Promise<Progress> {
    const { copies, isKept, onLost } = this.#init;
    const record = copies.ledger.recordOf(name);
    if (record === undefined || record.files.length === 0 || !isKept(name)) return 'done';
    const copy = await copies.readKey(name);
    if (copy === undefined) onLost(name);
    // A new version has its own task.
    const isWanted = (): boolean => !signal.aborted && isKept(name) && copies.ledger.recordOf(name) === record;
    const obstacles = new Set<Obstacle | undefined>();
    let isWhole = true;
    for (const manifest of manifestsIn(copy?.siblings ?? [])) {
      const missing = await this.#missing(manifest);
      if (missing.length === 0) continue;
      await eachLimit(missing, PARTS_AT_ONCE, async (index) => {
        if (isWanted()) obstacles.add(await this.#fetchPart(manifest, index));
      });
      isWhole &&= (await this.#missing(manifest)).length === 0;
    }
    if (isWhole || !isWanted()) return 'done';
    return OBSTACLES.find((one) => obstacles.has(one)) ?? 'later';
  }

  /** Owned parts are left to replication. */
  async #fetchPart(manifest: Manifest, index: number): Promise<Obstacle | undefined> {
    const { copies, ownership, parts } = this.#init;
    const part = manifest.parts[index];
    if (part === undefined || ownership.owns(PARTS_BUCKET, part.key)) return undefined;
    if (!(await copies.hasRoomFor(part.size))) return 'disk-full';
    return (await unlessUnreachable(parts.read(manifest, index, false))) === undefined ? 'offline-devices' : undefined;
  }

  /** The indexes of the missing parts. A stored part that this device does not own counts, since handoff removes it. */
  async #missing(manifest: Manifest): Promise<readonly number[]> {
    const { copies, own, ownership } = this.#init;
    const [copied, stored] = await Promise.all([copies.listCopiedParts(manifest.id), own.listStoredPartKeys(manifest)]);
    return manifest.parts.flatMap((part, index) =>
      copied.has(partName(part)) || (stored.has(part.key) && ownership.owns(PARTS_BUCKET, part.key)) ? [] : [index],
    );
  }
}
