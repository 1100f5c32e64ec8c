/** Finds the local addresses that a phone on the same network can reach. */
import { isIPv4 } from 'node:net';
import type { InterfaceFact } from '../../../contract/status/doctor-facts.ts';
import { interfacesNow } from '../../../base/device/interfaces.ts';

/** RFC 1918. The phone server never listens on a public address. */
const PRIVATE = /^(10\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.)/;
/** Ethernet and Wi-Fi interface names on Linux, macOS and Windows, as opposed to tunnels and virtual bridges. */
const CABLE_OR_RADIO = /^(en|eth|wl|wi-?fi|ethernet|wlan)/i;

/** Physical interfaces come first. */
export function lanHosts(places: readonly Omit<InterfaceFact, 'prefix'>[] = interfacesNow()): readonly string[] {
  const found = places.filter(({ address, internal }) => !internal && isIPv4(address) && PRIVATE.test(address));
  const likely = found.filter(({ name }) => CABLE_OR_RADIO.test(name));
  return [...new Set([...likely, ...found].map(({ address }) => address))];
}
