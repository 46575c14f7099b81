import { capitalize, type Headline, joinSentences, type ProcessId, SECOND } from '../../../../kit/index.ts'
import type { Inquiry } from '../../view-model/view-types.ts'
import { excuseOf } from '../../view-model/words.ts'
import { secondsText } from '../../protocol/config.ts'
import { asks, type Question } from '../subjects.ts'
import { afterFault, type Facts, faultWordings, PROBING, headlineCase, serversThat } from './facts.ts'
import { probePhases } from './phases.ts'

const QUESTIONS: Readonly<Record<Inquiry['step'], Question>> = {
  unnoticed: 'probe',
  ping: 'probe',
  helpers: 'probe',
  reached: 'rescue',
  suspected: 'suspicion',
  dead: 'verdict',
  cleared: 'refutation',
}

function stateOf({ stopped, at }: Facts, { step, truth, dueAt, witness, refutedWith }: Inquiry): Headline['state'] {
  // A prober that stands still never comes to a verdict.
  if (stopped.some(({ id }) => id === witness)) return 'calm'
  if (step === 'suspected' && refutedWith === null && dueAt !== null && dueAt >= at) return 'waiting'
  if (step === 'dead') return truth === 'paused' || truth === 'stalled' || truth === 'cut off' ? 'stuck' : 'calm'
  return step === 'ping' || step === 'helpers' || step === 'suspected' ? 'busy' : 'calm'
}

function ofProbe(facts: Facts, probe: Inquiry, text: string, tone?: Headline['tone']): Headline {
  const state = stateOf(facts, probe)
  return {
    state,
    text,
    tone,
    subject: asks(QUESTIONS[probe.step], probe.target, probe.witness),
    why: PROBING,
    about: [probe.target],
    phases: probePhases(facts, probe),
    // A running server is missed again and again, as long as messages are lost.
    isRoutine: probe.truth === 'running' && !facts.isPicked && (probe.pingedAt ?? 0) > facts.actedAt,
    waitsUntil: (state === 'waiting' && probe.dueAt) || undefined,
  }
}

const isResumed = (last: Facts['last'], id: ProcessId): boolean => last?.type === 'resume' && last.process === id

/** The verdict stands, unless the server has refuted it or the user has just resumed it. */
const isDead = ({ probe, last }: Facts): boolean =>
  probe?.step === 'dead' && probe.refutedWith === null && !isResumed(last, probe.target)

/** A refutation normally reaches everyone within this time. Until then, the headline does not name those who lack it. */
const SPREADING = SECOND

/** `g2 still holds`, if any server believes the target dead. The view lists no beliefs of a crowd. */
function holdersText({ servers }: Facts, { target, beliefs }: Inquiry): string | false {
  const holders = servers.filter(({ id }) => beliefs[id]?.standing === 'dead')
  if (holders.length > 0) return serversThat(holders, 'still holds', 'still hold')
  return servers.some(({ id, deadTo }) => id === target && deadTo > 0) && 'some servers still hold'
}

/** A server that was stalled may have accused another one, whose fate the stage then follows. */
const returnText = ({ last }: Facts, { target }: Inquiry): string | false =>
  last?.type === 'resume' && last.process !== target && `${last.process} is back.`

