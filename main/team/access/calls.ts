/** Calls that switch access on, grant it, recover it, and handle the changes that a demoted device keeps. */
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import { defineCalls, engineOf } from '../../base/engine/call.ts';
import type { Engine, TeamCredentials } from '../../base/engine/engine.ts';
import { findMember, type MembersHost } from '../../base/engine/members.ts';
import { execute, expect } from '../../base/engine/outcomes.ts';
import { accessRoleSchema, optionalFlag, memberId, noParams } from '../../base/formats/schemas.ts';
import { t } from '../../shared/messages/access.ts';
import type { KeptWrites } from './kept-writes.ts';
import { WORDS_CHARS_MAX } from '../../base/formats/printed-words.ts';
import { newRecoveryWords, recoverySigner } from './recovery-words.ts';
import { teamAccessOf } from './team-access.ts';

export interface AccessHost extends MembersHost {
  readonly session: MembersHost['session'] & { readonly credentials: TeamCredentials; readonly kept: KeptWrites };
}

export const ACCESS_CALLS = defineCalls<AccessHost>()({
  teamAccess: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/access', summary: 'Read the access of this device' },
    handle(host) {
      engineOf(host); // Throws without a team.
      return teamAccessOf(host);
    },
  },
  enableAccess: {
    needs: 'admin',
    precheck(params) {
      if (v.is(v.object({ enabled: v.literal(false) }), params))
        throw new ApiError('BAD_REQUEST', t.phrase('accessStaysOn'));
    },
    params: v.strictObject({ enabled: v.literal(true) }),
    http: { method: 'PUT', path: '/v1/access', summary: 'Switch access on' },
    async handle(host) {
      await execute(engineOf(host), { kind: 'enable-access' }, 'granted');
      return teamAccessOf(host);
    },
  },
  setAccess: {
    needs: 'admin',
    params: v.strictObject({ memberId, access: accessRoleSchema, force: optionalFlag }),
    http: {
      method: 'PUT',
      path: '/v1/members/:memberId/access',
      summary: 'Grant a member its access',
      errors: ['NOT_FOUND'],
    },
    async handle(host, { memberId: member, ...grant }) {
      await execute(engineWithAccess(host), { kind: 'grant', member, ...grant }, 'granted');
      return findMember(host, member);
    },
  },
  recovery: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/recovery', summary: 'Read whether the team has recovery words' },
    handle(host) {
      const { recoveryKeys } = engineOf(host).standing();
      const valid = recoveryKeys.filter(({ isLapsed }) => !isLapsed);
      return {
        exists: valid.length > 0,
        createdBy: valid.map(({ createdBy }) => createdBy),
        seenBy: [...new Set(valid.flatMap(({ seenBy }) => seenBy))],
      };
    },
  },
  createRecovery: {
    needs: 'admin',
    params: noParams,
    http: { method: 'POST', path: '/v1/recovery', summary: 'Create recovery words, and revoke earlier ones' },
    async handle(host) {
      const engine = engineWithAccess(host);
      const words = newRecoveryWords();
      const { member: publicKey } = await recoverySigner(words, host.session.credentials.team.id);
      await execute(engine, { kind: 'set-recovery-key', publicKey }, 'granted');
      return { words };
    },
  },
  useRecovery: {
    needs: 'reader',
    params: v.strictObject({ words: v.pipe(v.string(), v.maxLength(WORDS_CHARS_MAX)) }),
    http: {
      method: 'POST',
      path: '/v1/recovery/use',
      summary: 'Make this device an administrator with the recovery words',
      errors: ['FORBIDDEN'],
    },
    async handle(host, { words }) {
      const engine = engineWithAccess(host);
      const signer = await recoverySigner(words, host.session.credentials.team.id);
      const outcome = await engine.execute({ kind: 'recover', signer });
      if (outcome.kind === 'forbidden') throw new ApiError('FORBIDDEN', t.phrase('wordsRefused'));
      expect(outcome, 'granted');
      return teamAccessOf(host);
    },
  },
  // Their file is streamed: see api/http/routes/transfer.ts.
  keptChanges: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/kept', summary: 'List the changes that this device has kept since its demotion' },
    handle: (host) => host.session.kept.list(),
  },
  discardKept: {
    needs: 'reader',
    params: noParams,
    http: { method: 'DELETE', path: '/v1/kept', summary: 'Delete the kept changes for good' },
    handle: async (host) => ({ discarded: await host.session.kept.discard() }),
  },
});

/** @throws ApiError `BAD_REQUEST` while access is off. */
function engineWithAccess(host: AccessHost): Engine {
  const engine = engineOf(host);
  if (!engine.standing().isAccessOn) throw new ApiError('BAD_REQUEST', t.phrase('accessOff'));
  return engine;
}
