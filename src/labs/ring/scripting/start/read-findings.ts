import { type Command, listOf, type ProcessId, type StartContext, type StartFinding } from '../../../../kit/index.ts'
import { keyPlace } from '../../protocol/placement.ts'
import { stored } from '../../protocol/store/given-versions.ts'
import type { RingStart } from '../../protocol/store/positions.ts'
import { merge, valuesOf } from '../../protocol/store/versions.ts'
import { clockwise, presentCircle, ringOf } from '../../protocol/store/view.ts'
import type { Ring } from '../../types.ts'
import { LIMITS } from './read.ts'

const MOST_KEYS = 4
const MOST_ROWS = 20

const ownersOf = (key: string, { servers, config }: StartContext<Ring>): ProcessId[] =>
  clockwise(presentCircle(ringOf(servers, config)), keyPlace(config, key), config.n, {
    labVersion: Infinity,
  }).toSorted()

export function hintFindings({ versions }: RingStart, context: StartContext<Ring>): StartFinding<Ring>[] {
  const sentences = versions.flatMap(({ server, key, value }) => {
    const owners = ownersOf(key, context)
    return owners.includes(server) ? [] : `${server} does not own ${key}, so it hands ${value} to ${listOf(owners)}.`
  })
  return sentences.length === 0 ? [] : [{ title: 'Which versions are hints?', text: sentences.join(' ') }]
}

/** For each key whose replicas differ, the results that a read can have with each R. */
export function readFindings({ versions }: RingStart, context: StartContext<Ring>): StartFinding<Ring>[] {
  return [...new Set(versions.map(({ key }) => key))].slice(0, MOST_KEYS).flatMap((key) => {
    const owners = ownersOf(key, context)
    if (owners.length > LIMITS.replicas) return []
    const valuesFrom = (ids: readonly ProcessId[]) => {
      const held = versions.flatMap((one) => (one.key === key && ids.includes(one.server) ? stored(one, versions) : []))
      return held.length === 0 ? [] : valuesOf(held.reduce((a, b) => merge(a, b))).toSorted()
    }
    const all = groupsOf(owners).map((ids) => ({ ids, result: listOf(valuesFrom(ids), { empty: 'nothing' }) }))
    const stale = all.findLast(({ result }) => result !== all.at(-1)?.result)
    if (stale === undefined) return []
    const reads = [...new Map(all.map((one) => [`${one.ids.length} ${one.result}`, one])).values()]
    const missed = valuesFrom(owners).find((value) => !valuesFrom(stale.ids).includes(value))
    const copies = owners.length - stale.ids.length
    const origin =
      missed === undefined
        ? ''
        : ` The value ${missed} is on ${copies} of ${owners.length} replicas. If its write was confirmed with W above ${copies}, stand-ins took the other copies (a sloppy quorum), and have not handed them over yet.`
    return {
      title: `What can a read of ${key} return?`,
      text: `Up to R = ${stale.ids.length}, that depends on who answers first.${origin}${reads.length > MOST_ROWS ? ` These are the last ${MOST_ROWS} of ${reads.length} cases.` : ''}`,
      table: {
        columns: ['R', 'Returns', 'For example from'],
        rows: reads.slice(-MOST_ROWS).map(({ ids, result }) => [`${ids.length}`, result, ids.join(', ')]),
      },
      runs: [stale.ids, owners].map((ids) => ({
        label: `Read from ${listOf(ids)}`,
        commands: readFrom(ids, owners, key),
      })),
    }
  })
}

/** All groups that are not empty, the smallest first. */
const groupsOf = (ids: readonly ProcessId[]): ProcessId[][] =>
  ids
    .reduce<ProcessId[][]>((groups, id) => groups.flatMap((group) => [group, [...group, id]]), [[]])
    .slice(1)
    .toSorted((a, b) => a.length - b.length)

function readFrom(ids: readonly ProcessId[], owners: readonly ProcessId[], key: string): Command<Ring>[] {
  const [via = ''] = ids
  const links = owners.flatMap((from) => (ids.includes(from) ? [] : { from, to: via }))
  return [
    { type: 'configure', config: { r: ids.length } },
    ...(links.length > 0 ? [{ type: 'cut', links } as const] : []),
    { type: 'invoke', client: 'c1', operation: { type: 'get', key, via } },
  ]
}
