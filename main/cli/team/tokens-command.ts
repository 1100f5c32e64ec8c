/** The `tokens` command. */
import type { TokenInfo } from '../../contract/index.ts';
import { CliError, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { formatTerminalTable } from '../output/table.ts';
import { bucketsNamed } from '../connection/titled-buckets.ts';

export async function tokens(call: Invocation): Promise<ExitCode> {
  const { api } = call;
  const [action, first, ...rest] = call.words;
  if (action === undefined) return call.print(await api.tokens({}), (result) => tokenTable(result.tokens));
  if (action === 'create' && first !== undefined && (rest.length > 0 || call.has('metrics'))) {
    const scope = {
      name: first,
      ...(rest.length > 0 && { buckets: await bucketsNamed(call, rest) }),
      write: call.has('write'),
      ...(call.has('metrics') && { metrics: true }),
    };
    return call.print(await api.createToken(scope), ({ token }) => `${token}\n`);
  }
  if (action === 'revoke' && first !== undefined && rest.length === 0)
    return call.print(await api.revokeToken({ id: first }), () => 'revoked\n');
  throw new CliError(1, 'use "create NAME BUCKET…", "create NAME --metrics" or "revoke ID"');
}

function tokenTable(all: readonly TokenInfo[]): string {
  return formatTerminalTable(
    ['id', 'name', 'access', 'created', 'buckets'],
    all.map(({ id, name, write, createdAt, buckets, metrics }) => [
      id,
      name,
      metrics ? 'metrics' : write ? 'write' : 'read',
      createdAt,
      buckets.join(', '),
    ]),
  );
}
