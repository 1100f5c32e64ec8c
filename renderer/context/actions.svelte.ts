/** Actions that the open views register for the palette, so that everything works without a pointer. */

import type { Restricted } from './access.ts';

export interface Action extends Restricted {
  readonly id: string;
  readonly label: string;
  /** A one-word category. */
  readonly detail: string;
  readonly run: () => void;
  /** Whether the action is available. Defaults to always. */
  readonly can?: () => boolean;
}

export class Actions {
  /** The source of `#offers`. An effect's teardown reads the old value of reactive state, and would lose newer offers. */
  #registered: readonly (readonly Action[])[] = [];
  #offers = $state.raw<readonly (readonly Action[])[]>([]);

  /** The available actions, those of the most recently opened view first. */
  get available(): readonly Action[] {
    return this.#offers.flat().filter((action) => action.can?.() ?? true);
  }

  /** Registers actions and returns a function that removes them. Call it from a view's `$effect`. */
  offer(actions: readonly Action[]): () => void {
    this.#offers = this.#registered = [actions, ...this.#registered];
    return () => {
      this.#offers = this.#registered = this.#registered.filter((one) => one !== actions);
    };
  }

  /** Like `offer`, for actions that share their category. */
  offerGroup(detail: string, actions: readonly Omit<Action, 'detail'>[]): () => void {
    return this.offer(actions.map((action) => ({ ...action, detail })));
  }

  /** Runs the open view's `print` action, which prints all of its content. Without one, prints the page. */
  print(): void {
    const action = this.available.find(({ id }) => id === 'print');
    if (action === undefined) window.print();
    else action.run();
  }
}
