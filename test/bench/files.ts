/**
 * `npm run bench:files [MiB]`: transfers a file between two members, compared with `scp` and a plain TCP copy over
 * loopback. Also reports both members' memory and the latency of concurrent requests. The `scp` figure needs an `sshd`
 * binary (set `SSHD` to override its path), which the benchmark starts itself.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { createReadStream, createWriteStream } from 'node:fs';
import { access, mkdir, mkdtemp, open, readFile, rm, rmdir, stat, writeFile } from 'node:fs/promises';
import { request, type IncomingMessage } from 'node:http';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { randomFillSync } from 'node:crypto';
import { freePort, startTeam, until, type RunningMember } from '../cluster/member-harness.ts';

const MEBIBYTE = 1024 * 1024;
const MEBIBYTES_DEFAULT = 1_024;
const FILE = '/v1/buckets/bench/keys/film';
/** The pause between the requests of each of two clients that run during the transfer. */
const PEOPLE_EVERY_MS = Number(process.env['RINGLEAF_BENCH_PAUSE_MS'] ?? 50);
const MEMORY_EVERY_MS = 200;
const QUIET_MS = 5_000;
const SSHD_EMPTY = '/run/sshd';
const NOTHING: Resident = { own: 0, all: 0 };

const mebibytes = Number(process.argv[2] ?? MEBIBYTES_DEFAULT);
const dir = await mkdtemp(join(tmpdir(), 'ringleaf-bench-files-'));
const source = join(dir, 'film');
let members: readonly RunningMember[] = [];
try {
  await writeRandom(source);
  members = await startTeam(dir, 2);
  const [here, there] = members;
  if (here === undefined || there === undefined) throw new Error('two members are needed');
  await here.ask('PUT', '/v1/buckets/people/keys/note', { body: 'x'.repeat(1_024) });
  const quiet = await peopleWhile(members, () => new Promise((resolve) => setTimeout(resolve, QUIET_MS)));
  const memory = watchMemory(members);
  let [sentMs, fetchedMs] = [0, 0];
  const busy = await peopleWhile(members, async () => {
    sentMs = await timed(() => send(here));
    fetchedMs = await timed(() => fetchTo(there, join(dir, 'fetched')));
  });
  const most = memory.stop();
  await mustBeSame(join(dir, 'fetched'));
  console.log(`${mebibytes} MiB                              s    MiB/s`);
  row('to both members, on disk', sentMs);
  row('from the teammate into a file', fetchedMs);
  row('bare TCP copy, on disk', await timed(tcpCopy));
  const scp = await timedScp();
  if (scp === undefined) console.log('scp: no sshd runs here');
  else row('scp', scp);
  for (const [what, of] of [
    ['own memory', 'own'],
    ['with files that are mapped', 'all'],
  ] as const) {
    console.log(
      `${what} of the members, MiB (start, most): ${most.map(({ start, highest }) => `${inMebibytes(start[of])}, ${inMebibytes(highest[of])}`).join(' · ')}`,
    );
  }
  console.log(
    `people's requests (ms): quiet p50 ${quiet.p50}, p99 ${quiet.p99}; meanwhile p50 ${busy.p50}, p99 ${busy.p99}; failed ${busy.failed}`,
  );
} finally {
  await Promise.all(members.map((member) => member.stop()));
  await rm(dir, { recursive: true, force: true });
}

