/** Connects and closes the client of an embedded member. */
import { socketPath } from '../base/device/data-dir-name.ts';
import { systemClock, within } from '../base/runtime/clock.ts';
import { type Downtime, EMBEDDER_HOOKS, type EmbedderHooks } from '../client/embedder.ts';
import { connect, type StoreClient } from '../client/index.ts';
import type { MemberDetails } from './member-types.ts';

const DRAIN_MS = 5_000;

/**
 * Connects over the folder's socket, or over HTTP if the path is too long for one.
 * @param current Returns the latest details, because a restart may change the port.
 */
export async function connectTo(
  current: () => MemberDetails,
  explainDowntime: () => Downtime | undefined,
): Promise<StoreClient> {
  const { dataDir } = current();
  const locate = () => {
    const { origin, searchParams } = new URL(current().ui ?? '');
    return { url: origin, token: searchParams.get('token') ?? '' };
  };
  const client = await connect(socketPath(dataDir) === undefined ? { locate } : { dataDir });
  hooksOf(client).explainDowntime = explainDowntime;
  return client;
}

/** Refuses new calls at once, and gives pending writes `DRAIN_MS` to finish. */
export async function closeAfterWrites(client: StoreClient): Promise<void> {
  await within(systemClock, DRAIN_MS, hooksOf(client).drain());
  client.close();
}

function hooksOf(client: StoreClient): EmbedderHooks {
  return Reflect.get(client, EMBEDDER_HOOKS) as EmbedderHooks;
}
