/** The panes that are shown beside the open key. This device remembers the choice. */
import { createContext } from 'svelte';
import { windowStorage } from '../client/window-storage.ts';

export const [getPanes, setPanes] = createContext<Panes>();

class StoredSwitch {
  readonly #name: string;
  #isOn: boolean;

  constructor(name: string) {
    this.#name = name;
    this.#isOn = $state(windowStorage.getItem(name) === 'on');
  }

  get isOn(): boolean {
    return this.#isOn;
  }

  toggle(): void {
    this.#isOn = !this.#isOn;
    windowStorage.setItem(this.#name, this.#isOn ? 'on' : 'off');
  }
}

export class Panes {
  /** Hides the list and the tree while a key is open. */
  readonly wide = new StoredSwitch('ringleaf.wide');
  /** Shows the outline and the links to the open key. */
  readonly side = new StoredSwitch('ringleaf.side-panel');
  /** The side panel takes the focus when the user opens it, but not when it is restored with the next key. */
  focusesSide = $state(false);
}
