/** "Keep everything on every device?": asked once of a team that has folders which are not, whoever answers. */
import type { Api, EverywhereOffer, MemberInfo } from '../../../main/contract/index.ts';
import { createContext } from 'svelte';

export type EverywherePorts = Pick<Api, 'everywhere' | 'answerEverywhere'>;

export class Everywhere {
  readonly #api: EverywherePorts;
  /** Members that were there when it was last asked: only more of them make a folder lack copies. */
  #membersAsked = 0;
  #isPutAway = false;
  #offer = $state.raw<EverywhereOffer | null>(null);
  isAnswering = $state(false);

  constructor(api: EverywherePorts) {
    this.#api = api;
  }

  get offer(): EverywhereOffer | null {
    return this.#offer;
  }

  /** At each list of members. One device alone has everything. */
  async look(members: readonly MemberInfo[]): Promise<void> {
    const count = members.filter(({ status }) => status === 'up').length;
    if (this.#isPutAway || count < 2 || count <= this.#membersAsked) return;
    const asked = this.#membersAsked;
    this.#membersAsked = count;
    try {
      this.#offer = await this.#api.everywhere({});
    } catch {
      this.#membersAsked = asked;
    }
  }

  /** @throws CallError where it could not be kept: the question stays. */
  async answer(isWanted: boolean): Promise<void> {
    this.isAnswering = true;
    try {
      await this.#api.answerEverywhere({ isWanted });
      this.#offer = null;
    } finally {
      this.isAnswering = false;
    }
  }

  /** Until this window is opened again. */
  putAway(): void {
    this.#isPutAway = true;
    this.#offer = null;
  }
}

export const [getEverywhere, setEverywhere] = createContext<Everywhere>();
