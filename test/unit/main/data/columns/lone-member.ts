/** A real member without teammates, in the test's process. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { startMember, type Member } from '../../../../../main/server/member/member.ts';
import { realParts } from '../../../../../main/server/member/parts.ts';
import type { Store } from '../../../../../p2p/index.ts';

const NO_SECRETS = { passphrase: () => Promise.reject(new Error('no passphrase')), keychain: undefined };
const LOCAL = ['--listen', '/ip4/127.0.0.1/tcp/0', '--no-mdns', '--no-dht'];

/** The member stops after the file's last test. */
export async function loneMember(parts = realParts): Promise<Member['dispatch']> {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-lone-'));
  const options = parseStartOptions(['--data-dir', dir, ...LOCAL, '--create-team', 'Test', '--partitions', '8'], {});
  const member = await startMember(options, () => undefined, NO_SECRETS, parts);
  after(async () => {
    await member.stop();
    rmSync(dir, { recursive: true, force: true });
  });
  return member.dispatch;
}

/** Like `loneMember`, with the member's engine and store. */
export async function openedMember(): Promise<{ member: Member['dispatch']; engine: Engine; store: Store }> {
  let opened: { engine: Engine; store: Store } | undefined;
  const member = await loneMember({
    ...realParts,
    async openMembership(init) {
      const membership = await realParts.openMembership(init);
      opened = { engine: membership.engine, store: init.store };
      return membership;
    },
  });
  return { member, ...(opened ?? assert.fail()) };
}

export function putRecord(member: Member['dispatch'], bucket: string, key: string, record: object): Promise<unknown> {
  const value = JSON.stringify(record);
  return member.call('put', { bucket, key, value, encoding: 'utf8', contentType: 'application/json' });
}
