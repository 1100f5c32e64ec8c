/**
 * Users who change the counts of a few records, retry at other members, edit other fields, move the records and import
 * old backups. The n-th change is ±5^n, so a count's digits show how often it includes each change.
 */
import { prepareAddition } from '../../../main/data/counts/add.ts';
import type { KeyName } from '../../../main/contract/index.ts';
import { lineageSeenBy, staysOf } from '../../../main/data/moves/record/origin.ts';
import { covering, isLive } from '../../../main/base/formats/versions.ts';
import { arrivalsIn } from '../../../main/data/moves/record/marks.ts';
import { moveKey } from '../../../main/data/moves/moving/move-key.ts';
import { hasCode } from '../../../main/shared/reads.ts';
import type { ReadOutcome, ReadSibling } from '../../../p2p/index.ts';
import { textOf, type MoveTeam } from '../moves/team.ts';
import { nameOf, TITLES } from '../moves/users.ts';
import type { SeededRandom } from '../world/random.ts';

export type Action = 'add' | 'edit' | 'create' | 'move' | 'swap' | 'import';

export interface Change {
  readonly record: string;
  readonly sign: 1 | -1;
  isAcknowledged: boolean;
  /** The key and arrivals of the record at the first attempt. */
  firstAt?: string;
}

export interface StockRecord {
  readonly id: string;
  readonly stock: number;
}

/** 5^22 is still a safe integer. */
const CHANGES_MAX = 22;
const RETRY_MS = 1_000;
const TRIES_MAX = 300;

export class StockUsers {
  /** An id occurs twice if two members created it apart. */
  readonly created: string[] = [];
  readonly changes: Change[] = [];
  retries = 0;
  /** The actions that have not ended. */
  busy = 0;
  readonly #team: MoveTeam;
  readonly #members: readonly string[];
  /** The last addition of each member. A member runs the additions of a key in turn. */
  readonly #turns = new Map<string, Promise<unknown>>();
  #serial = 0;

  constructor(team: MoveTeam, members: readonly string[]) {
    this.#team = team;
    this.#members = members;
  }

  async perform(action: Action, member: string, random: SeededRandom): Promise<void> {
    this.busy += 1;
    try {
      const all = await this.#readAll(member);
      const used = all.filter(({ read }) => read.siblings.some(isLive));
      const free = all.filter((one) => !used.includes(one));
      const pick = (some: typeof all): (typeof all)[number] => random.pick(some.length > 0 ? some : all);
      const [one, other, third] = [pick(used), pick(used), pick(free)];
      if (action === 'add') await this.#add(member, one.read.siblings.find(isLive), random);
      else if (action === 'edit') await this.#edit(member, one.name, one.read, random);
      else if (action === 'create') await this.create(member, third.name);
      else if (action === 'import') await this.#importLater(member, one.name, random);
      else await this.#move(member, one.name, third.name);
      if (action !== 'swap') return;
      await this.#move(member, other.name, one.name);
      await this.#move(member, third.name, other.name);
    } finally {
      this.busy -= 1;
    }
  }

  async create(member: string, name: KeyName): Promise<void> {
    const ports = this.#team.portsOf(member);
    const keys = ports;
    const { siblings, context } = await keys.read(name);
    if (siblings.some(isLive)) return;
    // Records that are created at one title at the same time are one record.
    const past = covering(siblings);
    const id = `${name.key}-${staysOf(await lineageSeenBy(ports, name, past), past)[0]}`;
    this.created.push(id);
    await keys.write({ ...name, ...json({ id, stock: 0 }), context, writeId: `new-${(this.#serial += 1)}` });
  }

