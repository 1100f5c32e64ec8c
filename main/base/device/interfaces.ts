/** Lists the addresses of this device's network adapters. */
import { adapterCache } from '../../../p2p/libp2p/adapters.ts';
import type { InterfaceFact } from '../../contract/status/doctor-facts.ts';

/**
 * Asks the system, and updates the list that the member's listening addresses derive from. `prefix` is `NaN` for an
 * address without a valid netmask.
 */
export function interfacesNow(): readonly InterfaceFact[] {
  return Object.entries(adapterCache.refresh()).flatMap(([name, addresses = []]) =>
    addresses.map(({ address, cidr, internal }) => ({ name, address, prefix: Number(cidr?.split('/')[1]), internal })),
  );
}
