/** A join in which Eve displaces one of a key's three owners, and devices are on in turns. */
import assert from 'node:assert/strict';
import type { Node } from '../../../p2p/node/node.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import type { Tamper } from '../mutants/tamper.ts';
import { Lab } from '../world/lab.ts';

const OWNERS = ['ada', 'ben', 'cleo'];
const STRICT = { bucket: 'notes', sloppy: false } as const;

export class Displacement extends Lab {
  readonly ref: KeyRef;
  /** Ada and this member remain owners of `ref`. */
  readonly stays: string;
  readonly goes: string;

  /** Eve has fetched everything from Ada, and the other two have heard of her. Only Ada and Eve are on. */
  constructor(tamper: Tamper = {}) {
    super({ up: OWNERS, partitions: 16, tampers: Object.fromEntries([...OWNERS, 'eve'].map((one) => [one, tamper])) });
    this.fill('notes', 20);
    this.only('ada');
    this.join('eve');
    this.run(5_000);
    this.only(...OWNERS);
    this.only('ada', 'eve');
    const next = ({ partition }: KeyRef): readonly string[] =>
      this.core('ada').team.pendingPlacement.preferenceList(partition, 3).primaries;
    this.ref = [...this.keys.values()].find((ref) => next(ref).includes('eve') && next(ref).includes('ada'))!;
    [this.stays, this.goes] = next(this.ref).includes('ben') ? ['ben', 'cleo'] : ['cleo', 'ben'];
  }

  /** Shuts all other devices down, and then starts these. */
  only(...names: readonly string[]): void {
    for (const member of this.members.values()) if (member.isRunning && !names.includes(member.name)) member.crash();
    for (const name of names) if (!this.member(name).isRunning) this.member(name).start();
    this.run(10_000);
  }

  get isUp(): boolean {
    return this.core('eve').team.roster.get('eve')?.status === 'up';
  }

  write(by: string): void {
    const content = { value: new TextEncoder().encode('new'), contentType: 'text/plain' };
    assert.equal(this.ask(by, { kind: 'put', key: this.ref.key, w: 2, ...content, ...STRICT })?.kind, 'written');
  }

  /** Whether a strict read has the write, and whether it is marked. */
  read(by: string, timeoutMs = 5_000): 'new' | 'old' | 'new, marked' | 'old, marked' {
    const outcome = this.ask(by, { kind: 'get', key: this.ref.key, r: 2, timeoutMs, ...STRICT });
    assert.ok(outcome?.kind === 'read', outcome?.kind);
    const found = outcome.siblings.some(({ value }) => new TextDecoder().decode(value) === 'new') ? 'new' : 'old';
    return outcome.isMaybeStale ? `${found}, marked` : found;
  }
}

/** Asserts that a comparison in the scenario fails if each node is mutated. */
export function assertCaught(scenario: (lab: Displacement) => void, mutate: (node: Node) => void): void {
  const lab = new Displacement({ node: mutate });
  assert.throws(() => scenario(lab), { operator: 'strictEqual' });
}
