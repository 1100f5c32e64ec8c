/** Announces open working copies through live typing, as windows without text. Older releases show nothing for a file. */
import type { KeyName, WorkingCopy } from '../../contract/index.ts';
import { OPEN_WINDOWS } from '../../shared/editing.ts';
import type { EditingTeam } from './ports.ts';

/** Half of the windows that a member may announce; the rest is left to its real windows. */
const ANNOUNCED_MAX = 16;

type Announcement = KeyName & { readonly window: string };

export class Presence {
  #announced = new Map<string, Announcement>();

  /** Announces the open copies and withdraws the others. An announcement expires unless it is repeated. */
  publish({ engine }: EditingTeam, copies: readonly WorkingCopy[]): void {
    const open = copies
      .flatMap(({ bucket, key, open }) => (open === 'no' ? [] : [{ bucket, key, window: OPEN_WINDOWS[open] }]))
      .slice(0, ANNOUNCED_MAX);
    const before = this.#announced;
    this.#announced = new Map(open.map((one) => [JSON.stringify(one), one]));
    for (const [id, one] of new Map([...this.#announced, ...before])) {
      const unsaved = this.#announced.has(id) ? '' : undefined;
      engine.execute({ kind: 'say-typing', ...one, unsaved }).catch(() => undefined);
    }
  }
}
