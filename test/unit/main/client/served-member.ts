/** A real member without teammates, which serves HTTP on loopback in the test's process. */
import assert from 'node:assert/strict';
import { after } from 'node:test';
import type { Address } from '../../../../main/client/index.ts';
import { socketGuard } from '../../../../main/server/api/http/guard.ts';
import { startHttp } from '../../../../main/server/api/http/http-server.ts';
import { loneMember } from '../data/columns/lone-member.ts';

/** The member stops after the file's last test. */
export async function servedMember(): Promise<Address> {
  const server = await startHttp({
    dispatch: await loneMember(),
    backend: {} as never,
    serveFile: () => undefined as never,
    listen: { host: '127.0.0.1', port: 0 },
    guard: socketGuard,
    onUnexpected: (error) => assert.fail(String(error)),
  });
  after(() => server.stop());
  return { url: server.address, token: 't' };
}
