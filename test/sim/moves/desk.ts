/** Fixed steps for two members of a `MoveTeam`. */
import assert from 'node:assert/strict';
import { isLive } from '../../../main/base/formats/versions.ts';
import { followMoves } from '../../../main/data/moves/late/follow.ts';
import { moveKey } from '../../../main/data/moves/moving/move-key.ts';
import { counted } from '../../../main/data/moves/record/counted.ts';
import type { ReadOutcome } from '../../../p2p/index.ts';
import { MoveTeam, textOf, type TeamOptions } from './team.ts';
import { nameOf } from './users.ts';

/** Covers a periodic scan for conflicts. */
export const SCAN_MS = 12 * 60_000;

/** Each letter of a text is a paragraph, so that edits of different letters can be merged. */
export const spread = (letters: string): string => letters.replaceAll(/./g, '$&\n\n');
export const lettersOf = (version: { readonly value: Uint8Array | undefined }): string =>
  isLive(version) ? textOf(version).replaceAll('\n', '') : '-';

export class Desk {
  readonly #team: MoveTeam;
  readonly #name: string;

  constructor(team: MoveTeam, name: string) {
    this.#team = team;
    this.#name = name;
  }

  get ports() {
    return this.#team.portsOf(this.#name);
  }

  read(key: string): Promise<ReadOutcome> {
    return this.#team.finish(this.ports.read(nameOf(key)));
  }

  /** `undefined` deletes. */
  async write(key: string, letters: string | undefined, isBlind = false): Promise<void> {
    await this.writeOver(key, letters, isBlind ? { context: '' } : await this.read(key));
  }

  async writeOver(key: string, letters: string | undefined, { context }: Pick<ReadOutcome, 'context'>): Promise<void> {
    const content =
      letters === undefined
        ? { value: undefined, contentType: '' }
        : { value: Buffer.from(spread(letters)), contentType: 'text/markdown' };
    await this.#team.finish(this.ports.write({ ...nameOf(key), ...content, context }));
  }

  /** Moves along a path such as `ab bc`. */
  async move(path: string): Promise<void> {
    for (const [from = '', to = ''] of path.split(' '))
      await this.#team.finish(moveKey(this.ports, nameOf(from), nameOf(to)));
  }

  /** Moves like a device that has only these states of some keys. */
  moveAfterReading(outdated: Readonly<Record<string, ReadOutcome>>, from: string, to: string): Promise<void> {
    const keys = this.ports;
    const read: typeof keys.read = async (name) => outdated[name.key] ?? keys.read(name);
    return this.#team.finish(moveKey({ ...keys, read }, nameOf(from), nameOf(to)));
  }

  /** Follows the moves of a key, and stops after the first write. */
  async followOneWrite(key: string): Promise<void> {
    const keys = this.ports;
    const write: typeof keys.write = (put) => keys.write(put).then(() => Promise.reject(new Error('stopped')));
    const following = followMoves({ ...keys, write }, nameOf(key), await this.read(key));
    await assert.rejects(this.#team.finish(following), /stopped/);
  }

  /** The origins of each sibling, joined. */
  async originsAt(key: string): Promise<readonly string[]> {
    const records = (await this.read(key)).siblings.map((version) => counted(this.ports, nameOf(key), version));
    return (await this.#team.finish(Promise.all(records))).map(({ origins }) => [...new Set(origins)].join());
  }
}

/** Starts with `a` = 123 and `b` = 789, runs `work` during a partition, and returns the live titles after it. */
export async function apart(work: (ada: Desk, ben: Desk) => Promise<void>, options: TeamOptions = {}) {
  const team = new MoveTeam({ members: 2, exchangeIntervalMs: 2_000, ...options });
  const [ada, ben] = [new Desk(team, 'ada'), new Desk(team, 'ben')];
  await team.run(2_000);
  await ada.write('a', '123');
  await ada.write('b', '789');
  const heal = team.sim.network.block([['ada', 'ben']]);
  await work(ada, ben);
  heal();
  await team.run(40_000);
  const titles: Record<string, string> = {};
  for (const title of team.titles) {
    const { siblings } = await ben.read(title);
    if (siblings.some(isLive)) titles[title] = siblings.map(lettersOf).sort().join(' ');
  }
  return { team, ben, titles };
}
