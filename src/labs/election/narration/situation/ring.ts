import {
  blockerOf,
  crashOf,
  type Headline,
  headlines,
  phasesInOrder,
  repairs,
  sidesOf,
  subjects,
  type SuggestionContext,
  type Suggestions,
} from '../../../../kit/index.ts'
import type { ElectionConfig } from '../../protocol/config.ts'
import { starts } from '../../view-model/controls.ts'
import type { ElectionView } from '../../view-model/view-types.ts'
import { all, elected, few, gapIn, obstacleBetween, unread } from './words.ts'
import { ringPhases } from './phases.ts'
import { isSkipped } from '../../view-model/skips.ts'

export const ofRing = (view: ElectionView, context: SuggestionContext): Headline => ({
  ...tell(view, context),
  phases: phasesInOrder(ringPhases(view, context), ['lap']),
})

function tell(view: ElectionView, context: SuggestionContext): Headline {
  const { holders, round } = view
  const { world } = context
  const suggestions = experiments(view, context)
  if (holders.length > 1 && world.flights.length === 0) {
    const cut = holders.flatMap((a) => holders.map((b) => obstacleBetween(world, a, b))).find(Boolean)
    const why = `Each has seen its own id come back, because the ring passed over the other.${cut ? ' A server beyond a cut looks dead. Healing alone changes nothing: it takes a new election.' : ''}`
    const isBroken = view.blame === 'mistake'
    const text = `${few(holders)} lead at the same time${cut ? `: ${cut}` : isBroken ? '' : ', and only a new election ends that'}.`
    const ways = cut ? wayOut(view, context).filter(Boolean) : []
    const toHeadline = isBroken ? headlines.broken : headlines.warning
    return toHeadline(text, why, { suggestions: [...ways, ...suggestions] })
  }
  const halted = unread(view, world) ?? (round.isStuck ? stuck(view, context) : null)
  if (halted !== null) return halted
  if (world.flights.length > 0)
    return headlines.busy('The ids travel clockwise. The one that comes back wins.', RULE, { suggestions })
  return atRest(view, context, suggestions)
}

const RULE =
  'A server passes on a higher id, and replaces or drops a lower one. The server whose id comes back has won.'

function atRest(view: ElectionView, context: SuggestionContext, suggestions: Suggestions): Headline {
  const { servers, holders, round } = view
  const { world } = context
  const [leader] = holders
  const running = servers.filter(({ status }) => status === 'up')
  const gone = running.find((one) => one.leader !== null && !holders.includes(one.leader))?.leader
  if (leader === undefined && gone) {
    const text = `Nobody leads, but the others still follow ${gone}.`
    const why = 'This ring has no heartbeats. Nobody notices that the leader is gone until somebody starts an election.'
    return headlines.stuck(text, why, { suggestions: wayOut(view, context) })
  }
  const calm = (text: string, why = RULE): Headline => headlines.calm(text, why, { suggestions })
  if (leader === undefined) return calm('Nobody leads. Any server may start an election.')
  const unaware = running.filter((one) => one.leader !== leader).map(({ id }) => id)
  if (unaware.length > 0) {
    const forgets = 'A server keeps the leader only in memory, and learns it only from an election.'
    return calm(`${leader} leads, but ${all(unaware, 'does', 'do')} not know it.`, forgets)
  }
  const broken = gapIn(view, world)
  if (broken && (world.config as ElectionConfig).skipDead) {
    const skips = 'A server that cannot reach its successor sends to the next one.'
    const side = sidesOf(world).find((ids) => ids.includes(leader))
    const beyond = running.find(({ id }) => side?.includes(id) === false)
    const cut = beyond && obstacleBetween(world, leader, beyond.id)
    if (cut) return calm(`${leader} leads, but ${cut}. Each side can elect a leader of its own.`, skips)
    return calm(`${leader} leads. Elections skip the ring’s gaps: ${broken}.`, skips)
  }
  if (broken) return calm(`${leader} leads. The ring is broken, but nobody notices: ${broken}.`, ONE_FAULT)
  return { ...calm(round.isOver ? elected(view, leader) : `${leader} leads.`), tone: 'good' }
}

