/**
 * Runs `ringleaf start` with reservations that last four seconds instead of twenty minutes. Writes a line to stderr for
 * each reservation and each lost member.
 */
import type { HostInit, RunningHost } from '../../../main/base/engine/engine.ts';
import { realParts } from '../../../main/server/member/parts.ts';
import { start } from '../../../main/server/member/start.ts';

async function startHost(init: HostInit): Promise<RunningHost> {
  const host = await realParts.startHost({
    ...init,
    limits: { reservationMs: 4_000 },
    log: (level, line, facts) => {
      if (line === 'A relay granted a reservation.') process.stderr.write('reserved\n');
      init.log(level, line, facts);
    },
  });
  const onPeer: RunningHost['transport']['onPeer'] = (handler) =>
    host.transport.onPeer((event) => {
      if (event.kind === 'disconnected') process.stderr.write(`lost ${event.member}\n`);
      handler(event);
    });
  return { ...host, transport: { ...host.transport, onPeer } };
}

process.exit(await start(process.argv.slice(3), process.env, { ...realParts, startHost }));
