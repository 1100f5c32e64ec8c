/**
 * The title that a rename gives the team, whose first name is signed into its charter. The title is one register in
 * `.ringleaf-team`. Its key is the team's id, because the backups of release 0.7 carry that bucket into other teams.
 */
import * as v from 'valibot';
import { TEAM_NAME_BYTES_MAX } from '../../p2p/bounds.ts';
import type { Store, Team } from '../../p2p/index.ts';
import type { Engine } from '../base/engine/engine.ts';
import { RegisterBucket } from '../base/engine/register-bucket.ts';
import { TEAM_BUCKET } from '../base/formats/internal-buckets.ts';
import { pathKey, type Registers } from '../base/formats/registers.ts';
import { displayNameSchema } from '../base/formats/schemas.ts';
import type { Scope } from '../base/runtime/scope.ts';
import type { TeamNames } from '../contract/index.ts';
import { SerialQueue } from '../shared/serial-queue.ts';

interface TitleInit {
  readonly engine: Engine;
  readonly store: Pick<Store, 'read'>;
  readonly team: Team;
}

export const TEAM_SETTINGS = new RegisterBucket(TEAM_BUCKET);
export const teamNameSchema = displayNameSchema(TEAM_NAME_BYTES_MAX);
const PATH = ['title'];

/** Keeps the title in memory, because every status includes it. */
export class TeamTitle {
  readonly #scope: Scope;
  readonly #init: TitleInit;
  readonly #loads = new SerialQueue();
  #title: string;

  static async open(scope: Scope, init: TitleInit): Promise<TeamTitle> {
    const title = new TeamTitle(scope, init);
    const load = (): Promise<void> =>
      title.#load().catch((error: unknown) => scope.log('warn', 'The team’s title could not be read.', { err: error }));
    scope.onStop(async () => void (await title.#loads.settled()));
    scope.onStop(init.engine.onKeyChange(TEAM_BUCKET, () => void load()));
    await load();
    return title;
  }

  private constructor(scope: Scope, init: TitleInit) {
    this.#scope = scope;
    this.#init = init;
    this.#title = init.team.name;
  }

  /** The title that this device has stored. */
  get current(): string {
    return this.#title;
  }

  /** A device that is still joining asks another one. */
  async read(): Promise<TeamNames> {
    const { engine, team } = this.#init;
    const { registers } = await TEAM_SETTINGS.read(engine, team.id);
    return { name: team.name, title: this.#titleIn(registers) };
  }

  /** The caller checks the access. @throws ApiError `NEEDS_UPDATE` for a later release's format. */
  async set(title: string): Promise<TeamNames> {
    const { engine, team } = this.#init;
    await TEAM_SETTINGS.update(engine, team.id, (registers, stampAfter) => {
      if (this.#titleIn(registers) === title) return registers;
      const stamp = stampAfter(registers.get(pathKey(PATH))?.stamp);
      return new Map(registers).set(pathKey(PATH), { path: PATH, stamp, value: title });
    });
    await this.#load();
    return { name: team.name, title };
  }

  #load(): Promise<void> {
    const { store, team } = this.#init;
    return this.#loads.run(async () => {
      const title = this.#titleIn(await TEAM_SETTINGS.readStored(store, team.id, team.partitions));
      if (title === this.#title) return;
      this.#title = title;
      this.#scope.emit({ type: 'members' });
    });
  }

  #titleIn(registers: Registers): string {
    const parsed = v.safeParse(teamNameSchema, registers.get(pathKey(PATH))?.value);
    return parsed.success ? parsed.output : this.#init.team.name;
  }
}
