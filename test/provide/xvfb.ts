import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { lacksPackages, Unavailable } from './need.ts';
import { findProgram } from './programs.ts';

export interface Xvfb {
  /** The value for `DISPLAY`. */
  readonly display: string;
  readonly stop: () => Promise<void>;
}

const START_TIMEOUT_MS = 15_000;

/** Starts a private display. Xvfb picks a free number and reports it once it is listening. */
export async function provideXvfb(): Promise<Xvfb> {
  const program = findXvfb();
  const args = ['-displayfd', '3', '-screen', '0', '1600x1000x24', '-nolisten', 'tcp', '-noreset'];
  const child = spawn(program, args, { stdio: ['ignore', 'ignore', 'ignore', 'pipe'] });
  const exited = once(child, 'exit');
  const killOnExit = (): void => void child.kill('SIGKILL');
  process.once('exit', killOnExit);
  const stop = async (): Promise<void> => {
    process.removeListener('exit', killOnExit);
    child.kill('SIGTERM');
    await exited;
  };
  try {
    return { display: `:${await numberFrom(child.stdio[3])}`, stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** @throws {Unavailable} if Xvfb is missing. */
export function findXvfb(): string {
  if (process.platform !== 'linux') throw new Unavailable("the desktop tests use Linux's Xvfb and /proc");
  const program = findProgram('Xvfb');
  if (program === undefined) throw lacksPackages('Xvfb cannot be found', ['xvfb', 'fonts-dejavu-core']);
  return program;
}

async function numberFrom(pipe: unknown): Promise<string> {
  if (!(pipe instanceof Object) || !(Symbol.asyncIterator in pipe)) throw new Error('Xvfb has no pipe');
  const stream = pipe as NodeJS.ReadableStream;
  const deadline = AbortSignal.timeout(START_TIMEOUT_MS);
  const answer: unknown[] = await once(stream, 'data', { signal: deadline });
  const number = String(answer[0]).trim();
  if (!/^\d+$/.test(number)) throw new Error(`Xvfb named no display: ${number}`);
  return number;
}
