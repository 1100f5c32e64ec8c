/** Runs a private D-Bus with `fake-logind.py` on it. */
import { spawn } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { TestContext } from 'node:test';
import { checkFakeLogind, SYSTEM_PYTHON } from '../../provide/logind.ts';
import { assertDeclared } from '../../provide/need.ts';
import { requireProgram } from '../../provide/programs.ts';
import { untilShown } from './electron-harness.ts';

export interface FakeLogind {
  /** The value for `DBUS_SYSTEM_BUS_ADDRESS`. */
  readonly address: string;
  /** The lines that the script has printed. */
  readonly events: readonly string[];
  readonly announceShutdown: () => void;
}

/** The bus has its socket in `dir`, can start no service, and stops with the test. */
export async function startFakeLogind(t: TestContext, dir: string): Promise<FakeLogind> {
  assertDeclared('logind');
  checkFakeLogind();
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
    const script = join(import.meta.dirname, 'fake-logind.py');
    const logind = spawn(SYSTEM_PYTHON, [script, address], { stdio: ['pipe', 'pipe', 'inherit'] });
    t.after(() => void logind.kill());
    const events: string[] = [];
    createInterface({ input: logind.stdout }).on('line', (line) => events.push(line));
    await untilShown(() => events.includes('ready'));
    return { address, events, announceShutdown: () => void logind.stdin.write('\n') };
  } finally {
    // Hooks run in order, and the script fails if its bus stops first.
    t.after(() => void bus.kill());
  }
}
