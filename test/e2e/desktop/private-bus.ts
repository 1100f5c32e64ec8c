/** Runs a private D-Bus with a fake service on it. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { SYSTEM_PYTHON } from '../../provide/dbus.ts';
import { requireProgram } from '../../provide/programs.ts';
import { untilShown } from './electron-harness.ts';

export interface PrivateBus {
  readonly address: string;
  /** The lines that the service has printed. */
  readonly events: readonly string[];
  /** Writes a line to the service's standard input. */
  readonly send: (line: string) => void;
  readonly stop: () => Promise<void>;
}

/**
 * The bus has its socket in `dir`, and can start no service.
 * @param script A Python script in this folder. It takes the address of the bus, and prints `ready`.
 */
export async function startPrivateBus(dir: string, script: string): Promise<PrivateBus> {
  const address = `unix:path=${join(dir, 'bus')}`;
  const config = join(dir, 'bus.conf');
  const policy = '<allow own="*"/><allow send_destination="*"/><allow receive_sender="*"/>';
  await writeFile(
    config,
    `<busconfig><listen>${address}</listen><policy context="default">${policy}</policy></busconfig>`,
  );
  const bus = spawn(requireProgram('dbus-daemon'), [`--config-file=${config}`, '--nofork', '--print-address'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    await untilShown(() => bus.stdout.read() !== null);
    const service = spawn(SYSTEM_PYTHON, [join(import.meta.dirname, script), address], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    const exited = once(service, 'exit');
    const events: string[] = [];
    createInterface({ input: service.stdout }).on('line', (line) => events.push(line));
    await untilShown(() => events.includes('ready'));
    const stop = async (): Promise<void> => {
      // The script fails if its bus stops first.
      service.kill();
      await exited;
      bus.kill();
    };
    return { address, events, send: (line) => void service.stdin.write(`${line}\n`), stop };
  } catch (error) {
    bus.kill();
    throw error;
  }
}
