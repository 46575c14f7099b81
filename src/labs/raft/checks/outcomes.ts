import type { LabOutcomes } from '../../../kit/index.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'

export const outcomes: LabOutcomes<Raft> = (world, { servers, keys, word }) => {
  const all = world.ids('server')
  const valuesOf = (key: string) => [
    ...new Set(all.flatMap((id) => serverState(world, id)?.store.values.get(key) ?? [])),
  ]
  return [
    [...all.map((id) => `${id} is leader`), 'not there is a leader'],
    ['there is a stale leader'],
    ...keys.map((key) =>
      ['everywhere', 'on a majority'].flatMap((where) =>
        valuesOf(key).map((value) => `key ${key} is ${word(value)} ${where}`),
      ),
    ),
    ['all logs agree', 'not all logs agree'],
    ...servers.map((id) => ['a voter', 'a learner', 'no member'].map((role) => `${id} is ${role}`)),
  ]
}
