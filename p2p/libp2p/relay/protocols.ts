/** The protocols of circuit relay v2, named here so that the package loads only in a team that has a relay. */

/** A peer asks the relay for a reservation or a circuit. */
export const HOP_PROTOCOL = '/libp2p/circuit/relay/0.2.0/hop';
/** The relay opens a circuit to its destination. */
export const STOP_PROTOCOL = '/libp2p/circuit/relay/0.2.0/stop';
