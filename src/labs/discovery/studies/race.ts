import { type LabBase, type Micros, ms, seconds, simulate, stateOfKind, type Study } from '../../../kit/index.ts'
import { freshAddresses, NO_TOLL } from '../checks/fresh-addresses.ts'
import { type Lookup, LOOKUPS, TITLES } from '../protocol/config.ts'
import { LECTURE } from '../scripting/presets.ts'
import type { Discovery } from '../types.ts'
import type { Delays } from '../view-model/delays.ts'

export interface Lane {
  lookup: Lookup
  /** From the death until the address is dropped. Null if it never was. */
  dropped: Micros | null
  /** From the death until the registry knows. */
  noticed: Micros | null
  failed: number
}

/** The seed and the moment of f2's death in all five stories, so that each lane repeats its story. */
const SEED = 240
const DEATH = seconds(2)
/** A caller with hard-coded addresses never looks one up, so its lane is watched only for this long. */
const WATCHED = seconds(120)

/** Lets the same instance die under each kind of lookup. */
export const raceIn = (lab: LabBase<Discovery>): Study =>
  function* (delays: Partial<Delays>) {
    checkDelays(delays)
    const lanes: Lane[] = []
    for (const lookup of LOOKUPS) {
      yield { done: lanes.length / LOOKUPS.length, doing: TITLES[lookup] }
      lanes.push(runLane(lab, lookup, delays))
    }
    return lanes
  }

const DEATHS = 15

/** Lets the instance die at evenly spread moments between two rewrites of a config file, each in a run of its own. */
export const waitsIn = (lab: LabBase<Discovery>): Study =>
  function* (delays: Delays) {
    checkDelays(delays)
    const lanes: Lane[] = []
    for (let i = 0; i < DEATHS; i++) {
      yield { done: i / DEATHS, doing: TITLES.configured }
      lanes.push(runLane(lab, 'configured', delays, (i + 0.5) / DEATHS))
    }
    return lanes
  }

function checkDelays(delays: Partial<Delays>): void {
  for (const [key, time] of Object.entries(delays))
    if (!Number.isInteger(time) || time < (key === 'dnsTtl' ? 0 : ms(500)) || time > seconds(3600))
      throw new RangeError(`${key}: expected a time in microseconds, up to an hour`)
}

/** With `share`, the death comes that share of a period after the file's first rewrite. */
function runLane(lab: LabBase<Discovery>, lookup: Lookup, delays: Partial<Delays>, share?: number): Lane {
  const config = { ...LECTURE.config, ...delays, lookup, callers: 1 }
  const memory = freshAddresses.begin()
  const setup = { seed: SEED, config, network: { ...LECTURE.network } }
  const run = simulate(lab, setup, { noted: (event, world) => freshAddresses.watch(memory, event, world) })
  const toll = () => freshAddresses.shows?.(memory) ?? NO_TOLL
  run.advanceTo(0)
  const rewrite = stateOfKind(run, 'c1', 'caller')?.refreshAt ?? 0
  const death = share === undefined ? DEATH : rewrite + Math.round(share * run.config.fileEvery)
  run.advanceTo(death)
  run.apply({ type: 'act', process: 'f2', action: { type: 'stop' } })
  const limit = death + (lookup === 'hardcoded' ? WATCHED : seconds(7500))
  while (toll().outage?.endedAt === null && run.now < limit) run.advanceTo(run.now + seconds(1))
  // The last requests are still under way.
  if (run.now < limit) run.advanceTo(run.now + seconds(1))
  const { outage, failed } = toll()
  const since = (time: Micros | null = null) => (time === null ? null : time - death)
  return { lookup, dropped: since(outage?.endedAt), noticed: since(outage?.noticedAt), failed: failed.count }
}
