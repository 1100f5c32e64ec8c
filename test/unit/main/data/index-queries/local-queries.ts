import type { IndexQueries } from '../../../../../main/data/index-queries/index-queries.ts';

/** The index queries of a member that holds every bucket whole. */
export const LOCAL_QUERIES: Pick<IndexQueries, 'register' | 'notHeldWhole' | 'unindexed'> = {
  register: (_, answer) => async (params, options) => {
    const share = { partitions: new Map(), withOthers: true };
    return { own: await answer(params, { share, scope: options?.scope, isLocal: true }), others: [], uncovered: [] };
  },
  notHeldWhole: async () => [],
  unindexed: () => [],
};
