/** Creates, lists and revokes scoped tokens. */
import type { Connection } from './connection.ts';
import type { ListedToken, Tokens } from './types.ts';

export function tokensOf(connection: Connection): Tokens {
  return {
    create: (scope, options = {}) =>
      connection.run('write', options, ({ signal }) =>
        connection.json({ method: 'POST', path: ['tokens'], body: JSON.stringify(scope) }, signal),
      ),
    list: (options = {}) =>
      connection.retry(
        options,
        async (signal) =>
          (await connection.json<{ readonly tokens: readonly ListedToken[] }>({ path: ['tokens'] }, signal)).tokens,
      ),
    revoke: (id, options = {}) =>
      connection.run('write', options, async ({ signal }) => {
        await connection.json({ method: 'DELETE', path: ['tokens', id] }, signal);
      }),
  };
}
