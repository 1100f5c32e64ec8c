/** A child process for runs of whole members, which replace parts of Node. */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { CACHE } from '../../runner/project.ts';

/** The compile cache halves the time that a worker needs to start. */
const ENV = { NODE_COMPILE_CACHE: join(CACHE, 'compiled'), ...process.env };

/** Starts with its first task. Loading and optimizing a member costs as much as several runs, so tests share a worker. */
export class MemberWorker<Task extends object, Result> {
  readonly #script: URL;
  readonly #describe: (task: Task) => string;
  #running: { readonly child: ChildProcess; readonly exited: Promise<unknown[]> } | undefined;

  constructor(script: URL, describe: (task: Task) => string) {
    this.#script = script;
    this.#describe = describe;
  }

  /**
   * Only one task may run at a time.
   * @throws Error if the process exits during the task. The next task starts another.
   */
  async run(task: Task): Promise<Result> {
    const { child, exited } = (this.#running ??= this.#start());
    child.send(task);
    const [result] = (await Promise.race([once(child, 'message'), exited])) as Result[];
    if (result !== undefined) return result;
    this.#running = undefined;
    throw new Error(`the worker ended during ${this.#describe(task)}`);
  }

  async stop(): Promise<void> {
    if (this.#running?.child.connected === true) this.#running.child.disconnect();
    await this.#running?.exited;
  }

  #start() {
    const child = fork(this.#script, { env: ENV, execArgv: ['--max-semi-space-size=64'] });
    return { child, exited: once(child, 'exit').then(() => []) };
  }
}

/** Distributes the tasks over the workers, and then stops them. */
export async function runTasks<Task extends object, Result>(
  tasks: readonly Task[],
  workers: readonly MemberWorker<Task, Result>[],
  onResult: (result: Result, task: Task) => void,
): Promise<void> {
  const waiting = tasks.values();
  const work = async (worker: MemberWorker<Task, Result>): Promise<void> => {
    try {
      for (const task of waiting) onResult(await worker.run(task), task);
    } finally {
      await worker.stop();
    }
  };
  await Promise.all(workers.map(work));
}
