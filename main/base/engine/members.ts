/** The team's members as clients see them. */
import type { MemberId } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { DiskEncryption, MemberInfo, Symptom } from '../../contract/index.ts';
import { t } from '../../shared/messages/errors.ts';
import { engineOf, type EngineHost } from './call.ts';
import type { MemberSnapshot } from './engine.ts';
import { toMemberInfo, type Viewer, whoIn } from './outcomes.ts';

export interface MembersHost extends EngineHost {
  readonly memberId: MemberId;
  readonly session: {
    readonly network: { routes(): Viewer['routes'] };
    readonly reports: { encryptionOf(member: MemberId): DiskEncryption };
    readonly health: { symptomsOf(member: MemberSnapshot): readonly Symptom[] };
  };
  founder(): MemberId | undefined;
}

export function listMembers(host: MembersHost): readonly MemberInfo[] {
  const engine = engineOf(host);
  const viewer = {
    self: host.memberId,
    founder: host.founder(),
    whoIs: whoIn(engine),
    routes: host.session.network.routes(),
  };
  return engine.members().map((member) => {
    const symptoms = host.session.health.symptomsOf(member);
    return {
      ...toMemberInfo(member, viewer),
      encryption: host.session.reports.encryptionOf(member.record.member),
      ...(symptoms.length > 0 && { symptoms }),
    };
  });
}

/** @throws ApiError `NOT_FOUND`. */
export function findMember(host: MembersHost, member: MemberId): MemberInfo {
  const found = listMembers(host).find(({ memberId }) => memberId === member);
  if (found === undefined) throw new ApiError('NOT_FOUND', t.phrase('noSuchMember'));
  return found;
}
