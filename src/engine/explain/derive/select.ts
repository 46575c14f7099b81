import { groupsOf } from '../../../base/collections.ts'
import { type Holding, MOST_ARROWS, MOST_LANES } from '../../../features/cause/diagram.ts'
import type { LabTypes, ProcessId, World } from '../../../kernel/types.ts'
import type { DraftArrow, DraftParts, DraftWait } from '../diagram/draft-parts.ts'
import { faultsText } from '../faults-text.ts'
import { missedText } from './arrows.ts'
import type { Claims } from './claims.ts'
import type { Ranked } from './follow.ts'
import { DISTANCE, guestOf, numbered, type RankedStep, withJoinedFaults } from './numbers.ts'
import type { Parts, Step } from './task.ts'

interface Chosen {
  arrows: DraftArrow[]
  steps: RankedStep[]
  waits: DraftWait[]
}

/** Fewer arrows than a diagram may have are easier to read, so only near causes get the rest. */
const FEW_ARROWS = 8
const NEAR = 2.5
const NEAREST = 1.7
const MOST_UNNUMBERED = 3
/** The characters of a step to which no further sentence is added. */
const LONGEST_STEP = 190
/** How far behind the last numbered step an arrow may lie. */
const BEYOND = 1.2

/** Servers without a step that send and get the same share a lane. Returns the first of each lane. */
function lanesOf({ arrows, steps, waits }: Chosen): Set<ProcessId> {
  const own = new Set([...steps.map(({ on }) => on), ...waits.map(({ process }) => process)])
  const ids = new Set([...own, ...arrows.flatMap(({ trip }) => [trip.from, trip.to])])
  const signature = (id: ProcessId) =>
    arrows
      .flatMap(({ trip: { from, to, fate }, label }) =>
        from === id ? `to ${to} ${label} ${fate}` : to === id ? `from ${from} ${label} ${fate}` : [],
      )
      .toSorted()
      .join()
  const lanes = groupsOf(ids, (id) => (own.has(id) ? id : signature(id)))
  return new Set(lanes.map(([first]) => first))
}

function fits(chosen: Chosen, rank: number): boolean {
  const lanes = lanesOf(chosen)
  const drawn = chosen.arrows.filter(({ trip }) => lanes.has(trip.from) && lanes.has(trip.to))
  return lanes.size <= MOST_LANES && drawn.length <= (rank <= NEAR ? MOST_ARROWS : FEW_ARROWS)
}

/** A later step at the same place adds its sentence, and a command is told once. */
function withStep({ record }: Claims, steps: RankedStep[], step: RankedStep): RankedStep[] {
  const commands = step.commands?.filter((index) => !steps.some((one) => one.commands?.includes(index)))
  const twin = steps.find(
    ({ missed }) =>
      missed?.fact && missed.what === step.missed?.what && missed.trips[0].from === step.missed.trips[0].from,
  )
  if (twin?.missed && step.missed) {
    const missed = { ...twin.missed, trips: [...twin.missed.trips, ...step.missed.trips] as const }
    return steps.map((one) => (one === twin ? { ...one, missed } : one))
  }
  const isAlike = ({ kind, tell }: Step) =>
    kind === 'fault' && step.kind === 'fault' && tell !== '' && tell === step.tell
  const same =
    steps.find(({ on, event }) => on === step.on && record.isSameStep(event, step.event)) ?? steps.find(isAlike)
  if (same === undefined) return commands?.length === 0 || step.tell === undefined ? steps : [...steps, step]
  const [first, second] =
    step.kind !== 'mistake' &&
    (step.isFirst || same.kind === 'mistake' || (same.kind === 'subject' && step.kind !== 'detail'))
      ? [step, same]
      : [same, step]
  const isRoutine =
    step.kind === 'detail' &&
    !step.isRemark &&
    same.kind !== 'fault' &&
    same.kind !== 'detail' &&
    (same.kind !== 'mistake' || same.label !== '')
  const isRepeat = (isRoutine || (same.kind === step.kind && same.label === step.label)) && same.tell
  const tell = isRepeat ? isRepeat : [first.tell, second.tell].filter(Boolean).join(' ')
  const joined = {
    ...step,
    ...same,
    kind: DISTANCE[step.kind] < DISTANCE[same.kind] ? step.kind : same.kind,
    label: same.label || step.label,
    verdict: same.verdict ?? step.verdict ?? null,
    isTurningPoint: same.isTurningPoint === true || step.isTurningPoint === true,
    shows: (same.shows?.length ? same.shows : step.shows) ?? [],
    tell: tell.length > LONGEST_STEP && step.kind !== 'mistake' ? (same.tell ?? '') : tell,
    commands: [...(same.commands ?? []), ...(commands ?? [])],
  }
  return steps.map((one) => (one === same ? joined : one))
}

