/** How a device without a team gets into one nearby: what its window sees, and that of the member that lets it in. */

/** A member nearby lets somebody in, as it says. Nobody vouches for it but the words, compared by people. */
export interface NeighbourInfo {
  /** Member id. */
  readonly id: string;
  readonly team: string;
  /** The person at it; `null`: it does not say. */
  readonly person: string | null;
}

export interface NeighboursInfo {
  /** False: mDNS is off (`--no-mdns`), so nobody is found. */
  readonly isLooking: boolean;
  readonly neighbours: readonly NeighbourInfo[];
  /** The neighbour that was asked last; `null`: none, or this device has come in. */
  readonly asked: AskedNeighbour | null;
}

export interface AskedNeighbour extends NeighbourInfo {
  /** `comparing`: people are to say that both screens show the same words. */
  readonly state: 'reaching' | 'comparing' | 'joining' | 'failed';
  /** Six; none while it is being reached. */
  readonly words: readonly string[];
  /** The person here has yet to say that the words are the same. */
  readonly toConfirm: boolean;
  /** Why it failed. */
  readonly message: string | null;
}

/** Whether this member lets somebody in. */
export interface DoorInfo {
  /** ISO 8601, by this device's clock; `null`: nobody can ask. */
  readonly openUntil: string | null;
  /** The device that asks now. */
  readonly asking: AskingDevice | null;
}

export interface AskingDevice {
  readonly memberId: string;
  readonly name: string;
  /** The person at it; `null`: it does not say. */
  readonly person: string | null;
  /** Six: the same as on its screen, or somebody is in between. */
  readonly words: readonly string[];
}
