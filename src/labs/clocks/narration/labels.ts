import { byType, capitalize, formatDuration, type Micros, MS, onPage, type OutcomeWords } from '../../../kit/index.ts'
import type { ClocksConfig } from '../protocol/config.ts'
import type { Stamps, Version } from '../protocol/conflicts.ts'
import { DINNER } from '../protocol/dinner.ts'
import { compareVectors, type VectorClock } from '../protocol/logical-clocks.ts'
import type { Message } from '../protocol/messages.ts'
import type { Operation, Outcome, Request } from '../protocol/operations.ts'
import { diagramOf, STAMPS_ONLY } from '../protocol/diagram.ts'

/** A request in words: `Ben decides Friday`. */
export function operationText(what: Operation): string {
  const { via, key } = what
  const name = via === undefined ? 'its friend' : capitalize(via)
  const about = key === DINNER ? '' : `${key} = `
  switch (what.type) {
    case 'decide':
      return `${name} decides ${about}${what.value}`
    case 'tell':
      return `${name} tells ${what.to === undefined ? 'the next friend' : capitalize(what.to)}`
    case 'ask':
      return `what ${name} holds`
  }
}

/** An outcome in a word or two. */
export const outcomeText = byType<Outcome, OutcomeWords>({
  decided: ({ version }) => ({ text: `decided ${version.value}`, verdict: 'ok', isDone: true }),
  heard: ({ by }) => ({ text: `heard by ${capitalize(by)}`, verdict: 'ok' }),
  refused: ({ by }) => ({ text: `refused by ${capitalize(by)}`, verdict: 'failed' }),
  held: ({ versions }) => ({ text: valuesText(versions), verdict: 'ok' }),
  unknown: { text: 'unknown', verdict: 'open' },
})

/** A friend's name, or whose client it is. */
export function nameOf(
  id: string,
  run: { config: ClocksConfig; processes: readonly { id: string; role: string; beside?: string | null }[] },
): string {
  const owner = run.processes.find((one) => one.id === id)?.beside
  if (owner) return `${nameOf(owner, run)}’s client`
  const timeServers = run.processes.filter(({ role }) => role === 'time')
  if (timeServers.length === 1 && timeServers[0]?.id === id) return 'Time server'
  const lane = run.processes.filter(({ role }) => role === 'server').findIndex((one) => one.id === id)
  return lane < 0 ? id : (diagramOf(run.config)?.lanes[lane]?.name ?? capitalize(id))
}

/** `[4,3,0]`, in the order of the friends. */
export const vectorText = (vector: VectorClock, friends: readonly string[]): string =>
  `[${friends.map((id) => vector[id] ?? 0).join(',')}]`

/** Friends' ids are their names in lower case. The nth client carries requests to the nth friend. */
export const withNames = (text: string, friends: readonly string[]): string =>
  text
    .replaceAll(/\b(?:client )?c(\d+)\b/g, (all, n: string) => {
      const friend = friends[Number(n) - 1]
      return friend === undefined ? all : `${friend}’s client`
    })
    .replaceAll(/[a-z]+/g, (word) => (friends.includes(word) ? capitalize(word) : word))

/** `Tuesday`, `Tuesday or Thursday`, `nothing`. */
export const valuesText = (versions: readonly Pick<Version, 'value'>[]): string =>
  versions.map(({ value }) => value).join(' or ') || 'nothing'

/** `3 ms ahead`, `1 s behind`, `on time`. */
export function aheadText(by: Micros): string {
  if (roughly(Math.abs(by)) === 0) return 'on time'
  return `${formatDuration(roughly(Math.abs(by)))} ${by > 0 ? 'ahead' : 'behind'}`
}

/** Rounds to 0.1 ms, or to 1 ms from 10 ms on. */
export const roughly = (t: Micros): Micros =>
  Math.abs(t) >= 10_000 ? Math.round(t / 1000) * 1000 : Math.round(t / 100) * 100

/** Explains a lost decision: `Dave’s Thursday is lost: …`. */
export function lossText(lost: Version, winner: Version, stamp: ClocksConfig['stamp']): string {
  const name = ({ writer, value }: Version): string => `${capitalize(writer)}’s ${value}`
  const came = compareVectors(lost.vector, winner.vector) === 'after' ? 'came earlier' : 'is concurrent'
  const [late, early] = [winner, lost].map(({ stamps }) => stampText(stamps, stamp))
  // The stage shows a wall or hybrid stamp as a time of day.
  const beats = late === early ? `${late} wins the tie` : `${late} beats ${early}`
  return `${name(lost)} is lost: ${name(winner)} ${came}, but its timestamp ${onPage(stamp === 'lamport' ? beats : 'is higher', beats)}`
}

/** In milliseconds, or the bare number of Lamport's clock. */
function stampText({ wall, lamport, hybrid }: Stamps, stamp: ClocksConfig['stamp']): string {
  if (stamp === 'lamport') return String(lamport)
  const counter = stamp === 'hybrid' && hybrid.c > 0 ? ` #${hybrid.c}` : ''
  return `${Math.round((stamp === 'wall' ? wall : hybrid.l) / MS)}${counter}`
}

/** A word or two for the mark on the stage. */
export const label = byType<Message>({
  Note: ({ key, lamport, versions }) => {
    if (key === STAMPS_ONLY) return `L = ${lamport}`
    return versions.map(({ value }) => value).join(', ') || 'nothing'
  },
  Heard: 'heard',
  Refused: 'refused',
  Ask: ({ what }) => requestText(what),
  Answer: 'answer',
  TimeRequest: 'what time?',
  TimeReply: 'time',
})

function requestText(what: Request): string {
  switch (what.type) {
    case 'decide':
      return what.value
    case 'tell':
      return `tell ${what.to === undefined ? 'the next' : capitalize(what.to)}`
    case 'ask':
      return `${what.key}?`
  }
}

export function requestWords(what: Operation, outcome: Outcome | undefined) {
  const owner = what.via === undefined ? {} : { owner: capitalize(what.via) }
  if (what.type === 'decide') return { ...owner, request: `proposal of ${what.value}`, success: 'is saved' }
  if (what.type === 'tell') {
    const request = what.to === undefined ? 'letter' : `letter to ${capitalize(what.to)}`
    return { ...owner, request, success: 'arrives' }
  }
  const success = outcome?.type === 'held' ? `gets the answer ${valuesText(outcome.versions)}` : 'is answered'
  return { ...owner, request: 'question about the plan', success }
}
