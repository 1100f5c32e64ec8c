// @tier ci
// @needs curl
/**
 * Checks that every command in the README and under docs/ works as written. Each `sh` block runs in a copy of the
 * project folder, against a member on loopback.
 */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readdir, symlink } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { delimiter, dirname, join } from 'node:path';
import { after, before, describe, it } from 'node:test';
import { text } from 'node:stream/consumers';
import { blocksOf, pages, ROOT, type Block } from '../../unit/house/documents.ts';
import { PATIENCE_MS } from '../../patience.ts';
import { runCommand } from '../harness/commands.ts';
import { removeDir, startMember, temporaryDir, type RunningMember } from '../harness/member-harness.ts';

const BLOCK_MAX_MS = PATIENCE_MS;
/**
 * Sends `npx ringleaf` to `serveCommands`, which saves over a second per command. The README's commands still use the
 * real `npx`. Only a command with the argument `-` gets the standard input.
 */
const QUICK_NPX = String.raw`npx() { "$@"; }
ringleaf() {
  { printf '%s\0' "$PWD" "$@"; [[ " $* " != *' - '* ]] || cat; } |
    curl --silent --show-error --fail-with-body --unix-socket "$COMMANDS" --data-binary @- http://localhost
}
`;

/** Commands that this test skips, by prefix, with the reason for each. */
const NOT_HERE: Readonly<Record<string, string>> = {
  'npm ci': 'installs the project in which this test runs',
  'npm start': 'opens a window until it is closed: test/e2e/install/quickstart.test.ts follows the README',
  'npm run demo': 'runs until it is stopped: test/cluster/api/demo.test.ts',
  'npm test': 'runs other tests',
  'npm run test:ci': 'runs this test',
  'npm run test:full': 'runs this test',
  'npm run test:changed': 'may run this test',
  'npm run dev': 'runs until it is stopped: test/e2e/install/dev.test.ts',
  'npm run sim -- product --first': 'sweeps for a quarter of an hour: test/sim/product runs a few seeds',
  'npm run format': 'rewrites the sources',
  'npm run check': 'takes minutes and has no use for a member',
  'ringleaf start --new-identity': 'replaces a member: test/cluster/faults/copies.test.ts and key-protection.test.ts',
};

/** Pages whose blocks another test runs, with that test. */
const TESTED_ELSEWHERE: Readonly<Record<string, string>> = {
  'docs/reference/service.md': 'test/cluster/team/containers.test.ts',
  'docs/start/operator.md': 'test/cluster/api/newcomer-paths.test.ts',
  'docs/start/programmer.md': 'test/cluster/api/newcomer-paths.test.ts',
};

/** Pages whose blocks a newcomer copies, and tries more than once. */
const RUN_TWICE = ['README.md', ...['command-line', 'conditions', 'http'].map((name) => `docs/reference/${name}.md`)];

const blocks = pages.flatMap(blocksOf).filter(({ language, page }) => language === 'sh' && !(page in TESTED_ELSEWHERE));

const reasonOf = (line: string): string | undefined =>
  Object.keys(NOT_HERE).find((start) => line === start || line.startsWith(`${start} `));

function scriptOf({ text: script }: Block): string {
  return script
    .split('\n')
    .filter((line) => reasonOf(line) === undefined)
    .join('\n');
}

const hasCommands = (script: string): boolean =>
  script.split('\n').some((line) => line.trim() !== '' && !line.startsWith('#'));

/** Runs the commands of `QUICK_NPX`. The answer is the standard output, and fails if the command has failed. */
async function serveCommands(socket: string, dataDir: string, onError: (text: string) => void): Promise<Server> {
  const server = createServer((request, response) => {
    const answer = async (): Promise<void> => {
      const [cwd = '', ...words] = (await text(request)).split('\0');
      const input = words.pop();
      const { code, stdout, stderr } = await runCommand(dataDir, words, { cwd, input });
      onError(stderr);
      response.writeHead(code === 0 ? 200 : 500).end(stdout);
    };
    answer().catch((error: unknown) => response.writeHead(500).end(String(error)));
  });
  await once(server.listen(socket), 'listening');
  return server;
}

describe('commands in the documentation', () => {
  let dir: string;
  let member: RunningMember;
  let commands: Server;
  /** The standard error of the current block's commands. */
  let errors = '';

  before(async () => {
    dir = await temporaryDir();
    const folder = join(dir, 'project');
    await mkdir(folder);
    for (const name of await readdir(ROOT)) await symlink(join(ROOT, name), join(folder, name));
    member = await startMember(join(dir, 'data'), 'documented', ['--create-team', 'Documented', '--partitions', '64']);
    commands = await serveCommands(join(dir, 'commands'), member.dataDir, (more) => (errors += more));
  });
  after(async () => {
    commands.close();
    await member.stop();
    await removeDir(dir);
  });

  for (const block of blocks) {
    const script = scriptOf(block);
    const [first = ''] = script.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
    if (hasCommands(script))
      it(`${block.page}: ${first}`, { timeout: BLOCK_MAX_MS }, async () => {
        await run(block.page === 'README.md' ? script : QUICK_NPX + script);
        if (RUN_TWICE.includes(block.page)) await run(QUICK_NPX + script);
      });
  }

  it('every skipped command still appears in the documentation', () => {
    const left = new Set(blocks.flatMap(({ text: script }) => script.split('\n').map(reasonOf)));
    assert.deepEqual(
      Object.keys(NOT_HERE).filter((start) => !left.has(start)),
      [],
    );
  });

  async function run(script: string): Promise<void> {
    errors = '';
    const cwd = join(dir, 'project');
    const path = [dirname(process.execPath), join(cwd, 'node_modules/.bin'), process.env['PATH']].join(delimiter);
    const env = {
      ...process.env,
      PATH: path,
      COMMANDS: join(dir, 'commands'),
      RINGLEAF_DATA_DIR: member.dataDir,
      npm_config_update_notifier: 'false',
      npm_config_cache: join(dir, 'npm'),
      // Otherwise `npx` runs `prepare`, which changes the checkout that other tests use.
      npm_config_ignore_scripts: 'true',
    };
    const child = spawn('bash', ['-euo', 'pipefail', '-c', script], {
      cwd,
      env,
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: BLOCK_MAX_MS,
    });
    const code = new Promise<number | null>((resolve) => child.once('close', resolve));
    const [out, err] = await Promise.all([text(child.stdout), text(child.stderr)]);
    assert.equal(await code, 0, `${script}\n${out}\n${err}\n${errors}`);
  }
});
