/** The notes most recently opened on this device, newest first. */
import type { Api, KeyName } from '../../main/contract/index.ts';
import { guessContentType } from '../../main/shared/content-type.ts';
import { readKey } from '../../main/shared/reads.ts';
import { isSameKey } from '../../main/shared/same-key.ts';
import { RECENT_ITEM } from '../client/storage-items.ts';
import { readStoredList } from '../client/stored-list.ts';

const VISITS_MAX = 30;

interface Visit extends KeyName {
  readonly team: string;
}

export interface RecentPage extends KeyName {
  readonly contentType: string;
}

export class RecentPages {
  readonly #storage: Pick<Storage, 'getItem' | 'setItem'>;

  constructor(storage: Pick<Storage, 'getItem' | 'setItem'>) {
    this.#storage = storage;
  }

  visit(team: string, { bucket, key }: KeyName): void {
    const visit = { team, bucket, key };
    const others = this.#visits().filter((one) => !isSame(one, visit));
    try {
      this.#storage.setItem(RECENT_ITEM, JSON.stringify([visit, ...others].slice(0, VISITS_MAX)));
    } catch {
      // localStorage is full. Drafts matter more than this list.
    }
  }

  /** The stored pages. Some may since have been deleted or renamed. */
  of(team: string): readonly RecentPage[] {
    return this.#visits()
      .filter((one) => one.team === team)
      .map(({ bucket, key }) => ({ bucket, key, contentType: guessContentType(key) }));
  }

  #visits(): readonly Visit[] {
    return readStoredList(this.#storage, RECENT_ITEM, isVisit);
  }
}

/** Follows moves, drops pages that are known to be gone, and updates the content types. Unreadable pages are kept. */
export async function existingPages(
  client: Pick<Api, 'keys' | 'get'>,
  pages: readonly RecentPage[],
): Promise<readonly RecentPage[]> {
  const found = await Promise.all(
    pages.map(async (page): Promise<RecentPage | undefined> => {
      const answer = await client
        .keys({ bucket: page.bucket, prefix: page.key, limit: 1, here: true, deleted: true })
        .catch(() => undefined);
      // A key sorts first among the keys it is a prefix of.
      const row = answer?.keys[0];
      if (row?.key === page.key && row.moved === true) return movedPage(client, page).catch(() => page);
      if (row?.key === page.key) return row.deleted === true ? undefined : { ...page, contentType: row.contentType };
      return answer === undefined || (answer.partial ?? []).length > 0 ? page : undefined;
    }),
  );
  const existing = found.filter((page) => page !== undefined);
  return existing.filter((page, index) => existing.findIndex((other) => isSameKey(other, page)) === index);
}

async function movedPage(client: Pick<Api, 'get'>, { bucket, key }: KeyName): Promise<RecentPage | undefined> {
  const { movedTo } = await readKey(client, { bucket, key });
  if (movedTo === undefined) return undefined;
  const version = (await readKey(client, movedTo, { here: true })).siblings.find(({ deleted }) => !deleted);
  return version && { ...movedTo, contentType: version.file?.contentType ?? version.contentType };
}

function isVisit(one: unknown): one is Visit {
  return (
    typeof one === 'object' &&
    one !== null &&
    ['team', 'bucket', 'key'].every((name) => typeof (one as Readonly<Record<string, unknown>>)[name] === 'string')
  );
}

function isSame(a: Visit, b: Visit): boolean {
  return a.team === b.team && a.bucket === b.bucket && a.key === b.key;
}
