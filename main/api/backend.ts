/** The API serves this member, with or without a team. The composition root implements it. */
import type { StoreCounts } from '../../p2p/index.ts';
import type { MemberId } from '../../p2p/index.ts';
import type { DialResult } from '../contract/doctor-report.ts';
import type { NetworkFacts } from '../contract/doctor-facts.ts';
import type { Files } from '../files/files.ts';
import type { ActivityLog } from '../status/activity.ts';
import type { Engine } from '../engine/engine.ts';
import type { Metrics } from '../status/metrics.ts';
import type { LettingIn } from '../team/pairing-host.ts';
import type { Newcomer } from '../team/pairing-guest.ts';
import type { NameChange } from '../device/own-names.ts';
import type { SetAsideStores } from '../backup/archive.ts';
import type { Question } from '../search/search.ts';
import type { PhoneDesk } from '../contract/phones.ts';
import type {
  AccessInfo,
  InviteFacts,
  KeyChoice,
  KeyName,
  LeaveResult,
  MembershipInfo,
  NewInvite,
  SearchPage,
  TeamInfo,
} from '../contract/index.ts';
import type { InviteRecord } from '../engine/answers.ts';

export interface Backend {
  readonly memberId: MemberId;
  readonly name: string;
  /** The person at this device; `null`: nobody has said so. */
  readonly person: string | null;
  readonly version: string;
  readonly dataDir: string;
  /** Multiaddrs that others can dial; empty without a team. */
  listen(): readonly string[];
  access(): AccessInfo;
  /** Encrypts the file of this device's key, or no longer. @throws ApiError `KEYCHAIN_UNAVAILABLE`. */
  protectKey(choice: KeyChoice): Promise<AccessInfo>;
  /** Calls this device, or who works at it, otherwise. @throws ApiError `BAD_REQUEST`, `OVERLOADED`, `STORE_READ_ONLY`. */
  rename(change: NameChange): Promise<void>;
  team(): TeamInfo | undefined;
  /** Id of the member that founded the team. */
  founder(): MemberId | undefined;
  membership(): MembershipInfo | undefined;
  /** `undefined` until there is a team. */
  engine(): Engine | undefined;
  counts(): StoreCounts;
  warnings(): readonly string[];
  /** Facts about the network; `null` where there is none to be on: no team, or removed. */
  network(): NetworkFacts | null;
  /** Addresses given by a person. */
  keptAddresses(): readonly string[];
  /** @throws ApiError `NO_TEAM`, `OVERLOADED`. */
  dial(address: string): Promise<Pick<DialResult, 'outcome' | 'member' | 'kept'>>;
  /** @throws ApiError `NO_TEAM`, `STORE_READ_ONLY`. */
  forgetAddress(address: string): Promise<void>;
  /** @throws ApiError `NO_TEAM`, `BAD_REQUEST`. */
  search(question: Question): Promise<SearchPage>;
  /** Merges a key's versions now, if nobody has to be asked. True: one is left. @throws ApiError `NO_TEAM`. */
  mergeItself(name: KeyName): Promise<boolean>;
  /** @throws ApiError `NO_TEAM`. */
  files(): Files;
  readonly activity: Pick<ActivityLog, 'page' | 'onNews'>;
  readonly metrics: Metrics;
  readonly phones: PhoneDesk;
  readonly setAside: Pick<SetAsideStores, 'all' | 'open' | 'settle'>;
  /** @throws ApiError `ALREADY_IN_TEAM`, `CANNOT_LISTEN`. */
  createTeam(init: {
    readonly name: string;
    readonly partitions: number;
    readonly person?: string | null;
  }): Promise<TeamInfo>;
  /** @throws ApiError `NO_TEAM`. */
  invite(init: { readonly expiresInMs: number; readonly role: string }): Promise<NewInvite>;
  /** The newest first. @throws ApiError `NO_TEAM`. */
  invites(): Promise<readonly InviteRecord[]>;
  /** @throws ApiError `NO_TEAM`, `NOT_FOUND`, `INVITE_USED`. */
  withdrawInvite(inviteId: string): Promise<void>;
  /** @throws ApiError `INVITE_INVALID`. */
  readInvite(invite: string): InviteFacts;
  /** @throws ApiError `ALREADY_IN_TEAM`, `INVITE_INVALID`, `INVITE_REFUSED`, `INVITER_UNREACHABLE`, `CANNOT_LISTEN`. */
  join(init: { readonly invite: string; readonly person?: string | null }): Promise<TeamInfo>;
  /** For a device without a team. @throws ApiError `ALREADY_IN_TEAM`. */
  newcomer(): Pick<Newcomer, 'look' | 'ask' | 'confirm' | 'stopAsking'>;
  /** Lets devices nearby in. @throws ApiError `NO_TEAM`. */
  lettingIn(): Pick<LettingIn, 'info' | 'open' | 'close' | 'answer'>;
  /** Calls back when somebody wants to be let in, or no more; returns how to stop listening. */
  onDoor(handler: () => void): () => void;
  /** @throws ApiError `NO_TEAM`; `BAD_REQUEST` when nobody stays and `force` is not set. */
  leave(init: { readonly force: boolean; readonly timeoutMs: number }): Promise<LeaveResult>;
  /** Calls back when this device enters a team or goes out of it; returns how to stop listening. */
  onTeam(handler: () => void): () => void;
}
