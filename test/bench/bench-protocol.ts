/** The IPC protocol between `bench.ts` and the three processes of a system under test. */
import { cpuMicros } from './load.ts';
import type { FloodResult, LoadResult } from './load.ts';

export interface BenchRequest {
  readonly op: 'put' | 'get';
  readonly inFlight: number;
  readonly operations: number;
  readonly keys: number;
  readonly valueBytes: number;
}

/** Sends requests at a fixed rate without waiting for replies. */
export interface FloodRequest {
  readonly perSecond: number;
  readonly seconds: number;
  readonly valueBytes: number;
}

export interface BenchResult extends LoadResult {
  /** User and system time of the coordinating process. */
  readonly cpuMicros: number;
}

export type BenchCall =
  | { readonly kind: 'connect'; readonly addresses: readonly string[] }
  | { readonly kind: 'run'; readonly request: BenchRequest }
  | { readonly kind: 'flood'; readonly request: FloodRequest }
  | { readonly kind: 'cpu' }
  | { readonly kind: 'stop' };

export interface BenchMember {
  /** The address at which the other processes connect to this one. */
  readonly port: string;
  readonly connect: (addresses: readonly string[]) => Promise<void>;
  readonly run: (request: BenchRequest) => Promise<BenchResult>;
  /** Absent in the baseline, which has no admission control to measure. */
  readonly flood?: (request: FloodRequest) => Promise<FloodResult>;
  readonly stop: () => Promise<void>;
}

/** Serves calls from the parent process until it sends `stop`. */
export function serveBench(member: BenchMember): void {
  const answer = async (call: BenchCall): Promise<unknown> => {
    switch (call.kind) {
      case 'connect':
        return member.connect(call.addresses);
      case 'run':
        return member.run(call.request);
      case 'flood':
        return member.flood?.(call.request);
      case 'cpu':
        return cpuMicros();
      case 'stop':
        return member.stop();
    }
  };
  process.on('message', (call: BenchCall) => {
    void answer(call).then((result) => {
      process.send?.({ result });
      if (call.kind === 'stop') process.disconnect?.();
    });
  });
  process.on('disconnect', () => process.exit(0));
  process.send?.({ result: member.port });
}
