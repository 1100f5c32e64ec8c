/**
 * Announces the files that programs have open, in working copies and in mirrors. It uses live typing, with windows
 * that have no text.
 */
import type { Engine } from '../../base/engine/engine.ts';
import { execute } from '../../base/engine/outcomes.ts';
import type { Cancel } from '../../base/runtime/clock.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { KeyName, WorkingCopy } from '../../contract/index.ts';
import { OPEN_WINDOWS } from '../../shared/editing.ts';

/** Half of the windows that a member may announce; the rest is left to its real windows. */
const ANNOUNCED_MAX = 16;
/** An announcement expires unless it is repeated. */
const REPEAT_MS = 10_000;
/** When to look for teammates' replies to a new announcement. The second time is for slow links. */
const REPLY_WAITS_MS = [500, 3_000];

type OpenFile = Pick<WorkingCopy, 'bucket' | 'key' | 'open'>;
type Announcement = KeyName & { readonly window: string };
type Source = 'copies' | 'mirrors';

export class Presence {
  readonly #scope: Scope;
  readonly #engine: Engine;
  readonly #self: string;
  readonly #sources: Record<Source, ReadonlyMap<string, Announcement>> = { copies: new Map(), mirrors: new Map() };
  /** In the order of opening. The latest are announced, so that forgotten lock files cannot use up the limit. */
  readonly #open = new Map<string, Announcement>();
  #announced = new Map<string, Announcement>();
  #repeats: Cancel | undefined;

  /** Emits `openElsewhere` when a mirrored file is opened while a teammate has it open. */
  constructor(scope: Scope, engine: Engine, self: string) {
    this.#scope = scope;
    this.#engine = engine;
    this.#self = self;
  }

  /** Replaces the files of one source. @param files Most recently used first. */
  publish(source: Source, files: readonly OpenFile[]): void {
    if (this.#scope.signal.aborted) return;
    const open = files.flatMap(({ bucket, key, open }) =>
      open === 'no' ? [] : [{ bucket, key, window: OPEN_WINDOWS[open] }],
    );
    this.#sources[source] = new Map(open.toReversed().map((one) => [JSON.stringify(one), one]));
    const { copies, mirrors } = this.#sources;
    const opened = [...this.#sources[source]].filter(([id]) => !this.#open.has(id));
    for (const id of this.#open.keys()) if (!copies.has(id) && !mirrors.has(id)) this.#open.delete(id);
    for (const [id, one] of opened) this.#open.set(id, one);
    this.#announceChanges();
    // A working copy is opened in the window, which already shows who has the file open.
    if (source === 'mirrors') for (const [id, one] of opened.slice(-ANNOUNCED_MAX)) void this.#reportOthers(id, one);
  }

  #announceChanges(): void {
    const before = this.#announced;
    this.#announced = new Map([...this.#open].slice(-ANNOUNCED_MAX));
    for (const [id, one] of before) if (!this.#announced.has(id)) void this.#send(one, false);
    for (const [id, one] of this.#announced) if (!before.has(id)) void this.#send(one, true);
    if (this.#announced.size > 0) {
      this.#repeats ??= this.#scope.every(REPEAT_MS, () => {
        for (const one of this.#announced.values()) void this.#send(one, true);
      });
    } else {
      this.#repeats?.();
      this.#repeats = undefined;
    }
  }

  async #reportOthers(id: string, one: Announcement): Promise<void> {
    const { clock, signal } = this.#scope;
    for (const waitMs of REPLY_WAITS_MS) {
      await clock.sleep(waitMs, signal);
      if (signal.aborted || this.#announced.get(id) !== one) return;
      const others = await this.#send(one, true);
      if (others.length === 0) continue;
      const names = new Set(others.map((member) => this.#engine.personOf(member) ?? this.#engine.nameOf(member)));
      return this.#scope.emit({ type: 'openElsewhere', file: { bucket: one.bucket, key: one.key }, names: [...names] });
    }
  }

  /** Returns the other members that are known to have the file open. Never rejects. */
  async #send(one: Announcement, isOpen: boolean): Promise<readonly string[]> {
    const command = { kind: 'say-typing', ...one, unsaved: isOpen ? '' : undefined } as const;
    const { windows } = await execute(this.#engine, command, 'typing').catch(() => ({ windows: [] }));
    return windows.flatMap(({ member, window }) =>
      window === OPEN_WINDOWS.yes && member !== this.#self ? member : [],
    );
  }
}
