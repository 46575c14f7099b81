import { useMemo } from 'react'
import type { Micros } from '../../../base/units.ts'
import type { ProcessId } from '../../../kernel/types.ts'
import type { Pair } from '../../../files/comparison/comparison.ts'
import { divide, serversOf } from '../../../base/sides.ts'
import { type Breaches, breachesOf, type Exchange, keyOf, latestExchange, lostIn, meanWait } from './answers.ts'
import { momentOf, type SideShown, useSides } from './sides-state.ts'
import { leftGroup } from './stage/seating.ts'

/** What the stage, the caption and the dock agree on. */
export interface Situation {
  key: string
  servers: readonly ProcessId[]
  /** Ada’s side of the cut, or of the planned one. */
  apart: readonly ProcessId[]
  /** `split` is a cut into exactly two groups. */
  network: 'whole' | 'split' | 'tangled'
  /** The sides of the cuts. */
  groups: readonly (readonly ProcessId[])[]
  /** The server that is asked. */
  via: ProcessId
  /** The latest request. */
  latest: Exchange | undefined
  /** The latest write before it. */
  written: Exchange | undefined
  /** The guarantees that each side has broken so far; null if there are none. */
  breaches: Pair<Breaches> | null
  /** How long each side's clients have waited on average. */
  waits: Pair<Micros | null>
  wasCut: boolean
  /** Whether the user cut the network after the latest request. */
  isJustCut: boolean
  /** Whether the network was healed after the latest request. */
  isJustHealed: boolean
}

export function useSituation(sides: Pair<SideShown>): Situation {
  const [a, b] = sides
  const at = Math.min(a.frame?.moment.at ?? 0, b.frame?.moment.at ?? 0)
  const moment = `${momentOf(a.operations, at)} ${momentOf(b.operations, at)} ${sides.flatMap(lostIn).length}`
  // Between two answers nothing changes, however much time passes.
  // oxlint-disable-next-line react/exhaustive-deps
  const latest = useMemo(() => latestExchange(sides, at), [a.operations, b.operations, moment])
  // oxlint-disable-next-line react/exhaustive-deps
  const written = useMemo(() => latestExchange(sides, at, 'write', latest?.id), [latest])
  // A request counts once both sides have ended it.
  const isOpen = latest !== undefined && latest.said.some(({ kind }) => kind === 'waiting')
  // oxlint-disable-next-line react/exhaustive-deps
  const breaches = useMemo(() => breachesOf(sides, isOpen ? latest.call - 1 : at), [latest])
  const names = serversOf(a.frame?.world.processes ?? []).join(' ')
  const cuts = a.frame?.world.cuts
  const planned = useSides((s) => s.apart)
  const chosen = useSides((s) => s.via)
  const key = keyOf(a)
  const waitOfA = meanWait(a, at)
  const waitOfB = meanWait(b, at)
  const healedAt = a.run.commands.findLast((one) => one.at <= at && one.command.type === 'mend')?.at ?? -1
  // In a lesson, the servers keep their places when the cut heals.
  const isLesson = useSides((s) => s.plan?.steps[s.step]?.stage !== undefined)
  const lastCut = a.run.commands.findLast((one) => one.at <= at && one.command.type === 'cut')?.command
  const healed = isLesson && lastCut?.type === 'cut' ? lastCut.links : undefined
  const network = useMemo(() => {
    const servers = names.split(' ')
    const { groups, pairs, within, between } = divide(servers, cuts ?? [])
    const isSplit = groups.length === 2 && within.length === 0 && between.every(({ ab, ba }) => ab && ba)
    const left = isSplit ? leftGroup(groups, isLesson ? servers[0] : undefined) : undefined
    const before = divide(servers, healed ?? []).groups
    const kept = before.length === 2 ? leftGroup(before, servers[0]) : undefined
    const apart = left ?? planned ?? kept ?? servers.slice(0, Math.floor(servers.length / 2))
    return { servers, apart, groups, network: pairs.length === 0 ? 'whole' : isSplit ? 'split' : 'tangled' } as const
  }, [names, cuts, planned, healed, isLesson])
  const changedAt = Math.max(
    healedAt,
    a.run.commands.findLast((one) => one.at <= at && one.command.type === 'cut')?.at ?? -1,
  )
  const isJustCut = a.run.commands.some(
    (one) => one.command.type === 'cut' && one.scripted !== true && one.at <= at && one.at > (latest?.call ?? 0),
  )
  return useMemo(
    () => ({
      ...network,
      key,
      via: chosen ?? latest?.via ?? network.servers[0] ?? '',
      latest,
      written,
      breaches,
      waits: [waitOfA, waitOfB],
      wasCut: changedAt >= 0,
      isJustCut,
      isJustHealed: network.network === 'whole' && healedAt > (latest?.call ?? 0),
    }),
    [key, network, chosen, latest, written, breaches, waitOfA, waitOfB, healedAt, changedAt, isJustCut],
  )
}

/** The side that has more than half of the servers, if any. */
export const majorityOf = ({ groups, servers }: Situation) => groups.find((ids) => 2 * ids.length > servers.length)

/** The person who asks a server. On the stage, Ada stands on the left of the cut and Ben on the other. */
export const personAt = (server: ProcessId | null | undefined, apart: readonly ProcessId[]): string =>
  apart.includes(server ?? '') ? 'Ada' : 'Ben'
