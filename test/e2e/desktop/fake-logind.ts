/** Runs `fake-logind.py` on a private D-Bus. */
import type { TestContext } from 'node:test';
import { checkPrivateBus } from '../../provide/dbus.ts';
import { assertDeclared } from '../../provide/need.ts';
import { startPrivateBus } from './private-bus.ts';

export interface FakeLogind {
  /** The value for `DBUS_SYSTEM_BUS_ADDRESS`. */
  readonly address: string;
  /** The lines that the script has printed. */
  readonly events: readonly string[];
  readonly announceShutdown: () => void;
}

/** The bus has its socket in `dir`, and stops with the test. */
export async function startFakeLogind(t: TestContext, dir: string): Promise<FakeLogind> {
  assertDeclared('logind');
  checkPrivateBus();
  const { address, events, send, stop } = await startPrivateBus(dir, 'fake-logind.py');
  t.after(stop);
  return { address, events, announceShutdown: () => send('') };
}
