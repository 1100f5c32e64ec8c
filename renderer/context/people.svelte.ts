/** The team's people, and which of them uses this window. */
import type { Person, PersonDevice } from '../../main/contract/index.ts';
import { nameResolver } from '../../main/shared/people/names.ts';
import { visible } from '../../main/shared/visible.ts';
import { perTeam } from '../client/preconnect.ts';
import { compareNames } from '../ui/format/name-order.ts';
import { oneAtATime } from '../ui/one-at-a-time.ts';
import type { Client } from '../client/client.ts';
import type { Writer } from '../client/writer.ts';
import { windowStorage } from '../client/window-storage.ts';

export class PeopleState {
  readonly #client: Pick<Client, 'people'>;
  readonly #newcomerItem = perTeam('ringleaf.newcomer');
  #isNewcomer = $state(windowStorage.getItem(this.#newcomerItem) !== null);
  /** Sorted by name. Requests use these names, so the code that displays them calls `visible()`. */
  all = $state.raw<readonly Person[]>([]);
  unnamed = $state.raw<readonly PersonDevice[]>([]);
  me = $state<string | null>(null);
  /** The devices of other teams whose writes a backup has brought. */
  authors = $state.raw<readonly Writer[]>([]);
  /** Replaced only when a name or an alias changes, because tables then recompute their rows. */
  resolve = $state.raw(nameResolver([]));
  /** Omits the people who have left. */
  readonly names = $derived(this.all.filter(({ devices }) => devices.length > 0).map(({ name }) => name));

  /** Keeps the old list on failure. */
  readonly refresh = oneAtATime(async () => {
    const answer = await this.#client.people({}).catch(() => null);
    if (answer === null) return;
    const all = answer.people.toSorted((a, b) => compareNames(a.name, b.name));
    if (spellings(all) !== spellings(this.all)) this.resolve = nameResolver(all);
    this.all = all;
    this.unnamed = answer.unnamed;
    this.me = answer.me;
    this.authors = (answer.authors ?? []).map(({ memberId, name, person }) => ({
      memberId,
      device: visible(name),
      person: person && visible(person),
    }));
  });

  constructor(client: Pick<Client, 'people'>) {
    this.#client = client;
  }

  /** True from the welcome page until the user has confirmed who they are. */
  get isNewcomer(): boolean {
    return this.#isNewcomer;
  }

  set isNewcomer(isNewcomer: boolean) {
    this.#isNewcomer = isNewcomer;
    if (isNewcomer) windowStorage.setItem(this.#newcomerItem, 'yes');
    else windowStorage.removeItem(this.#newcomerItem);
  }

  isMe(name: string): boolean {
    return this.resolve(name) === this.me;
  }

  /** Finds a person by a current or former name. */
  find(name: string): Person | undefined {
    const current = this.resolve(name);
    return this.all.find((person) => person.name === current);
  }
}

function spellings(people: readonly Person[]): string {
  return JSON.stringify(people.map(({ name, aliases }) => [name, aliases]));
}
