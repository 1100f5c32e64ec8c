/** Every call of the client, with valid arguments and the given options. */
import { connect, type Address, type StoreClient } from '../../../../main/client/index.ts';
import type { CallName } from '../../../../main/client/options.ts';

/** Each function resolves with the call's first result. Those that write use the bucket `walked`. */
export function clientCalls(
  client: StoreClient,
  address: Address,
): Record<CallName, (options: object) => Promise<unknown>> {
  const bucket = client.bucket<object>('walked', { overwrite: true });
  const first = async (results: AsyncGenerator<unknown, void>) => results.next().finally(() => results.return());
  return {
    connect: async (options) => (await connect({ ...address, ...options })).close(),
    session: async (options) => (client.session as (options: object) => unknown)(options),
    bucket: async (options) => client.bucket('walked', options),
    get: (options) => bucket.get('k', options),
    read: (options) => bucket.read('k', options),
    history: (options) => bucket.history('k', options),
    put: (options) => bucket.put('k', {}, options),
    update: (options) => bucket.update('k', () => ({}), options),
    patch: (options) => bucket.patch('k', { set: { a: 1 } }, options),
    delete: (options) => bucket.delete('k', options),
    batch: (options) => bucket.batch({ gets: ['k'] }, options),
    list: async (options) => first(bucket.list(options)),
    entries: async (options) => first(bucket.entries(options)),
    conflicts: async (options) => first(bucket.conflicts(options)),
    'client.conflicts': async (options) => first(client.conflicts(options)),
    query: async (options) => first(bucket.query(options)),
    watch: async (options) => first(bucket.watch(options)),
    'settings.get': (options) => bucket.settings.get(options),
    'settings.set': (options) => bucket.settings.set({ search: false }, options),
    'expiry.get': (options) => bucket.expiry.get(options),
    'expiry.set': (options) => bucket.expiry.set({ afterS: 86_400 }, options),
    'expiry.run': (options) => bucket.expiry.run(options),
    'expiry.remove': (options) => bucket.expiry.remove(options),
    'tokens.create': (options) => client.tokens.create({ name: 'Walk', buckets: ['walked'] }, options),
    'tokens.list': (options) => client.tokens.list(options),
    'tokens.revoke': (options) => client.tokens.revoke('absent', options),
  };
}
