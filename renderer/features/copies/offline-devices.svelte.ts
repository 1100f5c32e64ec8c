/**
 * Devices that are away and may have newer changes to the open folder. It is said once for the folder: in most
 * teams some are off each evening, and a mark on each note would be an alarm that nobody looks at any more.
 */
import type { Api, KeyPage, MemberInfo } from '../../../main/contract/index.ts';
import { LONE_AFTER_MS } from './isolated.svelte.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';
import { createContext } from 'svelte';

type Answer = Pick<KeyPage, 'maybeStale' | 'away'>;

export class AwayDevices {
  readonly #api: Pick<Api, 'keys'>;
  readonly #sinceMs = new Map<string, number>();
  #bucket: string | undefined;
  #answer = $state.raw<Answer>({});
  /** Away for longer than it takes to find somebody after a start. */
  #lasting = $state.raw<readonly string[]>([]);
  readonly mayHaveNewer = $derived(this.among(this.#answer));

  constructor(api: Pick<Api, 'keys'>) {
    this.#api = api;
  }

  /** Of what an answer may lack. Where too few were asked for any to be named, whoever is away may have it. */
  among({ maybeStale, away }: Answer): readonly string[] {
    if (maybeStale !== true) return [];
    return away === undefined ? this.#lasting : this.#lasting.filter((member) => away.includes(member));
  }

  /** The folder that is open. */
  open(bucket: string): void {
    if (this.#bucket === bucket) return;
    this.#bucket = bucket;
    this.#answer = {};
    void this.#ask();
  }

  /** At each answer of the member. */
  look(members: readonly Pick<MemberInfo, 'memberId' | 'self' | 'status' | 'liveness'>[], nowMs: number): void {
    const away = members
      .filter(
        ({ self, status, liveness }) => !self && (status === 'up' || status === 'leaving') && liveness !== 'alive',
      )
      .map(({ memberId }) => memberId);
    for (const member of this.#sinceMs.keys()) if (!away.includes(member)) this.#sinceMs.delete(member);
    for (const member of away) this.#sinceMs.set(member, this.#sinceMs.get(member) ?? nowMs);
    const lasting = away.filter((member) => nowMs - (this.#sinceMs.get(member) ?? nowMs) >= LONE_AFTER_MS);
    if (lasting.length === this.#lasting.length && lasting.every((member) => this.#lasting.includes(member))) return;
    this.#lasting = lasting;
    void this.#ask();
  }

  /** One row is enough: what an answer may lack is said of the whole folder. */
  readonly #ask = oneAtATime(async () => {
    const bucket = this.#bucket;
    if (bucket === undefined || this.#lasting.length === 0) return;
    const answer = await this.#api.keys({ bucket, limit: 1, here: true }).catch(() => undefined);
    if (answer !== undefined && bucket === this.#bucket) this.#answer = answer;
  });
}

export const [getOfflineDevices, setOfflineDevices] = createContext<AwayDevices>();
