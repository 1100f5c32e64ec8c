/**
 * The stored draft of a merge: the choices, and a snapshot of the questions that they answer. There is one draft per key.
 * Stored drafts are validated as untrusted input.
 */
import * as v from 'valibot';
import type { KeyName } from '../../../../main/contract/index.ts';
import { migrateMergeDraft } from '../../../client/draft-migrations.ts';
import { carryOver, snapshotOf, snapshotSchema, versionsOf, type Carried } from './carry-over.ts';
import type { MergeModel } from './merge-model.ts';
import { choiceSchema, type Choices, type Resolution } from './resolution.ts';

const VERSION = 3;
const CHARS_MAX = 2_000_000;

const choicesSchema = v.pipe(
  v.array(v.tuple([v.string(), choiceSchema])),
  v.transform((entries): Choices => Object.fromEntries(entries)),
);
const draftSchema = v.strictObject({
  version: v.literal(VERSION),
  /** The causal context of the versions that the choices refer to. */
  context: v.string(),
  choices: choicesSchema,
  past: v.pipe(v.array(choicesSchema), v.maxLength(100)),
  unplaced: v.array(v.strictObject({ label: v.string(), text: v.string() })),
  ...snapshotSchema.entries,
});

export type Draft = v.InferOutput<typeof draftSchema>;

export function writeDraft(context: string, model: MergeModel, { choices, past, unplaced }: Resolution): string {
  const draft = {
    version: VERSION,
    context,
    choices: Object.entries(choices),
    unplaced,
    ...snapshotOf(model, choices),
  };
  const whole = JSON.stringify({ ...draft, past: past.map(Object.entries) });
  return whole.length <= CHARS_MAX ? whole : JSON.stringify({ ...draft, past: [] });
}

/** Returns `undefined` if the text is not a valid draft. */
export function readDraft(text: string): Draft | undefined {
  const draft = v.safeParse(v.pipe(v.string(), v.parseJson(), v.transform(migrateMergeDraft), draftSchema), text);
  return draft.success ? draft.output : undefined;
}

/**
 * Restores the choices that still apply. Even with the same context, the questions change when a base that was
 * unreachable becomes available.
 * @param model `null` if the conflict has been resolved elsewhere.
 */
export function restoreMergeDraft(draft: Draft, context: string, model: MergeModel | null): Carried {
  // The same context implies the same versions, even if a migrated draft does not list them.
  const versions = model !== null && draft.context === context ? versionsOf(model) : draft.versions;
  return carryOver({ ...draft, versions }, { ...draft, typing: null }, model);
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
    if (Object.keys(resolution.choices).length === 0 && resolution.unplaced.length === 0) this.drop();
    else this.#storage.setItem(this.#name, writeDraft(context, model, resolution));
  }

  drop(): void {
    this.#storage.removeItem(this.#name);
  }
}
