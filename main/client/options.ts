/** The options that each call takes. Any other option is refused, because ignoring it could change the call's effect. */
import type * as Types from './types.ts';

const ANY = 0;
/** A flag must be a boolean, because any other value would count as false. */
const FLAG = 1;

type Kind = typeof ANY | typeof FLAG;
type Kinds = Readonly<Record<string, Kind>>;
/** Keeps a table in step with its type. */
type KindsOf<Options> = Record<Exclude<keyof Options, keyof typeof SHARED>, Kind>;

const RETRIES = { retryForMs: ANY, signal: ANY, onWarning: ANY } as const;
/** Every call of a client takes these, so that a program can pass one object to all. */
const SHARED = { r: ANY, w: ANY, sloppy: FLAG, fallback: FLAG, allowStale: FLAG, timeoutMs: ANY, ...RETRIES } as const;
const MERGE = { resolve: ANY, base: FLAG } as const;
const IDENTITY = { context: ANY, writeId: ANY, ifMatch: ANY, ifAbsent: FLAG } as const;
const WRITE = { contentType: ANY, overwrite: FLAG } as const;
const RANGE = { prefix: ANY, limit: ANY, allowPartial: FLAG } as const;
const KEYS = { ...RANGE, after: ANY, ownCopy: FLAG } as const;

function takes<Options>(own: KindsOf<Options>): Kinds {
  return { ...own, ...SHARED };
}

const CALL_OPTIONS = {
  connect: {
    dataDir: ANY,
    url: ANY,
    token: ANY,
    members: ANY,
    locate: ANY,
    ca: ANY,
    fastFailover: FLAG,
    ...RETRIES,
  } satisfies Record<keyof Types.ConnectOptions, Kind>,
  session: {},
  bucket: takes<Types.BucketOptions<unknown> & { as: string }>({ as: ANY, ...MERGE, ...WRITE }),
  get: takes<Types.GetOptions<unknown> & Types.OwnCopy>({ ...MERGE, ownCopy: FLAG }),
  read: takes<Types.ReadOptions & Types.OwnCopy & Types.SiblingContexts>({ base: FLAG, ownCopy: FLAG, contexts: FLAG }),
  history: takes<Types.HistoryOptions>({ withOlder: FLAG, allowPartial: FLAG }),
  put: takes<Types.KeyWriteOptions & Types.KeepApart>({ ...IDENTITY, ...WRITE, keepApart: FLAG }),
  delete: takes<Types.KeyWriteOptions>({ ...IDENTITY, ...WRITE }),
  patch: takes<Types.PatchOptions>({ writeId: ANY, ifMatch: ANY, labels: FLAG, inConflict: FLAG }),
  update: takes<Types.GetOptions<unknown> & Types.WriteOptions>({ ...MERGE, contentType: ANY }),
  batch: takes<Types.BucketOptions<unknown>>({ ...MERGE, ...WRITE }),
  list: takes<Types.ListOptions>({ ...KEYS, storedAt: FLAG }),
  entries: takes<Types.EntriesOptions<unknown>>({ ...KEYS, ...MERGE }),
  conflicts: takes<Types.ConflictOptions>(RANGE),
  'client.conflicts': takes<Types.ConflictOptions>(RANGE),
  query: takes<Types.QueryOptions>({ ...RANGE, view: ANY, where: ANY, sort: ANY, fields: ANY }),
  watch: takes<Types.FeedOptions>({ prefix: ANY, since: ANY, allowPartial: FLAG }),
  'settings.get': SHARED,
  'settings.set': SHARED,
  'expiry.get': SHARED,
  'expiry.set': takes<Types.ExpiryOptions>({ dryRun: FLAG }),
  'expiry.remove': SHARED,
  'expiry.run': takes<Types.ExpiryOptions & { trustWriteTimes: boolean }>({ dryRun: FLAG, trustWriteTimes: FLAG }),
  'tokens.create': SHARED,
  'tokens.list': SHARED,
  'tokens.revoke': SHARED,
} satisfies Record<string, Kinds>;

export type CallName = keyof typeof CALL_OPTIONS;

const BATCH: Kinds = { puts: ANY, deletes: ANY, gets: ANY };
const BATCH_DELETE: Kinds = { key: ANY, ...IDENTITY };
const BATCH_PUT: Kinds = { ...BATCH_DELETE, value: ANY };

/**
 * Returns the options of a call over its defaults. An option that is `undefined` counts as absent.
 * @throws TypeError for an option that the call does not take.
 */
export function optionsOf<O extends object>(call: CallName, given: O | undefined, defaults?: object): O {
  const options: Record<string, unknown> = { ...defaults };
  if (given === undefined || given === null) return options as O;
  check(call, given, CALL_OPTIONS[call]);
  for (const [name, value] of Object.entries(given)) if (value !== undefined) options[name] = value;
  return options as O;
}

/** @throws TypeError for an unknown field of a batch, or of one of its writes. */
export function checkBatch(batch: Types.Batch<unknown>): void {
  check('A batch', batch, BATCH);
  for (const put of batch.puts ?? []) check('A put in a batch', put, BATCH_PUT);
  for (const one of batch.deletes ?? []) if (typeof one !== 'string') check('A delete in a batch', one, BATCH_DELETE);
}

function check(subject: string, given: object, kinds: Kinds): void {
  if (typeof given !== 'object') throw new TypeError(`${subject} takes an object of options.`);
  for (const [name, value] of Object.entries(given) as [string, unknown][]) {
    if (value === undefined) continue;
    if (!Object.hasOwn(kinds, name)) throw new TypeError(`${subject} has no option "${name}". ${advise(name, kinds)}`);
    if (kinds[name] === FLAG && typeof value !== 'boolean') throw new TypeError(`"${name}" must be true or false.`);
    if (name === 'limit' && !(typeof value === 'number' && value >= 0 && value === Math.floor(value)))
      throw new TypeError('"limit" must be a non-negative integer.');
  }
}

function advise(name: string, kinds: Kinds): string {
  if (/^(ttl|expir)/i.test(name)) return 'For a TTL, give the bucket a rule with expiry.set().';
  return `Its options are: ${Object.keys(kinds).join(', ') || 'none'}.`;
}
