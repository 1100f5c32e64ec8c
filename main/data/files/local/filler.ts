/**
 * Fills the unused allowance for local copies with whole files, from the folders that are on every device. Their keys
 * are in this device's store, so finding the files costs no traffic. Filling evicts nothing and uses no relay.
 */
import { type IndexEntry, isInternalBucket, PARTS_BUCKET } from '../../../../p2p/index.ts';
import { executeWithRetry } from '../../../base/engine/backoff.ts';
import type { Engine, Ownership } from '../../../base/engine/engine.ts';
import { unlessRefused } from '../../../base/engine/outcomes.ts';
import type { OwnStore } from '../../../base/engine/own-store.ts';
import { isFileType, manifestsIn, type Part } from '../../../base/formats/manifest.ts';
import type { Scope } from '../../../base/runtime/scope.ts';
import { type Progress, WorkQueue } from '../../../base/runtime/work-queue.ts';
import type { KeyName } from '../../../contract/index.ts';
import { keyId } from '../../../shared/same-key.ts';
import type { Choices } from './choices.ts';
import { partName } from './copy-folder.ts';
import { encodeKeyCopy } from './key-copy.ts';
import { UPDATE_FAILED } from './key-queue.ts';
import type { LocalCopies } from './local-copies.ts';
import { listFolderPages } from './pages.ts';
import type { Among, TeamCopies } from './team-copies.ts';
import { HOUR_MS } from '../../../shared/time-of-day.ts';

export interface FillerInit {
  readonly engine: Engine;
  readonly ownership: Pick<Ownership, 'owns' | 'ownsAll'>;
  readonly own: Pick<OwnStore, 'readCurrentValues'>;
  readonly copies: LocalCopies;
  readonly choices: Choices;
  readonly team: TeamCopies;
  /** Whether the connection to a member uses no relay. */
  readonly isDirect: (member: string) => boolean;
  /** Called after a key was copied. The key may have changed since it was read. */
  readonly onCopied: (name: KeyName) => void;
}

/** Keeps the work away from a start, and from a file that is saved repeatedly. */
const DELAY_MS = 30_000;
/** Beyond this, keys are left to the next scan. */
const QUEUED_MAX = 1_000;

export class Filler {
  readonly #init: FillerInit;
  readonly #keys: WorkQueue<KeyName>;
  readonly #scans: WorkQueue;
  #isNeeded = false;

  constructor(scope: Scope, init: FillerInit) {
    this.#init = init;
    const shared = { isDetached: true, failure: UPDATE_FAILED, backoff: { firstMs: DELAY_MS, maxMs: HOUR_MS } };
    this.#keys = new WorkQueue(scope, { ...shared, idOf: keyId, run: (name, signal) => this.#fill(name, signal) });
    this.#scans = new WorkQueue(scope, {
      ...shared,
      run: async (_, signal) => (await unlessRefused(this.#scan(signal))) ?? 'retry',
    });
  }

