/**
 * The host's handle of one run of a member. The member has its own process, because it sets V8 flags, polyfills
 * `Promise`, and exits on a broken invariant. A worker thread would still share those flags, LevelDB's per-process
 * file locks and any crash of a native addon with its host.
 */
import { type ChildProcess, fork } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { fileURLToPath, URL } from 'node:url';
import { systemClock } from '../base/runtime/clock.ts';
import { RingleafError } from '../client/index.ts';
import type { MemberOptions } from './member-types.ts';
import { withOptionNames } from './options.ts';
import { type Calls, type Failure, type Launch, type Reply, type Request, STOP_TIMEOUT_MS } from './protocol.ts';

/** Ringleaf's settings, and the host's loaders, debugger, test runner and `--watch`. */
const HOST_VARIABLES = /^(RINGLEAF_.*|NODE_OPTIONS|NODE_TEST_CONTEXT|WATCH_REPORT_DEPENDENCIES)$/i;
/** The error for a crash quotes the end of the log. */
const LOG_TAIL_CHARS = 4_000;

interface PendingCall {
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Error) => void;
}

export class MemberProcess {
  /** Resolves with an error, unless `stop` ended the process. */
  readonly exited: Promise<Error | undefined>;
  readonly #child: ChildProcess;
  readonly #pending = new Map<number, PendingCall>();
  #lastId = 0;
  #logTail = '';
  #isStopping = false;
  /** Set once the process accepts no more calls. */
  #refusal: Error | undefined;

  constructor({ onLog, logLevel = 'info' }: Pick<MemberOptions, 'onLog' | 'logLevel'>, temporaryDir?: string) {
    const launch: Launch = { logLevel: onLog === undefined ? 'error' : logLevel, temporaryDir };
    const child = fork(locateScript(), [JSON.stringify(launch)], {
      execArgv: [],
      env: Object.fromEntries(Object.entries(process.env).filter(([name]) => !HOST_VARIABLES.test(name))),
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      // Ctrl-C then reaches only the host, which may still need its member while it shuts down.
      detached: true,
    });
    this.#child = child;
    this.exited = new Promise((resolve) => {
      child.once('close', (code, signal) => resolve(this.#onExit(signal ?? `exit code ${code}`)));
      child.on('error', (error) => resolve(this.#onExit(error.message)));
    });
    child.on('message', (reply: Reply) => this.#onReply(reply));
    if (child.stderr)
      createInterface({ input: child.stderr }).on('line', (line) => {
        this.#logTail = `${this.#logTail}\n${line}`.slice(-LOG_TAIL_CHARS);
        onLog?.(line);
      });
  }

  call<Name extends keyof Calls>(name: Name, ...args: Parameters<Calls[Name]>): ReturnType<Calls[Name]> {
    return new Promise<unknown>((resolve, reject) => {
      if (this.#refusal !== undefined) throw this.#refusal;
      this.#lastId += 1;
      this.#send({ id: this.#lastId, name, args });
      this.#pending.set(this.#lastId, { resolve, reject });
    }) as ReturnType<Calls[Name]>;
  }

  /**
   * Uses a message, because Windows has no signal that a process can handle.
   * @param drained Delays the message. Calls are refused at once.
   */
  async stop(drained?: Promise<void>): Promise<void> {
    this.#refusal ??= new RingleafError('CLOSED', 'The member is closed.');
    if (drained !== undefined) await drained;
    this.#isStopping = true;
    this.#send('stop');
    const cancel = systemClock.after(STOP_TIMEOUT_MS, () => this.#child.kill('SIGKILL'));
    await this.exited;
    cancel();
  }

  /** Sending fails only if the process is ending, which `#onExit` reports. */
  #send(request: Request): void {
    if (this.#child.connected) this.#child.send(request, () => undefined);
  }

  #onReply({ id, result, failure }: Reply): void {
    const call = this.#pending.get(id);
    this.#pending.delete(id);
    if (failure === undefined) call?.resolve(result);
    else call?.reject(errorOf(failure));
  }

  #onExit(reason: string): Error | undefined {
    const crash = new RingleafError('NO_CONNECTION', `The member exited unexpectedly (${reason}).${this.#logTail}`);
    this.#refusal ??= crash;
    for (const { reject } of this.#pending.values()) reject(this.#refusal);
    this.#pending.clear();
    return this.#isStopping ? undefined : crash;
  }
}

/** The build puts this module into `dist/client`. A program's bundler moves it, and may leave `import.meta` empty. */
function locateScript(): string {
  const url = import.meta.url as string | undefined;
  if (url?.startsWith('file:') === true) {
    const script = fileURLToPath(new URL(url.endsWith('.ts') ? 'child.ts' : '../main/embedded.js', url));
    if (existsSync(script)) return script;
  }
  throw new RingleafError(
    'NO_CONNECTION',
    'The member cannot start without the files of its package. If you use a bundler, mark "ringleaf" and its subpaths as external (esbuild: --external:ringleaf). Otherwise reinstall the package.',
  );
}

function errorOf({ code, message }: Failure): Error {
  const text = withOptionNames(message);
  return code === 'BAD_OPTION' ? new TypeError(text) : new RingleafError(code, text);
}
