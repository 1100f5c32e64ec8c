/** Switches the encryption of a real member's data folder. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { DataEncryption, DataEncryptionAnswer } from '../../../main/contract/device/data-encryption.ts';
import { PATIENCE_MS } from '../../patience.ts';
import { soon } from './member-harness.ts';
import type { Asked } from './team-steps.ts';

export const PASSPHRASE = 'correct horse battery';
const PATH = '/v1/data-encryption';
const POLL_MS = 50;

/** A command prefix that gives a member the passphrase of `protectKey`. */
export const UNLOCKING = ['env', `RINGLEAF_PASSPHRASE=${PASSPHRASE}`];
/** The `node` argument of `startMember` for a member after `protectKey`. */
export const UNLOCKING_NODE = [...UNLOCKING, process.execPath];

export async function protectKey(member: Asked): Promise<void> {
  const answer = await member.ask('PUT', '/v1/key-protection', { body: JSON.stringify({ passphrase: PASSPHRASE }) });
  assert.equal(answer.status, 200, answer.text);
}

/** Resolves when the conversion has ended. The device key must be protected. */
export async function setEncryption(member: Asked, enabled: boolean, withinMs = PATIENCE_MS): Promise<void> {
  const put = async (words?: string): Promise<DataEncryptionAnswer> => {
    const answer = await member.ask('PUT', PATH, { body: JSON.stringify({ enabled, words }) });
    assert.equal(answer.status, 200, answer.text);
    return answer.json();
  };
  await soon(async () => assert.equal((await member.ask('GET', PATH)).json().obstacle, null));
  let state: DataEncryption = await put(enabled ? (await put()).words : undefined);
  const deadline = performance.now() + withinMs;
  while (state.converting !== null && performance.now() < deadline) {
    await sleep(POLL_MS);
    state = (await member.ask('GET', PATH)).json();
  }
  assert.deepEqual([state.enabled, state.converting, state.error], [enabled, null, null]);
}
