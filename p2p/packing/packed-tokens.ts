/**
 * Packs the tokens that clients receive. Expanding restores the exact bytes, so the engine checks a token as if it had
 * never been packed.
 *
 *     4 · bytes before the context · delta · bytes after it · seal
 */
import { fromBase64url, toBase64url } from '../bytes/base64url.ts';
import { ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter } from '../bytes/byte-writer.ts';
import { bytesEqual } from '../bytes/bytes.ts';
import type { CausalContext } from '../causality/causal-context.ts';
import { CONTEXT_OFFSET, SEAL_BYTES } from '../causality/context-token.ts';
import { encodeContext, readContext } from '../causality/object-codec.ts';
import type { Outcome } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { applied, deltaOf, segmentIdOf, parentSegmentIdOf } from './delta.ts';
import { packContextAsDelta } from './folding.ts';
import type { Segments } from './segments.ts';

const VERSION = 4;
const UNREACHABLE: Outcome = { kind: 'unreachable', needed: 1, acks: 0, durable: 0 };

interface Ports {
  readonly kernel: Kernel;
  readonly team: TeamState;
  readonly segments: Segments;
}

/** Looks only at the version. */
export function isPackedToken(token: string): boolean {
  return fromBase64url(token.slice(0, 4))?.[0] === VERSION;
}

/** Answers with the text itself if it is no token, or if the disk refuses its segment. */
export function packToken({ kernel, team, segments }: Ports, token: string, respond: (outcome: Outcome) => void): void {
  const parts = parse(fromBase64url(token), (reader) => ({
    head: reader.raw(CONTEXT_OFFSET),
    context: readContext(reader),
    tail: reader.rest,
  }));
  if (parts === undefined) return respond({ kind: 'token', token });
  const { head, context, tail } = parts;
  const answer = kernel.within(kernel.config.requestTimeoutMs, token, (text) =>
    respond({ kind: 'token', token: text }),
  );
  const finish = (delta: Uint8Array): void => {
    const body = new ByteWriter().u8(VERSION).raw(head).bytes(delta).raw(tail).finish();
    answer(new ByteWriter().raw(body).raw(team.seal(body)).use(toBase64url));
  };
  packContextAsDelta(segments, context, (delta) => {
    if (delta.length <= 2 * kernel.config.foldBytes) return finish(delta);
    // No write has folded this context yet, so no write carries its segment to the others.
    const others = segments.has(segmentIdOf(delta)) ? [] : team.alivePeers();
    segments.add(delta, context, (segment) => {
      if (segment === undefined) return answer(token);
      for (const peer of others) kernel.send(peer, 'bulk', { kind: 'new-segment', segment: segment.id });
      finish(deltaOf(segment, context));
    });
  });
}

/** Answers with the text itself unless this team has packed it. A missing segment never counts as empty. */
export function expandToken(
  { kernel, team, segments }: Ports,
  token: string,
  respond: (outcome: Outcome) => void,
): void {
  const bytes = fromBase64url(token) ?? new Uint8Array();
  const body = bytes.subarray(0, -SEAL_BYTES);
  const isOwn = body[0] === VERSION && bytesEqual(team.seal(body), bytes.subarray(body.length));
  const parts = parse(isOwn ? body.subarray(1) : undefined, (reader) => {
    const [head, delta] = [reader.raw(CONTEXT_OFFSET), reader.bytes(reader.left)];
    return { head, delta, parent: parentSegmentIdOf(delta), tail: reader.rest };
  });
  if (parts === undefined) return respond({ kind: 'token', token });
  const { head, delta, parent, tail } = parts;
  const expanded = (context: CausalContext): string | undefined =>
    parse(delta, () =>
      new ByteWriter()
        .raw(head)
        .raw(encodeContext(applied(context, [delta])))
        .raw(tail)
        .use(toBase64url),
    );
  const answer = kernel.within(kernel.config.requestTimeoutMs, UNREACHABLE, respond);
  const writers = team.alivePeers().filter((peer) => !team.access.isReader(peer));
  segments.find(parent, writers, (segment) => {
    answer(segment === undefined ? UNREACHABLE : { kind: 'token', token: expanded(segment.context) ?? token });
  });
}

function parse<T>(bytes: Uint8Array | undefined, read: (reader: ByteReader) => T): T | undefined {
  try {
    return bytes && read(new ByteReader(bytes));
  } catch (error) {
    if (error instanceof MalformedError) return undefined;
    throw error;
  }
}
