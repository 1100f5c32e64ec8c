/** A window client backed by a simulated member, so that tests get the real engine's answers. */
import './svelte-modules.ts';
import assert from 'node:assert/strict';
import { expect, toReadResult, toWriteResult } from '../../../main/base/engine/outcomes.ts';
import { ApiError } from '../../../main/contract/api-error.ts';
import type { Params, ReadResult, WriteResult } from '../../../main/contract/index.ts';
import type { Command, Outcome } from '../../../p2p/index.ts';
import type { Lab } from '../../sim/world/lab.ts';

const { CallError } = await import('../../../renderer/client/client.ts');

const nobody = (): { readonly name: string; readonly person: null } => ({ name: '', person: null });

export function labClient(lab: Lab, member: string) {
  const ask = <K extends Outcome['kind']>(command: Command, kind: K): Extract<Outcome, { kind: K }> => {
    try {
      return expect(lab.ask(member, command) ?? { kind: 'unreachable', needed: 1, acks: 0, durable: 0 }, kind);
    } catch (error) {
      throw error instanceof ApiError ? new CallError(error.code, error.message) : error;
    }
  };
  return {
    async get({ bucket, key }: Params<'get'>): Promise<ReadResult> {
      const read = ask({ kind: 'get', bucket, key, r: 'one' }, 'read');
      if (read.siblings.length === 0 && read.context === '') throw new CallError('NOT_FOUND', 'Nothing is there.');
      return toReadResult(read, nobody);
    },
    put: async ({ value, encoding, ...put }: Params<'put'>): Promise<WriteResult> =>
      toWriteResult(
        ask({ kind: 'put', ...put, value: Buffer.from(value, encoding === 'base64' ? 'base64' : 'utf8') }, 'written'),
      ),
    delete: async (deletion: Params<'delete'>): Promise<WriteResult> => {
      assert.notEqual(deletion.context, '', 'the API demands the context of a read');
      return toWriteResult(ask({ kind: 'put', ...deletion, value: undefined, contentType: '' }, 'written'));
    },
    search: () => Promise.resolve({ hits: [], complete: true }),
    keys: () => Promise.resolve({ keys: [] }),
    getBucket: ({ bucket }: Params<'getBucket'>) =>
      Promise.resolve({
        bucket,
        merging: 'people' as const,
        search: true,
        ...lab.core(member).team.buckets.settings(bucket),
      }),
  };
}
