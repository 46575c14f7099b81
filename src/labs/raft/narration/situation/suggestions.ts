import {
  cutOff,
  hasSites,
  namesBySite,
  repairs,
  siteFaults,
  type Suggestion,
  type SuggestionContext,
  type Suggestions,
  who,
  withSetting,
} from '../../../../kit/index.ts'
import type { Operation } from '../../protocol/operations.ts'
import { reachedBy, valueAt } from '../../view-model/reach.ts'
import { askAt, draftOf } from '../../view-model/requests.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'

/** With a working leader: leads from a healthy cluster to a lost write and a stale read, and from each to its repair. */
export function nextSteps(view: RaftView, context: SuggestionContext, leader: ServerView): Suggestions {
  const { servers } = view
  const { world } = context
  const { writeAt, key } = requestsOf(view, context)
  const reached = reachedBy(leader.id, servers, world)
  const old = servers.find(({ id, stale, status }) => stale && status === 'up' && !reached.includes(id))
  if (old !== undefined) return twoLeaders(view, context, old, leader)
  const absent = servers.flatMap(({ id }) =>
    !reached.includes(id) && leader.configuration?.voters.includes(id) ? id : [],
  )
  const away = servers.find(({ id }) => id === absent[0])
  if (away === undefined) return whileWhole(view, context, leader)
  const isBehind = away.status === 'up' ? valueAt(away, key) !== valueAt(leader, key) : hasMissed(away, leader)
  return [
    !isBehind && writeAt(leader, `Write without ${namesBySite(world, absent)[0]}`),
    ...(isBehind && away.status === 'up' ? staleRead(view, context, away, who(away.id)) : []),
    ...repairs(world),
    { control: 'crash', label: 'Crash the leader too' },
  ]
}

const hasMissed = ({ lastIndex }: ServerView, { recent }: ServerView): boolean =>
  recent.some(({ index, kind }) => index > lastIndex && kind === 'write')

function whileWhole(view: RaftView, context: SuggestionContext, leader: ServerView): Suggestions {
  const { servers } = view
  const { world, request, last, done } = context
  const { write, key } = requestsOf(view, context)
  const asked = last?.type === 'invoke' ? (request?.operation as Operation | undefined) : undefined
  const isRead = asked?.command.type === 'get'
  const crash = { control: 'crash', label: 'Crash the leader' }
  const cut = servers.length > 1 && cutOff([leader.id], world, 'Cut the leader off')
  const hasCut = done.some(({ type }) => type === 'cut')
  return [
    asked === undefined && { control: 'write', label: write },
    asked !== undefined && !isRead && request?.verdict !== 'waiting' && { control: 'read', label: `Read ${key} back` },
    ...(hasSites(world) ? siteFaults(context, leader.id) : hasCut ? [crash, cut] : [cut, crash]),
    ...repairs(world),
  ]
}

const HEAL = { control: 'heal', label: 'Heal the network' }

function twoLeaders(view: RaftView, context: SuggestionContext, old: ServerView, leader: ServerView): Suggestions {
  const { writeAt, key } = requestsOf(view, context)
  const holdsWrite = old.recent.some(({ committed, kind }) => !committed && kind === 'write')
  const isLevel = valueAt(old, key) === valueAt(leader, key)
  return [
    isLevel && writeAt(leader, 'Write at the new leader'),
    holdsWrite && HEAL,
    ...(isLevel ? [] : staleRead(view, context, old, 'the old leader')),
    !holdsWrite && writeAt(old, 'Write at the old leader'),
    HEAL,
  ]
}

/** A read at a server that is behind, and then the same read in the mode that changes its answer. */
function staleRead(view: RaftView, context: SuggestionContext, server: ServerView, name: string): Suggestions {
  const read = requestsOf(view, context).readAt(server, `Read at ${name}`)
  const asked = context.request?.operation as Operation | undefined
  if (asked?.command.type !== 'get' || asked.via !== server.id || context.last?.type !== 'invoke') return [read]
  const { readMode } = view.settings
  if (readMode === 'dirty') return [withSetting(read, { readMode: 'readIndex' }, 'Read again with ReadIndex')]
  return [readMode !== 'log' && HEAL, withSetting(read, { readMode: 'dirty' }, 'Read again, unchecked')]
}

function requestsOf(view: RaftView, { world, inputs }: SuggestionContext) {
  const { key, value, badKey, badValue, spent } = draftOf(view, inputs)
  return {
    key,
    write: key.length + value.length > 12 ? 'Write' : `Write ${key} = ${value}`,
    writeAt({ id }: ServerView, label: string): Suggestion | false {
      const asked = askAt(view, world, id, { type: 'put', key, value })
      return (badKey ?? badValue) === null && { label, ...asked, inputs: { ...asked.inputs, ...spent } }
    },
    readAt: ({ id }: ServerView, label: string) =>
      badKey === null && { label, ...askAt(view, world, id, { type: 'get', key }) },
  }
}
