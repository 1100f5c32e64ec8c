// @tier ci
/** Runs every example of the command line's help against one team on loopback. */
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { ALL_COMMANDS } from '../../../main/cli/commands.ts';
import { RunningCommand } from '../../replay/programs.ts';
import { runCommand } from '../harness/commands.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { LAUNCHER, removeDir, soon, startMember, temporaryDir, type ServingMember } from '../harness/member-harness.ts';

const COLUMNS = [
  { field: 'price', kind: 'number' },
  { field: 'count', kind: 'number' },
  { field: 'place', kind: 'choice', choices: ['Shelf'] },
  { field: 'service', kind: 'date', reminder: {} },
];
const FILES = {
  'budget.csv': 'item,cost\nPaint,20\n',
  'tools.csv': 'Number,Name\nT1,Hammer\n',
  'requests.json': '{"puts": [{"key": "drafts/a.txt", "value": "one"}]}',
  'columns.json': JSON.stringify(COLUMNS),
  'views.json': '[{"name": "By place", "groupBy": "place"}]',
};

const cwd = await temporaryDir();
const members: ServingMember[] = [];
const variables = new Map<string, string>();
/** The examples that have not run yet, by command. */
const pending = new Map(ALL_COMMANDS.map(({ name, examples }) => [name, [...examples]]));
let dataDir = join(cwd, 'Office');

after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(cwd);
});

/** Splits a line as a shell would. It may have bare words, 'quoted words' and "$VARIABLES". */
function argumentsOf(line: string): string[] {
  return [...line.matchAll(/'([^']*)'|"\$(\w+)"|\S+/g)].slice(1).map(([word, quoted, name]) => {
    if (name !== undefined) return variables.get(name) ?? assert.fail(`${name} is not set`);
    if (quoted === undefined) assert.match(word, /^[\w./:=-]+$/, 'the word needs quotes');
    return quoted ?? word;
  });
}

function nextExample(name: string): string {
  return pending.get(name)?.shift() ?? assert.fail(`"${name}" has no further example`);
}

/** Checks the exit code and the output. A named group of the pattern sets a variable. */
async function run(line: string, pattern = /^/, code = 0): Promise<string> {
  const result = await runCommand(dataDir, argumentsOf(line), { cwd });
  const output = result.stdout + result.stderr;
  const match = pattern.exec(output);
  assert.ok(
    result.code === code && match !== null,
    `${line} exited with ${result.code}; expected ${pattern}\n${output}`,
  );
  assert.doesNotMatch(output, /support --/, line);
  for (const [name, value] of Object.entries(match.groups ?? {})) variables.set(name, value);
  return output;
}

/** Runs a command's next examples, one for each pattern. */
async function examples(name: string, ...patterns: readonly RegExp[]): Promise<void> {
  for (const pattern of patterns) await run(nextExample(name), pattern);
}

/** The harness adds the options that keep the member on 127.0.0.1, without discovery. */
async function start(name: string, line = 'ringleaf start', startOne = startLocalMember): Promise<ServingMember> {
  const member = await startOne(join(cwd, name), name, argumentsOf(line).slice(1));
  members.push(member);
  return member;
}

async function whileRunning(name: string, check: (command: RunningCommand) => Promise<void>): Promise<void> {
  const command = new RunningCommand(LAUNCHER, { argv: argumentsOf(nextExample(name)), cwd, dataDir });
  await check(command).finally(() => command.close());
}

const eventually = (line: string, pattern: RegExp): Promise<void> => soon(async () => void (await run(line, pattern)));

