/** Makes the calls of a window over a member's WebSocket. */
import { once } from 'node:events';
import type { Api, CallName, ServerFrame } from '../../../main/contract/index.ts';
import type { ServingMember } from './member-harness.ts';

export async function openSocketApi({ url, token }: ServingMember): Promise<{ api: Api; close: () => void }> {
  const socket = new WebSocket(`${url.replace('http', 'ws')}/v1/socket?token=${token}`);
  const answers = new Map<number, PromiseWithResolvers<unknown>>();
  socket.onmessage = ({ data }) => {
    const frame = JSON.parse(String(data)) as ServerFrame;
    if ('result' in frame) answers.get(frame.id)?.resolve(frame.result);
    if ('error' in frame) answers.get(frame.id)?.reject(new Error(frame.error.message));
  };
  await once(socket, 'open');
  const send = (call: CallName, params: unknown): Promise<unknown> => {
    const [id, answer] = [answers.size + 1, Promise.withResolvers()];
    answers.set(id, answer);
    socket.send(JSON.stringify({ id, call, params }));
    return answer.promise;
  };
  const api = new Proxy({} as Api, { get: (_, call: CallName) => (params: unknown) => send(call, params) });
  return { api, close: () => socket.close() };
}
