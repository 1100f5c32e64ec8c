/** A page reports its gaps even if they close before it is returned. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Kernel } from '../../../../p2p/kernel/kernel.ts';
import { ListingServer, type RangePage } from '../../../../p2p/listing/listing-server.ts';
import { RangeScan, type ScanPage } from '../../../../p2p/listing/range-scan.ts';
import { CoverageTeam } from '../../../sim/reports/coverage-team.ts';
import { makeRow } from '../../../sim/disk/row-store.ts';

const QUERY = { kind: 'list', bucket: 'notes', prefix: '', after: undefined, limit: 10 } as const;
const coreOf = () => new CoverageTeam({ members: 3, partitions: 8 }).node('m1').core;

test('CQ-5 rows that were read during a transfer do not cover its partitions', () => {
  const { team } = coreOf();
  let isFetching = true;
  const query: Kernel['query'] = (_, done) => {
    isFetching = false;
    done({ kind: 'list', entries: [] });
  };
  const parts = {
    isPartitionPending: () => isFetching,
    hasFetchedAll: () => !isFetching,
    isProvisional: () => false,
    hasProvisional: () => false,
    contact: () => undefined,
  };
  const pages: RangePage[] = [];
  new ListingServer({ query } as Kernel, team, parts).page(QUERY, team.placementHash(), (page) => pages.push(page));
  assert.deepEqual(pages[0]?.answersFor, [{ n: 3, partitions: Uint8Array.of(0, 0xff) }]);
});

test('CQ-5 a reply that arrives after the keys were settled does not count', () => {
  const { team, kernel } = coreOf();
  const timers: (() => void)[] = [];
  const replies: ((reply: object | undefined) => void)[] = [];
  const manual = {
    now: kernel.now,
    config: kernel.config,
    timers: { cancel: () => undefined },
    forget: () => undefined,
    after: (_: number, run: () => void) => timers.push(run),
    request: (...args: readonly unknown[]) => replies.push(args[3] as (typeof replies)[number]),
  } as unknown as Kernel;
  const reply = (key: string) => ({ kind: 'list-reply', entries: [makeRow('notes', key, 8).entry], isMore: false });
  const page: ListingServer['page'] = (_query, _view, done) =>
    void replies.push(() => done({ rows: [], isMore: false, answersFor: undefined }));
  const pages: ScanPage[] = [];
  new RangeScan(
    manual,
    team,
    {
      classes: [{ n: 3, reads: [2], w: 1 }],
      isThorough: false,
      isOwn: false,
      query: () => QUERY,
      after: undefined,
      limit: 10,
      belongs: () => true,
      isWanted: () => true,
      isOpen: () => true,
      mustBeOnAllOwners: false,
      respond: (found) => pages.push(found),
    },
    {
      listingServer: { page } as ListingServer,
      read(keys, _, done) {
        replies[2]?.(reply('missed'));
        done(keys.map(({ row }) => row));
      },
    },
  ).start();
  replies[0]?.(undefined);
  replies[1]?.(reply('listed'));
  // The last timer declares the third owner late.
  timers.at(-1)?.();
  assert.deepEqual([pages[0]?.rows.length, pages[0]?.offlineOwners.length], [1, 1]);
});
