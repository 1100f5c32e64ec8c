/** Fetches the replica locations of one key, and refreshes them when the key or the team changes. */
import type { Api, KeyName, Placement, ReadResult } from '../../../main/contract/index.ts';
import { isSameKey } from '../../../main/shared/same-key.ts';
import { isChange } from '../../client/client.ts';
import { LiveQuery, type QueryEvents } from '../../client/live-query.svelte.ts';

export interface CopiesPorts extends QueryEvents {
  readonly api: Pick<Api, 'placement'>;
  /** Reads the key from the replicas that are reachable. */
  readonly read: (name: KeyName) => Promise<ReadResult>;
}

interface FoundCopies {
  readonly placement: Placement;
  /** Dots of the current siblings. */
  readonly dots: readonly string[];
}

export function lookUpCopies(ports: CopiesPorts, name: KeyName): LiveQuery<FoundCopies> {
  const ask = async (): Promise<FoundCopies> => {
    const [placement, read] = await Promise.all([ports.api.placement(name), ports.read(name)]);
    return { placement, dots: read.siblings.map(({ dot }) => dot) };
  };
  return new LiveQuery(ports, ask, {
    when: (event) =>
      event.type === 'members' || ((isChange(event) || event.type === 'copies') && isSameKey(event, name)),
  });
}
