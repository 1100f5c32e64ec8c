/** Two real members that the tests of a file share. Each test mirrors a bucket of its own on both. */
import assert from 'node:assert/strict';
import { hash, randomUUID } from 'node:crypto';
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join, relative, sep } from 'node:path';
import { after, before, type TestContext } from 'node:test';
import type { Mirror, ReadResult } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { removeDir, type RunningMember, samePlace, soon, startMember, temporaryDir } from './member-harness.ts';
import { allSeeAll, answered } from './team-steps.ts';

interface Device {
  readonly name: string;
  member: RunningMember;
}

const PROBE_NAME = /^Probe of \w+\.txt$/;

/** One member's mirror. Names are relative to its folder, with `/` between segments. */
export class MirroredDisk {
  readonly #device: Device;
  readonly bucket: string;
  readonly #root: string;
  /** Each disk has its own, because a save at the moment of a file's arrival can be a conflict. */
  readonly #probe: string;

  constructor(device: Device, bucket: string) {
    this.#device = device;
    this.bucket = bucket;
    this.#root = `${device.member.dataDir}-${bucket}`;
    this.#probe = `Probe of ${device.name}.txt`;
  }

  get member(): RunningMember {
    return this.#device.member;
  }

  path(name: string): string {
    return join(this.#root, name);
  }

  read(name: string): Promise<string> {
    return readFile(this.path(name), 'utf8');
  }

  async write(name: string, content: string): Promise<void> {
    await mkdir(dirname(this.path(name)), { recursive: true });
    await writeFile(this.path(name), content);
  }

  /** The sorted names of all files, except for the mirror's own and the probes. */
  async files(): Promise<string[]> {
    return (await readdir(this.#root, { recursive: true, withFileTypes: true }))
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => relative(this.#root, join(parentPath, name)).replaceAll(sep, '/'))
      .filter((name) => !PROBE_NAME.test(name) && !name.startsWith('.ringleaf-mirror/'))
      .sort();
  }

  /** On a running mirror, this releases lock files and makes a full pass. */
  async startMirror(): Promise<void> {
    await this.#call('PUT', `buckets/${this.bucket}/mirror`, { dir: this.#root });
  }

  async stopMirror(): Promise<void> {
    await this.#call('DELETE', `buckets/${this.bucket}/mirror`);
  }

  /** Moves a folder as the window does. */
  async moveFolder(from: string, to: string): Promise<void> {
    const folder = (name: string) => ({ bucket: this.bucket, key: `${name}/` });
    await this.#call('POST', 'move', { from: folder(from), to: folder(to), folder: true });
  }

  /** Starts the member, unless it is running. */
  async startMember(): Promise<void> {
    const { member, name } = this.#device;
    if (member.child.exitCode === null && member.child.signalCode === null) return;
    this.#device.member = await startMember(member.dataDir, name, samePlace(member));
  }

  /** Saves an unrelated file and waits until it is stored, so that this mirror has seen the earlier saves. */
  async storeProbe(): Promise<void> {
    await this.write(this.#probe, randomUUID());
    await this.untilStored(this.#probe);
  }

  /** Stores a probe and waits for it on the other disk. */
  async syncTo(other: MirroredDisk): Promise<void> {
    await this.storeProbe();
    await soon(async () => assert.equal(await other.read(this.#probe), await this.read(this.#probe)));
  }

  /** Waits until the file's content is a current version on this member. */
  untilStored(name: string): Promise<void> {
    return soon(async () => {
      const route = `buckets/${this.bucket}/keys/${encodeURIComponent(name)}?r=one`;
      const answer = await this.member.ask('GET', `/v1/${route}`, { headers: { accept: 'application/json' } });
      const { siblings = [] }: Partial<ReadResult> = answer.json();
      const content = await readFile(this.path(name));
      assert.ok(
        siblings.some(({ value, encoding }) => content.equals(Buffer.from(value ?? '', encoding))),
        `${name} is not stored`,
      );
    });
  }

  /** Waits until the mirror lists the file in `problems`. */
  untilWaiting(name: string): Promise<void> {
    return soon(async () => {
      const mirror = await this.#status();
      assert.ok(
        mirror.problems.some((problem) => problem.name === name),
        `${name} is not waiting: ${JSON.stringify(mirror)}`,
      );
    });
  }

  async assertSynced(): Promise<void> {
    const { state, problems } = await this.#status();
    assert.deepEqual({ state, problems }, { state: 'synced', problems: [] });
  }

  async #status(): Promise<Mirror> {
    const { mirrors }: { mirrors: Mirror[] } = (await this.#call('GET', 'mirrors')).json();
    return mirrors.find(({ bucket }) => bucket === this.bucket) ?? assert.fail('the mirror has ended');
  }

  async #call(method: string, route: string, body?: object) {
    const answer = await answered(() =>
      this.member.ask(method, `/v1/${route}`, body && { body: JSON.stringify(body) }),
    );
    assert.equal(answer.status, 200, answer.text);
    return answer;
  }
}

/**
 * Registers the hooks that start and stop Ada's and Ben's members.
 * @returns a function that starts a test's mirrors.
 */
export function useMirroredPair(): (t: TestContext) => Promise<readonly [ada: MirroredDisk, ben: MirroredDisk]> {
  const devices: Device[] = [];
  let dir = '';
  let buckets = 0;
  const add = async (name: string, ...args: string[]): Promise<RunningMember> => {
    const member = await startMember(join(dir, name), name, ['--person', name, ...args]);
    devices.push({ name, member });
    return member;
  };
  before(async () => {
    dir = await temporaryDir();
    const ada = await add('Ada', '--create-team', 'Test', '--partitions', '8');
    await add('Ben', '--join', (await ada.ask('POST', '/v1/invites')).json().invite);
  }, TIMEOUT);
  after(async () => {
    await Promise.all(devices.map(({ member }) => member.kill()));
    await removeDir(dir);
  });
  return async (t) => {
    buckets += 1;
    const [ada, ben] = devices.map((device) => new MirroredDisk(device, `files-${buckets}`));
    assert.ok(ada && ben);
    await allSeeAll([ada.member, ben.member]);
    for (const disk of [ada, ben]) {
      await disk.startMirror();
      t.after(async () => {
        await disk.startMember();
        await disk.stopMirror();
      });
    }
    return [ada, ben];
  };
}

/** Waits until both mirrors are synced with the same contents and pass `check`, also after a further round trip. */
export async function untilConverged(
  one: MirroredDisk,
  other: MirroredDisk,
  check: (disk: MirroredDisk) => Promise<void>,
): Promise<void> {
  const assertConverged = async (): Promise<void> => {
    for (const disk of [one, other]) {
      await check(disk);
      await disk.assertSynced();
    }
    assert.deepEqual(await hashesOf(one), await hashesOf(other));
  };
  await soon(assertConverged);
  await one.syncTo(other);
  await other.syncTo(one);
  await soon(assertConverged);
}

/** Omits the names, because each disk may show another version of a conflict under the plain name. */
async function hashesOf(disk: MirroredDisk): Promise<string[]> {
  const contents = await Promise.all((await disk.files()).map((name) => readFile(disk.path(name))));
  return contents.map((content) => hash('sha256', content)).sort();
}
