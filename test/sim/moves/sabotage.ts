/** Falsifies an inference of the move code. Like a real defect, it gives every member the same wrong answer. */
import { mock } from 'node:test';
import { contextJsonReplacer, hashOfParts } from '../../../main/base/formats/versions.ts';
import { Cases } from '../../../main/data/moves/late/cases.ts';
import { Acts, type VersionAt } from '../../../main/data/moves/record/acts.ts';
import { Lineage } from '../../../main/data/moves/record/lineage.ts';
import type { SeededRandom } from '../world/random.ts';

export const INFERENCES = ['basesOf', 'contains', 'survives', 'isSameNote', 'keeper'] as const;
export type Inference = (typeof INFERENCES)[number];

/** The chance that a new question gets the wrong answer. A run asks some questions once, and others hundreds of times. */
const CHANCES: Readonly<Record<Inference, number>> = {
  basesOf: 0.5,
  contains: 0.5,
  survives: 0.7,
  isSameNote: 0.05,
  keeper: 0.3,
};

export class Sabotage {
  /** The questions with a wrong answer, each with a number that chooses the answer. */
  readonly #falsified = new Map<string, number>();
  readonly #asked = new Set<string>();
  readonly #restore: () => void;
  readonly #isChosen: () => boolean;
  readonly #random: SeededRandom;

  constructor(inference: Inference, random: SeededRandom, answersMax = 1) {
    this.#random = random;
    this.#isChosen = () => this.#falsified.size < answersMax && random.chance(CHANCES[inference]);
    const { mock: replaced } = this.#replace(inference);
    this.#restore = () => replaced.restore();
  }

  get wrongAnswers(): number {
    return this.#falsified.size;
  }

  stop(): void {
    this.#restore();
  }

  /** Returns `undefined` if the question gets the right answer. */
  #choiceFor(...question: readonly unknown[]): number | undefined {
    const id = hashOfParts(JSON.stringify(question, contextJsonReplacer));
    if (!this.#asked.has(id) && this.#isChosen()) this.#falsified.set(id, this.#random.between(0, 1_000));
    this.#asked.add(id);
    return this.#falsified.get(id);
  }

  #replace(inference: Inference) {
    const choiceFor = this.#choiceFor.bind(this);
    const idOf = ({ name, version }: VersionAt): string => `${name.key} ${version.dot}`;
    const { basesOf, contains, survives } = Acts.prototype;
    const [{ isSameNote }, { keeper }] = [Lineage.prototype, Cases.prototype];
    switch (inference) {
      case 'basesOf':
        // With one input as the base, the other one's lack of its edits looks like a revert.
        return mock.method(Acts.prototype, inference, function (this: Acts, a: VersionAt, b: VersionAt) {
          const choice = choiceFor(idOf(a), idOf(b));
          return choice === undefined ? basesOf.call(this, a, b) : [choice % 2 === 0 ? a : b];
        });
      case 'contains':
        return mock.method(Acts.prototype, inference, function (this: Acts, a: VersionAt, b: VersionAt) {
          return contains.call(this, a, b) || choiceFor(idOf(a), idOf(b)) !== undefined;
        });
      case 'survives':
        return mock.method(Acts.prototype, inference, function (this: Acts, ...args: Parameters<Acts['survives']>) {
          const [name, version] = args;
          return survives.apply(this, args) === (choiceFor(idOf({ name, version })) === undefined);
        });
      case 'isSameNote':
        return mock.method(
          Lineage.prototype,
          inference,
          function (this: Lineage, ...args: Parameters<Lineage['isSameNote']>) {
            return isSameNote.apply(this, args) === (choiceFor(args) === undefined);
          },
        );
      case 'keeper':
        return mock.method(Cases.prototype, inference, function (this: Cases) {
          const right = keeper.call(this);
          const wrong = [undefined, ...this.siblings].filter((one) => one !== right);
          const choice = choiceFor(this.siblings.map(({ dot }) => dot).toSorted());
          return choice === undefined ? right : wrong[choice % wrong.length];
        });
    }
  }
}
