/** Names and sentences about access. */
import type { Access, MemberInfo } from '../../../main/contract/index.ts';
import { writerOfMember } from '../../client/writer.ts';
import { writersShort } from '../../client/writer-lists.ts';
import { t } from './messages.ts';

/** Lowest first. */
export const ACCESS_OPTIONS: readonly Access[] = ['reader', 'editor', 'admin'];

export function adminsAmong(members: readonly MemberInfo[]): readonly MemberInfo[] {
  return members.filter(({ access, status }) => access === 'admin' && status !== 'left' && status !== 'removed');
}

/** A sentence that names the administrators. Empty until the members are loaded. */
export function whomToAsk(
  sentence: 'askToWrite' | 'askAboutTeam' | 'askAboutSettings',
  members: readonly MemberInfo[],
): string {
  const admins = adminsAmong(members);
  return admins.length === 0 ? '' : t(sentence, { names: writersShort(admins.map(writerOfMember)) });
}
