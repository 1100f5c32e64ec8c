/** The changes of the team that have no undo. Each is a step nevertheless, so that Ctrl+Z does not skip it. */
import type { CallName } from '../../../main/contract/index.ts';

/** Selects the text of the message `finalChange`. */
export type FinalKind = 'access' | 'attachment' | 'format' | 'members' | 'settings' | 'trash' | 'version';

export const FINAL_CALLS: Readonly<Partial<Record<CallName, FinalKind>>> = {
  answerDoor: 'members',
  answerEverywhere: 'settings',
  answerMirror: 'version',
  createRecovery: 'access',
  createToken: 'access',
  emptyTrash: 'trash',
  enableAccess: 'access',
  keepTitle: 'version',
  limitFiles: 'settings',
  removeExpiry: 'settings',
  removeMember: 'members',
  removeMembers: 'members',
  removePhoneTls: 'settings',
  revokeToken: 'access',
  setAccess: 'access',
  setExpiry: 'settings',
  setMembersAccess: 'access',
  setPhoneTls: 'settings',
};