async function keys(): Promise<void> {
  await examples('status', /team +Workshop/);
  await examples('put', /^kept by 1/, /^kept by 1/, /^kept by 1/);
  await examples('get', /^Hello, world$/, /^$/);
  assert.equal(await readFile(join(cwd, 'greeting.txt'), 'utf8'), 'Hello, world');
  await examples('ls', /files\nnotes\nstock/, /drill\.json/);
  await eventually('ringleaf search world', /greeting/);
  await examples('search', /Hello, world/);
  await examples('batch', /drafts\/a\.txt +20\d/);
  await examples('del-all', /^deleted 1 of 1/);
  await run('ringleaf empty-trash --yes');
  await examples('del', /^kept by 1/);
  await examples('trash', /notes +greeting/);
  await examples('undelete', /^undeleted notes greeting/);
  await examples('mv', /^moved 1/);
  await examples('duplicate', /^drill.+\.json/);
  await examples('id', /^(?<ID>\S+)\n/);
  await examples('locate', /^stock\tdrill\.json/);
  await run('ringleaf put notes drafts/b.txt two');
  await run('ringleaf del-all notes drafts/', /job (?<JOB>\w+)/);
  await examples('jobs', /deletion +done/, /1 of 1/);
  await run('ringleaf del notes drafts/b.txt');
  await examples('empty-trash', /^emptied [1-9]/);
  await examples('expiry', /^dry run: keys expire after 86400 s/);
  await examples('indexing', /^off\n/);
  await run('ringleaf indexing sessions on', /^on\n/);
  await whileRunning('watch', (watch) =>
    soon(async () => {
      await run('ringleaf put notes watched yes');
      assert.match(watch.text, /watched/);
    }),
  );
}

async function conflicts(): Promise<void> {
  for (const value of ['one', 'two']) await run(`ringleaf put notes motto ${value}`);
  await examples('conflicts', /notes +motto +2/);
  await run('ringleaf resolve notes motto', /^--- (?<DOT>\S+)[^]*^context (?<CONTEXT>\S+)/m, 3);
  await examples('resolve', /durable\n/);
  await run('ringleaf put notes motto three');
  await run('ringleaf get notes motto', /^--- (?<DOT>\S+)/, 3);
  await examples('keep-both', /^motto.+/m);
  await examples('history', /^(?<DOT>\S+) .* one$/m);
  await examples('restore', /^kept by 1/, /would be written/);
  await run('ringleaf get notes motto', /^one$/);
}

async function tables(): Promise<void> {
  await examples('columns', /service .*date/, /service .*date/);
  await examples('views', /By place/);
  await examples('patch', /^kept by 1/);
  await examples('movements', /count +-1/);
  await examples('query', /drill\.json +79 +3/);
  await run(`ringleaf put stock saw.json '{"price": 20}'`);
  await examples('change', /^done 2 of 2/);
  await examples('rename-choice', /^done/);
  await run('ringleaf get stock saw.json', /Cabinet/);
  await run('ringleaf patch stock drill.json --set service=2026-03-02');
  await eventually('ringleaf due', /drill\.json/);
  await examples('due', /overdue +stock +drill\.json +service +2026-03-02/);
  await examples('done', /^done/);
  await examples('undone', /^undone/);
  await examples('duplicate-folder', /^done .*; bucket /);
  await examples('title', /^Workshop stock\n/);
}

async function notesAndFiles(): Promise<void> {
  await run(`ringleaf put notes plan.md 'See [[Budget]] #urgent'`);
  await eventually('ringleaf tags urgent', /plan\.md/);
  await examples('links', /link +Budget/);
  await examples('tags', /urgent +1/, /plan\.md/);
  await examples('titles', /plan\.md/);
  await examples('edit', /budget\.csv\n$/);
  await examples('edits', /files +budget\.csv/);
  await examples('edit-done', /^$/);
  await examples('mirror', /[1-9]\d* files in /, /^$/);
  await examples(
    'export',
    /^exported to team\.jsonl/,
    /^exported to stock\.xlsx/,
    /^exported to /,
    /^exported to team\.zip/,
  );
  await examples('import', /would be written/, /^1 +1 +0 +0$/m, /there already/);
  await examples('backups', /^keep +14$/m, /verified/);
  await examples('space', /LARGEST FILES/);
  await examples('keep', /file +files +budget\.csv/);
  await examples('local', /budget\.csv/);
  await examples('keep-everything', /keeps everything/);
}

