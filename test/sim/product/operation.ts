import type { Choices } from './choices.ts';
import type { Person } from './person.ts';

export interface Operation {
  /** The relative frequency. */
  readonly weight: number;
  /** Every seed draws it. Each seed leaves out about half of the others. */
  readonly isBasic?: true;
  /** It runs a job, in which the device may crash. */
  readonly isJob?: true;
  /** It also applies to a device that is off, or a reader. */
  readonly isForAll?: true;
  /** Chooses the arguments, without calling a member. */
  readonly draw?: (choose: Choices) => readonly string[];
  /** Makes the calls, and tells the model what was acknowledged. */
  readonly run: (person: Person, ...args: string[]) => Promise<unknown>;
}
