/** A fake member with one key. As in the real one, a write replaces the versions that its context covers. */
import type {
  ColumnSpec,
  HistoryResult,
  Params,
  ReadResult,
  Sibling,
  TableSchema,
  WriteResult,
} from '../../../../../main/contract/index.ts';
import type { WriteApi } from '../../../../../renderer/workspace/conflicts/model/saving.ts';
import { reading, sibling } from './support.ts';
import { withFallback } from '../../../../../main/base/engine/offline-fallback.ts';

export class FakeApi implements WriteApi {
  read: ReadResult;
  columns: readonly ColumnSpec[] = [];
  /** Errors for the next writes, thrown before they are applied. `undefined` lets a write succeed. */
  failures: ({ readonly code: string; readonly message: string } | undefined)[] = [];
  /** The number of upcoming writes that are applied but whose response is lost. */
  lost = 0;
  readonly writes: (Params<'put'> | Params<'delete'>)[] = [];
  readonly others = new Map<string, Sibling[]>();
  /** The dots that each context covers. */
  readonly #covers = new Map<string, readonly string[]>();
  /** Every version ever written, with the dots that its writer had seen. */
  readonly #versions: { readonly version: Sibling; readonly seen: readonly string[] }[] = [];
  /** The contexts of the writes that `restoreConflict` has made, by write id. */
  readonly #restored = new Map<string, string>();
  #counter = 0;

  constructor(siblings: readonly Sibling[], base?: Sibling) {
    this.read = reading(siblings, base);
    const before = base === undefined ? [] : [base];
    this.#versions.push(
      ...before.map((version) => ({ version, seen: [] })),
      ...siblings.map((version) => ({ version, seen: before.map(({ dot }) => dot) })),
    );
    this.#covers.set(
      'c0',
      this.#versions.map(({ version }) => version.dot),
    );
  }

  schema = (): Promise<TableSchema> => Promise.resolve({ columns: this.columns, views: [] });

  history = (): Promise<HistoryResult> => Promise.resolve({ context: this.read.context, versions: [], replies: [] });

  get = (params: Params<'get'>): Promise<ReadResult> =>
    Promise.resolve(params.key === 'k' ? this.#withContexts(params) : reading(this.others.get(params.key) ?? []));

  put = (params: Params<'put'>): Promise<WriteResult> =>
    withFallback(params, (options) => this.#write(options, params.value, params.contentType));
  delete = (params: Params<'delete'>): Promise<WriteResult> =>
    withFallback(params, (options) => this.#write(options, null, 'text/plain'));

  /** Makes the same writes as the member, which test/members/undo-merge.test.ts tests. */
  restoreConflict = async (request: Params<'restoreConflict'>): Promise<Record<string, never>> => {
    const { bucket, key, id, base, from, total } = request;
    const written = this.#covers.get(request.context) ?? [];
    const merged = this.#versions.filter(
      ({ version }) => this.read.siblings.includes(version) && written.includes(version.dot),
    );
    if (merged.length === 0 && request.result !== null && !this.#restored.has(`apart-${id}-0`))
      throw Object.assign(new Error('It has changed.'), { code: 'CHANGED_MEANWHILE' });
    const restore = async (
      part: number | 'base',
      version: (typeof request.versions)[number],
      seen: readonly string[],
    ) => {
      const { content, writtenBy } = version;
      const writeId = `apart-${id}-${part}`;
      const writtenByName =
        this.#versions.find((one) => one.version.writtenBy === writtenBy)?.version.writtenByName ?? '';
      const author = { writtenBy, writtenByName, writtenAt: new Date(version.writtenAt).toISOString() };
      this.#covers.set(writeId, seen);
      if (!this.#restored.has(writeId)) {
        const params = { bucket, key, writeId, context: writeId, ...content };
        const { context } = await this.#write(params, content?.value ?? null, '', {
          ...content,
          ...author,
          origin: 'apart',
        });
        this.#restored.set(writeId, context);
      }
      return this.#covers.get(this.#restored.get(writeId) ?? '') ?? [];
    };
    const former = base === 'none' ? [] : merged.flatMap(({ seen }) => seen);
    const seen = typeof base === 'object' ? await restore('base', base, former) : former;
    for (const [at, version] of request.versions.entries())
      await restore(from + at, version, from + at === total - 1 ? [...seen, ...written] : seen);
    return {};
  };

  /** Adds a sibling, as a concurrent write with an older context would. */
  intrude(value: string, base?: Sibling): void {
    const contentType = base?.contentType ?? 'text/plain';
    const version = sibling(`zoe:${++this.#counter}`, value, { contentType });
    this.#versions.push({ version, seen: base === undefined ? [] : [base.dot] });
    this.#settle([...this.read.siblings, version]);
  }

  values(): (string | null)[] {
    return this.read.siblings.map(({ value }) => value);
  }

  #withContexts({ contexts, ownContext = '' }: Params<'get'>): ReadResult {
    if (contexts !== true || this.read.siblings.length < 2) return this.read;
    const siblings = this.read.siblings.map((one): Sibling => {
      if (one.deleted) return one;
      const covered = [...(this.#versions.find(({ version }) => version.dot === one.dot)?.seen ?? []), one.dot];
      const continues = this.#covers.get(ownContext)?.every((dot) => covered.includes(dot)) === true;
      const context = `only ${one.dot}`;
      this.#covers.set(context, covered);
      return { ...one, context, ...(continues && { continues }) };
    });
    return { ...this.read, siblings };
  }

  #write(
    params: Params<'put'> | Params<'delete'>,
    value: string | null,
    contentType: string,
    over: Partial<Sibling> = {},
  ): Promise<WriteResult> {
    this.writes.push(params);
    const failure = this.failures.shift();
    if (failure !== undefined) return Promise.reject(Object.assign(new Error(failure.message), { code: failure.code }));
    const written = sibling(`me:${++this.#counter}`, value, { contentType, ...over });
    if (params.key !== 'k') this.others.set(params.key, [written]);
    const covered = this.#covers.get(params.context ?? '') ?? [];
    if (params.key === 'k') {
      this.#versions.push({ version: written, seen: covered });
      this.#settle([...this.read.siblings.filter(({ dot }) => !covered.includes(dot)), written]);
    }
    const isAlone = params.key === 'k' && this.read.siblings.length === 1;
    const context = isAlone ? this.read.context : `w${this.#counter}`;
    this.#covers.set(context, [...covered, written.dot]);
    if (this.lost-- > 0)
      return Promise.reject(Object.assign(new Error('Ringleaf has stopped.'), { code: 'ENGINE_UNREACHABLE' }));
    const siblings = params.key === 'k' ? this.read.siblings.length : 1;
    return Promise.resolve({ context, acks: 2, needed: 2, copies: [], siblings, hereOnly: params.w === 'any' });
  }

  #settle(siblings: readonly Sibling[]): void {
    const context = `r${++this.#counter}`;
    const now = this.#versions.filter(({ version }) => siblings.includes(version));
    this.#covers.set(context, [...new Set(now.flatMap(({ version, seen }) => [...seen, version.dot]))]);
    const common = this.#versions.filter(({ version }) => now.every(({ seen }) => seen.includes(version.dot)));
    const [base, ...others] = common.filter(({ version }) => !common.some(({ seen }) => seen.includes(version.dot)));
    this.read = { ...reading(siblings, base?.version), context, ...(others.length > 0 && { baseIsOld: true }) };
  }
}
