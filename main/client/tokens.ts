/** Creates, lists and revokes scoped tokens. */
import type { Connection } from './connection.ts';
import { optionsOf } from './options.ts';
import type { ListedToken, Tokens } from './types.ts';

export function tokensOf(connection: Connection): Tokens {
  return {
    create: async (scope, options) =>
      connection.run('write', optionsOf('tokens.create', options), ({ signal }) =>
        connection.json({ method: 'POST', path: ['tokens'], body: JSON.stringify(scope) }, signal),
      ),
    list: async (options) =>
      connection.retry(
        optionsOf('tokens.list', options),
        async (signal) =>
          (await connection.json<{ readonly tokens: readonly ListedToken[] }>({ path: ['tokens'] }, signal)).tokens,
      ),
    revoke: async (id, options) =>
      connection.run('write', optionsOf('tokens.revoke', options), async ({ signal }) => {
        await connection.json({ method: 'DELETE', path: ['tokens', id] }, signal);
      }),
  };
}
