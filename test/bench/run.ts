/**
 * `npm run bench -- NAME [ARGUMENTS]` runs a benchmark. `--list` lists them. Without a name, the list is followed by a
 * run of `requests`.
 */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

/** The script and subject of each benchmark. The script's first comment describes its arguments. */
const BENCHMARKS = new Map<string, readonly [script: string, subject: string]>([
  ['report', ['report.ts', 'the figures of docs/benchmarks.md and the README, which it rewrites']],
  ['requests', ['requests.ts', 'puts and gets, beside a minimal replicated store']],
  ['peers', ['peers.ts', 'puts, gets and YCSB, beside CouchDB and etcd']],
  ['faults', ['faults.ts', 'a frozen and a killed member, and catching up, beside CouchDB and etcd']],
  ['client-waits', ['client-waits.ts', "a client whose member freezes, and a command's time in a checkout"]],
  ['idle', ['idle.ts', 'an idle team, beside Syncthing']],
  ['memory', ['memory.ts', "a member's memory after puts, and after a rest"]],
  ['sustained', ['sustained.ts', 'a minute of puts, and gets beyond the caches, beside etcd']],
  ['scale-out', ['scale-out.ts', 'the cost of a key among 3, 8 and 12 members, beside CouchDB']],
  ['busy-ring', ['busy-ring.ts', 'saves beside batches, and a frozen member, among eight']],
  ['beside', ['beside.ts', 'puts, gets and YCSB, beside another checkout']],
  ['saving', ['saving.ts', 'a note that is saved once a second, beside another checkout']],
  ['overload', ['overload.ts', 'a member under ten times the writes that it can carry']],
  ['encryption', ['encryption.ts', 'encrypted members, beside plain ones']],
  ['transport', ['transport-bench.ts', 'requests between two processes']],
  ['store', ['store-bench.ts', 'operations of the local store']],
  ['rewrites', ['rewrites.ts', "LevelDB's write amplification"]],
  ['growth', ['growth.ts', 'the cost of a key as one member grows to ten million, beside etcd']],
  ['figures', ['figures.ts', 'start, prefix search and many siblings']],
  ['scale', ['scale.ts', 'disk, memory and puts for each key, and filling a new member']],
  ['ringchange', ['ring-change-bench.ts', 'latency while members join and leave']],
  ['largering', ['large-ring.ts', 'a join, a refill and a leave under writes, with up to a million keys']],
  ['sync', ['sync.ts', 'imports, catching up and filling a new device']],
  ['office', ['office.ts', 'the traffic of teams with aged data']],
  ['files', ['files.ts', 'large files, beside Syncthing']],
  ['slow-link', ['slow-link.ts', 'a file to and from a laptop on a slow link']],
  ['mirror', ['mirror.ts', 'a mirrored folder of notes']],
  ['moves', ['moves.ts', 'moving a folder of linked notes']],
  ['merges', ['merges.ts', 'the share of automatic merges, beside git']],
  ['real-merges', ['real-merges.ts', 'the Markdown, CSV and JSON merges of git repositories, beside git']],
  ['search', ['search.ts', 'the search index']],
  ['search-ring', ['search-ring.ts', 'a search among six members, beside one member']],
  ['links', ['links.ts', 'the link index']],
  ['query', ['query.ts', 'table queries, beside SQLite']],
  ['commonmark', ['commonmark.ts', 'the CommonMark examples that a note shows correctly']],
  ['laptop', ['laptop.ts', "the desktop app's memory, CPU, wake-ups and start, beside Electron and Syncthing"]],
  ['screens', ['screens.ts', "each screen's first requests, at 20,000 and 200,000 rows"]],
  ['window', ['window.ts', 'the window with 100,000 keys']],
  ['table', ['table.ts', 'a table of 20,000 rows in the window']],
  ['long-use', ['long-use.ts', 'the live heap of the window and the member over an hour of use']],
  ['typing', ['typing-together.ts', "a keystroke's latency to a teammate"]],
  ['teams', ['teams.ts', 'the memory of each further team']],
]);

const LIST = [
  'Usage: npm run bench -- NAME [ARGUMENTS]\n',
  ...[...BENCHMARKS].map(([name, [, subject]]) => `  ${name.padEnd(12)}${subject}`),
].join('\n');

function main([name, ...args]: readonly string[]): number {
  if (name === '--list' || name === '--help') {
    console.log(LIST);
    return 0;
  }
  const [script] = BENCHMARKS.get(name ?? 'requests') ?? [];
  if (script === undefined) {
    console.error(`There is no benchmark "${name}".\n\n${LIST}`);
    return 1;
  }
  if (name === undefined) console.error(`${LIST}\n\nRunning requests…`);
  return spawnSync(process.execPath, [join(import.meta.dirname, script), ...args], { stdio: 'inherit' }).status ?? 1;
}

process.exitCode = main(process.argv.slice(2));
