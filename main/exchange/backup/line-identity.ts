/** Reads what a line needs so that another team can identify its records. */
import { contextOfToken, type ExportOutcome, IDS_BUCKET, isInternalBucket, MOVES_BUCKET } from '../../../p2p/index.ts';
import type { BucketSettings } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { type Keys, mergesAutomatically, openKeys } from '../../base/engine/keys.ts';
import type { KeyName } from '../../contract/index.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { Ids } from '../../data/ids/ids.ts';
import { hashOfKey, isDeparture } from '../../base/formats/versions.ts';
import { movesTo, hasAnyLeft, resolveRecordOrigin } from '../../data/moves/index.ts';
import { ALIASES_KEY } from '../../data/people/aliases.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import { isRecordId } from '../../shared/record-id.ts';
import type { ExportedKey, RelatedKey } from './backup-line.ts';

export class LineIdentity {
  readonly #engine: Engine;
  readonly #keys: Keys;
  readonly #access: Keys;
  readonly #settings: ReadonlyMap<string, BucketSettings>;

  /** @param settings Those of the buckets that had any when the export began. */
  constructor(engine: Engine, settings: ReadonlyMap<string, BucketSettings>) {
    this.#engine = engine;
    this.#keys = openKeys(engine);
    this.#access = openKeys(engine);
    this.#settings = settings;
  }

  /**
   * Adds the origins. A key of a plain bucket needs no read unless it has been moved.
   * @param withRelated Also adds the records' move logs, permanent ids and comments, which the backup would otherwise lack.
   */
  async addRecordOrigins(name: KeyName, found: ExportOutcome, withRelated: boolean): Promise<ExportedKey> {
    const { bucket, key } = name;
    if (isInternalBucket(bucket)) return found;
    const hasOrigins = this.#settings.get(bucket)?.merging === 'auto' && mergesAutomatically(this.#keys, bucket);
    const siblings = found.siblings.map(async (sibling) => {
      if (!hasOrigins || isDeparture(sibling)) return sibling;
      const record = await resolveRecordOrigin(this.#keys, name, { past: contextOfToken(bucket, key, sibling.seen) });
      return { ...sibling, ...(record !== undefined && { record }) };
    });
    const line = { ...found, siblings: await Promise.all(siblings) };
    return withRelated ? { ...line, related: await this.#related(name, found, hasOrigins) } : line;
  }

  /** The aliases that a folder's person cells and comments may need. */
  readAliases(): Promise<readonly RelatedKey[]> {
    return this.#readAll(ALIASES_KEY.bucket, [ALIASES_KEY.key]);
  }

  async #related(name: KeyName, found: ExportOutcome, withIds: boolean): Promise<readonly RelatedKey[]> {
    const context = contextOfToken(name.bucket, name.key, found.context);
    const moves = await movesTo(this.#keys, name, context);
    const left = [...moves.map(({ from }) => from), ...(hasAnyLeft(context) ? [name] : [])];
    const logs = await this.#read(MOVES_BUCKET, left.map(hashOfKey));
    const identity = this.#settings.has(COMMENTS_BUCKET) ? await new Ids(this.#engine).identify(name) : undefined;
    const { ids: own = [], origins = [] } = identity ?? {};
    const comments = await this.#readAll(
      COMMENTS_BUCKET,
      own.map((id) => `${id}/`),
    );
    if ((!withIds && comments.length === 0) || !this.#settings.has(IDS_BUCKET)) return logs;
    // `ids/registry.ts` describes these keys.
    const lists = await this.#read(IDS_BUCKET, [`at/${hashOfKey(name)}`]);
    const ids = lists.flatMap(({ siblings }) =>
      siblings.flatMap(({ value = [] }) => Buffer.from(value).toString().split(' ')),
    );
    const entries = [...ids.filter(isRecordId), ...own].map((id) => `id/${id}`);
    const pins = comments.length === 0 ? [] : origins.flatMap((origin) => own.map((id) => `of/${origin}/${id}`));
    return [...logs, ...lists, ...(await this.#read(IDS_BUCKET, [...entries, ...pins])), ...comments];
  }

  /** Includes deleted keys, so that a later backup supersedes an earlier one. */
  async #readAll(bucket: string, prefixes: readonly string[]): Promise<readonly RelatedKey[]> {
    const keys: string[] = [];
    for (const prefix of this.#settings.has(bucket) ? prefixes : [])
      for await (const { entries } of listPages(this.#engine, { bucket, prefix, isHere: true, withDeleted: true }))
        keys.push(...entries.map(({ key }) => key));
    return this.#read(bucket, keys);
  }

  async #read(bucket: string, keys: readonly string[]): Promise<readonly RelatedKey[]> {
    const read = async (key: string) => ({ bucket, key, ...(await this.#access.export({ bucket, key })) });
    return (await mapLimit([...new Set(keys)], UNSIZED_KEYS, read)).filter(({ siblings }) => siblings.length > 0);
  }
}
