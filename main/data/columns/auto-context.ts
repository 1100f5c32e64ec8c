import type { Phone } from '../../base/engine/call.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { localDay } from '../../base/formats/timestamp.ts';
import type { AutoContext } from '../../shared/columns/auto-values.ts';

export interface ActorHost {
  readonly session: { readonly people: { list(phone?: Phone): Promise<Pick<AutoContext, 'me'>> } };
}

/** "Today" and "me" for the user of this device, or of the calling phone. */
export async function autoContext(host: ActorHost, engine: Pick<Engine, 'clock'>, phone?: Phone): Promise<AutoContext> {
  const { me } = await host.session.people.list(phone);
  return { today: localDay(engine.clock.wallMs()), me };
}
