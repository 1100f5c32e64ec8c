/** Asks the operating system, without administrator rights, whether it encrypts the disk of a folder. */
import { win32 } from 'node:path';
import type { DiskEncryption, EncryptionState } from '../../contract/index.ts';
import { dmCryptState } from './linux.ts';
import type { System } from './system.ts';

export type Probed = Omit<DiskEncryption, 'at'>;

const PROBES = [
  { platform: 'linux', name: 'linux', stateOf: dmCryptState },
  { platform: 'darwin', name: 'macos', stateOf: fileVaultState },
  { platform: 'win32', name: 'windows', stateOf: bitLockerState },
] as const;

const STARTUP_MOUNTS = ['/', '/System/Volumes/Data'];
/** Off, encrypting, decrypting, suspended, and waiting for activation. The last two leave the key readable. */
const BITLOCKER_UNPROTECTED = ['2', '3', '4', '5', '8'];

/** Never rejects: a failure gives `unknown`. */
export async function probeEncryption(system: System, dir: string): Promise<Probed> {
  const probe = PROBES.find(({ platform }) => platform === system.platform);
  if (probe === undefined) return { state: 'unknown', system: null };
  try {
    return { state: await probe.stateOf(system, await system.realpath(dir)), system: probe.name };
  } catch {
    return { state: 'unknown', system: probe.name };
  }
}

/** Ignores the key `Encryption`, which Apple's chips also set for a volume that needs no password. */
async function fileVaultState(system: System, dir: string): Promise<EncryptionState> {
  const device = /^.*\n(\/dev\/disk\w+)\s/.exec(await system.run('/bin/df', '-P', dir))?.[1];
  if (device === undefined) return 'unknown';
  const plist = (await system.run('/usr/sbin/diskutil', 'info', '-plist', device)).replace(/>\s+</g, '><');
  const has = (key: string, value: string): boolean => plist.includes(`<key>${key}</key>${value}`);
  if (has('FileVault', '<true/>')) {
    // The volume may be only partly encrypted, and fdesetup reports a conversion for the startup disk alone.
    if (!STARTUP_MOUNTS.some((mount) => has('MountPoint', `<string>${mount}<`))) return 'unknown';
    const status = await system.run('/usr/bin/fdesetup', 'status');
    return status.startsWith('FileVault is On.') && !/(en|de)cryption|in progress/i.test(status) ? 'on' : 'unknown';
  }
  // A disk image or a Core Storage volume may be encrypted below its file system.
  const isDirect = has('FilesystemType', '<string>apfs<') && !has('BusProtocol', '<string>Disk Image<');
  return isDirect && has('FileVault', '<false/>') ? 'off' : 'unknown';
}

/** Reads the number behind Explorer's padlock. `manage-bde` and WMI would need an administrator. */
async function bitLockerState(system: System, dir: string): Promise<EncryptionState> {
  const drive = /^[a-z]:\\/i.exec(dir)?.[0];
  // Another volume may be mounted in a folder of the drive.
  if (drive === undefined || (await system.identifyVolume(dir)) !== (await system.identifyVolume(drive)))
    return 'unknown';
  const shell = win32.join(
    process.env['SystemRoot'] ?? 'C:\\Windows',
    'System32/WindowsPowerShell/v1.0/powershell.exe',
  );
  const query = `(New-Object -ComObject Shell.Application).NameSpace('${drive}').Self.ExtendedProperty('System.Volume.BitLockerProtection')`;
  const value = (await system.run(shell, '-NoProfile', '-NonInteractive', '-Command', query)).trim();
  if (value === '1') return 'on';
  return BITLOCKER_UNPROTECTED.includes(value) ? 'off' : 'unknown';
}
