/** Unpacks and starts the data folders that releases wrote. Never regenerate a fixture; add one for a new release. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { keyOfWords } from '../../../main/base/formats/printed-words.ts';
import { markAsOriginal } from '../../original-store.ts';
import type { HostedMembers, ServedMember } from '../../replay/hosted-members.ts';
import type { Surroundings } from '../../replay/member-host.ts';
import type { Json } from '../../replay/normalize.ts';
import { untar } from '../../untar.ts';
import { PASSPHRASE } from '../harness/encryption-steps.ts';
import { LAUNCHER, removeDir, startMember, temporaryDir } from '../harness/member-harness.ts';

const FIXTURES = join(import.meta.dirname, '../../fixtures');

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

export class ReleasedFolder {
  readonly expected: Expected;
  /** The name of the device that wrote the folder. Its keys begin with that name. */
  readonly machine: string;
  /** The unpacked archive. */
  readonly root: string;
  readonly dataDir: string;
  readonly #host: HostedMembers | undefined;
  readonly #clockOffsetMs: number;
  #passphrase: string;

  private constructor(expected: Expected, root: string, writtenAtMs: number, host: HostedMembers | undefined) {
    this.#host = host;
    this.expected = expected;
    this.machine = expected.encryption === undefined ? 'depot' : 'vault';
    this.root = root;
    this.dataDir = join(root, 'member');
    // Notices, cursors and encrypted jobs expire, so the clock of a folder with them continues where it stopped.
    this.#clockOffsetMs = expected.dated === undefined ? 0 : writtenAtMs - Date.now();
    this.#passphrase = expected.encryption?.passphrase ?? PASSPHRASE;
  }

  /**
   * Unpacks `store-NAME.tar.gz` into a folder that is removed after the test.
   * @param host Runs the folder's members. Without it, each start is a process of its own.
   */
  static async unpack(t: TestContext, name: string, host?: HostedMembers): Promise<ReleasedFolder> {
    const root = await temporaryDir();
    t.after(() => removeDir(root));
    const expected = JSON.parse(readFileSync(join(FIXTURES, `store-${name}.json`), 'utf8')) as Expected;
    const writtenAtMs = await untar(join(FIXTURES, `store-${name}.tar.gz`), root);
    const folder = new ReleasedFolder(expected, root, writtenAtMs, host);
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
    return Date.now() + this.#clockOffsetMs;
  }

  /** Runs the folder's member until `use` has ended. */
  run<T>(use: (member: ServedMember) => Promise<T>): Promise<T> {
    return this.#run(this.dataDir, this.machine, [], use);
  }

  /** Runs the founder of a new team, with the folder's clock. */
  runNewTeam(use: (member: ServedMember) => Promise<void>): Promise<void> {
    return this.#run(join(this.root, 'new'), 'new', ['--create-team', 'New', '--partitions', '16'], use);
  }

  async markAsOriginal(): Promise<void> {
    const { encryption } = this.expected;
    await markAsOriginal(this.dataDir, encryption && (await keyOfWords(encryption.words)));
  }

  /** Deletes the device key, and restores it under a new passphrase with the unlock words. */
  async recover(): Promise<void> {
    const words = this.expected.encryption?.words ?? assert.fail('the folder is not encrypted');
    const host = this.#host ?? assert.fail('only a hosted member takes the unlock words');
    await rm(join(this.dataDir, 'identity.key'));
    this.#passphrase = 'a new passphrase';
    const member = await host.start(this.dataDir, this.machine, [], { ...this.#surroundings(), words });
    await member.stop();
  }

  async #run<T>(
    dataDir: string,
    machine: string,
    args: readonly string[],
    use: (member: ServedMember) => Promise<T>,
  ): Promise<T> {
    const member = await (this.#host?.start(dataDir, machine, args, this.#surroundings()) ??
      startMember(dataDir, machine, args, LAUNCHER, [process.execPath, ...this.#nodeOptions()]));
    try {
      return await use(member);
    } finally {
      await member.stop();
    }
  }

  #surroundings(): Surroundings {
    return { passphrase: this.#passphrase, clockOffsetMs: this.#clockOffsetMs };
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

async function edit(path: string, change: (text: string) => string): Promise<void> {
  await writeFile(path, change(await readFile(path, 'utf8')));
}
