/** Inspects the file parts of real engines in memory. */
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { PARTS_BUCKET } from '../../../../../p2p/index.ts';
import { decodeMessage } from '../../../../../p2p/wire/codec.ts';
import { EngineTeam } from '../../../../members/engine-team.ts';

export class FileTeam extends EngineTeam {
  /** Runs each command on the first device that is online at that time. */
  get engine(): Engine {
    return {
      ...this.device().engine,
      execute: (command) => this.device().engine.execute(command),
      bucketSettings: (bucket) => this.device().engine.bucketSettings(bucket),
      members: () => this.device().engine.members(),
    };
  }

  /** Ends hinted handoff and anti-entropy, so that only the code under test copies parts to a returning device. */
  stopRepairs(): void {
    for (const name of this.online) this.device(name).store.hints = async () => [];
    this.network.loses = (frame) => decodeMessage(frame).kind === 'tree-top';
  }

  /** The live keys of the parts bucket on a device. */
  keysAt(name: string, prefix: string): readonly string[] {
    return [...this.device(name).disk.objects.values()]
      .filter(({ ref, summary }) => ref.bucket === PARTS_BUCKET && ref.key.startsWith(prefix) && summary.live > 0)
      .map(({ ref }) => ref.key)
      .toSorted();
  }

  /** The keys of a device's parts of format 1. */
  partsAt(name: string): readonly string[] {
    return this.keysAt(name, 'part/');
  }

  /** The keys of a device's parts of format 2. */
  chunksAt(name: string): readonly string[] {
    return this.keysAt(name, 'chunk/');
  }
}
