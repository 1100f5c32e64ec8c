/**
 * A merge that was begun, written down: the answers, and a fingerprint of each question they
 * answer. A draft is one a key, whatever was read meanwhile: when the versions changed, answers to
 * questions that stayed the same still hold, the others are asked again.
 *
 * What is read back is hostile text.
 */
import * as v from 'valibot';
import type { MergeModel } from './merge-model.ts';
import {
  answersOf,
  choiceSchema,
  questionOf,
  stillAnswered,
  type Answer,
  type Choices,
  type Resolution,
} from './resolution.ts';

const answers = v.array(v.tuple([v.string(), choiceSchema]));
const fingerprints = v.array(v.tuple([v.string(), v.string()]));
const draftSchema = v.strictObject({
  context: v.string(),
  choices: answers,
  questions: fingerprints,
  /** What was taken from a version; older drafts lack it. */
  taken: v.optional(fingerprints),
  past: v.pipe(v.array(answers), v.maxLength(100)),
});

export interface Draft {
  /** Context of the reading that was answered. */
  readonly context: string;
  readonly choices: Choices;
  /** By decision. */
  readonly answers: ReadonlyMap<string, Answer>;
  /** Fingerprints of all questions there were, by decision; older drafts have those that were answered. */
  readonly questions: ReadonlyMap<string, string>;
  /** Oldest first. */
  readonly past: readonly Choices[];
}

export interface Restored {
  readonly resolution: Resolution;
  /** Answers that no longer fit. */
  readonly lost: number;
}

const CHARS_MAX = 2_000_000;

export function writeDraft(context: string, model: MergeModel, { choices, past }: Resolution): string {
  const answers = [...answersOf(model, choices)];
  const questions = model.decisions.map((decision) => [decision.id, questionOf(decision)]);
  const taken = answers.flatMap(([id, answer]) => (answer.taken === undefined ? [] : [[id, answer.taken]]));
  const draft = { context, choices: Object.entries(choices), questions, taken, past: past.map(Object.entries) };
  const whole = JSON.stringify(draft);
  return whole.length <= CHARS_MAX ? whole : JSON.stringify({ ...draft, past: [] });
}

/** `undefined` for anything that is not a draft. */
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

/** A draft on a reading: whole when it is the one that was answered, else what still fits. */
export function restore(draft: Draft, context: string, model: MergeModel): Restored {
  // The same versions ask something else once their common version can be had: the device that has it was away.
  const now = new Map(model.decisions.map((decision) => [decision.id, questionOf(decision)]));
  if (draft.context === context && [...draft.questions].every(([id, question]) => now.get(id) === question)) {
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
