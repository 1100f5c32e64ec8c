/** Users who create, edit, move and delete notes at a few titles, so that their actions often collide. */
import type { KeyName } from '../../../main/contract/index.ts';
import { moveKey } from '../../../main/data/moves/moving/move-key.ts';
import { isLive } from '../../../main/base/formats/versions.ts';
import { hasCode } from '../../../main/shared/reads.ts';
import type { SeededRandom } from '../world/random.ts';
import { BUCKET, textOf, type MoveTeam } from './team.ts';

export const TITLES = ['a', 'b', 'c', 'd', 'e', 'f'] as const;
export type Action = 'create' | 'edit' | 'move' | 'swap' | 'delete';

/** A note starts with its id, such as `n1`. Each edit replaces one of its lines by a mark, such as `n1-e7`. */
const LINES = 12;
const RETRY_MS = 1_000;
const TRIES_MAX = 300;

export class Users {
  /** The ids and marks whose write was acknowledged. */
  readonly acknowledged = new Set<string>();
  /** The ids and marks that a user saw and then deleted. */
  readonly deleted = new Set<string>();
  moves = 0;
  /** The actions that have not ended. */
  busy = 0;
  readonly #team: MoveTeam;
  #serial = 0;

  constructor(team: MoveTeam) {
    this.#team = team;
  }

  async perform(action: Action, member: string, random: SeededRandom): Promise<void> {
    this.busy += 1;
    try {
      const keys = this.#team.portsOf(member);
      const names = TITLES.map(nameOf);
      const reads = await Promise.all(names.map((name) => keys.read(name)));
      const used = names.filter((_, at) => reads[at]?.siblings.some(isLive));
      const free = names.filter((name) => !used.includes(name));
      const pick = (some: readonly KeyName[]): KeyName => random.pick(some.length > 0 ? some : names);
      const [one, other, third] = [pick(used), pick(used), pick(free)];
      if (action === 'create') await this.create(member, third, random.chance(0.5));
      else if (action === 'edit') await this.#edit(member, one, random);
      else if (action === 'delete') await this.#delete(member, one);
      else if (action === 'move') await this.#move(member, one, third);
      else
        for (const [from, to] of [
          [one, third],
          [other, one],
          [third, other],
        ] as const)
          await this.#move(member, from, to);
    } finally {
      this.busy -= 1;
    }
  }

  /** @param isBlind Writes without a context, as a program may. */
  async create(member: string, name: KeyName, isBlind: boolean): Promise<void> {
    const keys = this.#team.portsOf(member);
    const { siblings, context } = await keys.read(name);
    // A write over a user's deletion continues the deleted note, as an undelete does.
    if (siblings.some(({ origin, value }) => value !== undefined || origin !== 'moved')) return;
    const id = `n${(this.#serial += 1)}`;
    const text = [id, ...Array.from({ length: LINES }, (_, line) => `line ${line} of ${id}`)].join('\n\n');
    await keys.write({ ...name, ...textual(text), context: isBlind ? '' : context, writeId: id });
    this.acknowledged.add(id);
  }

  /** The user reads, thinks, and saves with the context of that read. */
  async #edit(member: string, name: KeyName, random: SeededRandom): Promise<void> {
    const keys = this.#team.portsOf(member);
    const { siblings, context } = await keys.read(name);
    const [note, ...others] = siblings;
    if (note === undefined || !isLive(note) || others.length > 0) return;
    const [id = '', ...lines] = textOf(note).split('\n\n');
    const serial = (this.#serial += 1);
    // Edits rarely pick the same line, and then they clash.
    const line = random.chance(0.1) ? 0 : serial % LINES;
    if (lines[line]?.startsWith('line') !== true) return;
    await this.#team.sleep(random.pick([0, 100, 3_000]));
    const mark = `${id}-e${serial}`;
    await keys.write({ ...name, ...textual([id, ...lines.with(line, mark)].join('\n\n')), context, writeId: mark });
    this.acknowledged.add(mark);
  }

  async #delete(member: string, name: KeyName): Promise<void> {
    const keys = this.#team.portsOf(member);
    const { siblings, context } = await keys.read(name);
    if (!siblings.some(isLive)) return;
    for (const mark of siblings.flatMap((sibling) => marksIn(textOf(sibling)))) this.deleted.add(mark);
    await keys.write({ ...name, value: undefined, contentType: '', context, writeId: `d${(this.#serial += 1)}` });
  }

  /** Repeats an interrupted move, as the journal does after a restart. */
  async #move(member: string, from: KeyName, to: KeyName): Promise<void> {
    for (let tries = 0; tries < TRIES_MAX && from.key !== to.key; tries += 1) {
      try {
        await moveKey(this.#team.portsOf(member), from, to);
        this.moves += 1;
        return;
      } catch (error) {
        if (!(['NO_TEAM', 'QUORUM_UNREACHABLE', 'STORE_READ_ONLY'] as const).some((code) => hasCode(error, code)))
          throw error;
        await this.#team.sleep(RETRY_MS);
      }
    }
  }
}

export function nameOf(key: string): KeyName {
  return { bucket: BUCKET, key };
}

/** A note's id, followed by the marks of its edits. */
export function marksIn(text: string): readonly string[] {
  return text.split('\n\n').filter((line) => /^n\d+(?:-e\d+)?$/.test(line));
}

function textual(text: string): { readonly value: Uint8Array; readonly contentType: string } {
  return { value: Buffer.from(text), contentType: 'text/markdown' };
}
