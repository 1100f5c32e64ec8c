/** Calls that create, join and leave a team, and that manage its members, invites and addresses. */
import * as v from 'valibot';
import { ADDRESS_BYTES_MAX, PAIRING_OPEN_MAX_MS, PARTITIONS_FOUNDED_MAX } from '../../p2p/bounds.ts';
import { ApiError } from '../contract/api-error.ts';
import type {
  Access,
  DeviceSelection,
  InviteFacts,
  InviteInfo,
  LeaveResult,
  MemberInfo,
  NeighboursInfo,
  NewInvite,
  Params,
  PhoneAccess,
  RemovedMember,
  TeamInfo,
} from '../contract/index.ts';
import { execute, toInviteInfo, whoIn } from '../base/engine/outcomes.ts';
import { defineCalls, engineOf } from '../base/engine/call.ts';
import { findMember, listMembers, type MembersHost } from '../base/engine/members.ts';
import { toDialAddress } from '../base/formats/dial-address.ts';
import { dialAnswerText } from '../base/formats/dial-messages.ts';
import {
  accessRoleSchema,
  optionalFlag,
  hexId,
  integer,
  memberId,
  noParams,
  optional,
  person,
  text,
  timeoutMs,
} from '../base/formats/schemas.ts';
import { DEFAULT_ACCESS, type Invites } from './invites.ts';
import type { PairingGuest } from './pairing-guest.ts';
import type { PairingHost } from './pairing-host.ts';
import type { JoinReports } from './reports/join-reports.ts';
import type { PhoneOrders } from './reports/phone-orders.ts';
import type { RelaySetting } from './relay-setting.ts';
import { t } from '../shared/messages/access.ts';
import { t as peopleText } from '../shared/messages/people.ts';
import { t as redundancyText } from '../shared/messages/redundancy.ts';
import type { TeamNetwork } from './network.ts';
import { teamNameSchema, type TeamTitle } from './title.ts';

export interface TeamHost extends MembersHost {
  readonly session: TeamServices & MembersHost['session'];
  /** @throws ApiError `ALREADY_IN_TEAM`, `CANNOT_LISTEN`. */
  createTeam(team: NewTeam): Promise<TeamInfo>;
  /** @throws ApiError `ALREADY_IN_TEAM`, `INVITE_INVALID`, `INVITE_REFUSED`, `INVITER_UNREACHABLE`, `CANNOT_LISTEN`. */
  join(params: Params<'join'>): Promise<TeamInfo>;
  /** @throws ApiError `NO_TEAM`; `BAD_REQUEST` for the last member, unless `force` is set. */
  leave(params: Required<Params<'leave'>>): Promise<LeaveResult>;
  /** @throws ApiError `NO_TEAM`, also after this device was removed. */
  invite(expiresInMs: number, access: Access | undefined): Promise<NewInvite>;
  /** @throws ApiError `INVITE_INVALID`. */
  readInvite(invite: string): InviteFacts;
  /** @throws ApiError `ALREADY_IN_TEAM`. */
  pairingGuest(): Pick<PairingGuest, 'poll' | 'ask' | 'confirm' | 'stopAsking'>;
}

export type NewTeam = Params<'createTeam'> & { readonly partitions: number };

export interface TeamServices {
  readonly joins: JoinReports;
  readonly teamTitle: Pick<TeamTitle, 'read' | 'set'>;
  readonly invites: Pick<Invites, 'list' | 'withdraw'>;
  readonly pairingHost: Pick<PairingHost, 'info' | 'open' | 'close' | 'answer'>;
  readonly phoneOrders: Pick<PhoneOrders, 'give' | 'handOver'>;
  readonly relay: Pick<RelaySetting, 'info' | 'set'>;
  readonly network: Pick<TeamNetwork, 'routes' | 'savedAddresses' | 'dial' | 'forget'>;
}

const PARTITIONS_DEFAULT = 1024;
const LEAVE_TIMEOUT_MS_DEFAULT = 20_000;
const CHANGED_MEMBERS_MAX = 100;
const INVITE_CHARS_MAX = 4_096;
const INVITE_EXPIRES_S_DEFAULT = 24 * 3_600;
const INVITE_EXPIRES_S_MAX = 30 * 24 * 3_600;
const PAIRING_S_MAX = PAIRING_OPEN_MAX_MS / 1_000;

