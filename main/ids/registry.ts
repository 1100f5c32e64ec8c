/**
 * The registry of permanent ids, in a last-writer-wins bucket. docs/design/ids.md explains the design.
 *
 *     id/ID           {version: 1, bucket, key, context, dot, isReplaced?}: where the record was last seen
 *     at/HASH/ID      empty: the record has been at the key with this hash
 */
import * as v from 'valibot';
import { contextOfToken, DEFAULT_SETTINGS, IDS_BUCKET, parseDot } from '../../p2p/index.ts';
import type { BucketSettings, CausalContext } from '../../p2p/index.ts';
import type { KeyName } from '../contract/index.ts';
import type { Engine } from '../engine/engine.ts';
import { BulkAccess } from '../engine/offline-fallback.ts';
import { execute } from '../engine/outcomes.ts';
import { logOf } from '../moves/marks.ts';
import { type MovePorts, storedContext, withContexts } from '../moves/move-log.ts';

export type IdEngine = Pick<Engine, 'execute' | 'bucketSettings'>;

/** A record at a key. */
export interface Sighting extends KeyName {
  /** The context of the key at that time. */
  readonly context: CausalContext;
  /** A version that the key had then. */
  readonly dot: string;
  /** The record was deleted, and another record has been moved to its key. */
  readonly isReplaced?: true;
}

/** Every device has the registry, so that ids work offline. */
export const REGISTRY_SETTINGS: BucketSettings = {
  ...DEFAULT_SETTINGS,
  n: 'all',
  r: 1,
  w: 2,
  resolution: 'lww',
  historyVersions: 0,
};

const FORMAT = 1;
const PAGE = 1_000;
const stored = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    version: v.literal(FORMAT),
    bucket: v.string(),
    key: v.string(),
    context: storedContext,
    dot: v.pipe(
      v.string(),
      v.check((text) => parseDot(text) !== undefined),
    ),
    isReplaced: v.exactOptional(v.literal(true)),
  }),
);

export class Registry {
  /** Reads prefer this device's copy, and their `withHidden` is always the key's whole context. */
  readonly ports: MovePorts;
  readonly #engine: IdEngine;

  constructor(engine: IdEngine) {
    this.#engine = engine;
    const access = new BulkAccess(engine, true);
    this.ports = {
      keys: {
        async read({ bucket, key }) {
          const get = { bucket, key, isHere: engine.bucketSettings(bucket).n === 'all' };
          const read = await access.read(get);
          return { ...read, withHidden: contextOfToken(bucket, key, read.context) };
        },
        history: ({ bucket, key }) => access.history({ bucket, key }),
        write: (put) => access.write(put),
      },
      settingsOf: (bucket) => engine.bucketSettings(bucket),
      wallMs: Date.now,
    };
  }

  /** False until the team has issued its first id. */
  get exists(): boolean {
    return this.#engine.bucketSettings(IDS_BUCKET).n === REGISTRY_SETTINGS.n;
  }

  async create(): Promise<void> {
    if (this.exists) return;
    const command = { kind: 'import-bucket', bucket: IDS_BUCKET, settings: REGISTRY_SETTINGS, dryRun: false } as const;
    await execute(this.#engine, command, 'bucket-imported');
  }

  /** `sighting` is `undefined` if the id is unknown, or its entry has a later format. */
  async read(id: string): Promise<{ readonly sighting: Sighting | undefined; readonly token: string }> {
    const { siblings, context } = await this.ports.keys.read({ bucket: IDS_BUCKET, key: `id/${id}` });
    const parsed = v.safeParse(stored, Buffer.from(siblings[0]?.value ?? []).toString());
    return { sighting: parsed.success ? parsed.output : undefined, token: context };
  }

  /** The pointer is written first, so that a move never overlooks an entry. */
  async write(id: string, sighting: Sighting, token: string): Promise<void> {
    const { keys } = this.ports;
    const pointer = { bucket: IDS_BUCKET, key: `at/${logOf(sighting)}/${id}` };
    await keys.write({ ...pointer, value: new Uint8Array(), contentType: 'text/plain' });
    const value = Buffer.from(JSON.stringify({ version: FORMAT, ...sighting }, withContexts));
    await keys.write({ bucket: IDS_BUCKET, key: `id/${id}`, value, contentType: 'application/json', context: token });
  }

  /** The ids of the records that have ever been at a key, in order. */
  async idsAt(name: KeyName): Promise<readonly string[]> {
    const ids: string[] = [];
    for await (const id of this.#idsIn(`at/${logOf(name)}/`)) ids.push(id);
    return ids;
  }

  all(): AsyncGenerator<string, void> {
    return this.#idsIn('id/');
  }

  async *#idsIn(prefix: string): AsyncGenerator<string, void> {
    if (!this.exists) return;
    const list = { kind: 'list', bucket: IDS_BUCKET, prefix, limit: PAGE, isHere: true } as const;
    let after: string | undefined;
    do {
      const page = await execute(this.#engine, { ...list, ...(after !== undefined && { after }) }, 'listed');
      yield* page.entries.map(({ key }) => idIn(key));
      after = page.next;
    } while (after !== undefined);
  }
}

/** The id that a key of the registry is about. */
export function idIn(key: string): string {
  return key.slice(key.lastIndexOf('/') + 1);
}