function withParts(claims: Claims, chosen: Chosen, { rank, parts }: Ranked): Chosen {
  const { arrows = [], steps = [], waits = [] } = parts
  const isNew = ({ trip }: DraftArrow) =>
    trip.from !== trip.to &&
    !chosen.arrows.some((one) => [one.trip, ...one.repeats].some(({ sent }) => sent === trip.sent))
  return {
    arrows: [...chosen.arrows, ...arrows.filter(isNew)],
    steps: steps.reduce((all, step) => withStep(claims, all, { ...step, rank }), chosen.steps),
    waits: [...chosen.waits, ...waits],
  }
}

/** The bars show the nearest fact that has any. */
function holdingOf({ reasons }: Claims, causes: readonly Ranked[]) {
  const all = causes.flatMap(({ parts }) => parts.bar ?? []).filter(({ fact }) => fact.bar !== null)
  const fact = all[0]?.fact
  const lacking = all.filter((one) => one.fact.name === fact?.name).map((one) => one.lacking)
  return (world: World<LabTypes>, id: ProcessId): Holding | null => {
    const state = world.ids('client').includes(id) ? null : world.state(id)
    const role = (state && reasons.role?.(state)) ?? null
    if (state === null || fact === undefined || role?.kind === 'leads') return role
    const label = fact.label ?? fact.name
    if (fact.bar) return fact.bar(state)
    if (fact.holds(state)) return { label: `has ${label}`, hue: fact.hue ?? null, kind: 'holds' }
    return lacking.includes(id) ? { label: `no ${label}`, hue: null, kind: 'lacks' } : null
  }
}

/** Takes the causes in their order, as far as they fit into a diagram. The first step is the subject. */
function choose(claims: Claims, causes: readonly Ranked[]): Chosen {
  let chosen: Chosen = { arrows: [], steps: [], waits: [] }
  for (const cause of causes) {
    const larger = withParts(claims, chosen, cause)
    if (fits(larger, cause.rank)) chosen = larger
  }
  const [subject, ...others] = chosen.steps
  if (subject === undefined) return chosen
  const isEarlier = ({ event }: Step) =>
    event.seq <= subject.event.seq || claims.record.isSameStep(event, subject.event)
  return { ...chosen, steps: withJoinedFaults([{ ...subject, kind: 'subject' }, ...others.filter(isEarlier)]) }
}

/** A mistake is told once, where it first acted. */
function withFirstMistakes(causes: readonly Ranked[]): Ranked[] {
  const stepOf = ({ parts }: Ranked) => parts.steps?.find(({ mistake }) => mistake !== undefined)
  const acts = causes.filter(stepOf).toSorted((a, b) => (stepOf(a)?.event.seq ?? 0) - (stepOf(b)?.event.seq ?? 0))
  const firsts = groupsOf(acts, (act) => stepOf(act)?.mistake).map(([first]) => ({ ...first, rank: 0.01 }))
  return [...causes.filter((cause) => !stepOf(cause)), ...firsts].toSorted((a, b) => a.rank - b.rank)
}

