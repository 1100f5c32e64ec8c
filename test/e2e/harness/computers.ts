/** Computers on one network. Each is a network namespace with its own member and browser. */
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { chromium, type Browser } from 'playwright-core';
import { build } from '../../../main/scripts/build.ts';
import { removeDir, startMemberIn, temporaryDir, type RunningMember } from '../../cluster/harness/member-harness.ts';
import { NamespaceLab } from '../../cluster/harness/namespace-lab.ts';
import { PATIENCE_MS } from '../../patience.ts';
import { NO_PREPAINT, provideChromium, provideNamespaces } from '../../provide/index.ts';
import { openWindow, type OpenWindow } from './browser.ts';

const PORT = 4_800;

export class Computers {
  readonly lab: NamespaceLab;
  readonly members: RunningMember[] = [];
  readonly #browsers: Browser[] = [];
  readonly #dir: string;

  static async create(seats: readonly string[]): Promise<Computers> {
    await Promise.all([provideNamespaces(), build()]);
    return new Computers(await temporaryDir(), seats);
  }

  private constructor(dir: string, seats: readonly string[]) {
    this.#dir = dir;
    this.lab = new NamespaceLab(seats.map((name) => ({ name, subnet: 0 })));
  }

  /** Starts a computer's member and opens its window. */
  async start(seat: string, args: readonly string[]): Promise<OpenWindow & { readonly member: RunningMember }> {
    const prefix = this.lab.prefix(seat);
    const dataDir = join(this.#dir, seat);
    const seated = await startMemberIn(prefix, dataDir, seat, ['--no-dht', '--http', `127.0.0.1:${PORT}`, ...args]);
    const token = (await readFile(join(dataDir, 'http-token'), 'utf8')).trim();
    const member = { ...seated, url: `http://127.0.0.1:${PORT}`, port: PORT, token };
    this.members.push(member);
    const { executablePath, args: flags } = await provideChromium();
    const launcher = `${dataDir}-browser`;
    await writeFile(launcher, `#!/bin/sh\nexec ${prefix.join(' ')} ${executablePath} "$@"\n`, { mode: 0o755 });
    const browser = await chromium.launch({
      executablePath: launcher,
      args: [...flags, NO_PREPAINT],
      timeout: PATIENCE_MS,
    });
    this.#browsers.push(browser);
    return { ...(await openWindow(browser, member)), member };
  }

  async destroy(): Promise<void> {
    await Promise.all(this.#browsers.map((browser) => browser.close()));
    await Promise.all(this.members.map((member) => member.kill()));
    this.lab.destroy();
    await removeDir(this.#dir);
  }
}
