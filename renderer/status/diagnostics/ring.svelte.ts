/** State of the Ring screen: current partition ownership and the placement of one key. */
import type { Api, ApiEvent, KeyName, Placement, RingInfo } from '../../../main/contract/index.ts';
import { displayMessageOf } from '../../client/client.ts';
import { LiveQuery, type QueryEvents } from '../../client/live-query.svelte.ts';

export interface RingPorts extends QueryEvents {
  readonly client: Pick<Api, 'ring' | 'placement'>;
}

export type Lookup =
  | { readonly state: 'looking' | 'found'; readonly name: KeyName; readonly placement: Placement | null }
  | { readonly state: 'failed'; readonly name: KeyName; readonly placement: null; readonly message: string };

export class RingScreen {
  readonly #placement: LiveQuery<void>;
  readonly ring: LiveQuery<RingInfo>;
  lookup = $state.raw<Lookup | null>(null);
  /** The member whose partitions are highlighted. */
  selected = $state<string | null>(null);
  /** The partition under the pointer or keyboard cursor. */
  probed = $state<number | null>(null);
  showsTable = $state(false);

  constructor(ports: RingPorts) {
    let known: RingInfo | undefined;
    const readRing = async (): Promise<RingInfo> => {
      const ring = await ports.client.ring({});
      // The same object spares drawing an unchanged ring again.
      if (known === undefined || ring.version !== known.version) known = ring;
      return known;
    };
    this.ring = new LiveQuery(ports, readRing, { when: changesRing });
    this.#placement = new LiveQuery(ports, () => this.#place(ports.client), {
      when: (event) =>
        changesRing(event) ||
        ('key' in event && event.bucket === this.lookup?.name.bucket && event.key === this.lookup.name.key),
    });
  }

  close(): void {
    this.ring.close();
    this.#placement.close();
  }

  /** Shows a key's placement. `null` clears it. */
  lookUp(name: KeyName | null): Promise<void> {
    const known = this.lookup?.name;
    if (name === null) this.lookup = null;
    else if (known?.bucket !== name.bucket || known.key !== name.key)
      this.lookup = { state: 'looking', name, placement: null };
    return this.#placement.refresh();
  }

  refreshLookup(): Promise<void> {
    return this.#placement.refresh();
  }

  select(member: string): void {
    this.selected = this.selected === member ? null : member;
  }

  /** Selects a partition, wrapping around the ring. */
  probe(partition: number): void {
    const count = this.ring.value?.partitions ?? 0;
    if (count > 0) this.probed = ((Math.floor(partition) % count) + count) % count;
  }

  async #place(api: RingPorts['client']): Promise<void> {
    const asked = this.lookup?.name;
    if (asked === undefined) return;
    const answer = await api.placement({ ...asked, vectors: true }).then(
      (placement): Lookup => ({ state: 'found', name: asked, placement }),
      (error: unknown): Lookup => ({ state: 'failed', name: asked, placement: null, message: displayMessageOf(error) }),
    );
    // Ignore the response if another key was requested in the meantime.
    if (this.lookup?.name === asked) this.lookup = answer;
  }
}

function changesRing({ type }: ApiEvent): boolean {
  return type === 'members' || type === 'team';
}