/** Where the story has a beginning, only near causes and faults may lie before it. */
function sinceBeginning(causes: readonly Ranked[]): Ranked[] {
  const begins = causes.find(({ parts }) => parts.begins !== undefined)?.parts.begins ?? 0
  const isOld = ({ arrows = [], steps = [] }: Parts) =>
    arrows.some(({ trip }) => trip.sent.seq < begins) ||
    steps.some(({ kind, event }) => kind !== 'fault' && kind !== 'mistake' && event.seq < begins)
  return causes.filter(({ rank, parts }) => rank < NEAREST || !isOld(parts))
}

/** Leaves out what lies well behind the numbered steps, because nothing would explain it. */
function nearCauses(claims: Claims, causes: readonly Ranked[]): Ranked[] {
  const told = numbered(choose(claims, causes).steps)
  const reach = Math.max(1, ...told.map(({ kind, rank }) => (kind === 'fault' ? 0 : rank))) + BEYOND
  const isTold = (step: Step) =>
    step.kind === 'fault' && told.some(({ commands }) => commands?.some((index) => step.commands?.includes(index)))
  return causes.filter(({ rank, parts }) => rank <= reach || parts.steps?.some(isTold))
}

export function select(
  claims: Claims,
  all: readonly Ranked[],
  { question, key, model }: { question: string; key: string | undefined; model: readonly ProcessId[] },
): DraftParts {
  const { timeline } = claims.record
  const causes = nearCauses(claims, withFirstMistakes(sinceBeginning(all)))
  const chosen = choose(claims, causes)
  const told = numbered(chosen.steps)
  const others = chosen.steps.filter(
    (step) => !told.includes(step) && step.label && (step.kind !== 'detail' || step.verdict),
  )
  const named = groupsOf(others, ({ label }) => label)
    .map(([first]) => first)
    .slice(0, MOST_UNNUMBERED)
  const cards = told.filter(({ shows }) => shows?.length)
  const carded = cards.find(({ isTurningPoint }) => isTurningPoint) ?? cards[0]
  const { guest, host } = guestOf(chosen.steps, told) ?? {}
  // The subject stays last among steps at the same event.
  const marks = [...chosen.steps.slice(1), ...chosen.steps.slice(0, 1)].flatMap((step) => {
    const { tell, shows = [], commands = [], missed = step === host ? guest?.missed : undefined, ...rest } = step
    const isLackFirst = step.kind === 'subject' || (step === host && (guest?.event.seq ?? 0) < step.event.seq)
    if (!told.includes(step)) return named.includes(step) ? rest : []
    const deed = faultsText(timeline.lab, timeline.run(), commands, timeline.world)
    const lack = missed && missedText(claims, missed)
    return {
      ...rest,
      label:
        (step.kind === 'mistake' && timeline.lab.mistakes.find(({ name }) => name === step.mistake)?.label) ||
        step.label,
      tell: (isLackFirst ? [lack, deed, tell] : [deed, tell, lack]).filter(Boolean).join(' '),
      shows: step === carded ? shows : [],
    }
  })
  const { arrows, waits } = chosen
  const ids = [...marks.toReversed().map(({ on }) => on), ...arrows.flatMap(({ trip }) => [trip.from, trip.to])]
  const scene = claims.sceneAt(chosen.steps[0]?.event.seq ?? claims.record.end)
  return {
    question,
    processes: new Set([...ids, ...waits.map(({ process }) => process), ...model]),
    persons: [],
    looks: new Map(ids.map((id) => [id, { role: (key !== undefined && claims.reasons.part?.(id, key, scene)) || '' }])),
    arrows,
    marks,
    sentences: [],
    waits,
    regions: [],
    holding: holdingOf(claims, causes),
    hue: claims.reasons.hue ?? null,
    isToScale: false,
    model,
  }
}
