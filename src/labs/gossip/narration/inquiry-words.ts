import { listOf, plural, type WorldView } from '../../../kit/index.ts'
import type { GossipView, Inquiry } from '../view-model/view-types.ts'
import { excuseOf, expiredTimeout, patienceText, secondsText } from '../view-model/words.ts'

/** A headline, and what *Why?* adds: first the reason, then the remark. */
export interface Words {
  text: string
  hint: string
  why?: string
  tone?: 'good' | 'allowed'
}

/**
 * One headline lasts until the outcome, and *Why?* tells the present step.
 * @param isResumed The user has just resumed the target, so an earlier verdict is no outcome.
 */
export function inquiryWords(view: GossipView, inquiry: Inquiry, world: WorldView, isResumed: boolean): Words {
  const { step, refutedWith, witness, truth } = inquiry
  const words = refutedWith === null ? stepWords(view, inquiry, world) : unheardRefutation(inquiry)
  const isOver = step === 'reached' || step === 'cleared' || (step === 'dead' && refutedWith === null && !isResumed)
  if (isOver || (witness === null && truth === 'running')) return words
  return { text: openText(inquiry), why: words.text, hint: words.hint }
}

function openText(inquiry: Inquiry): string {
  const { target, truth, isLinkCut } = inquiry
  if (truth === 'running' || truth === 'restarted') return `${target} is running, but not everyone is sure of that.`
  if (truth === 'cut off')
    return `${isLinkCut ? 'One link' : 'The network'} is cut, so some pings to ${target} get no ack.`
  return `${target} ${factOf(inquiry)}. The others find out by pings, then by gossip.`
}

function unheardRefutation({ target, witness, step, incarnation, refutedWith }: Inquiry): Words {
  const waits = step === 'ping' || step === 'helpers'
  return {
    text: `${target} has refuted: it is alive in incarnation ${refutedWith}.`,
    hint: waits
      ? `${witness} still waits for an earlier ping, which can accuse only incarnation ${incarnation}.`
      : `That news has not reached ${witness}, which still holds “${step === 'dead' ? 'dead' : 'suspect'} #${incarnation}”.`,
  }
}

function stepWords(view: GossipView, inquiry: Inquiry, world: WorldView): Words {
  const { target, step, truth, helpers, via } = inquiry
  if (inquiry.witness === null && (step === 'suspected' || step === 'dead') && truth === 'running')
    return {
      text: `${target} is running, but it is ${inquiry.news.standing} in the ${inquiry.news.holders.length === 1 ? 'table' : 'tables'} of ${listOf(inquiry.news.holders, { max: 4 })}.`,
      hint: 'Only “alive” with a higher incarnation clears such a row.',
    }
  const witness = inquiry.witness ?? 'Another server'
  const why = `${causeOf(view, inquiry, world)} ${probeText(inquiry)}`.trim()
  switch (step) {
    case 'unnoticed':
      return {
        text:
          truth === 'cut off'
            ? `${inquiry.isLinkCut ? 'One link' : 'The network'} is cut, and nobody has noticed yet.`
            : `${target} ${factOf(inquiry)}, and nobody has noticed yet.`,
        hint: `Each server pings one other every ${secondsText(view.settings.probeInterval)}. Soon it is ${target}’s turn.`,
      }
    case 'ping':
      return { text: `${witness} pings ${target} and waits for an ack.`, hint: causeOf(view, inquiry, world) }
    case 'helpers':
      return helpers.length === 0
        ? {
            text: `${witness} gets no ack from ${target}, and asks no helpers.`,
            hint: 'So one bad link is enough for a suspicion.',
          }
        : {
            text: `${witness} gets no ack from ${target}, and asks ${plural(helpers.length, 'helper')} to try.`,
            hint: 'Perhaps only one link is bad.',
          }
    case 'reached':
      return {
        text:
          via === target
            ? `${target}’s ack reached ${witness} late, but in time.`
            : `${witness} could not reach ${target}, but its helper ${via} could.`,
        hint: `${causeOf(view, inquiry, world)} One ack is enough, so nobody suspects ${target}.`,
        tone: 'good',
      }
    case 'suspected':
      return {
        text: `${witness} suspects ${target}: ${helpers.length === 0 ? 'its ping got no ack' : 'neither it nor its helpers got an ack'}.`,
        hint: `${truth === 'cut off' && !inquiry.isLinkCut ? 'The cut lies between them. ' : ''}Unless ${target} refutes in time, it is declared dead.${view.settings.patience[0] < view.settings.patience[1] ? ' More missed pings shorten the countdown.' : ''}`,
      }
    case 'dead':
      return {
        ...deathWords(view, inquiry, world),
        why: `${why} No refutation arrived within the suspicion timeout.`,
      }
    case 'cleared':
      return {
        ...refutationWords(view, inquiry),
        why: `${probeText(inquiry)} ${target} heard of that, and raised its incarnation. The higher number wins.`,
      }
  }
}

