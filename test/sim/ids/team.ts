/** A simulated team whose members issue permanent ids and keep them up to date. */
import assert from 'node:assert/strict';
import type { KeyName } from '../../../main/contract/index.ts';
import { findRecord, recordIds, updateIdsAt } from '../../../main/data/ids/ids.ts';
import { updateIds, type UpdaterInit } from '../../../main/data/ids/updater.ts';
import { logOf } from '../../../main/data/moves/record/marks.ts';
import { moveKey } from '../../../main/data/moves/moving/move-key.ts';
import { isLive } from '../../../main/base/formats/versions.ts';
import { MOVES_BUCKET, type Notice } from '../../../p2p/index.ts';
import { MoveTeam, textOf, type TeamOptions } from '../moves/team.ts';
import { nameOf, TITLES } from '../moves/users.ts';
import { systemClock } from '../../../main/base/runtime/clock.ts';
import { Scope } from '../../../main/base/runtime/scope.ts';
import { KeyOrder } from '../../../main/base/engine/key-order.ts';
import { PLAIN_FILES } from '../../../main/base/runtime/data-files.ts';

export class Device {
  readonly handlers = new Set<(notice: Notice) => void>();
  readonly #team: MoveTeam;
  readonly #name: string;
  readonly #engine: UpdaterInit['engine'];

  constructor(team: MoveTeam, name: string) {
    [this.#team, this.#name] = [team, name];
    const onNotice = (handler: (notice: Notice) => void): (() => void) => {
      this.handlers.add(handler);
      return () => void this.handlers.delete(handler);
    };
    this.#engine = {
      clock: systemClock,
      keyOrder: new KeyOrder(),
      execute: (command) => team.execute(name, command),
      bucketSettings: (bucket) => team.portsOf(name).bucketSettings(bucket),
      ownersOf: () => ['ada', 'ben'],
      onNotice,
      onKeyChange: (bucket, handler) =>
        onNotice(
          (notice) => 'by' in notice && 'context' in notice && notice.bucket === bucket && handler(notice.key, notice),
        ),
    };
    const scope = new Scope({
      files: PLAIN_FILES,
      clock: {
        ...systemClock,
        nowMs: () => team.sim.queue.nowMs,
        after(ms, run) {
          let isOn = true;
          team.spawn(team.sleep(ms).then(() => isOn && run()));
          return () => void (isOn = false);
        },
      },
      emit: () => undefined,
      log: (_level, message, cause) => team.spawn(Promise.reject(new Error(message, { cause }))),
    });
    updateIds(scope, { engine: this.#engine, self: name });
  }

  /** `undefined` deletes. */
  async write(key: string, text: string | undefined, isBlind = false): Promise<void> {
    const keys = this.#team.portsOf(this.#name);
    const context = isBlind ? '' : (await this.#team.finish(keys.read(nameOf(key)))).context;
    const content =
      text === undefined
        ? { value: undefined, contentType: '' }
        : { value: Buffer.from(text), contentType: 'text/markdown' };
    await this.#team.finish(keys.write({ ...nameOf(key), ...content, context }));
  }

  /** The live values of a key. */
  async read(key: string): Promise<readonly string[]> {
    const { siblings } = await this.#team.finish(this.#team.portsOf(this.#name).read(nameOf(key)));
    return siblings.filter(isLive).map(textOf);
  }

  /** Moves along a path such as `ab bc`, as a job does. A `bare` move does not update the registry. */
  async move(path: string, kind: 'job' | 'bare' = 'job'): Promise<void> {
    const update = (...names: KeyName[]) => kind === 'job' && this.#team.finish(updateIdsAt(this.#engine, names));
    for (const [from = '', to = ''] of path.split(' ')) {
      await update(nameOf(from));
      await this.#team.finish(moveKey(this.#team.portsOf(this.#name), nameOf(from), nameOf(to)));
      await update(nameOf(to), nameOf(from));
    }
  }

  async issue(key: string): Promise<string | null> {
    const [id = null] = await this.#team.finish(recordIds(this.#engine, nameOf(key).bucket, [key]));
    return id;
  }

  async id(key: string): Promise<string> {
    return (await this.issue(key)) ?? assert.fail(`${key} has no value`);
  }

  /** The record's key, or else its state. */
  async find(id: string): Promise<string> {
    const record = await this.#team.finish(findRecord(this.#engine, id));
    return record.state === 'found' ? record.key : record.state;
  }

  async forgetMoves(): Promise<void> {
    const keys = this.#team.portsOf(this.#name);
    for (const title of TITLES) {
      const name = { bucket: MOVES_BUCKET, key: logOf(nameOf(title)) };
      const { context } = await this.#team.finish(keys.read(name));
      if (context !== '') await this.#team.finish(keys.write({ ...name, value: undefined, contentType: '', context }));
    }
  }
}

/** Starts two members that share the records `a` and `b`. */
export async function startTeam(options: TeamOptions = {}) {
  const devices = new Map<string, Device>();
  const onIdNotice = (name: string, notice: Notice): void => devices.get(name)?.handlers.forEach((one) => one(notice));
  const team = new MoveTeam({ members: 2, exchangeIntervalMs: 2_000, onIdNotice, ...options });
  const [ada, ben] = [new Device(team, 'ada'), new Device(team, 'ben')];
  devices.set('ada', ada).set('ben', ben);
  await team.run(2_000);
  await ada.write('a', 'A');
  await ada.write('b', 'B');
  const apart = async <T>(work: () => Promise<T>): Promise<T> => {
    const heal = team.sim.network.block([['ada', 'ben']]);
    const result = await work();
    heal();
    await team.run(45_000);
    return result;
  };
  /** Where both members find the id. */
  const find = async (id: string): Promise<string> => {
    const place = await ada.find(id);
    assert.equal(await ben.find(id), place);
    return place;
  };
  return { team, ada, ben, apart, find };
}
