import { type Command, distinct, type LabOutcomes, type World } from '../../../kit/index.ts'
import { lastIndex } from '../protocol/log/entry.ts'
import type { Raft } from '../types.ts'
import { serverState } from '../view-model/observe.ts'

export const summary: LabOutcomes<Raft> = (world, { commands }) => {
  // The headline of a request tells its answer, and not who leads.
  const isRequest = commands.some(({ type }) => type === 'invoke')
  return [['not a majority is connected', ...(isRequest ? [] : leadership(world))]]
}

const leadership = (world: World<Raft>) => [
  ...world.ids('server').map((id) => `${id} is leader`),
  'not there is a leader',
]

const changesMembers = (command: Command<Raft>): boolean =>
  command.type === 'join' ||
  (command.type === 'act' && ['changeConfig', 'askToJoin', 'forceNewCluster'].includes(command.action.type))

export const outcomes: LabOutcomes<Raft> = (world, { servers, keys, commands, word }) => {
  const all = world.ids('server')
  const valuesOf = (key: string) => distinct(all.flatMap((id) => serverState(world, id)?.store.values.get(key) ?? []))
  return [
    ['a majority is connected'],
    leadership(world),
    ['there is a stale leader'],
    ['two clusters take writes'],
    ...keys.map((key) =>
      ['everywhere', 'on a majority'].flatMap((where) =>
        valuesOf(key).map((value) => `key ${word(key)} is ${word(value)} ${where}`),
      ),
    ),
    ['all logs agree', 'not all logs agree'],
    ...(commands.some(changesMembers) ? servers : []).map((id) =>
      ['a voter', 'a learner', 'no member'].map((role) => `${id} is ${role}`),
    ),
  ]
}

export const traces: LabOutcomes<Raft> = (world) =>
  world.ids('server').flatMap((id) => {
    const state = serverState(world, id)
    if (state === null) return []
    const { log, currentTerm } = state
    return [`is in term ${currentTerm}`, `holds ${lastIndex(log)} entries`, `has compacted ${log.first} entries`].map(
      (fact) => [`${id} ${fact}`],
    )
  })
