/**
 * The stored draft of a merge: the choices, and a fingerprint of each decision. There is one draft per key. If the
 * versions have changed, choices for unchanged decisions are restored and the rest are dropped.
 *
 * Stored drafts are validated as untrusted input.
 */
import * as v from 'valibot';
import type { MergeModel } from './merge-model.ts';
import {
  answersOf,
  choiceSchema,
  decisionFingerprint,
  isOffered,
  stillAnswered,
  type Answer,
  type Choices,
  type Resolution,
} from './resolution.ts';
import type { KeyName } from '../../../../main/contract/index.ts';

const answers = v.array(v.tuple([v.string(), choiceSchema]));
const fingerprints = v.array(v.tuple([v.string(), v.string()]));
const draftSchema = v.strictObject({
  context: v.string(),
  choices: answers,
  questions: fingerprints,
  /** Fingerprints of the values taken from versions. Missing in older drafts. */
  taken: v.optional(fingerprints),
  past: v.pipe(v.array(answers), v.maxLength(100)),
});

export interface Draft {
  /** The causal context of the versions that the choices refer to. */
  readonly context: string;
  readonly choices: Choices;
  /** Keyed by decision id. */
  readonly answers: ReadonlyMap<string, Answer>;
  /** The fingerprint of every decision, by id. Older drafts have only the answered decisions. */
  readonly questions: ReadonlyMap<string, string>;
  /** Undo history, oldest first. */
  readonly past: readonly Choices[];
}

export interface Restored {
  readonly resolution: Resolution;
  /** The number of choices dropped because their decision changed. */
  readonly lost: number;
}

const CHARS_MAX = 2_000_000;

export function writeDraft(context: string, model: MergeModel, { choices, past }: Resolution): string {
  const answers = [...answersOf(model, choices)];
  const questions = model.decisions.map((decision) => [decision.id, decisionFingerprint(decision)]);
  const taken = answers.flatMap(([id, answer]) => (answer.taken === undefined ? [] : [[id, answer.taken]]));
  const draft = { context, choices: Object.entries(choices), questions, taken, past: past.map(Object.entries) };
  const whole = JSON.stringify(draft);
  return whole.length <= CHARS_MAX ? whole : JSON.stringify({ ...draft, past: [] });
}

/** Returns `undefined` if the text is not a valid draft. */
export function readDraft(text: string): Draft | undefined {
  try {
    const draft = v.safeParse(draftSchema, JSON.parse(text));
    if (!draft.success) return undefined;
    const { context, choices, past } = draft.output;
    return {
      context,
      choices: Object.fromEntries(choices),
      answers: answersIn(draft.output),
      questions: new Map(draft.output.questions),
      past: past.map((step) => Object.fromEntries(step)),
    };
  } catch {
    return undefined;
  }
}

/** Restores the whole draft if the key's causal context is unchanged, or else only the choices that still apply. */
export function restoreMergeDraft(draft: Draft, context: string, model: MergeModel): Restored {
  // An equal context is not enough: the decisions change when a base that was unreachable becomes available.
  const now = new Map(model.decisions.map((decision) => [decision.id, decisionFingerprint(decision)]));
  const isUnchanged =
    [...draft.questions].every(([id, question]) => now.get(id) === question) &&
    model.decisions.every((decision) => isOffered(decision, draft.choices[decision.id]));
  if (draft.context === context && isUnchanged) {
    return { resolution: { choices: draft.choices, past: draft.past, typing: null }, lost: 0 };
  }
  const resolution = stillAnswered(draft.answers, model);
  return { resolution, lost: Object.keys(draft.choices).length - Object.keys(resolution.choices).length };
}

function answersIn({ choices, questions, taken }: v.InferOutput<typeof draftSchema>): ReadonlyMap<string, Answer> {
  const choiceOf = new Map(choices);
  const takenOf = new Map(taken);
  return new Map(
    questions.flatMap(([id, question]) => {
      const choice = choiceOf.get(id);
      const cell = takenOf.get(id);
      return choice === undefined
        ? []
        : [[id, { choice, question, ...(cell !== undefined && { taken: cell }) }] as const];
    }),
  );
}

export type DraftStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

export class MergeDraft {
  readonly #storage: DraftStorage;
  readonly #name: string;

  /** Stores the draft of one key as one storage entry. `team` keeps the drafts of different teams separate. */
  constructor(storage: DraftStorage, team: string, { bucket, key }: KeyName) {
    this.#storage = storage;
    this.#name = `ringleaf.merge:${JSON.stringify([team, bucket, key])}`;
  }

  read(): Draft | undefined {
    const stored = this.#storage.getItem(this.#name);
    return stored === null ? undefined : readDraft(stored);
  }

  /** @throws if the storage is full. */
  keep(context: string, model: MergeModel, resolution: Resolution): void {
    if (Object.keys(resolution.choices).length === 0) this.drop();
    else this.#storage.setItem(this.#name, writeDraft(context, model, resolution));
  }

  drop(): void {
    this.#storage.removeItem(this.#name);
  }
}
