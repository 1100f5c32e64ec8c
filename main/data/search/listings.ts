/** Lists tags, and keys by their last change. */
import { holdsAll } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { toKeyRow } from '../../base/engine/outcomes.ts';
import type { Indexed, KeyName, Params, Result, TitlePage } from '../../contract/index.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import type { ChangedQuery } from './protocol.ts';
import type { Search } from './search.ts';

/** How long a request waits for the index to catch up. */
const WAIT_MS = 3_000;
const READS_AT_ONCE = 16;

export class Listings {
  readonly #search: Pick<Search, 'linkIndex'>;
  readonly #engine: Engine;

  constructor(search: Pick<Search, 'linkIndex'>, engine: Engine) {
    this.#search = search;
    this.#engine = engine;
  }

  async tags({ bucket }: Params<'tags'>): Promise<Result<'tags'>> {
    const indexed = await this.#indexed(bucket);
    return { tags: await this.#search.linkIndex().tags(bucket), ...indexed };
  }

  async titles({ limit, ...query }: ChangedQuery): Promise<TitlePage> {
    const index = this.#search.linkIndex();
    const indexed = await this.#indexed(query.bucket);
    const found = await index.changed({ ...query, limit: limit + 1 });
    const rows = await mapLimit(found.slice(0, limit), READS_AT_ONCE, async ({ bucket, key }) => {
      const { stored } = await index.read({ bucket, key });
      const [newest] = stored.toSorted((a, b) => b.writtenAt - a.writtenAt);
      if (newest === undefined) return [];
      const live = stored.length;
      return [{ bucket, ...toKeyRow({ ...newest, key, live, siblings: live, size: newest.value.length }) }];
    });
    const last = found.length > limit ? found[limit - 1] : undefined;
    return { keys: rows.flat(), ...(last !== undefined && { next: `${last.writtenAt}.${last.id}` }), ...indexed };
  }

  async #indexed(bucket: string | undefined): Promise<Indexed> {
    const isElsewhere = (name: KeyName): boolean => bucket !== undefined && name.bucket !== bucket;
    const complete = await this.#search.linkIndex().catchUp(WAIT_MS, isElsewhere);
    return { complete, ...(bucket !== undefined && !holdsAll(this.#engine, bucket) && { partial: true }) };
  }
}
