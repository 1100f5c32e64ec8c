/**
 * Identifies this computer, so that replicas are placed on different machines. The id is a hash of the system's id and
 * reveals nothing else. The query may be slow or fail.
 *
 *     Linux    /etc/machine-id
 *     macOS    IOPlatformUUID from ioreg
 *     Windows  MachineGuid from the registry
 *
 * The last result is cached in the data folder. If the query has never succeeded, a random id is used.
 */
import { execFile } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { writeDurably } from '../disk/durable.ts';

const ASK_TIMEOUT_MS = 3_000;
const ANSWER_BYTES_MAX = 1024 * 1024;
const UUID = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
const NO_UUID = /^[0-]+$/;

/** @param ask Returns the system's id for this computer, or `undefined` if it is unavailable. */
export async function machineId(dataDir: string, ask = askSystem): Promise<string> {
  const path = join(dataDir, 'machine-id');
  const kept = (await readFile(path, 'utf8').catch(() => '')).trim();
  const own = await ask();
  const isKept = /^[0-9a-f]{32}$/.test(kept);
  if (own === undefined && isKept) return kept;
  const id = own === undefined ? randomBytes(16).toString('hex') : hashed(own);
  if (id !== kept) await writeDurably(path, id, { mode: 0o600 });
  return id;
}

function hashed(own: string): string {
  return createHash('sha256').update(`ringleaf machine ${own}`).digest('hex').slice(0, 32);
}

async function askSystem(): Promise<string | undefined> {
  switch (process.platform) {
    case 'darwin':
      return platformUuidIn(await readProgramOutput('/usr/sbin/ioreg', ['-rd1', '-c', 'IOPlatformExpertDevice']));
    case 'win32':
      return registryGuidIn(
        await readProgramOutput(join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'reg.exe'), [
          'query',
          'HKLM\\SOFTWARE\\Microsoft\\Cryptography',
          '/v',
          'MachineGuid',
        ]),
      );
    default:
      return (await readFile('/etc/machine-id', 'utf8').catch(() => '')).trim() || undefined;
  }
}

/** Runs a program and returns its output, or an empty string on failure or timeout. */
async function readProgramOutput(program: string, args: readonly string[]): Promise<string> {
  try {
    const { stdout } = await promisify(execFile)(program, [...args], {
      timeout: ASK_TIMEOUT_MS,
      maxBuffer: ANSWER_BYTES_MAX,
      windowsHide: true,
    });
    return stdout;
  } catch {
    return '';
  }
}

/** Parses the output of `ioreg -rd1 -c IOPlatformExpertDevice`. */
export function platformUuidIn(text: string): string | undefined {
  return toUuid(/"IOPlatformUUID"\s*=\s*"([^"]*)"/.exec(text)?.[1]);
}

/** Parses the output of `reg query … /v MachineGuid`. */
export function registryGuidIn(text: string): string | undefined {
  return toUuid(/^\s*MachineGuid\s+REG_SZ\s+(\S*)\s*$/m.exec(text)?.[1]);
}

/** Rejects the all-zero id that some virtual machines report. */
function toUuid(text = ''): string | undefined {
  const uuid = text.toLowerCase();
  return UUID.test(uuid) && !NO_UUID.test(uuid) ? uuid : undefined;
}
