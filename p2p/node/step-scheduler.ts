/**
 * Decides when the driver passes the collected client requests to the node. Requests for keys start at the end of their
 * event loop turn. Single gets may wait longer while the previous step's gets run, so that they form larger groups.
 */
import { PARTS_BUCKET } from '../buckets.ts';
import { type Command, isKeyCommand, type KeyCommand } from '../kernel/commands.ts';
import { getPolicy } from '../kernel/get-policies.ts';
import type { Clock } from '../ports.ts';

/** A step with fewer gets indicates a light load, and delays no later get. */
const BUSY_GETS = 3;
/** A larger group saves too little to wait for it. */
const ENOUGH_GETS = 32;
const WAIT_MS_MAX = 5;

interface Step {
  gets: number;
  unanswered: number;
  /** Whether the step has a request that must not wait. */
  isUrgent: boolean;
}

const emptyStep = (): Step => ({ gets: 0, unanswered: 0, isUrgent: false });

export class StepScheduler {
  readonly #clock: Pick<Clock, 'after' | 'afterTurn'>;
  readonly #run: () => void;
  #previous = emptyStep();
  #next = emptyStep();
  #isCheckScheduled = false;
  #cancelWait: (() => void) | undefined;

  /** @param run Starts all collected requests. */
  constructor(clock: Pick<Clock, 'after' | 'afterTurn'>, run: () => void) {
    this.#clock = clock;
    this.#run = run;
  }

  /**
   * Schedules a request that has just been collected.
   * @param onAnswer Registers a listener for the request's answer.
   */
  add(command: Command, onAnswer: (listener: () => void) => void): void {
    if (!isKeyCommand(command)) return this.flush();
    this.#scheduleCheck();
    const step = this.#next;
    step.isUrgent ||= !mayWait(command);
    if (step.isUrgent) return;
    step.gets += 1;
    step.unanswered += 1;
    onAnswer(() => {
      step.unanswered -= 1;
      if (step.unanswered === 0 && this.#cancelWait !== undefined) this.#scheduleCheck();
    });
  }

  flush(): void {
    this.#cancelWait?.();
    this.#cancelWait = undefined;
    this.#previous = this.#next;
    this.#next = emptyStep();
    this.#run();
  }

  #scheduleCheck(): void {
    if (this.#isCheckScheduled) return;
    this.#isCheckScheduled = true;
    this.#clock.afterTurn(() => {
      this.#isCheckScheduled = false;
      const { gets, isUrgent } = this.#next;
      const isBusy = this.#previous.gets >= BUSY_GETS && this.#previous.unanswered > 0;
      if (isUrgent || !isBusy || gets >= ENOUGH_GETS) this.flush();
      else if (gets > 0) this.#cancelWait ??= this.#clock.after(WAIT_MS_MAX, () => this.flush());
    });
  }
}

function mayWait(command: KeyCommand): boolean {
  if (command.kind !== 'get') return false;
  const { batch, timeoutMs, policy, bucket } = command;
  const isLocal = getPolicy(policy).prefersLocal === true;
  return batch === undefined && timeoutMs === undefined && !isLocal && bucket !== PARTS_BUCKET;
}
