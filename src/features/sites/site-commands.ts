import { idsOf } from '../narration/list-of.ts'
import type { Link, ProcessId, Status } from '../../kernel/types.ts'
import type { WorldView } from '../narration/world-view.ts'
import { serversAt, type Sited, siteOf } from './sites.ts'
import { pairsAcross, without } from '../../base/sides.ts'

export interface Running extends Sited {
  readonly processes: readonly (Sited['processes'][number] & { status: Status })[]
}

const serversThat = (isDown: boolean, { processes }: Running, site: number): ProcessId[] =>
  processes
    .filter((one) => one.site === site && one.role === 'server' && (one.status === 'down') === isDown)
    .map(({ id }) => id)

export const isSiteDown = (world: Running, site: number): boolean => serversThat(false, world, site).length === 0

/** The clients whose site is not down, or all if there is none. */
export function atLiveSites<C extends { id: ProcessId }>(world: WorldView, clients: readonly C[]): readonly C[] {
  const live = clients.filter(({ id }) => !isSiteDown(world, siteOf(world, id) ?? 0))
  return live.length > 0 ? live : clients
}

export const crashSite = (world: Running, site: number) =>
  serversThat(false, world, site).map((process) => ({ type: 'crash', process }) as const)

export const restartSite = (world: Running, site: number) =>
  serversThat(true, world, site).map((process) => ({ type: 'restart', process }) as const)

/** In the order of the verb `cut`, so that a click and a script give the same run. */
function linksOut({ processes }: Sited, site: number, reaches: (other?: number) => boolean): Link[] {
  const all = processes.toSorted((a, b) => Number(a.role === 'client') - Number(b.role === 'client'))
  const here = all.filter((one) => one.site === site)
  const there = all.filter((one) => reaches(one.site))
  return pairsAcross([idsOf(here), idsOf(there)])
}

/** All links between two sites, in both directions. */
export const cableLinks = (run: Sited, a: number, b: number): Link[] => linksOut(run, a, (other) => other === b)

/** All links between a site and the others. */
export const siteLinks = (run: Sited, site: number): Link[] => linksOut(run, site, (other) => other !== site)

/** Whether no server of one site exchanges anything with a server of the other. */
export const isCableCut = (world: Sited & Pick<WorldView, 'cuts'>, a: number, b: number): boolean =>
  without(pairsAcross([serversAt(world, a), serversAt(world, b)]), world.cuts).length === 0
