/** Tests the probes against simulated systems. */
import assert from 'node:assert/strict';
import { posix, win32 } from 'node:path';
import { test } from 'node:test';
import { probeEncryption } from '../../../../../main/base/encryption/probe.ts';
import type { System } from '../../../../../main/base/encryption/system.ts';

const missing = () => Promise.reject(new Error('ENOENT'));
const stateOf = async (system: System, dir = '/data') => (await probeEncryption(system, dir)).state;

function systemWith(platform: System['platform'], outputs: Record<string, string>): System {
  return {
    platform,
    read: missing,
    list: missing,
    realpath: async (path) => path,
    identifyVolume: async (dir) => (dir.includes('mounted') ? '8' : '7'),
    run: async (program) => outputs[win32.basename(program)] ?? missing(),
  };
}

const DEVICES: Record<string, { uuid?: string; on?: string[]; partOf?: string }> = {
  sda1: { partOf: 'sda' },
  luks: { uuid: 'CRYPT-LUKS2-1-root', on: ['sda1'] },
  plain: { uuid: 'CRYPT-PLAIN-home', on: ['sdb'] },
  integrity: { uuid: 'CRYPT-INTEGRITY-home', on: ['sdb'] },
  unnamed: { uuid: '\n', on: ['sdb'] },
  md0: { on: ['luks', 'plain'] },
  md0p1: { partOf: 'md0' },
  md1: { on: ['sda1', 'sdb'] },
  lvmOnCrypt: { uuid: 'LVM-a', on: ['md0p1'] },
  lvmOnDisks: { uuid: 'LVM-b', on: ['md1'] },
  lvmOnBoth: { uuid: 'LVM-c', on: ['luks', 'sdb'] },
  cycle: { uuid: 'LVM-d', on: ['cycle'] },
};

function linux(
  type: string,
  devices: readonly string[],
  outputs: Record<string, string> = { lsattr: '---e-- /Eva' },
): System {
  const mounts = `70 1 8:0 / / rw - xfs /dev/sdz rw\n7 70 9:9 / /data rw shared:1 - ${type} /dev/${devices[0]} rw\n`;
  return {
    ...systemWith('linux', outputs),
    read: async (path) => (path.endsWith('mountinfo') ? mounts : (DEVICES[path.split('/').at(-3)!]?.uuid ?? missing())),
    async realpath(path) {
      const name = path === '/sys/dev/block/9:9' ? devices[0]! : posix.basename(path);
      return path.startsWith('/sys') ? posix.join('/sys/block', DEVICES[name]?.partOf ?? '', name) : path;
    },
    async list(dir) {
      if (dir === '/sys/fs/btrfs') return ['features', 'id'];
      if (dir.startsWith('/sys/fs')) return dir.endsWith('/id/devices') ? devices : missing();
      const [parent = '', name = ''] = dir.split('/').slice(-2);
      if (name === 'slaves') return DEVICES[parent]?.on ?? [];
      if (DEVICES[name]?.partOf) return ['partition'];
      return DEVICES[name]?.uuid ? ['dm'] : name.startsWith('md') ? ['md'] : [];
    },
  };
}

test('Linux is on or off only if every path to a disk agrees', async () => {
  const expected = {
    on: ['ext4 luks', 'xfs lvmOnCrypt', 'btrfs luks plain'],
    off: ['ext4 sda1', 'xfs lvmOnDisks', 'ext4 integrity', 'btrfs sda1 sdb'],
    unknown: [
      'ext4 lvmOnBoth',
      'btrfs luks sdb',
      'ext4 unnamed',
      'ext4 loop0',
      'ext4 cycle',
      'zfs sdb',
      'overlay sdb',
      'nfs4 sdb',
    ],
  };
  for (const [state, mounts] of Object.entries(expected))
    for (const [type = '', ...devices] of mounts.map((mount) => mount.split(' ')))
      assert.equal(await stateOf(linux(type, devices)), state, `${type} on ${devices.join()}`);
});

test('a plain disk is unknown unless fscrypt is excluded', async () => {
  assert.equal(await stateOf(linux('ext4', ['sdb'], { lsattr: '--E-e-- /data' })), 'unknown');
  assert.equal(await stateOf(linux('ext4', ['sdb'], {})), 'unknown');
  assert.equal(await stateOf(linux('xfs', ['sdb'], {})), 'off');
});

test("macOS reports the volume's FileVault, not the chip's encryption", async () => {
  const mac = (
    isOn: boolean,
    { bus = 'PCI', device = '/dev/disk3s5', at = '/System/Volumes/Data', fdesetup = 'FileVault is On.' } = {},
  ) => {
    const diskutil = `<key>BusProtocol</key> <string>${bus}</string> <key>Encryption</key> <true/>
      <key>FileVault</key>\n\t<${isOn}/> <key>FilesystemType</key> <string>apfs</string>
      <key>MountPoint</key> <string>${at}</string>`;
    return stateOf(systemWith('darwin', { df: `Filesystem 512-blocks\n${device} 9\n`, diskutil, fdesetup }));
  };
  assert.equal(await mac(true), 'on');
  assert.equal(await mac(false), 'off');
  assert.equal(await mac(false, { bus: 'Disk Image' }), 'unknown');
  assert.equal(await mac(true, { device: '//nas/share' }), 'unknown');
  assert.equal(await mac(true, { at: '/Volumes/Stick' }), 'unknown');
  const converting = ['Encryption in progress: Percent completed = 4', 'Decryption paused'];
  for (const fdesetup of ['', 'FileVault is Off.', ...converting.map((line) => `FileVault is On.\n${line}`)])
    assert.equal(await mac(true, { fdesetup }), 'unknown', fdesetup);
});

test("Windows is on only while BitLocker protects the folder's drive", async () => {
  const windows = (value: string, dir = 'D:\\data') =>
    stateOf(systemWith('win32', { 'powershell.exe': `${value}\r\n` }), dir);
  assert.equal(await windows('1'), 'on');
  for (const value of '23458') assert.equal(await windows(value), 'off');
  for (const value of ['', '0', '7', 'Fehler 1']) assert.equal(await windows(value), 'unknown');
  for (const dir of ['\\\\nas\\share', 'C:\\mounted']) assert.equal(await windows('1', dir), 'unknown');
});