function deathWords(view: GossipView, inquiry: Inquiry, world: WorldView): Words {
  const { target, truth, news, pingedAt, deadAt } = inquiry
  const timeout = expiredTimeout(inquiry)
  if (truth === 'restarted')
    return {
      text: `${target} has restarted, but the others still believe it dead.`,
      hint: 'It must hear that, and refute it.',
    }
  if (truth === 'crashed') {
    const last = news.at.at(-1) ?? 0
    const after =
      pingedAt === null || deadAt === null ? '' : `, ${secondsText(deadAt - pingedAt)} after the first missed ping`
    const who =
      news.at.length === news.of
        ? deadAt === null || last < deadAt
          ? 'All others know.'
          : `All others knew ${secondsText(last - deadAt)} later.`
        : 'Gossip tells the others.'
    return {
      text: `${target} is rightly declared dead${after}.`,
      hint: `It crashed, so it never refuted. ${who}`,
      tone: 'good',
    }
  }
  if (truth === 'cut off' && world.cuts.length > 2) {
    const isAlone = world.cuts.every(({ from, to }) => from === target || to === target)
    return {
      text: isAlone
        ? `${target} is declared dead, but it is only cut off.`
        : `${target} is declared dead, like others behind the cut. All are alive.`,
      hint: 'A cut looks just like a crash, from both sides. No timeout helps while it lasts.',
      tone: 'allowed',
    }
  }
  const reason =
    truth === 'paused' || truth === 'stalled'
      ? `It was silent for longer than the timeout${timeout === null ? '' : ` of ${secondsText(timeout)}`}.`
      : causeOf(view, inquiry, world)
  const next = truth === 'running' ? 'It stays dead until it hears that and refutes.' : ''
  return {
    text: `${target} is declared dead, but it is ${excuseOf(inquiry)}.`,
    hint: `${reason} ${next}`.trim(),
    tone: 'allowed',
  }
}

function refutationWords({ settings }: GossipView, inquiry: Inquiry): Words {
  const { target, truth, incarnation, suspectedAt, clearedAt, deadAt } = inquiry
  const took = secondsText(Math.max(0, (clearedAt ?? 0) - (suspectedAt ?? 0)))
  const rule = `“Alive #${incarnation + 1}” beats “${deadAt === null ? 'suspect' : 'dead'} #${incarnation}”: the higher incarnation wins.`
  if (truth === 'restarted')
    return { text: `${target} has restarted, and is a member again.`, hint: rule, tone: 'good' }
  if (deadAt === null)
    return { text: `${target} refuted in time, after ${took}. It was not declared dead.`, hint: rule, tone: 'good' }
  return {
    text: `${target} is back, but it was wrongly declared dead meanwhile.`,
    hint: `It refuted after ${took}, and the countdown ended after ${secondsText(deadAt - (suspectedAt ?? 0))}. The timeout is ${settings.patience[0] > deadAt - (suspectedAt ?? 0) ? `now ${patienceText(settings)}` : 'too short for that'}.`,
  }
}

const factOf = ({ truth }: Inquiry): string => (truth === 'crashed' ? 'has crashed' : `is ${truth}`)

/** What the servers cannot see. */
function causeOf({ servers }: GossipView, inquiry: Inquiry, { cuts, network }: WorldView): string {
  const { target, truth, witness } = inquiry
  if (truth === 'cut off') return `A cut lies between ${witness ?? 'the others'} and ${target}.`
  if (truth !== 'running' && truth !== 'restarted') return `${target} ${factOf(inquiry)}, but nobody can see that.`
  const status = servers.find(({ id }) => id === witness)?.status
  if (status === 'stalled' || status === 'paused') return `${witness} is ${status}, and reads no acks.`
  if (network.loss > 0) return `The network loses ${Math.round(network.loss * 100)}% of the messages.`
  return cuts.length > 0 ? 'The network is cut.' : `${target} was out of reach for a while.`
}

function probeText({ witness, target, helpers }: Inquiry): string {
  if (witness === null) return ''
  const through = helpers.length === 0 ? '' : `, not even through ${plural(helpers.length, 'helper')}`
  return `${witness} got no ack from ${target}${through}, and suspected it.`
}