async function comments(): Promise<void> {
  await examples('names', /Front desk\nperson +Ada/);
  await examples('comment', /^(?<COMMENT>\w+\/\w+)\n/);
  await examples('comments', /mentions Ada\n +Needs a new battery/);
  await examples('resolve-comment', /^resolved \w+\/\w+\n$/);
  await examples('reopen-comment', /^reopened \w+\/\w+\n$/);
  await examples('edit-comment', /Needs two batteries/);
  await writeFile(join(cwd, 'comment.json'), await run(nextExample('delete-comment'), /^\{/));
  await examples('restore-comment', /Needs two batteries/);
}

async function device(): Promise<void> {
  await examples('tokens', /^\S{32,}\n$/, /^\S{32,}\n$/);
  await examples('encrypt', /is not encrypted/);
  await examples('encryption', /Front desk/);
  await examples('phone-tls', /without HTTPS/);
  await examples('doctor', /^(?:ok|note|warning) /);
  await examples('relay', /does not relay/, /does not relay/);
  await examples('repair', /keys that differed/);
  await examples('ring', /virtual nodes/);
  await examples('where', /primary .*Front desk/);
  await examples('machine', /this member only/);
  await examples('completion', /^complete -F _ringleaf ringleaf$/m);
  await whileRunning('mcp', async (server) => {
    const hello = { protocolVersion: '2025-06-18', capabilities: {}, clientInfo: { name: 'test', version: '1' } };
    await server.request('initialize', JSON.stringify(hello));
    assert.match(await server.request('tools/list', '{}'), /"search"/);
  });
  await examples('teams', /Only me/, /Workshop[^]*Only me/);
  await examples('copy-to', /copied 1/);
  await examples('move-to', /copied 1.*deleted here 1/);
  await examples('copies', /move +archive +Only me/);
}

async function team(): Promise<void> {
  const office = dataDir;
  await examples('invite', /^(?<INVITE>\S+)\n/, /open/);
  const laptop = await start('Laptop', nextExample('start'));
  variables.set('ADDRESS', `127.0.0.1:${laptop.listen[0]?.split('/')[4]}`);
  await eventually('ringleaf members', /Laptop .* up +alive/);
  await examples('members', /Laptop/);
  await examples('dial', /Laptop/);
  await examples('people', /Ada .*Front desk/);
  // Pairing needs mDNS, so these two can only refuse here. The tests of pairing run them in network namespaces.
  await run(nextExample('admit'), /mdns/i, 4);
  await run('ringleaf invite', /^(?<INVITE>\S+)\n/);
  ({ dataDir } = await start('Guest'));
  await run(nextExample('near'), /--no-mdns/, 4);
  await examples('join', /^joined Workshop/);
  await eventually('ringleaf members', /Guest .* up +alive/);
  await eventually('ringleaf comments stock drill.json', /two batteries/);
  await run(`ringleaf comment stock drill.json 'Ordered' --mention Ada`, /^(?<COMMENT>\w+\/\w+)\n/);
  const leave = nextExample('leave');
  await eventually(leave, /^left/);
  dataDir = office;
  await eventually('ringleaf inbox', /Ordered/);
  await examples('inbox', /^unread mention[^]*Ordered/);
  await examples('mark-read', /^1 marked as read/);
  await examples('access', /^access is on/, /^Laptop: reader/);
  await examples('recovery', /^(?:\w+ ){11}\w+\n/);
  ({ dataDir } = laptop);
  await examples('kept', /^bucket +key +change/);
  dataDir = office;
  await examples('remove', /^removed Laptop/);
}

test('every example in the help does what it shows', async () => {
  for (const [name, text] of Object.entries(FILES)) await writeFile(join(cwd, name), text);
  await start('Office', `${nextExample('start')} --partitions 16`, startMember);
  for (const part of [keys, conflicts, tables, notesAndFiles, comments, device, team]) await part();
  assert.deepEqual([...pending.values()].flat(), [], 'these examples did not run');
});
