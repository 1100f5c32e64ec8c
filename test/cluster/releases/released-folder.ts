/** Unpacks and starts the data folders that releases wrote. Never regenerate a fixture; add one for a new release. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { keyOfWords } from '../../../main/base/formats/printed-words.ts';
import { markAsOriginal } from '../../original-store.ts';
import { PATIENCE_MS } from '../../patience.ts';
import { startLocalMember } from '../../replay/local-start.ts';
import type { Json } from '../../replay/normalize.ts';
import { untar } from '../../untar.ts';
import { PASSPHRASE } from '../harness/encryption-steps.ts';
import { LAUNCHER, removeDir, startMember, temporaryDir, type ServingMember } from '../harness/member-harness.ts';

const FIXTURES = join(import.meta.dirname, '../../fixtures');
const realNow = Date.now;

/** A request, and the part of its answer that must stay. */
export interface Exchange {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  readonly json?: Json;
  readonly status: number;
  readonly answer?: Json;
  readonly sha256?: string;
}

/** Changes to a mirrored folder, and the state that follows. */
export interface MirrorStep {
  /** The files to save. `null` deletes a file. */
  readonly write?: Readonly<Record<string, string | null>>;
  /** The modification time of the saved files. */
  readonly date?: string;
  /** Mirrors the bucket into a new folder. */
  readonly again?: true;
  readonly asks: readonly Exchange[];
  /** The content of each path, `true` if it only has to exist, or `null` if it must not. */
  readonly files?: Readonly<Record<string, string | true | null>>;
  readonly sha256?: Readonly<Record<string, string>>;
}

/** The content of a fixture's `.json` file. */
export interface Expected {
  readonly export: readonly { readonly bucket: string }[];
  /** Past values for each key of the bucket `notes`, newest first. */
  readonly history: Readonly<Record<string, readonly string[]>>;
  /** The common ancestor reported for the conflict in `MACHINE-apart-3`. */
  readonly base: string;
  readonly context: string;
  /** A file with two versions. */
  readonly file?: {
    readonly bucket: string;
    readonly key: string;
    readonly sha256ByVersion: Readonly<Record<string, string>>;
  };
  /** Reads that precede `asks`, and hold only before the time `until`. */
  readonly dated?: { readonly until: string; readonly asks: readonly Exchange[] };
  /** Reads, followed by writes that use the contexts and write ids of that release. */
  readonly asks?: readonly Exchange[];
  /** A daily backup in the archive, and the answers of a new team that has restored it. */
  readonly backup?: {
    /** The path that stands for the unpacked archive in `backups.json`. */
    readonly root: string;
    readonly file: string;
    readonly asks: readonly Exchange[];
  };
  /**
   * The requests that undo jobs that have ended. They follow `asks`. `file` and `files` are the jobs' records; an
   * encrypted folder has `until` instead.
   */
  readonly job?: {
    readonly file?: string;
    readonly files?: readonly string[];
    readonly until?: string;
    readonly asks: readonly Exchange[];
  };
  /** A cursor of the change feed, and all changes after it. */
  readonly feed?: { readonly bucket: string; readonly cursor: string; readonly changes: Json[] };
  /** The name and the title of a further team. With either as `--team`, the command prints `out`. */
  readonly teams?: { readonly team: readonly string[]; readonly command: readonly string[]; readonly out: string };
  /**
   * A mirrored folder in the archive. The mirror pauses until it is given the unpacked path. The first step writes
   * before the member starts.
   */
  readonly mirror?: { readonly dir: string; readonly bucket: string; readonly steps: readonly MirrorStep[] };
  /** The passphrase and the unlock words of an encrypted folder. */
  readonly encryption?: { readonly passphrase: string; readonly words: string };
}

type Use = (member: ServingMember) => Promise<void>;

export class ReleasedFolder {
  readonly expected: Expected;
  /** The name of the device that wrote the folder. Its keys begin with that name. */
  readonly machine: string;
  /** The unpacked archive. */
  readonly root: string;
  readonly dataDir: string;
  readonly #clockOffsetMs: number;
  #passphrase: string;

  private constructor(expected: Expected, root: string, writtenAtMs: number) {
    this.expected = expected;
    this.machine = expected.encryption === undefined ? 'depot' : 'vault';
    this.root = root;
    this.dataDir = join(root, 'member');
    // Notices, cursors and encrypted jobs expire, so the clock of a folder with them continues where it stopped.
    this.#clockOffsetMs = expected.dated === undefined ? 0 : writtenAtMs - Date.now();
    this.#passphrase = expected.encryption?.passphrase ?? PASSPHRASE;
  }