export const inviteTextSchema = v.pipe(v.string(), v.trim(), v.minLength(1), v.maxLength(INVITE_CHARS_MAX));
const memberIds = v.pipe(v.array(memberId), v.maxLength(CHANGED_MEMBERS_MAX));
const devices = {
  members: optional(memberIds),
  phones: optional(v.pipe(v.array(v.strictObject({ memberId, phoneId: hexId(16) })), v.maxLength(CHANGED_MEMBERS_MAX))),
};
const address = v.pipe(text(ADDRESS_BYTES_MAX), v.transform(toDialAddress));
const partitions = v.pipe(
  v.number(),
  v.check(
    (count) => count >= 1 && count <= PARTITIONS_FOUNDED_MAX && Number.isInteger(Math.log2(count)),
    `a power of two from 1 to ${PARTITIONS_FOUNDED_MAX}`,
  ),
);

export const TEAM_CALLS = defineCalls<TeamHost>()({
  createTeam: {
    needs: 'reader',
    params: v.strictObject({ name: teamNameSchema, partitions: optional(partitions), person: optional(person) }),
    http: {
      method: 'POST',
      path: '/v1/team',
      summary: 'Create a team',
      errors: ['ALREADY_IN_TEAM', 'FOREIGN_RECORDS', 'CANNOT_LISTEN'],
    },
    handle: (host, team) => host.createTeam({ partitions: PARTITIONS_DEFAULT, ...team }),
  },
  teamTitle: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/team/title', summary: 'Read the title of the team' },
    handle: (host) => host.session.teamTitle.read(),
  },
  setTeamTitle: {
    needs: 'admin',
    params: v.strictObject({ title: teamNameSchema }),
    http: { method: 'PUT', path: '/v1/team/title', summary: 'Rename the team', errors: ['NEEDS_UPDATE'] },
    handle: (host, { title }) => host.session.teamTitle.set(title),
  },
  join: {
    needs: 'reader',
    params: v.strictObject({ invite: inviteTextSchema, person: optional(person) }),
    http: {
      method: 'POST',
      path: '/v1/join',
      summary: 'Join a team with an invite',
      errors: [
        'ALREADY_IN_TEAM',
        'FOREIGN_RECORDS',
        'NEEDS_UPDATE',
        'INVITE_INVALID',
        'INVITE_REFUSED',
        'INVITER_UNREACHABLE',
        'CANNOT_LISTEN',
      ],
    },
    handle: (host, params) => host.join(params),
  },
  leave: {
    needs: 'reader',
    params: v.strictObject({ force: optionalFlag, timeoutMs: optional(timeoutMs) }),
    http: {
      method: 'POST',
      path: '/v1/leave',
      summary: 'Hand over the data and leave the team',
      accepted: { when: ({ status }) => status !== 'left', description: 'The member is still handing over its data.' },
    },
    handle: (host, params) => host.leave({ force: false, timeoutMs: LEAVE_TIMEOUT_MS_DEFAULT, ...params }),
  },

  members: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/members', summary: 'List the members' },
    phone: (members) => members.map((member) => ({ ...member, machine: '', zone: null, address: null })),
    handle: (host) => Promise.all(listMembers(host).map((member) => host.session.joins.withProgress(member))),
  },
  removalRisk: {
    needs: 'reader',
    params: v.strictObject({ members: memberIds }),
    handle: (host, { members }) => ({ partitions: countAtRisk(host, members) }),
  },
  removeMember: {
    needs: 'admin',
    params: v.strictObject({ member: memberId, force: optionalFlag }),
    http: {
      method: 'POST',
      path: '/v1/members/:member/remove',
      summary: 'Remove a member from the team',
      errors: ['NOT_FOUND'],
    },
    async handle(host, { member, force }) {
      const warning = checkRemoval(host, [member], force);
      await execute(engineOf(host), { kind: 'remove-member', member }, 'removed');
      return { ...findMember(host, member), ...warning };
    },
  },
  removeMembers: {
    needs: 'admin',
    params: v.strictObject({ ...devices, force: optionalFlag }),
    http: {
      method: 'POST',
      path: '/v1/members/remove',
      summary: 'Remove several members and phones',
      errors: ['NOT_FOUND'],
    },
    async handle(host, { force, ...selection }) {
      if (selection.members?.includes(host.memberId) === true)
        throw new ApiError('BAD_REQUEST', peopleText.phrase('removesItself'));
      const warning = checkRemoval(host, selection.members ?? [], force);
      const removed = await changeEach(host, selection, 'removed', (member) =>
        execute(engineOf(host), { kind: 'remove-member', member }, 'removed'),
      );
      return removed.map((member) => ({ ...member, ...warning }));
    },
  },
  setMembersAccess: {
    needs: 'admin',
    params: v.strictObject({ ...devices, access: accessRoleSchema, force: optionalFlag }),
    http: {
      method: 'PUT',
      path: '/v1/members/access',
      summary: 'Grant several members and phones their access',
      errors: ['NOT_FOUND'],
    },
    handle(host, { members = [], phones = [], ...grant }) {
      const engine = engineOf(host);
      if (!engine.standing().isAccessOn) throw new ApiError('BAD_REQUEST', t.phrase('accessOff'));
      return changeEach(host, { members, phones }, grant.access === 'reader' ? 'reader' : 'editor', (member) =>
        execute(engine, { kind: 'grant', member, ...grant }, 'granted'),
      );
    },
  },
  ring: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/ring', summary: 'Read the owners of all partitions' },
    handle(host) {
      const { partitions, tokensPerMember, version, owners } = engineOf(host).ring();
      return { partitions, tokensPerMember, version, owners };
    },
  },

  invites: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/invites', summary: 'List the invites of this device' },
    handle: listInvites,
  },
  invite: {
    needs: 'admin',
    params: v.strictObject({
      expiresInS: optional(integer(1, INVITE_EXPIRES_S_MAX)),
      role: optional(v.picklist(['member'])),
      access: optional(accessRoleSchema),
    }),
    http: { method: 'POST', path: '/v1/invites', summary: 'Create an invite for one device' },
    handle: (host, { expiresInS = INVITE_EXPIRES_S_DEFAULT, access: chosen }) =>
      host.invite(expiresInS * 1_000, granted(host, chosen)),
  },
  withdrawInvite: {
    needs: 'reader',
    params: v.strictObject({ inviteId: hexId(16) }),
    http: {
      method: 'DELETE',
      path: '/v1/invites/:inviteId',
      summary: 'Withdraw an invite',
      errors: ['NOT_FOUND', 'INVITE_USED'],
    },
    async handle(host, { inviteId }) {
      await host.session.invites.withdraw(inviteId);
      return listInvites(host);
    },
  },
  readInvite: {
    needs: 'reader',
    params: v.strictObject({ invite: inviteTextSchema }),
    http: {
      method: 'POST',
      path: '/v1/invites/read',
      summary: 'Decode an invite without using it',
      errors: ['INVITE_INVALID'],
    },
    handle: (host, { invite }) => host.readInvite(invite),
  },

  neighbours: {
    needs: 'reader',
    params: noParams,
    http: {
      method: 'GET',
      path: '/v1/neighbours',
      summary: 'Discover nearby teams that are open for pairing',
      errors: ['ALREADY_IN_TEAM'],
      body: withoutPhrase,
    },
    handle: (host) => host.pairingGuest().poll(),
  },
  askNeighbour: {
    needs: 'reader',
    params: v.strictObject({ id: memberId, person: optional(person), confirms: optionalFlag }),
    http: {
      method: 'POST',
      path: '/v1/neighbours/:id/ask',
      summary: 'Ask a nearby member for admission',
      errors: ['NOT_FOUND', 'ALREADY_IN_TEAM'],
      body: withoutPhrase,
    },
    handle(host, { id, person, confirms }) {
      if (confirms !== undefined) return host.pairingGuest().ask(id, person, confirms);
      throw new ApiError(
        'BAD_REQUEST',
        'confirms: pass true to join once the six words are confirmed here too, or false to trust whoever answers.',
      );
    },
  },
  confirmWords: {
    needs: 'reader',
    params: noParams,
    http: {
      method: 'POST',
      path: '/v1/neighbours/asked/confirm',
      summary: 'Confirm that both screens show the same words',
      errors: ['ALREADY_IN_TEAM'],
      body: withoutPhrase,
    },
    handle: (host) => host.pairingGuest().confirm(),
  },
  stopAsking: {
    needs: 'reader',
    params: noParams,
    http: {
      method: 'DELETE',
      path: '/v1/neighbours/asked',
      summary: 'Withdraw the request for admission',
      errors: ['ALREADY_IN_TEAM'],
      body: withoutPhrase,
    },
    handle: (host) => host.pairingGuest().stopAsking(),
  },

  door: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/door', summary: 'Read the state of pairing' },
    handle: (host) => host.session.pairingHost.info,
  },
  openDoor: {
    needs: 'admin',
    params: v.strictObject({ forS: optional(integer(1, PAIRING_S_MAX)) }),
    http: { method: 'PUT', path: '/v1/door', summary: 'Open pairing for nearby devices', errors: ['MDNS_OFF'] },
    handle: (host, { forS = PAIRING_S_MAX }) => host.session.pairingHost.open(forS * 1_000),
  },
  closeDoor: {
    needs: 'reader',
    params: noParams,
    http: { method: 'DELETE', path: '/v1/door', summary: 'Close pairing' },
    handle: (host) => host.session.pairingHost.close(),
  },
  answerDoor: {
    needs: 'admin',
    params: v.strictObject({ member: memberId, isWelcome: v.boolean(), access: optional(accessRoleSchema) }),
    http: {
      method: 'POST',
      path: '/v1/door/answer',
      summary: 'Admit or refuse the device that is asking',
      errors: ['NOT_FOUND'],
    },
    handle: (host, { member, isWelcome, access: chosen }) =>
      host.session.pairingHost.answer(member, isWelcome, isWelcome ? granted(host, chosen) : undefined),
  },

  relay: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/relay', summary: 'Read whether this device relays for its team' },
    handle: (host) => host.session.relay.info(),
  },
  setRelay: {
    needs: 'reader',
    params: v.strictObject({
      enabled: v.boolean(),
      address: optional(v.nullable(v.pipe(v.string(), v.maxLength(ADDRESS_BYTES_MAX)))),
    }),
    http: { method: 'PUT', path: '/v1/relay', summary: 'Switch relaying on or off, and set the public address' },
    handle: (host, change) => host.session.relay.set(change),
  },

  dial: {
    needs: 'reader',
    params: v.strictObject({ address }),
    http: { method: 'POST', path: '/v1/dial', summary: 'Connect to an address' },
    async handle(host, { address }) {
      const dialled = await host.session.network.dial(address);
      const memberName = dialled.member === null ? null : host.engine()?.nameOf(dialled.member) || null;
      return { address, ...dialled, memberName, words: dialAnswerText(dialled.outcome) };
    },
  },
  forgetAddress: {
    needs: 'reader',
    params: v.strictObject({ address }),
    http: { method: 'POST', path: '/v1/dial/forget', summary: 'Forget an address that was dialled' },
    async handle({ session }, { address }) {
      await session.network.forget(address);
      return { keptAddresses: session.network.savedAddresses };
    },
  },
});

