/** Creates, lists and revokes scoped tokens. */
import type { Connection } from './connection.ts';
import type { ListedToken, Tokens, WarningOptions } from './types.ts';
import { withWarnings } from './warnings.ts';

export function tokensOf(connection: Connection, defaults: WarningOptions): Tokens {
  return {
    create: (scope, options = {}) =>
      connection.run('write', withWarnings(options, defaults), ({ signal }) =>
        connection.json({ method: 'POST', path: ['tokens'], body: JSON.stringify(scope) }, signal),
      ),
    list: (options = {}) =>
      connection.retry(
        withWarnings(options, defaults),
        async (signal) =>
          (await connection.json<{ readonly tokens: readonly ListedToken[] }>({ path: ['tokens'] }, signal)).tokens,
      ),
    revoke: (id, options = {}) =>
      connection.run('write', withWarnings(options, defaults), async ({ signal }) => {
        await connection.json({ method: 'DELETE', path: ['tokens', id] }, signal);
      }),
  };
}
