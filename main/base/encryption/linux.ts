/**
 * Follows a folder's mount through sysfs to its disks. The state is `on` if every path passes dm-crypt, and `off` only
 * if every layer is known not to encrypt.
 */
import { posix } from 'node:path';
import type { EncryptionState } from '../../contract/index.ts';
import type { System } from './system.ts';

const WITH_FSCRYPT = ['ext4', 'f2fs'];
const WITHOUT_ENCRYPTION = ['btrfs', 'xfs', 'ext2', 'ext3', 'vfat', 'exfat'];
/** Prefixes of device-mapper UUIDs. cryptsetup also uses `CRYPT-` for dm-verity and dm-integrity. */
const ENCRYPTING_MAPPER = /^CRYPT-(LUKS[12]|PLAIN|TCRYPT|BITLK|LOOPAES|FVAULT2)-/;
const PLAIN_MAPPER = /^(LVM|CRYPT-INTEGRITY|part\d+)-/;
/** Excludes loop, network and memory devices, whose backing store is not visible. */
const DISK = /^(sd|hd|vd|xvd|nvme|mmcblk)/;
const LAYERS_MAX = 16;

export async function dmCryptState(system: System, dir: string): Promise<EncryptionState> {
  const id = await system.identifyVolume(dir);
  const mounts = (await system.read('/proc/self/mountinfo')).split('\n').map((line) => line.split(' '));
  // ID PARENT MAJOR:MINOR ROOT POINT OPTIONS [TAG…] - TYPE SOURCE OPTIONS
  const mount = mounts.find((fields) => fields[0] === id) ?? [];
  const [type = '', source = ''] = mount.slice(mount.indexOf('-') + 1);
  if (!WITH_FSCRYPT.includes(type) && !WITHOUT_ENCRYPTION.includes(type)) return 'unknown';
  const devices = type === 'btrfs' ? await btrfsDevices(system, source) : [`/sys/dev/block/${mount[2]}`];
  const state = await commonState(system, devices, 0);
  if (state !== 'off' || !WITH_FSCRYPT.includes(type)) return state;
  // Node cannot read inode flags. lsattr prints `E` for a folder under fscrypt.
  return /^[-a-zA-DF-Z]+ /.test(await system.run('lsattr', '-d', dir)) ? 'off' : 'unknown';
}

/** A btrfs mount names only one of its devices. */
async function btrfsDevices(system: System, source: string): Promise<readonly string[]> {
  const name = posix.basename(await system.realpath(source));
  for (const uuid of await system.list('/sys/fs/btrfs')) {
    const dir = `/sys/fs/btrfs/${uuid}/devices`;
    const names = await system.list(dir).catch((): readonly string[] => []);
    if (names.includes(name)) return names.map((one) => `${dir}/${one}`);
  }
  return [];
}

async function commonState(system: System, links: readonly string[], depth: number): Promise<EncryptionState> {
  if (depth > LAYERS_MAX) return 'unknown';
  const [first = 'unknown', ...rest] = await Promise.all(links.map((link) => deviceState(system, link, depth)));
  return rest.every((state) => state === first) ? first : 'unknown';
}

async function deviceState(system: System, link: string, depth: number): Promise<EncryptionState> {
  const device = await system.realpath(link);
  const entries = await system.list(device);
  if (entries.includes('partition')) return commonState(system, [posix.dirname(device)], depth + 1);
  if (DISK.test(posix.basename(device))) return 'off';
  const uuid = entries.includes('dm') ? await system.read(`${device}/dm/uuid`) : '';
  if (ENCRYPTING_MAPPER.test(uuid)) return 'on';
  const lower = (await system.list(`${device}/slaves`)).map((name) => `${device}/slaves/${name}`);
  const state = await commonState(system, lower, depth + 1);
  return state === 'on' || entries.includes('md') || PLAIN_MAPPER.test(uuid) ? state : 'unknown';
}
