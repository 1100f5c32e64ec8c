/**
 * Gives every call, route, command, tool and method of the client an option that it does not take. The lists are the
 * product's own tables, so a new entry joins the test.
 */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import { ALL_COMMANDS, commandNamed } from '../../../../../main/cli/commands.ts';
import { completionScript } from '../../../../../main/cli/completion/scripts.ts';
import { invocationOf } from '../../../../../main/cli/input/arguments.ts';
import { bucketSchema, readingTools, writingTools } from '../../../../../main/cli/mcp/tools.ts';
import { OPTIONS, type Option } from '../../../../../main/cli/options.ts';
import { connect } from '../../../../../main/client/index.ts';
import { CALL_NAMES } from '../../../../../main/server/api/calls.ts';
import { allRoutes } from '../../../../../main/server/api/http/routes/index.ts';
import { CLIENT_SOCKET_PATH, SEND_SINGLY } from '../../../../../main/shared/joined-calls.ts';
import { clientCalls } from '../../client/client-calls.ts';
import { startInterfaces } from './interfaces.ts';

const UNKNOWN = { nonsense: 1 };
const SHARED_BY_COMMANDS = ['r', 'w', 'sloppy', 'fallback', 'timeout-ms'];
const ROUTES = allRoutes({} as never, {} as never, {} as never);

const { dataDir, address, http, openSocket, socket, command, tool } = await startInterfaces();

/** Lists the entries that do not fail with a matching message, so that one run shows them all. */
async function assertRefused(
  attempts: readonly (readonly [name: string, attempt: () => unknown])[],
  message: RegExp,
): Promise<void> {
  const wrong: string[] = [];
  for (const [name, attempt] of attempts)
    try {
      await attempt();
      wrong.push(`${name}: accepted`);
    } catch (error) {
      if (!message.test((error as Error).message)) wrong.push(`${name}: ${(error as Error).message}`);
    }
  assert.deepEqual(wrong, []);
  assert.deepEqual((await http('GET', '/v1/buckets')).json().buckets, []);
}

function requestsOf(routes: typeof ROUTES, query: string, body?: string) {
  return routes.map(({ method, path }) => {
    const send = async (): Promise<void> => {
      const answer = await http(method, path.replaceAll(/:\w+/g, 'x') + query, body);
      if (answer.status >= 400) throw new Error(`${answer.status} ${answer.json().message}`);
    };
    return [`${method} ${path}`, send] as const;
  });
}

test('every call refuses an unknown parameter', () =>
  assertRefused(
    // `delete` asks for a context before it checks anything else.
    CALL_NAMES.map((name) => [name, () => socket(name, { ...UNKNOWN, context: 'c' })]),
    /^nonsense: unknown field. Remove it/,
  ));

test('every route refuses an unknown query parameter', () =>
  assertRefused(requestsOf(ROUTES, '?nonsense=1'), /^400 nonsense: unknown parameter. Remove it/));

test('every route refuses an unknown field, unless its body is a value or a file', async () => {
  const routes = ROUTES.filter(({ operation: { body = {} } }) =>
    Object.keys(body).every((type) => type === 'application/json'),
  );
  const withToken = routes.filter(({ operation }) => operation.isPublic !== true);
  await assertRefused(requestsOf(withToken, '', JSON.stringify(UNKNOWN)), /^400 nonsense: .* Remove it/);
  // These do not read the body, so they cannot name its field.
  const withoutToken = routes.filter((route) => !withToken.includes(route));
  await assertRefused(requestsOf(withoutToken, '', JSON.stringify(UNKNOWN)), /^400 This request takes no body/);
});

test('the client’s socket leaves a request with an unknown parameter to HTTP', async () => {
  const client = await openSocket(CLIENT_SOCKET_PATH);
  const calls = [{ method: 'PUT', key: 'k', value: '' }];
  client.send(JSON.stringify({ first: 0, bucket: 'b', query: '?nonsense=1', calls }));
  const [answer] = await once(client, 'message');
  assert.deepEqual(JSON.parse(String(answer)), { index: 0, status: SEND_SINGLY });
  client.close();
});

test('every command refuses an unknown option, and the options of other commands', () => {
  const builtIn: Readonly<Record<string, () => void>> = {
    start: () => assert.throws(() => parseStartOptions(['--nonsense'], {}), /--nonsense/),
    completion: () => assert.equal(completionScript('bash --nonsense'), undefined),
  };
  for (const { name, describedOptions } of ALL_COMMANDS) {
    const declared = commandNamed(name);
    if (declared === undefined) {
      (builtIn[name] ?? assert.fail(name))();
      continue;
    }
    const parse = (...argv: string[]) => invocationOf(declared, ['--data-dir', dataDir, ...argv], {});
    assert.throws(() => parse('--nonsense'), { exitCode: 1, message: /'--nonsense'/ });
    for (const [option, { value }] of Object.entries<Option>(OPTIONS)) {
      const given = value === undefined ? `--${option}` : `--${option}=1`;
      const message = new RegExp(`^"${name}" doesn't support --${option}, so nothing was done. Remove it`);
      if (SHARED_BY_COMMANDS.includes(option)) parse(given);
      else if (!(option in describedOptions)) assert.throws(() => parse(given), { exitCode: 1, message });
    }
  }
});

test('a command refuses an option of another of its forms', () =>
  assertRefused(
    [
      'ls --prefix a',
      'tags --limit 1',
      'local --limit 1',
      'trash --list --version a:1',
      'backups run --keep 1',
      'invite --list --access reader',
      'tokens --write',
      'import --undo 1 --bucket b',
      'import backup.jsonl --salvage',
      'import . --bucket b --key Number --dry-run',
    ].map((line) => [line, () => command(...(line.split(' ') as [string]))]),
    /^--[\w-]+ only applies .*, so nothing was done. Remove it$/,
  ));

test('every tool refuses an unknown argument', () => {
  const bucket = bucketSchema(undefined);
  return assertRefused(
    [...readingTools(bucket), ...writingTools(bucket)].map(({ name }) => [name, () => tool('b', name, UNKNOWN)]),
    /"nonsense" is an unknown argument. Remove it/,
  );
});

test('every method of the client refuses an unknown option', async () => {
  await using client = await connect(address);
  await assertRefused(
    Object.entries(clientCalls(client, address)).map(([name, call]) => [name, () => call(UNKNOWN)]),
    /has no option "nonsense"/,
  );
});
