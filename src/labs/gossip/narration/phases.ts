import {
  castName,
  failedPhase,
  formatDuration,
  type Micros,
  type Phase,
  phase,
  phasesInOrder,
  plural,
  SECOND,
  type SuggestionContext,
} from '../../../kit/index.ts'
import { FEW } from '../scripting/topics.ts'
import type { GossipView, Inquiry, RumourView } from '../view-model/view-types.ts'
import {
  countText,
  endOfRound,
  expiredTimeout,
  lastRoundOf,
  patienceText,
  roundAt,
  secondsText,
} from '../view-model/words.ts'
import { FACT } from './facts.ts'

const know = (count: number): string => `${countText(count)} ${count === 1 ? 'knows' : 'know'}`

export const allKnow = (count: number): string => `${count > 1 ? 'all ' : ''}${know(count)}`

/** In real time. */
const ROUND_LASTS = 1.5 * SECOND
const PINGS_LAST = 1.2 * SECOND
/** Later rounds share one phase, which counts them. */
const OWN_ROUNDS = 3

/** While servers gossip the news, *Forward* stops at the end of each round, when all its calls are drawn. */
export function nextStop(
  { outlook, record, settings, servers }: GossipView,
  rumour: RumourView,
  now: Micros,
): Micros | undefined {
  const [{ begunAt }, pace] = [record ?? rumour, rumour.pace ?? settings.pace]
  const hasCallsLeft =
    rumour.of > 1 &&
    rumour.at.length >= rumour.of &&
    servers.some(({ status, copiesLeft }) => status === 'up' && copiesLeft > 0)
  return outlook === 'gossip' || hasCallsLeft
    ? endOfRound(Math.max(1, roundAt(now + 1, begunAt, pace)), begunAt, pace)
    : undefined
}

/** Without common ticks, news can make several hops in a gossip interval. The phases then name times, not rounds. */
export function newsPhases(view: GossipView, rumour: RumourView, now: Micros): Phase[] {
  const { id, at, of } = rumour
  const { outlook, settings, answers, record } = view
  // The record outlasts a crash of the first server.
  const [begunAt, origin] = [record?.begunAt ?? rumour.begunAt, record?.learners[0]?.id ?? rumour.origin]
  const pace = rumour.pace ?? settings.pace
  const present =
    outlook === 'gossip' ? Math.max(1, roundAt(now, begunAt, pace)) : lastRoundOf({ ...rumour, begunAt }, pace)
  const inRounds = record?.inRounds ?? pace.inStep
  const name = (round: number) => (inRounds ? `round ${round}` : formatDuration(round * pace.round))
  const client = answers.find(({ isWrite, answer }) => isWrite && answer === id)?.client
  const phases = [
    phase('told', client ? `${castName(client)} tells ${origin}` : `${origin ?? 'one server'} has news`, {
      at: begunAt,
    }),
  ]
  for (let round = 1; round < present && round <= OWN_ROUNDS; round++) {
    const end = endOfRound(round, begunAt, pace)
    phases.push(
      phase(
        `round ${round}`,
        `${name(round)}: ${know(record?.rounds[round]?.known ?? at.findLastIndex((one) => one <= end) + 1)}`,
        { at: end },
      ),
    )
  }
  const last = `round ${phases.length}`
  if (outlook === 'gossip') {
    const [from, until] = [endOfRound(present - 1, begunAt, pace), endOfRound(present, begunAt, pace)]
    const result = (at.at(-1) ?? 0) > from ? know(at.length) : now < until ? 'calling' : 'nobody new'
    const text = `${name(present)}: ${result}`
    const speed = settings.pace.round / ROUND_LASTS
    return [
      ...phases,
      { id: last, text, state: 'now', speed, stopsAt: nextStop(view, rumour, now) },
      phase('all', 'all know'),
    ]
  }
  // After a crash, those who still know are not those who knew then.
  const isAsThen = present > 0 && rumour.lastAt === at.at(-1) && (record?.learners.length || at.length) === at.length
  const span = inRounds && present > phases.length ? `by round ${present}` : name(present)
  const when = isAsThen ? `${record?.learners.at(-1)?.byAntiEntropy ? 'anti-entropy' : span}: ` : ''
  if (at.length >= of)
    return [...phases, { ...phase('all', when + allKnow(of), { at: at.at(-1) }), stopsAt: nextStop(view, rumour, now) }]
  return phasesInOrder([
    ...phases,
    present > 0 && phase(last, when + know(at.length), { at: at.at(-1) }),
    outlook === null ? failedPhase('all', `${countText(of - at.length)} left out`) : phase('all', 'anti-entropy'),
  ])
}

