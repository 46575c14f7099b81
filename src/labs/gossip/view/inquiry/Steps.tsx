import { type Micros, plural } from '../../../../kit/index.ts'
import { type Box, clamp, inset, Label, memoByValue, row, StagePart } from '../../../../ui/index.ts'
import type { GossipView, Inquiry } from '../../view-model/view-types.ts'
import { countdownText, isFalseDeath, patienceText, secondsText } from '../../view-model/words.ts'
import { NIGHT, TONES } from '../colours.ts'

interface Step {
  /** Wordings, from the longest. */
  title: readonly string[]
  outcome: readonly string[]
  state: 'idle' | 'waiting' | 'failed' | 'suspect' | 'right' | 'wrong'
  /** The share of its wait that is left. */
  left?: number
}

type Progress = Omit<Step, 'title'>

const IDLE: Progress = { outcome: [''], state: 'idle' }
const NO_ACK: Progress = { outcome: ['✕ no ack'], state: 'failed' }

/** The four steps from a ping to a verdict, with their settings, as the server that first missed an ack sees them. */
export function Steps({ view, now, box }: { view: GossipView; now: Micros; box: Box }) {
  const { inquiry, settings } = view
  const helpers = inquiry?.helpers.length || settings.helpers
  const patience = patienceText(settings)
  const steps: Step[] = [
    { title: [`Ping, wait ${secondsText(settings.probeTimeout)}`, 'Ping'], ...pingOf(view, now) },
    { title: [`Ask ${plural(helpers, 'helper')}`, plural(helpers, 'helper')], ...helpersOf(view, now) },
    {
      title: [`Suspect for ${patience}`, `Suspect ${patience}`, `Wait ${patience}`, patience],
      ...suspicionOf(view, now),
    },
    { title: ['Verdict'], ...verdictOf(inquiry) },
  ]
  const isStacked = box.height > 60
  const style = box.width > 700 ? { head: 16, step: 15, outcome: 16 } : { head: 14, step: 13, outcome: 14 }
  const head = isStacked ? { ...box, height: 22 } : { ...box, width: Math.max(90, box.width * 0.15) }
  const rest = isStacked
    ? { y: box.y + 24, height: box.height - 24 }
    : { x: box.x + head.width, width: box.width - head.width }
  const lines = Math.floor(head.height / 22)
  const cells = row({ ...box, ...rest }, steps.length)
  return (
    <StagePart name="steps">
      <rect {...inset(box, -3)} rx={14} fill={NIGHT} opacity={0.94} />
      <Label text={headOf(inquiry)} box={inset(head, 6)} size={style.head} lines={lines} weight={700} />
      {steps.map((step, i) => (
        <Cell key={step.title.at(-1)} {...step} box={cells[i] as Box} style={style} />
      ))}
    </StagePart>
  )
}

function headOf(inquiry: Inquiry | null): string {
  if (inquiry === null) return 'No suspect'
  const { witness, target, step } = inquiry
  if (witness !== null) return `${witness}’s view of ${target}`
  return step === 'unnoticed' ? `Who will ping ${target}?` : `The others’ view of ${target}`
}

const STATES: Readonly<Record<Step['state'], { color: string; fill?: string; stroke?: string }>> = {
  idle: TONES.plain,
  failed: TONES.plain,
  waiting: { color: 'var(--gossip-ping)', stroke: 'currentColor' },
  suspect: { ...TONES.suspect, stroke: 'currentColor' },
  right: TONES.right,
  wrong: TONES.wrong,
}

const Cell = memoByValue(function Cell(props: Step & { box: Box; style: Record<'step' | 'outcome', number> }) {
  const { title, outcome, state, left, box, style } = props
  const { color, fill = '#262952', stroke } = STATES[state]
  const plate = inset(box, 2, 0)
  const line = (share: number) => ({ box: inset(plate, 3), y: box.y + box.height * share })
  return (
    <g className="gossip-step" data-state={state} color={color}>
      <rect {...plate} rx={11} fill={fill} stroke={stroke} strokeWidth={2} />
      {left !== undefined && <rect {...plate} width={plate.width * left} rx={11} fill={color} opacity={0.24} />}
      <Label {...line(outcome[0] === '' ? 0.5 : 0.28)} text={title} size={style.step} />
      <Label
        {...line(0.7)}
        text={outcome}
        size={style.outcome}
        weight={700}
        color={state === 'failed' ? '#ffb3ac' : color}
      />
    </g>
  )
})

const shareLeft = (dueAt: Micros | null, now: Micros, full: Micros): number =>
  clamp(((dueAt ?? now) - now) / Math.max(1, full), 0, 1)

function pingOf({ inquiry, settings }: GossipView, now: Micros): Progress {
  if (inquiry === null || inquiry.witness === null) return IDLE
  if (inquiry.step !== 'ping') return NO_ACK
  return { outcome: ['waiting'], state: 'waiting', left: shareLeft(inquiry.dueAt, now, settings.probeTimeout) }
}

function helpersOf({ inquiry, settings }: GossipView, now: Micros): Progress {
  if (inquiry === null || inquiry.witness === null || inquiry.step === 'ping') return IDLE
  const { step, via, target, dueAt, pingedAt, helpers } = inquiry
  if (step === 'reached')
    return { outcome: [via === target ? '✓ a late ack' : `✓ ack through ${via}`, '✓ ack'], state: 'right' }
  if (step !== 'helpers') return helpers.length === 0 ? { outcome: ['nobody asked', 'none'], state: 'failed' } : NO_ACK
  const full = (dueAt ?? 0) - (pingedAt ?? 0) - settings.probeTimeout
  return { outcome: ['waiting'], state: 'waiting', left: shareLeft(dueAt, now, full) }
}

function suspicionOf({ inquiry, settings }: GossipView, now: Micros): Progress {
  if (inquiry === null) return IDLE
  const { step, dueAt, suspectedAt, deadAt, clearedAt } = inquiry
  if (step === 'dead' || deadAt !== null) return { outcome: ['✕ time ran out', '✕ ran out'], state: 'failed' }
  if (step === 'cleared') {
    const used = Math.max(0, (clearedAt ?? 0) - (suspectedAt ?? 0))
    const left = clamp(1 - used / settings.patience[0], 0, 1)
    return { outcome: [`✓ refuted after ${secondsText(used)}`, '✓ refuted'], state: 'right', left }
  }
  if (step !== 'suspected') return IDLE
  if (dueAt === null) return { outcome: ['suspected'], state: 'suspect' }
  const left = shareLeft(dueAt, now, dueAt - (suspectedAt ?? now))
  return { outcome: [`${countdownText(dueAt - now)} left`], state: 'suspect', left }
}

function verdictOf(inquiry: Inquiry | null): Progress {
  if (inquiry === null) return IDLE
  const { step, target, deadAt, truth } = inquiry
  if (step === 'dead' && truth === 'restarted') return { outcome: ['dead'], state: 'failed' }
  if (step === 'dead')
    return isFalseDeath(inquiry)
      ? { outcome: [`! declares ${target} dead`, '! dead'], state: 'wrong' }
      : { outcome: [`declares ${target} dead`, 'dead'], state: 'right' }
  if (step === 'cleared' && deadAt !== null)
    return { outcome: ['dead, then back', 'back'], state: isFalseDeath(inquiry) ? 'wrong' : 'right' }
  return step === 'cleared' || step === 'reached'
    ? { outcome: [`✓ ${target} is alive`, '✓ alive'], state: 'right' }
    : IDLE
}
