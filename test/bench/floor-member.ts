/** One baseline process, forked by `bench.ts`. */
import { ClassicLevel } from 'classic-level';
import { cpuMicros, drive } from './load.ts';
import type { BenchRequest, BenchResult } from './bench-protocol.ts';
import { serveBench } from './bench-protocol.ts';
import { FloorMember } from './floor.ts';

const [dir = ''] = process.argv.slice(2);
const db = new ClassicLevel<string, Uint8Array>(dir, { valueEncoding: 'view' });
await db.open();
const member = new FloorMember(db);
const port = await member.listen();

async function run(request: BenchRequest): Promise<BenchResult> {
  const value = new Uint8Array(request.valueBytes).fill(7);
  const keyOf = (index: number): string => `key${String(index % request.keys).padStart(13, '0')}`;
  const cpuBefore = cpuMicros();
  const result = await drive(request.inFlight, request.operations, (index) =>
    request.op === 'put' ? member.put(keyOf(index), value) : member.get(keyOf(index)),
  );
  return { ...result, cpuMicros: cpuMicros() - cpuBefore };
}

serveBench({
  port: String(port),
  connect: (addresses) => member.connect(addresses.map(Number)),
  run,
  stop: () => db.close(),
});
