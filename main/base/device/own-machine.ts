/**
 * The machine id of this member. It is that of the computer or of `--machine`, unless the user has given the member an
 * id of its own, as computers that were cloned from one image need. An own id replaces one particular id, so it ends
 * when the data folder moves to another computer or the option changes.
 */
import { randomBytes } from 'node:crypto';
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import type { MachineInfo } from '../../contract/index.ts';
import { writeDurably } from '../disk/durable.ts';
import { isMissing } from '../disk/local-file.ts';
import { parseJsonOrNull } from '../formats/parse.ts';
import type { Log } from '../runtime/scope.ts';
import { OWN_MACHINE_FILE } from './data-dir.ts';

const savedId = v.object({
  version: v.literal(1),
  replaces: v.string(),
  machine: v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/)),
});

export class OwnMachine {
  readonly #path: string;
  readonly #given: string;
  #own: string | undefined;

  private constructor(path: string, given: string, own: string | undefined) {
    this.#path = path;
    this.#given = given;
    this.#own = own;
  }

  /**
   * An unreadable file is ignored. The member then counts fewer copies than exist, never more.
   * @param given The id of the computer or of `--machine`.
   */
  static async open(dataDir: string, given: string, log: Log): Promise<OwnMachine> {
    const path = join(dataDir, OWN_MACHINE_FILE);
    const saved = await readFile(path, 'utf8').then(
      (text) => parseJsonOrNull(savedId, text),
      (error: unknown) => (isMissing(error) ? undefined : null),
    );
    if (saved === null) log('warn', 'The file with this member’s own machine id is unreadable.', { path });
    return new OwnMachine(path, given, saved?.replaces === given ? saved.machine : undefined);
  }

  get current(): MachineInfo {
    return { machine: this.#own ?? this.#given, own: this.#own !== undefined };
  }

  /** Calls must not overlap. */
  async save(isOwn: boolean): Promise<void> {
    const machine = isOwn ? (this.#own ?? randomBytes(16).toString('hex')) : undefined;
    const saved = { version: 1, replaces: this.#given, machine };
    if (machine === undefined) await rm(this.#path, { force: true });
    else await writeDurably(this.#path, `${JSON.stringify(saved)}\n`, { mode: 0o600 });
    this.#own = machine;
  }
}
