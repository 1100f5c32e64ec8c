/** Stores and reads files that are kept in parts, on the devices of a virtual team. */
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { decodeManifest, type Manifest } from '../../main/base/formats/manifest.ts';
import { writeKey } from '../../main/data/files/calls.ts';
import type { Device, VirtualTeam } from './virtual-team.ts';

export async function storeLargeFile(
  team: VirtualTeam,
  device: Device,
  name: { readonly bucket: string; readonly key: string },
  bytes: Uint8Array,
  type = 'application/zip',
): Promise<Manifest> {
  const session = device.member.backend.activeSession;
  const upload = session.files.uploads.store({ ...name, contentType: type }, Readable.from([bytes]));
  const { value, contentType } = await team.run(upload);
  await team.run(writeKey({ session, engine: () => session.engine }, { ...name, contentType }, value));
  return decodeManifest(value, contentType)!;
}

export function readLargeFile(team: VirtualTeam, device: Device, manifest: Manifest): Promise<Buffer> {
  return team.run(buffer(device.member.backend.activeSession.files.read(manifest)));
}
