/** A device with several teams, in the test's process and on loopback. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import type { SessionDispatch } from '../../../../../main/server/api/socket/frames.ts';
import { teamSession } from '../../../../../main/server/api/team-dispatch.ts';
import type { Parts } from '../../../../../main/base/engine/engine.ts';
import type { TeamSession } from '../../../../../main/server/member/team-session.ts';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import { MemberGroup } from '../../../../../main/server/member/member-group.ts';
import type { Member } from '../../../../../main/server/member/member.ts';
import { offer } from '../../../../../main/server/member/team-slot.ts';
import { until } from '../../../../cluster/harness/member-harness.ts';

const LOCAL = ['--listen', '/ip4/127.0.0.1/tcp/0', '--no-mdns', '--no-dht', '--phones', '127.0.0.1:0'];

export class Device {
  readonly root = mkdtempSync(join(tmpdir(), 'ringleaf-teams-'));
  readonly dataDir = join(this.root, 'data');
  #group: MemberGroup | undefined;
  #lead: Member | undefined;
  #parts: Parts | undefined;

  /** Everything is stopped and deleted after the test. */
  static async start(t: TestContext, name = 'Office', parts?: Parts): Promise<Device> {
    const device = new Device();
    device.#parts = parts;
    t.after(async () => {
      await device.stop();
      rmSync(device.root, { recursive: true, force: true });
    });
    await device.restart(['--create-team', name, '--partitions', '8']);
    return device;
  }

  async restart(args: readonly string[] = [], passphrase?: string): Promise<void> {
    await this.stop();
    const options = parseStartOptions([...LOCAL, ...args], { RINGLEAF_DATA_DIR: this.dataDir });
    this.#group = new MemberGroup({
      options,
      log: () => undefined,
      keychain: undefined,
      ...(this.#parts && { parts: this.#parts }),
    });
    this.#lead = await this.#group.start(offer(passphrase), passphrase).catch(() => undefined);
    await this.#group.settled();
  }

  async stop(): Promise<void> {
    await this.#group?.stop();
  }

  /** The calls of a window that shows this team, also across restarts. */
  window(team = 'first'): SessionDispatch['call'] {
    return (name, params) => teamSession(this.#group as MemberGroup, team).call(name, params);
  }

  /** Encrypts the first team's data folder. */
  async encrypt(passphrase: string): Promise<void> {
    await this.window()('protectKey', { passphrase });
    await this.setEncryption(true);
  }

  async setEncryption(enabled: boolean): Promise<void> {
    const call = this.window();
    await until('nothing prevents a conversion', async () => (await call('dataEncryption', {})).obstacle === null);
    const { words } = await call('setDataEncryption', { enabled });
    if (words !== undefined) await call('setDataEncryption', { enabled, words });
    await until('the conversion has ended', async () => (await call('dataEncryption', {})).enabled === enabled);
  }

  get session(): TeamSession {
    return (this.#lead as Member).backend.activeSession;
  }

  async member(team: string): ReturnType<MemberGroup['awaitDispatch']> {
    return (this.#group as MemberGroup).awaitDispatch(team);
  }
}