  /** Call when the placement or the allowance has changed. */
  review(): void {
    const { ownership, choices } = this.#init;
    this.#isNeeded = choices.bytesMax > 0 && !choices.keepsEverything && !ownership.ownsAll(PARTS_BUCKET);
    if (this.#isNeeded) this.#scans.add(undefined, DELAY_MS);
  }

  /** Call when this device has stored a change to a key. */
  changed({ bucket, key }: KeyName): void {
    if (!this.#isNeeded || this.#init.engine.bucketSettings(bucket).n !== 'all') return;
    if (this.#keys.size < QUEUED_MAX) this.#keys.add({ bucket, key }, DELAY_MS);
    else this.#scans.add(undefined, 10 * DELAY_MS);
  }

  /** Scans repeat, because space becomes free and folders change their settings. */
  async #scan(signal: AbortSignal): Promise<Progress> {
    const { engine } = this.#init;
    const mayBeFile = ({ live, contentType }: IndexEntry): boolean => live > 1 || (live > 0 && isFileType(contentType));
    const buckets = engine.bucketsWithSettings();
    // The parts bucket gets its settings with the team's first file.
    const hasFiles = buckets.some(({ bucket }) => bucket === PARTS_BUCKET);
    for (const { bucket, settings } of hasFiles && this.#isNeeded ? buckets : []) {
      if (settings.n !== 'all' || isInternalBucket(bucket)) continue;
      for await (const { entries } of listFolderPages(engine, { bucket, prefix: '' }))
        for (const { key } of entries.filter(mayBeFile)) {
          if (signal.aborted) return 'done';
          if (!this.#keys.has(keyId({ bucket, key }))) this.#keys.add({ bucket, key });
          await this.#keys.idle();
        }
    }
    return this.#isNeeded ? { retryMs: HOUR_MS } : 'done';
  }

  async #fill(name: KeyName, signal: AbortSignal): Promise<Progress> {
    const { engine, own, copies, choices, onCopied } = this.#init;
    if (!this.#isNeeded || choices.keptAs(name) !== null) return 'done';
    const files = await this.#missing((await own.readCurrentValues(name)) ?? []);
    let bytesLeft = files.flatMap(({ parts }) => parts).reduce((sum, { size }) => sum + size, 0);
    if (bytesLeft === 0 || !(await copies.hasSpare(bytesLeft))) return 'done';
    for (const { parts } of files) if (!(await this.#areAvailable(parts))) return 'retry';

    const isOpened = copies.wasOpened(name);
    // Parts are pruned unless the copy of a key refers to them.
    if (copies.ledger.recordOf(name) === undefined) {
      const read = await executeWithRetry(engine, { kind: 'get', ...name, policy: 'local' });
      if (read.kind !== 'read') return 'retry';
      const copy = { ...name, context: read.context, siblings: read.siblings };
      if (!(await copies.hasSpare(bytesLeft + encodeKeyCopy(copy).length))) return 'done';
      if (!(await copies.saveKey(copy))) return 'retry';
      onCopied(name);
    }
    try {
      for (const { id, parts } of files)
        for (const part of parts) {
          const bytes = await this.#readPart(part.key);
          if (signal.aborted || copies.ledger.recordOf(name) === undefined) return 'done';
          if (bytes === undefined || !(await copies.hasSpare(bytesLeft))) return 'retry';
          await copies.keepPart(id, part, bytes, 'read');
          bytesLeft -= part.size;
        }
      return 'done';
    } finally {
      if (!isOpened) await copies.markUnopened(name);
    }
  }

  async #areAvailable(parts: readonly Part[]): Promise<boolean> {
    let unreported = parts;
    for (const part of parts) {
      if (unreported[0] !== part) continue;
      for (const among of this.#sourcesOf(part.key)) {
        ({ unreported } = await this.#init.team.locate(unreported, among));
        if (unreported[0] !== part) break;
      }
    }
    return unreported.length === 0;
  }

  async #readPart(key: string): Promise<Buffer | undefined> {
    for (const among of this.#sourcesOf(key)) {
      const bytes = await this.#init.team.readPart(key, among);
      if (bytes !== undefined) return bytes;
    }
    return undefined;
  }

  /** One owner at a time, then all peers. Every device copies every file, so asking all n first would cost n² queries. */
  #sourcesOf(partKey: string): readonly Among[] {
    const { engine, isDirect } = this.#init;
    const trips = new Map(engine.members().map(({ record, roundTripMs }) => [record.member, roundTripMs]));
    const tripMs = (member: string): number => trips.get(member) ?? Number.MAX_VALUE;
    const owners = engine.ownersOf(PARTS_BUCKET, partKey).filter(isDirect);
    // The nearest owner comes first, which spares a laptop's slow link.
    owners.sort((a, b) => tripMs(a) - tripMs(b));
    return [...owners.map((owner) => (member: string) => member === owner), isDirect];
  }

  /** The parts of each version that this device neither owns nor has a copy of. */
  async #missing(
    values: Parameters<typeof manifestsIn>[0],
  ): Promise<readonly { readonly id: string; readonly parts: readonly Part[] }[]> {
    const { copies, ownership } = this.#init;
    return Promise.all(
      manifestsIn(values).map(async ({ id, parts }) => {
        const copied = await copies.listCopiedParts(id);
        const missing = parts.filter((part) => !copied.has(partName(part)) && !ownership.owns(PARTS_BUCKET, part.key));
        return { id, parts: [...new Map(missing.map((part) => [partName(part), part])).values()] };
      }),
    );
  }
}
