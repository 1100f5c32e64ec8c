/** An office on virtual time: wired desks, and a laptop on a link of 2 Mbit/s. */
import { createCipheriv, createHash } from 'node:crypto';
import type { TestContext } from 'node:test';
import type { Api, CallName, WriteResult } from '../../main/contract/index.ts';
import { sendFile } from '../../renderer/content/files/send-file.ts';
import type { LinkShape } from '../sim/world/link.ts';
import { type Device, formTeam, type TeamOptions, type VirtualTeam } from './virtual-team.ts';

export const MB = 1_000_000;
export const BUCKET = 'notes';
const WIRED: LinkShape = { bytesPerSecond: 50 * MB, delayMs: 0.25, queueMs: 2 };
/** A full queue delays every frame noticeably, but not enough for the laptop to be suspected. */
export const WIFI: LinkShape = { bytesPerSecond: MB / 4, delayMs: 50, queueMs: 600 };

/** @param others Wired members besides ada and ben. */
export async function formOffice(t: TestContext, others: readonly string[] = [], options: TeamOptions = {}) {
  const { team, ada, ben, laptop } = await formTeam(t, ['ada', 'ben', 'laptop', ...others] as const, options);
  await ada!.call('beginBucket', { bucket: BUCKET });
  // The first file and the first move set up their buckets.
  await upload(team, ada!, 'First.bin', 1.1 * MB);
  await ada!.call('move', { from: { bucket: BUCKET, key: 'First.bin' }, to: { bucket: BUCKET, key: 'Old.bin' } });
  await team.pass(35_000);
  for (const { name } of team.devices) team.network.shape(name, WIRED);
  return { team, ada: ada!, ben: ben!, laptop: laptop! };
}

/** The member's calls, as a window has them. They do not move the team's time. */
export function apiOf({ member }: Device): Api {
  return new Proxy({} as Api, { get: (_, name: CallName) => (params: never) => member.dispatch.call(name, params) });
}

/** Starts the upload of incompressible bytes, as the window does. */
export function startUpload(device: Device, key: string, size: number): Promise<WriteResult> {
  const bytes = bytesOf(key, size);
  const file = new Blob([bytes]);
  // A real blob is read outside the turns that a virtual team waits for.
  file.slice = (start, end) => ({ arrayBuffer: async () => bytes.slice(start, end).buffer }) as Blob;
  return sendFile(apiOf(device), { name: { bucket: BUCKET, key }, file, contentType: 'application/octet-stream' });
}

export function upload(team: VirtualTeam, device: Device, key: string, size: number): Promise<WriteResult> {
  return team.run(startUpload(device, key, size));
}

export function bytesOf(seed: string, size: number): Uint8Array<ArrayBuffer> {
  const cipher = createCipheriv('aes-256-ctr', createHash('sha256').update(seed).digest(), Buffer.alloc(16));
  return new Uint8Array(cipher.update(Buffer.alloc(Math.round(size))));
}

/** The virtual time that the work takes. */
export async function timeOf(team: VirtualTeam, work: () => Promise<unknown>): Promise<number> {
  const startMs = team.clock.nowMs();
  return team.run(work().then(() => team.clock.nowMs() - startMs));
}
