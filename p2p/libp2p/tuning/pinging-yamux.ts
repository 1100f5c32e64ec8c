/**
 * Yamux that allows several pings at once, which stock yamux answers but does not send.
 *
 * This patches `handlePingResponse` on the muxer, and leaves a muxer of an unexpected shape unchanged. Pinned:
 * @libp2p/yamux 8.
 */
import type { Stream, StreamMuxer } from '@libp2p/interface';
import { yamux } from '@libp2p/yamux';
import type { Ping } from '../framing/send-window.ts';

type YamuxInit = NonNullable<Parameters<typeof yamux>[0]>;
type Yamux = ReturnType<typeof yamux>;

/** Our pings are numbered from this id up to twice as much. Keep-alive pings count from 0. */
const PING_IDS = 2 ** 30;

const pingByStream = new WeakMap<Stream, Ping>();

/** A drop-in for `yamux(init)`. */
export function pingingYamux(init: YamuxInit): Yamux {
  const stock = yamux(init);
  return () => {
    const factory = stock();
    const create = factory.createStreamMuxer.bind(factory);
    factory.createStreamMuxer = (connection) => {
      const muxer = create(connection);
      patchStreams(muxer);
      return muxer;
    };
    return factory;
  };
}

/** Stops the stream's receive window from growing beyond `bytes`. */
export function limitWindow(stream: Stream, bytes: number): void {
  if ('maxStreamWindowSize' in stream) stream.maxStreamWindowSize = bytes;
}

/** Pings on the stream's connection. Returns `undefined` if its muxer has an unexpected shape. */
export function pingOf(stream: Stream): Ping | undefined {
  return pingByStream.get(stream);
}

interface StreamMaker {
  _newStream(...args: unknown[]): Stream;
}

function patchStreams(muxer: StreamMuxer): void {
  if (!makesStreams(muxer) || !sendsPings(muxer)) return;
  const make = muxer._newStream.bind(muxer);
  const ping = patchPings(muxer);
  muxer._newStream = (...args) => {
    const stream = make(...args);
    pingByStream.set(stream, ping);
    return stream;
  };
}

interface Pinger {
  sendPing(id: number): void;
  handlePingResponse(id: number): void;
}

function patchPings(muxer: Pinger): Ping {
  const stockResponse = muxer.handlePingResponse.bind(muxer);
  const waiting = new Map<number, () => void>();
  let count = 0;
  muxer.handlePingResponse = (id) => {
    const answered = waiting.get(id);
    waiting.delete(id);
    if (answered === undefined) stockResponse(id);
    else answered();
  };
  return (answered) => {
    count = (count + 1) % PING_IDS;
    waiting.set(PING_IDS + count, answered);
    muxer.sendPing(PING_IDS + count);
  };
}

function sendsPings(muxer: object): muxer is Pinger {
  return ['sendPing', 'handlePingResponse'].every((name) => typeof Reflect.get(muxer, name) === 'function');
}

function makesStreams(muxer: StreamMuxer): muxer is StreamMuxer & StreamMaker {
  return '_newStream' in muxer && typeof muxer._newStream === 'function';
}
