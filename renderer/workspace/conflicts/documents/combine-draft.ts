/** The stored progress of combining one file, which outlasts the window. */
import * as v from 'valibot';
import type { KeyName } from '../../../../main/contract/index.ts';
import type { DraftStorage } from '../model/draft.ts';

const progress = {
  /** The working copy's path in the desktop app. Elsewhere, the context with which an upload replaces the version. */
  opened: v.union([v.strictObject({ path: v.string() }), v.strictObject({ context: v.string() })]),
  /** The times of the base and the versions at the start. They tell this conflict from a later one. */
  writtenAt: v.array(v.string()),
  /** The ids of the changes that are ticked off. */
  ticks: v.array(v.string()),
};

const draftSchema = v.variant('version', [
  v.strictObject({ version: v.literal(1), ...progress }),
  v.strictObject({
    version: v.literal(2),
    ...progress,
    /**
     * The places that were conflicts or questions before anything was copied. A comparison with a saved file cannot
     * tell them from a change that was copied wrongly, or from a number that is the same because it was copied.
     */
    asked: v.array(v.string()),
  }),
]);

export type CombineDraft = v.InferOutput<typeof draftSchema>;

export class CombineDrafts {
  readonly #storage: DraftStorage;
  readonly #team: string;

  constructor(storage: DraftStorage, team: string) {
    this.#storage = storage;
    this.#team = team;
  }

  read(name: KeyName): CombineDraft | null {
    const draft = v.safeParse(v.pipe(v.string(), v.parseJson(), draftSchema), this.#storage.getItem(this.#item(name)));
    return draft.success ? draft.output : null;
  }

  /** @throws if the storage is full. */
  keep(name: KeyName, draft: CombineDraft): void {
    this.#storage.setItem(this.#item(name), JSON.stringify(draft));
  }

  drop(name: KeyName): void {
    this.#storage.removeItem(this.#item(name));
  }

  #item({ bucket, key }: KeyName): string {
    return `ringleaf.combine:${JSON.stringify([this.#team, bucket, key])}`;
  }
}