  async #readAll(member: string): Promise<readonly { readonly name: KeyName; readonly read: ReadOutcome }[]> {
    const keys = this.#team.portsOf(member);
    return Promise.all(TITLES.map(nameOf).map(async (name) => ({ name, read: await keys.read(name) })));
  }

  async #add(first: string, version: ReadSibling | undefined, random: SeededRandom): Promise<void> {
    if (version === undefined || this.changes.length === CHANGES_MAX) return;
    const change: Change = { record: recordIn(version).id, sign: random.pick([1, -1]), isAcknowledged: false };
    const place = this.changes.push(change) - 1;
    for (let member = first, tries = 0; tries < 3; member = random.pick(this.#members), tries += 1) {
      const turn = (this.#turns.get(member) ?? Promise.resolve()).then(() => this.#attempt(member, change, place));
      this.#turns.set(
        member,
        turn.catch(() => undefined),
      );
      const isDone = await turn.catch((error: unknown) => {
        if (!(error instanceof Error && 'code' in error)) throw error;
        return false;
      });
      change.isAcknowledged ||= isDone;
      // A lost answer makes the user try again, too.
      if (random.chance(isDone ? 0.7 : 0.2)) return;
      this.retries += 1;
      await this.#team.sleep(random.pick([0, 100, 3_000]));
    }
  }

  /** Looks the record up by its id, since it may have moved. */
  async #attempt(member: string, change: Change, place: number): Promise<boolean> {
    const { record, sign } = change;
    const ports = this.#team.portsOf(member);
    const found = (await this.#readAll(member)).find(({ read }) => {
      const live = read.siblings.filter(isLive);
      return live.length > 0 && live.every((version) => recordIn(version).id === record);
    });
    if (found === undefined) return false;
    // Records that were created apart share an id. A request to the other one would be a second change, not a retry.
    const at = [found.name.key, ...arrivalsIn(covering(found.read.siblings)).map(({ id }) => id)].toSorted().join();
    change.firstAt ??= at;
    if (at !== change.firstAt && this.created.indexOf(record) !== this.created.lastIndexOf(record)) return false;
    const additions = [{ field: 'stock', amount: { units: BigInt(sign * 5 ** place), scale: 0 } }];
    await ports.write(await prepareAddition(ports, found.name, found.read, { additions, writeId: `add-${place}` }));
    return true;
  }

  /** The user reads, thinks, and saves the whole record with the context of that read. */
  async #edit(member: string, name: KeyName, { siblings, context }: ReadOutcome, random: SeededRandom): Promise<void> {
    const keys = this.#team.portsOf(member);
    const [version, ...others] = siblings;
    if (version === undefined || !isLive(version) || others.length > 0) return;
    const serial = (this.#serial += 1);
    await this.#team.sleep(random.pick([0, 100, 3_000]));
    // Edits rarely pick the same field, and then they clash.
    const edited = { ...recordIn(version), [random.chance(0.1) ? 'note' : `note ${serial}`]: `edit ${serial}` };
    await keys.write({ ...name, ...json(edited), context, writeId: `edit-${serial}` });
  }

  async #importLater(member: string, name: KeyName, random: SeededRandom): Promise<void> {
    const backup = await this.#team.execute(member, { kind: 'export', ...name, acceptsStale: true });
    await this.#team.sleep(random.between(0, 10_000));
    if (backup.kind !== 'exported' || backup.siblings.length === 0) return;
    const { context, siblings } = backup;
    await this.#team.execute(random.pick(this.#members), { kind: 'import', ...name, context, siblings, dryRun: false });
  }

  /** Repeats an interrupted move, as the journal does after a restart. */
  async #move(member: string, from: KeyName, to: KeyName): Promise<void> {
    for (let tries = 0; tries < TRIES_MAX && from.key !== to.key; tries += 1) {
      try {
        return await moveKey(this.#team.portsOf(member), from, to);
      } catch (error) {
        if (!(['NO_TEAM', 'QUORUM_UNREACHABLE', 'STORE_READ_ONLY'] as const).some((code) => hasCode(error, code)))
          throw error;
        await this.#team.sleep(RETRY_MS);
      }
    }
  }
}

export function recordIn(version: Pick<ReadSibling, 'value'>): StockRecord {
  return JSON.parse(textOf(version)) as StockRecord;
}

function json(record: object): { readonly value: Uint8Array; readonly contentType: string } {
  return { value: Buffer.from(JSON.stringify(record)), contentType: 'application/json' };
}
