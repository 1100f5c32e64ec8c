/** Addresses at which a phone in the same network may find this computer. */
import { isIPv4 } from 'node:net';
import { networkInterfaces } from 'node:os';

interface Place {
  readonly name: string;
  readonly address: string;
  readonly internal: boolean;
}

/** RFC 1918. A phone's door is for the own network: an address that the world can reach is none. */
const PRIVATE = /^(10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.)/;
/** Names of cables and radios on Linux, macOS and Windows; tunnels and bridges of virtual machines have others. */
const CABLE_OR_RADIO = /^(en|eth|wl|wi-?fi|ethernet|wlan)/i;

/** The likeliest first. */
export function lanHosts(places: readonly Place[] = placesNow()): readonly string[] {
  const found = places.filter(({ address, internal }) => !internal && isIPv4(address) && PRIVATE.test(address));
  const likely = found.filter(({ name }) => CABLE_OR_RADIO.test(name));
  return [...new Set([...likely, ...found].map(({ address }) => address))];
}

function placesNow(): readonly Place[] {
  return Object.entries(networkInterfaces()).flatMap(([name, addresses = []]) =>
    addresses.map(({ address, internal }) => ({ name, address, internal })),
  );
}
