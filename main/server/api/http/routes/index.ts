/** All routes of a member's listener. */
import { concurrencyLimit, type Limit } from '../../../../base/engine/backoff.ts';
import { type Grant, outOfScope } from '../../../../base/engine/grant.ts';
import { accessFor } from '../../../../base/engine/internal-buckets.ts';
import { within } from '../../../../base/runtime/clock.ts';
import { setNewest } from '../../../../../p2p/maps.ts';
import { ApiError } from '../../../../contract/api-error.ts';
import { withoutHiddenKeys } from '../../../../data/reads/within-grant.ts';
import { ALWAYS_OPEN } from '../../../encryption/gate.ts';
import type { Dispatch } from '../../dispatch.ts';
import type { WindowTeams } from '../../team-dispatch.ts';
import { checkBucket, scopedDispatch } from '../../tokens/scoped-dispatch.ts';
import { linkRoute } from '../download-links.ts';
import { fileLimit } from '../file-transfers.ts';
import { withParameterCheck } from '../parameters.ts';
import { type Route, type RouteTable, buildRouteTable } from '../router.ts';
import type { Watchers } from '../watch.ts';
import { batchRoute } from './batch.ts';
import { callRoutes } from './calls.ts';
import { joinedRoute } from './joined.ts';
import { keyRoutes } from './keys.ts';
import { memberRoutes, type MemberBackend } from './member.ts';
import { sheetRoutes } from './sheets.ts';
import { transferRoutes } from './transfer.ts';

/** Concurrent exports and imports. An import may buffer a line of 136 MiB. */
const TRANSFERS_MAX = 4;
const SCOPED_TABLES_MAX = 32;
/**
 * How long a request waits for a conversion. `OVERLOADED` makes no client change its member, but a request that stays
 * open for 3 s does.
 */
const CONVERSION_WAIT_MS = 5_000;

/** The limits that all requests of a listener share, whatever their scope. */
interface Limits {
  readonly inTurn: Limit;
  readonly files: Limit;
}

export type RoutesFor = (grant?: Grant) => RouteTable;

/** Each grant has its own table, whose handlers have only the dispatcher for that grant. */
export function routeTables(
  dispatch: Dispatch,
  backend: MemberBackend,
  watchers: Watchers,
  teams?: WindowTeams,
): RoutesFor {
  const limits = newLimits();
  const unrestricted = buildRouteTable(allRoutes(dispatch, backend, watchers, teams, limits));
  const tables = new Map<string, RouteTable>();
  const tableFor = (grant: Grant): RouteTable => {
    const routes = allRoutes(scopedDispatch(dispatch, grant), backend, watchers, undefined, limits);
    return buildRouteTable(routes.map((route) => withScopeCheck(route, grant)));
  };
  return (grant) => {
    if (grant === undefined) return unrestricted;
    const id = JSON.stringify([grant.buckets, grant.write]);
    const table = tables.get(id) ?? tableFor(grant);
    setNewest(tables, id, table, SCOPED_TABLES_MAX);
    return table;
  };
}

export function allRoutes(
  dispatch: Dispatch,
  backend: MemberBackend,
  watchers: Watchers,
  teams?: WindowTeams,
  { inTurn, files } = newLimits(),
): readonly Route[] {
  const gated = [
    ...keyRoutes(dispatch, files),
    batchRoute(dispatch),
    joinedRoute(dispatch),
    ...callRoutes(dispatch),
    ...transferRoutes(dispatch, watchers, inTurn),
    ...sheetRoutes(dispatch, inTurn),
    linkRoute(dispatch, teams),
  ].map((route) => withConversionWait(withAccessCheck(withParameterCheck(route), dispatch), backend));
  const routes: readonly Route[] = [...gated, ...memberRoutes(backend, () => routes).map(withParameterCheck)];
  return routes;
}

function newLimits(): Limits {
  return {
    inTurn: concurrencyLimit(TRANSFERS_MAX, 'Too many exports and imports at once; try again.'),
    files: fileLimit(),
  };
}

function withScopeCheck(route: Route, grant: Grant): Route {
  return {
    ...route,
    async handle(exchange, args) {
      if (route.scoped !== true) throw outOfScope('this request');
      const inQuery = route.operation.query?.['bucket'] === undefined ? [] : exchange.query.getAll('bucket');
      for (const bucket of [args['bucket'], ...inQuery]) checkBucket(grant, bucket);
      try {
        await route.handle(exchange, args);
      } catch (error) {
        if (!(error instanceof ApiError)) throw error;
        throw new ApiError(error.code, error.phrase ?? error.message, withoutHiddenKeys(error.facts, grant));
      }
    },
  };
}

/** `teamId` is refused at once, because a client with several members uses it to choose one. */
function withConversionWait(route: Route, { gate, scope }: MemberBackend): Route {
  const { operation, handle } = route;
  if (!gate || !scope || operation.id === 'teamId' || ALWAYS_OPEN.has(operation.id)) return route;
  return {
    ...route,
    handle(exchange, args) {
      const { opened } = gate;
      if (opened === undefined) return handle(exchange, args);
      return within(scope.clock, CONVERSION_WAIT_MS, opened).then(() =>
        exchange.response.destroyed ? undefined : handle(exchange, args),
      );
    },
  };
}

function withAccessCheck(route: Route, dispatch: Dispatch): Route {
  const { needs, handle } = route;
  if (needs === 'call' || needs === 'reader') return route;
  return {
    ...route,
    handle(exchange, args) {
      dispatch.require(accessFor(needs, args));
      return handle(exchange, args);
    },
  };
}
