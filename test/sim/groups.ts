/** Sends the commands that a group of operations issues at one instant as one `batch`, and splits the reply. */
import type { Command, Outcome } from '../../p2p/kernel/commands.ts';
import { isKeyCommand } from '../../p2p/kernel/commands.ts';
import type { SimMember } from './member.ts';
import type { EventQueue } from './queue.ts';
import type { Group } from './step.ts';
import { demand } from './violation.ts';

export interface Request {
  readonly command: Command;
  /** Receives `undefined` if the process ended before replying. */
  readonly answer: (outcome: Outcome | undefined) => void;
}

/** Builds a request at the moment it is sent, so that its checkers start from the state of that moment. */
export type Prepare = (member: SimMember) => Request;

/** Calls `send` with the member that receives a request: now, later or never. */
export type WithMember = (send: (member: SimMember) => void) => void;

export class Groups {
  /** The number of groups that await their reply. */
  underWay = 0;
  readonly #queue: EventQueue;
  readonly #collected = new Map<string, Prepare[]>();

  constructor(queue: EventQueue) {
    this.#queue = queue;
  }

  add({ name }: Group, prepare: Prepare, withMember: WithMember): void {
    const collected = this.#collected.get(name);
    if (collected !== undefined) {
      collected.push(prepare);
      return;
    }
    const all = [prepare];
    this.#collected.set(name, all);
    this.#queue.after(0, () => {
      this.#collected.delete(name);
      withMember((member) =>
        this.#sendBatch(
          member,
          all.map((one) => one(member)),
        ),
      );
    });
  }

  #sendBatch(member: SimMember, requests: readonly Request[]): void {
    const commands = requests.map(({ command }) => command);
    if (!commands.every(isKeyCommand)) throw new Error('a batch holds only commands for one key');
    this.underWay += 1;
    member.execute({ kind: 'batch', commands }, (outcome) => {
      this.underWay -= 1;
      demand(
        outcome?.kind === 'batch'
          ? outcome.outcomes.length === commands.length
          : outcome === undefined || outcome.kind === 'overloaded',
        'replies',
        () => `a batch of ${commands.length} was answered with ${JSON.stringify(outcome)}`,
      );
      for (const [index, { answer }] of requests.entries())
        answer(outcome?.kind === 'batch' ? outcome.outcomes[index] : outcome);
    });
  }
}
