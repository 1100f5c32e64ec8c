/**
 * Runs an Electron app, and controls it over an IPC channel that is silent between commands. Playwright would keep a
 * debugger attached, and emulate focus and visibility.
 */
import assert from 'node:assert/strict';
import { spawn, type ChildProcess } from 'node:child_process';
import { on } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { orphansAfter } from '../../e2e/desktop/orphans.ts';
import { PATIENCE_MS } from '../../patience.ts';
import { provideXvfb } from '../../provide/index.ts';
import { isRoot } from '../../provide/programs.ts';
import { killProcess } from '../processes.ts';

/** Runs before the app's own code. Commands can use `app`, and `opened`: the first window, once it has a document. */
const REMOTE = `
import { app, BrowserWindow } from 'electron';
const opened = new Promise((resolve) =>
  app.once('browser-window-created', (_event, window) => window.webContents.once('dom-ready', () => resolve(window))),
);
process.on('message', (code) =>
  Promise.resolve().then(() => eval(code)).then(
    (result) => process.send({ result }),
    (error) => process.send({ error: String(error) }),
  ),
);
process.on('disconnect', () => app.exit());
`;

export interface Site {
  readonly dir: string;
  /** The path of Electron's executable. */
  readonly electron: string;
  /** Stops the processes, also after a failed start. */
  readonly cleanup: (stop: () => Promise<void>) => void;
}

export class App {
  readonly dataDir: string;
  readonly #spawn: (args: readonly string[]) => ChildProcess;
  #child: ChildProcess | undefined;

  /** Gives the app its own display, where no other window takes the focus. @param main Its main process's code. */
  static async create(site: Site, main: string, args: readonly string[] = []): Promise<App> {
    const { dir, cleanup } = site;
    await mkdir(join(dir, 'data'), { recursive: true, mode: 0o700 });
    await writeFile(join(dir, 'package.json'), '{"name":"bench","version":"1.0.0","type":"module","main":"index.js"}');
    await writeFile(join(dir, 'index.js'), REMOTE + main);
    // Xvfb has no tray, and the app stays hidden only if D-Bus reports one.
    await writeFile(join(dir, 'dbus-send'), '#!/bin/sh\necho "boolean true"\n', { mode: 0o755 });
    const { display, stop } = await provideXvfb();
    cleanup(stop);
    const app = new App(site, display, args);
    cleanup(() => app.stop());
    return app;
  }

  private constructor({ dir, electron }: Site, display: string, fixedArgs: readonly string[]) {
    this.dataDir = join(dir, 'data');
    const env = {
      ...process.env,
      ELECTRON_RUN_AS_NODE: undefined,
      DISPLAY: display,
      PATH: [dir, process.env['PATH']].join(delimiter),
      RINGLEAF_DATA_DIR: this.dataDir,
    };
    this.#spawn = (args) =>
      spawn(electron, [...(isRoot() ? ['--no-sandbox'] : []), dir, ...fixedArgs, ...args], {
        env,
        stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
      });
  }

  get pid(): number {
    return this.#child?.pid ?? assert.fail('The app has not started.');
  }

  start(...args: readonly string[]): void {
    this.#child = this.#spawn(args);
  }

  async stop(): Promise<void> {
    if (this.#child !== undefined) await killProcess(this.#child, 'SIGTERM');
    await orphansAfter(`RINGLEAF_DATA_DIR=${this.dataDir}`);
  }

  /** Acts like a click on the app's icon. */
  async show(): Promise<void> {
    await this.#inMain("app.emit('activate')");
    await this.until('!document.hidden && document.hasFocus()');
  }

  async closeToTray(): Promise<void> {
    await this.#inMain('opened.then((window) => window.close())');
    await this.until('document.hidden');
  }

  async hasVisibleWindow(): Promise<boolean> {
    return (await this.#inMain('BrowserWindow.getAllWindows().some((window) => window.isVisible())')) === true;
  }

  inPage(code: string): Promise<unknown> {
    return this.#inMain(
      `opened.then(({ webContents }) => webContents.mainFrame.executeJavaScript(${JSON.stringify(code)}))`,
    );
  }

  /** Waits until an expression in the page is truthy. */
  async until(condition: string): Promise<void> {
    await this.inPage(`(async () => { while (!(${condition})) await new Promise((next) => setTimeout(next, 10)); })()`);
  }

  /** The page's JavaScript heap after a full collection. */
  async liveHeapMib(): Promise<number> {
    const bytes = await this.#inMain(`opened.then(async ({ webContents: { debugger: tools } }) => {
      tools.attach();
      await tools.sendCommand('HeapProfiler.collectGarbage');
      const { usedSize } = await tools.sendCommand('Runtime.getHeapUsage');
      tools.detach();
      return usedSize;
    })`);
    return Number(bytes) / 2 ** 20;
  }

  /** Only one command may be in flight. */
  async #inMain(code: string): Promise<unknown> {
    const child = this.#child ?? assert.fail('The app has not started.');
    const replies = on(child, 'message', { close: ['exit'], signal: AbortSignal.timeout(PATIENCE_MS) });
    child.send(code);
    try {
      for await (const [{ result, error }] of replies as AsyncIterable<[{ result?: unknown; error?: string }]>)
        return error === undefined ? result : assert.fail(error);
      throw new Error('The app exited.');
    } catch (error) {
      throw new Error(`The app in ${this.dataDir} failed to run: ${code}`, { cause: error });
    }
  }
}
