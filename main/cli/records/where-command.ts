/** The `where` command: the holders of a key, and their version vectors. */
import type { VectorEntry } from '../../contract/index.ts';
import { formatExceptions, nameActors } from '../../shared/version-vector.ts';
import type { ExitCode } from '../exit-codes.ts';
import { keyNamed, type Invocation } from '../invocation.ts';
import { memberNames } from '../output/absent.ts';
import { formatTerminalTable } from '../output/table.ts';

export async function where(call: Invocation): Promise<ExitCode> {
  const placed = await call.api.placement({ ...keyNamed(call), vectors: true });
  if (call.json) {
    call.out(`${JSON.stringify(placed)}\n`);
    return 0;
  }
  const { holders, silent, actorsOmitted = 0 } = placed;
  const nameOf = await memberNames(call);
  const labels = new Map(nameActors(placed, nameOf).map(({ actor, name, tag }) => [actor, name + (tag && `#${tag}`)]));
  const entryText = (entry: VectorEntry): string =>
    `${labels.get(entry.actor)}:${entry.counter}${entry.except ? ` (without ${formatExceptions(entry)})` : ''}`;
  const vectorText = (vector: readonly VectorEntry[]): string =>
    [...vector.map(entryText), ...(actorsOmitted > 0 ? ['…'] : [])].join(', ');
  const rowsOf = (role: string, members: readonly string[]) =>
    members.map((member) => {
      const holder = holders.find((candidate) => candidate.member === member);
      const holds = silent.includes(member) ? 'did not answer' : holder?.dots.join(' ');
      const compared = [holder?.state, holder?.vector && vectorText(holder.vector)];
      return [role, member, holds, holder?.durable, nameOf(member), ...compared];
    });
  const head = ['role', 'member', 'holds', 'durable', 'name', 'state', 'vector'];
  call.out(`partition ${placed.partition}, position ${placed.position}\n`);
  call.out(
    formatTerminalTable(head, [...rowsOf('primary', placed.primaries), ...rowsOf('fallback', placed.fallbacks)]),
  );
  return 0;
}