/** The failure detection of one server. One headline lasts until the outcome. */
export const PROBE_CASES = [
  headlineCase('acks-unread', {
    when: ({ probe }) => probe?.truth === 'running' && probe.unreadAcks.length > 0 && probe,
    say(facts, probe) {
      const { target, witness, step } = probe
      const status = facts.stopped.find(({ id }) => id === witness)?.status
      const verdict =
        step === 'dead' ? ` It believes ${target} dead.` : step === 'suspected' ? ` It suspects ${target}.` : ''
      const text = `${witness} is ${status}, so ${target}’s ack waits unread.${verdict}`
      return ofProbe(facts, probe, text, step === 'dead' ? 'allowed' : undefined)
    },
  }),
  headlineCase('rightly-dead', {
    when: (facts) => isDead(facts) && facts.probe?.truth === 'crashed' && facts.probe,
    say(facts, probe) {
      const { target, pingedAt, deadAt } = probe
      const after = pingedAt && deadAt ? `, ${secondsText(deadAt - pingedAt)} after the first missed ping` : ''
      return ofProbe(facts, probe, `${target} is rightly declared dead${after}.`, 'good')
    },
  }),
  headlineCase('wrongly-dead', {
    when: (facts) => isDead(facts) && facts.probe,
    say(facts, probe) {
      const truth = probe.truth === 'restarted' || (probe.truth === 'cut off' && !facts.isPartitioned)
      const fact = `${probe.target} is declared dead, but it is ${truth ? 'running' : excuseOf(probe)}.`
      return ofProbe(facts, probe, joinSentences(fact, !facts.stopped[0] && faultWordings(facts)), 'allowed')
    },
  }),
  headlineCase('silent-server', {
    claim: 'certain',
    when: ({ probe }) => probe && ['crashed', 'paused', 'stalled'].includes(probe.truth) && probe,
    say(facts, probe) {
      const fact =
        probe.truth === 'crashed'
          ? 'has crashed. The others find out by pings, then by gossip'
          : `is ${probe.truth}. To the others, its silence looks like a crash`
      const loss = facts.loss && [`${capitalize(facts.loss)}.`, 'There is packet loss.']
      return ofProbe(facts, probe, joinSentences(`${probe.target} ${fact}.`, loss))
    },
  }),
  headlineCase('pings-lost', {
    when: ({ loss, probe, isPicked, last }) =>
      loss && !isPicked && last?.type !== 'resume' && probe?.truth === 'running' && probe,
    say(facts, probe) {
      const some = facts.onlyFault ? 'The network loses messages, and some' : 'Some'
      return ofProbe(facts, probe, `${some} pings to running servers get no ack.`)
    },
  }),
  headlineCase('helper-ack', {
    when: ({ probe }) => probe?.step === 'reached' && probe,
    say(facts, probe) {
      const { target, witness, via } = probe
      const late = `${witness}’s ping to ${target} timed out, but an ack came after all.`
      const text = via === target ? late : `${witness} could not reach ${target}, but its helper ${via} could.`
      return ofProbe(facts, probe, text, 'good')
    },
  }),
  headlineCase('refutation-missed', {
    when(facts) {
      const { probe, at } = facts
      const isLate = probe?.step === 'cleared' && at > (probe.clearedAt ?? 0) + SPREADING
      return isLate && holdersText(facts, probe) && probe
    },
    say(facts, probe) {
      const { target } = probe
      const fact = `${target} is running, but ${holdersText(facts, probe)} it dead.`
      const headline = ofProbe(facts, probe, joinSentences(returnText(facts, probe), fact), 'allowed')
      return { ...headline, subject: asks('standing', target) }
    },
  }),
  headlineCase('refuted', {
    when: ({ probe }) => probe?.step === 'cleared' && probe,
    say(facts, probe) {
      const { target, truth, suspectedAt, clearedAt, deadAt } = probe
      if (truth === 'restarted')
        return ofProbe(facts, probe, `${target} has restarted, and is a member again.`, 'plain')
      const took = secondsText(Math.max(0, (clearedAt ?? 0) - (suspectedAt ?? 0)))
      const late = isResumed(facts.last, target)
        ? 'is back, but it was wrongly declared dead meanwhile'
        : 'was wrongly declared dead, and has refuted that'
      const isInTime = deadAt === null && !holdersText(facts, probe)
      const fact = `${target} ${isInTime ? `was suspected of having crashed, but refuted that in time, after ${took}` : late}.`
      return ofProbe(facts, probe, joinSentences(returnText(facts, probe), fact), isInTime ? 'good' : 'plain')
    },
  }),
  headlineCase('missed-ack', {
    when: ({ probe }) => probe,
    say(facts, probe) {
      const { target, truth, witness, news, step } = probe
      const missed = `Some pings to ${target} get no ack.`
      const cut = facts.isPartitioned ? `The network is cut. ${missed}` : afterFault(facts, missed)
      const evidence = step === 'dead' ? 'is still believed dead' : 'a ping to it got no ack'
      const doubt = witness ? evidence : `some list it as ${news.standing}`
      return ofProbe(facts, probe, truth === 'cut off' ? cut : `${target} is running, but ${doubt}.`)
    },
  }),
]