function row(what: string, ms: number): void {
  console.log(
    `${what.padEnd(34)}${(ms / 1_000).toFixed(1).padStart(6)}${((mebibytes * 1_000) / ms).toFixed(0).padStart(9)}`,
  );
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

async function writeRandom(path: string): Promise<void> {
  const file = await open(path, 'w');
  const piece = Buffer.alloc(MEBIBYTE);
  for (let written = 0; written < mebibytes; written += 1) await file.write(randomFillSync(piece));
  await file.sync();
  await file.close();
}

function talk(
  { port, token }: RunningMember,
  method: string,
  length?: number,
): { readonly sent: ReturnType<typeof request>; readonly answered: Promise<IncomingMessage> } {
  const headers = { authorization: `Bearer ${token}`, ...(length !== undefined && { 'content-length': length }) };
  const sent = request({ host: '127.0.0.1', port, method, path: FILE, headers });
  return { sent, answered: new Promise((resolve, reject) => sent.on('response', resolve).on('error', reject)) };
}

async function send(member: RunningMember): Promise<void> {
  const { sent, answered } = talk(member, 'PUT', mebibytes * MEBIBYTE);
  // Ignore upload errors: a refusal arrives before the upload ends and explains more than the closed connection.
  const [answer] = await Promise.all([answered, pipeline(createReadStream(source), sent).catch(() => undefined)]);
  if (answer.statusCode !== 200)
    throw new Error(`the file was refused: ${answer.statusCode ?? 0} ${await text(answer)}`);
  answer.resume();
}

async function fetchTo(member: RunningMember, path: string): Promise<void> {
  const { sent, answered } = talk(member, 'GET');
  sent.end();
  await pipeline(await answered, createWriteStream(path, { flush: true }));
}

async function tcpCopy(): Promise<void> {
  const written = Promise.withResolvers<void>();
  const server = createServer(
    (socket) =>
      void pipeline(socket, createWriteStream(join(dir, 'tcp'), { flush: true })).then(written.resolve, written.reject),
  );
  const port = await freePort();
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
  await pipeline(createReadStream(source), connect(port, '127.0.0.1'));
  await written.promise;
  server.close();
}

/** Returns `undefined` if sshd is unavailable. */
async function timedScp(): Promise<number | undefined> {
  const program = process.env['SSHD'] ?? '/usr/sbin/sshd';
  if (
    !(await access(program).then(
      () => true,
      () => false,
    ))
  )
    return undefined;
  const [host, user, port] = [join(dir, 'host'), join(dir, 'user'), await freePort()];
  for (const key of [host, user]) await ended(spawn('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]));
  await writeFile(join(dir, 'authorized'), await readFile(`${user}.pub`), { mode: 0o600 });
  await writeFile(
    join(dir, 'sshd'),
    `ListenAddress 127.0.0.1:${port}\nHostKey ${host}\nAuthorizedKeysFile ${join(dir, 'authorized')}\nStrictModes no\nUsePAM no\nPidFile none\nSubsystem sftp internal-sftp\n`,
  );
  // When run as root, sshd needs an empty directory that the system service normally creates.
  const madeFolder =
    process.getuid?.() === 0 &&
    (await mkdir(SSHD_EMPTY).then(
      () => true,
      () => false,
    ));
  const server = spawn(program, ['-D', '-f', join(dir, 'sshd')], { stdio: 'inherit' });
  const options = [
    '-q',
    '-F',
    'none',
    '-P',
    String(port),
    '-i',
    user,
    '-o',
    'StrictHostKeyChecking=no',
    '-o',
    `UserKnownHostsFile=${join(dir, 'known')}`,
  ];
  try {
    const copy = (from: string): Promise<void> =>
      ended(spawn('scp', [...options, from, `127.0.0.1:${join(dir, 'copied')}`], { stdio: 'ignore' }));
    await until('sshd answers', () =>
      copy(`${user}.pub`).then(
        () => true,
        () => server.exitCode !== null,
      ),
    );
    return server.exitCode === null ? await timed(() => copy(source)) : undefined;
  } finally {
    server.kill();
    if (madeFolder) await rmdir(SSHD_EMPTY).catch(() => undefined);
  }
}

function ended(child: ChildProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    child
      .on('error', reject)
      .on('exit', (code) =>
        code === 0 ? resolve() : reject(new Error(`${child.spawnfile} ended with ${code ?? 'a signal'}`)),
      );
  });
}

async function mustBeSame(path: string): Promise<void> {
  if ((await stat(path)).size !== mebibytes * MEBIBYTE) throw new Error('the file came back with another length');
  await ended(spawn('cmp', ['-s', source, path]));
}

/** Measures request latency during `work` by alternating reads and writes on each member. */
async function peopleWhile(
  all: readonly RunningMember[],
  work: () => Promise<unknown>,
): Promise<{ readonly p50: string; readonly p99: string; readonly failed: number }> {
  const tookMs: number[] = [];
  let failed = 0;
  let isOver = false;
  const people = all.map(async (member) => {
    for (let turn = 0; !isOver; turn += 1) {
      const startMs = performance.now();
      const answer =
        turn % 2 === 0
          ? await member.ask('GET', '/v1/buckets/people/keys/note')
          : await member.ask('PUT', `/v1/buckets/people/keys/${member.memberId}-${turn}`, { body: 'x'.repeat(1_024) });
      tookMs.push(performance.now() - startMs);
      if (answer.status !== 200) failed += 1;
      await new Promise((resolve) => setTimeout(resolve, PEOPLE_EVERY_MS));
    }
  });
  try {
    await work();
  } finally {
    isOver = true;
    await Promise.allSettled(people);
  }
  const sorted = tookMs.toSorted((a, b) => a - b);
  const at = (share: number): string => (sorted[Math.floor(share * (sorted.length - 1))] ?? 0).toFixed(1);
  return { p50: at(0.5), p99: at(0.99), failed };
}

/**
 * Resident memory in bytes. `own` excludes LevelDB's memory-mapped tables, whose pages the OS can reclaim at any time.
 */
interface Resident {
  readonly own: number;
  readonly all: number;
}

interface Memory {
  start: Resident;
  highest: Resident;
}

/** Samples each member's memory from `/proc`. Linux only. */
function watchMemory(all: readonly RunningMember[]): { readonly stop: () => readonly Memory[] } {
  const seen = all.map((): Memory => ({ start: NOTHING, highest: NOTHING }));
  const look = async (): Promise<void> => {
    for (const [at, { child }] of all.entries()) {
      const text = await readFile(`/proc/${child.pid ?? 0}/status`, 'utf8').catch(() => '');
      const bytesOf = (name: string): number =>
        Number(new RegExp(`^${name}:\\s+(\\d+)`, 'm').exec(text)?.[1] ?? 0) * 1_024;
      const now = { own: bytesOf('RssAnon'), all: bytesOf('VmRSS') };
      const memory = seen[at];
      if (memory === undefined || now.all === 0) continue;
      if (memory.start === NOTHING) memory.start = now;
      memory.highest = { own: Math.max(memory.highest.own, now.own), all: Math.max(memory.highest.all, now.all) };
    }
  };
  const timer = setInterval(() => void look(), MEMORY_EVERY_MS);
  return {
    stop: () => {
      clearInterval(timer);
      return seen;
    },
  };
}

function inMebibytes(bytes: number): string {
  return (bytes / MEBIBYTE).toFixed(0);
}
