/**
 * The "Keep everything on every device?" prompt. It appears if some folders are not fully replicated, until any
 * teammate answers.
 */
import type { Api, EverywhereOffer, MemberInfo } from '../../../main/contract/index.ts';
import { createContext } from 'svelte';

export type EverywherePorts = Pick<Api, 'everywhere' | 'answerEverywhere'>;

export class Everywhere {
  readonly #api: EverywherePorts;
  /**
   * The number of online members at the last check. Only a larger team can leave a folder without a copy everywhere.
   */
  #membersAsked = 0;
  #isDismissed = false;
  #offer = $state.raw<EverywhereOffer | null>(null);
  isAnswering = $state(false);

  constructor(api: EverywherePorts) {
    this.#api = api;
  }

  get offer(): EverywhereOffer | null {
    return this.#offer;
  }

  /** Call it whenever the member list changes. A single device needs no check. */
  async check(members: readonly MemberInfo[]): Promise<void> {
    const count = members.filter(({ status }) => status === 'up').length;
    if (this.#isDismissed || count < 2 || count <= this.#membersAsked) return;
    const asked = this.#membersAsked;
    this.#membersAsked = count;
    try {
      this.#offer = await this.#api.everywhere({});
    } catch {
      this.#membersAsked = asked;
    }
  }

  /** @throws CallError if the answer could not be saved. The prompt then stays. */
  async answer(isWanted: boolean): Promise<void> {
    this.isAnswering = true;
    try {
      await this.#api.answerEverywhere({ isWanted });
      this.#offer = null;
    } finally {
      this.isAnswering = false;
    }
  }

  /** Hides the prompt until the window is reopened. */
  dismiss(): void {
    this.#isDismissed = true;
    this.#offer = null;
  }
}

export const [getEverywhere, setEverywhere] = createContext<Everywhere>();