const ONE_FAULT = 'The winning id must pass every server, so one crash or one cut link stops an election.'

const downIn = ({ servers }: ElectionView) => servers.flatMap(({ id, status }) => (status === 'down' ? id : []))

/** Where the election's last id ended. */
function deadEnd(view: ElectionView, participants: readonly string[], { world }: SuggestionContext): string {
  const { hops } = view.round
  const lost = hops.findLast((hop) => hop.fate === 'lost' && !isSkipped(hop, hops))
  if (lost === undefined) {
    const [dropped] = hops
      .filter(({ fate, to }) => fate === 'dropped' && participants.includes(to))
      .toSorted((a, b) => b.id - a.id)
    return dropped
      ? `${dropped.to} is still a participant, so it dropped the lower id ${dropped.id}`
      : 'no id is under way'
  }
  const down = downIn(view)
  const isDown = blockerOf(world, lost.from, lost.to)?.state === 'down'
  const cause = down.length > 1 && isDown ? `${few(down)} are down` : obstacleBetween(world, lost.from, lost.to)
  const what = lost.type === 'Elected' ? 'the result' : `the id ${lost.id}`
  if (isDown && down.length === 1 && down[0] === lost.to) return `${what} was sent to ${lost.to}, which is down`
  return `${what} was lost on its way to ${lost.to}. ${cause ?? 'Nobody sends it again'}`
}

function stuck(view: ElectionView, context: SuggestionContext): Headline {
  const participants = view.servers.flatMap(({ id, election }) => (election === null ? [] : id))
  const lead = view.holders.length > 0 ? all(participants, 'is', 'are') : 'The election is'
  return headlines.stuck(`${lead} stuck: ${deadEnd(view, participants, context)}.`, subjects.headline('halted'), {
    about: participants,
    why: `${ONE_FAULT} Nobody has a timeout.\nA server that has sent an id is a participant until it hears of a winner, and drops every lower id. So once the ring is whole, a higher id must start again.`,
    suggestions: wayOut(view, context),
  })
}

/** Repair the ring, or let it skip the dead. Then the highest id starts, because no participant drops that. */
function wayOut(view: ElectionView, { world }: SuggestionContext): Suggestions {
  const ranked = view.servers.toSorted((a, b) => b.candidateId - a.candidateId)
  const highest = ranked.find(({ status }) => status === 'up')
  const commands = starts(view, [highest?.id ?? ''])
  const skips = (world.config as ElectionConfig).skipDead
  const again = { label: `Let ${highest?.id} start again`, commands }
  const skip = {
    label: 'Skip the dead, and start again',
    commands: [{ type: 'configure', config: { skipDead: true } } as const, ...commands],
  }
  const mends = repairs(world)
  if (mends.length === 0) return [again]
  // A repair alone brings no lost id back.
  const repair = {
    label: 'Repair all, and start again',
    commands: [
      ...mends.flatMap((one) => ('commands' in one && one.commands) || []),
      ...starts(view, [ranked[0]?.id ?? '']),
    ],
  }
  return [mends.length === downIn(view).length && (skips ? again : skip), repair, ...mends]
}

function experiments(view: ElectionView, { world, mayBegin }: SuggestionContext): Suggestions {
  const { servers, round, ring } = view
  const free = servers.filter(({ status }) => status === 'up').map(({ id }) => id)
  const starter = round.starters.includes(free[0] ?? '') ? free.at(-1) : free[0]
  // A second start during an election has no formula, so it begins a new run.
  const isAfresh = mayBegin && round.starters.length > 0 && !round.isOver
  const start = (ids: readonly string[]) =>
    isAfresh ? { begin: { commands: starts(view, ids) } } : { commands: starts(view, ids) }
  const middle = free[Math.floor(free.length / 2)]
  return [
    starter !== undefined && {
      label: isAfresh ? `Start over with ${starter}` : `Let ${starter} start`,
      ...start([starter]),
    },
    { label: isAfresh ? 'Start over with all' : 'Let all start at once', ...start(free) },
    round.starters.length > 1 && ring[0] === 'n1' && { control: 'order=descending', label: 'Reverse the ids' },
    ...repairs(world),
    middle !== undefined && crashOf(middle),
  ]
}
