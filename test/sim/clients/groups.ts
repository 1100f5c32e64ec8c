/** Sends the commands that a group of operations issues at one instant together: see `Group`. */
import type { Command } from '../../../p2p/kernel/commands.ts';
import { isKeyCommand } from '../../../p2p/kernel/commands.ts';
import type { Request, SimMember } from '../world/member.ts';
import type { EventQueue } from '../world/queue.ts';
import type { Group } from '../plans/step.ts';
import { demand } from '../checkers/violation.ts';

/** Builds a request at the moment it is sent, so that its checkers start from the state of that moment. */
export type Prepare = (member: SimMember) => Request<Command>;

/** Calls `send` with the member that receives a request: now, later or never. */
export type WithMember = (send: (member: SimMember) => void) => void;

export class Groups {
  /** The number of batches that await their reply. */
  underWay = 0;
  readonly #queue: EventQueue;
  readonly #collected = new Map<string, Prepare[]>();

  constructor(queue: EventQueue) {
    this.#queue = queue;
  }

  add({ kind, name }: Group, prepare: Prepare, withMember: WithMember): void {
    const collected = this.#collected.get(name);
    if (collected !== undefined) {
      collected.push(prepare);
      return;
    }
    const all = [prepare];
    this.#collected.set(name, all);
    this.#queue.after(0, () => {
      this.#collected.delete(name);
      withMember((member) => {
        const requests = all.map((one) => one(member));
        if (kind === 'batch') this.#sendBatch(member, requests);
        else member.executeAll(requests);
      });
    });
  }

  #sendBatch(member: SimMember, requests: readonly Request<Command>[]): void {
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