/** From the ping to the verdict or the refutation, as the first server that missed an ack sees it. */
export function probePhases(view: GossipView, inquiry: Inquiry, { events }: SuggestionContext): Phase[] {
  const { target, step, truth, deadAt, news, refutedWith, pingedAt } = inquiry
  const pings = pingPhases(view, inquiry)
  if (step === 'reached') return pings
  const isDead = step === 'dead' || deadAt !== null
  const isAccused = isDead || step === 'suspected'
  const hasRefuted = step === 'cleared' || refutedWith !== null
  const spread = (isSpreading: boolean) =>
    isSpreading && news.at.length >= news.of
      ? phase('all', allKnow(news.of), { at: news.at.at(-1) || undefined })
      : phase('all', isSpreading ? `known to ${countText(news.at.length)}` : 'word spreads')
  if (hasRefuted || (isAccused && (truth === 'running' || truth === 'restarted'))) {
    const refuted = events.findLast(
      ({ fact, about, at }) => fact === FACT.refuted && about[0] === target && at >= (pingedAt ?? 0),
    )
    return phasesInOrder([
      ...pings,
      phase('suspect', 'suspected', { at: inquiry.suspectedAt ?? undefined }),
      isDead && phase('dead', 'declared dead', { at: deadAt ?? undefined }),
      phase('refute', `${target} refutes`, hasRefuted && { at: refuted?.at }),
      spread(step === 'cleared'),
    ])
  }
  if (!isDead)
    return phasesInOrder([
      ...pings,
      phase('suspect', `suspect for ${patienceText(view.settings)}`),
      phase('dead', 'verdict'),
    ])
  const timeout = expiredTimeout(inquiry)
  return phasesInOrder([
    ...pings,
    phase('suspect', timeout === null ? 'suspected' : `suspect for ${secondsText(timeout)}`, {
      at: inquiry.suspectedAt ?? undefined,
    }),
    phase('dead', 'declared dead', { at: deadAt ?? undefined }),
    truth === 'crashed' && spread(true),
  ])
}

function pingPhases({ settings }: GossipView, inquiry: Inquiry): Phase[] {
  const { target, witness, step, helpers, via, pingedAt, suspectedAt } = inquiry
  const planned = settings.helpers > 0 ? [phase('helpers', `ask ${plural(settings.helpers, 'helper')}`)] : []
  if (step === 'unnoticed') return [phase('turn', `who will ping ${target}?`), ...planned]
  if (witness === null) return []
  if (step === 'ping') return [phase('ping', `${witness} pings ${target}`), ...planned]
  const ping = failedPhase('ping', `${witness}’s ping: no ack`, { at: pingedAt ?? undefined })
  const asked = plural(helpers.length, 'helper')
  if (step === 'reached') return [ping, phase('helpers', via === target ? 'a late ack' : `ack through ${via}`, true)]
  if (step === 'helpers') return [ping, phase('helpers', helpers.length === 0 ? 'no helpers to ask' : `ask ${asked}`)]
  return helpers.length === 0
    ? [ping]
    : [ping, failedPhase('helpers', `${asked}: no ack`, { at: suspectedAt ?? undefined })]
}

/** How the sides of a cut give each other up. */
export function cutPhases({ sides, settings, servers, matrix }: GossipView, { events }: SuggestionContext): Phase[] {
  const live = sides.filter(({ running }) => running > 0)
  const sum = (key: 'dead' | 'doubted' | 'others') => live.reduce((total, side) => total + side[key], 0)
  const cut = events.findLast(({ command }) => command === 'cut')
  const first = (wanted: unknown) => cut && events.find(({ fact, seq }) => fact === wanted && seq > cut.seq)?.at
  const [dead, all] = [sum('dead'), sum('others')]
  const count = `${countText(dead)} of ${countText(all)} ${live.length > 2 ? 'verdicts' : 'dead to the other side'}`
  // The pings of a few servers are drawn one by one, and a crowd is too dear to hurry.
  const pace = servers.length > FEW && matrix !== null && { speed: settings.probeInterval / PINGS_LAST }
  return phasesInOrder([
    phase('cut', 'network cut', { at: cut?.at }),
    { ...phase('ping', 'pings get no ack', dead + sum('doubted') > 0 && { at: first(FACT.suspected) }), ...pace },
    phase('suspect', 'suspects time out', dead > 0 && { at: first(FACT.declared) }),
    phase('dead', count, dead === all),
  ])
}