/** Counts the partitions whose last owners these members are. Repeating a removal risks nothing. */
function countAtRisk(host: TeamHost, members: readonly string[]): number {
  const changes = listMembers(host).some(
    ({ memberId: id, self, status }) => members.includes(id) && !self && status !== 'removed' && status !== 'left',
  );
  return changes ? engineOf(host).lastOwned(members) : 0;
}

/**
 * Call it before the removal, which changes the owners.
 * @throws ApiError `BAD_REQUEST` if data could be lost, unless `force` is set.
 */
function checkRemoval(host: TeamHost, members: readonly string[], force = false): Pick<RemovedMember, 'warning'> {
  if (countAtRisk(host, members) === 0) return {};
  if (!force) throw new ApiError('BAD_REQUEST', redundancyText.phrase('lastOwner', { count: members.length }));
  return { warning: redundancyText.phrase('removedLastOwner').text };
}

/** Checks all ids first. This device comes last, because it may lose the right to change the others. */
async function changeEach(
  host: TeamHost,
  { members = [], phones = [] }: DeviceSelection,
  phoneAccess: PhoneAccess,
  change: (member: string) => Promise<unknown>,
): Promise<readonly MemberInfo[]> {
  if (members.length + phones.length === 0) throw new ApiError('BAD_REQUEST', peopleText.phrase('noDevices'));
  const found = [...new Set(members)].map((member) => findMember(host, member));
  for (const phone of phones) findMember(host, phone.memberId);
  const { phoneOrders } = host.session;
  // The other phones lose their access together with their computer.
  const separate = phones.filter((phone) => !members.includes(phone.memberId));
  await phoneOrders.give(phoneAccess === 'removed' ? separate : phones, phoneAccess);
  for (const one of found.toSorted((a, b) => Number(a.self) - Number(b.self))) {
    if (one.self && phoneAccess === 'reader') await phoneOrders.handOver(separate);
    await change(one.memberId);
  }
  return found.map((one) => findMember(host, one.memberId));
}

async function listInvites(host: TeamHost): Promise<readonly InviteInfo[]> {
  const invites = await host.session.invites.list();
  return invites.map((record) => toInviteInfo(record, whoIn(host.engine()), granted(host) ?? 'admin'));
}

/** The access that an invite grants; `undefined` while access is off. @throws ApiError `BAD_REQUEST`. */
function granted(host: TeamHost, chosen?: Access): Access | undefined {
  if (engineOf(host).standing().isAccessOn) return chosen ?? DEFAULT_ACCESS;
  if (chosen !== undefined && chosen !== 'admin') throw new ApiError('BAD_REQUEST', t.phrase('accessOff'));
  return undefined;
}

/** Phrases are for the window only. `JSON.stringify` omits undefined fields. */
function withoutPhrase(info: NeighboursInfo): object {
  return { ...info, asked: info.asked && { ...info.asked, phrase: undefined } };
}