  /** Unpacks `store-NAME.tar.gz` into a folder that is removed after the test. */
  static async unpack(t: TestContext, name: string): Promise<ReleasedFolder> {
    const root = await temporaryDir();
    t.after(() => removeDir(root));
    const expected = JSON.parse(readFileSync(join(FIXTURES, `store-${name}.json`), 'utf8')) as Expected;
    const folder = new ReleasedFolder(expected, root, await untar(join(FIXTURES, `store-${name}.tar.gz`), root));
    const { backup, dated, job } = expected;
    const nowMs = folder.wallMs();
    for (const until of [dated?.until, job?.until]) assert.ok(until === undefined || nowMs < Date.parse(until), until);
    // A member forgets a job seven days after its end.
    for (const file of [job?.file ?? [], job?.files ?? []].flat())
      await edit(join(root, file), (text) => JSON.stringify({ ...(JSON.parse(text) as object), endedAt: nowMs }));
    if (backup !== undefined)
      await edit(join(folder.dataDir, 'backups.json'), (text) =>
        text.replaceAll(backup.root, JSON.stringify(root).slice(1, -1)),
      );
    return folder;
  }

  /** The time on the clock of the folder's member. */
  wallMs(): number {
    return realNow() + this.#clockOffsetMs;
  }

  /** Runs the folder's member until `use` has ended. It runs in this process, unless it needs its own passphrase. */
  run(use: Use): Promise<void> {
    return this.#passphrase === PASSPHRASE ? this.#runLocal(this.dataDir, this.machine, [], use) : this.runProcess(use);
  }

  async runProcess(use: Use): Promise<void> {
    const node = [process.execPath, ...this.#nodeOptions()];
    await stopAfter(await startMember(this.dataDir, this.machine, [], LAUNCHER, node), use);
  }

  /** Runs the founder of a new team, with the folder's clock. */
  runNewTeam(use: Use): Promise<void> {
    return this.#runLocal(join(this.root, 'new'), 'new', ['--create-team', 'New', '--partitions', '16'], use);
  }

  async markAsOriginal(): Promise<void> {
    const { encryption } = this.expected;
    await markAsOriginal(this.dataDir, encryption && (await keyOfWords(encryption.words)));
  }

  /** Deletes the device key, and restores it under a new passphrase with `start --recover` and the unlock words. */
  async recover(words: string | undefined): Promise<void> {
    await rm(join(this.dataDir, 'identity.key'));
    this.#passphrase = PASSPHRASE;
    const place = ['--data-dir', this.dataDir, '--machine', this.machine];
    const local = ['--listen', '/ip4/127.0.0.1/tcp/0', '--phones', '127.0.0.1:0', '--no-mdns', '--no-dht'];
    const args = [...this.#nodeOptions(), LAUNCHER, 'start', '--recover', ...place, ...local];
    const child = spawn(process.execPath, args, { timeout: PATIENCE_MS, killSignal: 'SIGKILL' });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
    child.stdout.once('data', () => child.kill());
    child.stdin.end(words);
    await once(child, 'close');
    assert.match(output, /"event":"ready"/);
  }

  async #runLocal(dataDir: string, machine: string, args: readonly string[], use: Use): Promise<void> {
    Date.now = () => this.wallMs();
    try {
      await stopAfter(await startLocalMember(dataDir, machine, args), use);
    } finally {
      Date.now = realNow;
    }
  }

  /** Preloads a script that sets the member's passphrase and wall clock. */
  #nodeOptions(): readonly string[] {
    const script = `
      process.env.RINGLEAF_PASSPHRASE = ${JSON.stringify(this.#passphrase)};
      const { now } = Date;
      Date.now = () => now() + ${this.#clockOffsetMs};`;
    return ['--import', `data:text/javascript,${encodeURIComponent(script)}`];
  }
}

async function stopAfter(member: ServingMember, use: Use): Promise<void> {
  try {
    await use(member);
  } finally {
    await member.stop();
  }
}

async function edit(path: string, change: (text: string) => string): Promise<void> {
  await writeFile(path, change(await readFile(path, 'utf8')));
}
