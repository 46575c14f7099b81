import { who } from '../../../base/names.ts'
import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import {
  divide,
  linksToCut,
  linksToMend,
  MOST_CUT_LINKS,
  pairsAcross,
  pairsFrom,
  serversOf,
  sidesOf,
} from '../../../base/sides.ts'
import { pressablesOf } from '../../../features/controls/find-control.ts'
import type { WorldView } from '../../../features/narration/world-view.ts'
import type { Link, ProcessId } from '../../../kernel/types.ts'
import { whyDisabled } from '../../../ui/controls/row/row-context.ts'
import { arm, preview } from '../../../ui/stage/verbs/armed.ts'
import { markOf } from '../../../ui/stage/verbs/focus-server.ts'
import { sideNames } from '../../../ui/stage/verbs/Gaps.tsx'
import { Tool } from '../../../ui/Tool.tsx'
import { actions } from '../../core/actions.ts'
import { useStore } from '../../core/store.ts'
import { mayBegin, type Shown, useShownSlowly } from '../controls/use-shown.ts'
import { pageControls, perform } from '../dock/press.ts'
import { processCommands } from '../../../features/controls/process-commands.ts'
import { attempt, question } from './process-commands.ts'
import { IconButton } from '../../../ui/controls/buttons.tsx'
import { Select } from '../fields/Select.tsx'
import './armed-bar.css'

type Step = 'start' | 'one' | 'way'

/** Says how to use the armed tool, and offers ready-made crashes or cuts. */
export function ArmedBar({ tool }: { tool: 'crash' | 'cut' }) {
  const shown = useShownSlowly()
  const [step, setStep] = useState<Step>('start')
  const bar = useBarFocus(step)
  // The tool is put down when something else takes the stage.
  useEffect(
    () =>
      useStore.subscribe(
        (now, before) =>
          (now.lab !== before.lab || now.dialog !== before.dialog || now.mode.type === 'comparison') && arm(null),
      ),
    [],
  )
  useEffect(() => () => preview(null), [])
  const world = shown?.frame.world
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- the keys belong to the buttons inside
    <div
      ref={bar}
      className="row armed-bar"
      role="group"
      aria-label={tool === 'crash' ? 'What to crash' : 'Where to cut'}
      tabIndex={-1}
      data-picture="none"
      onKeyDown={moveFocus}
    >
      {shown && world && tool === 'crash' && <Crashes shown={shown} />}
      {shown && tool === 'cut' && step === 'start' && <Cuts shown={shown} onStep={setStep} />}
      {world && step === 'one' && <CutOneOff world={world} />}
      {world && step === 'way' && <OneWay world={world} />}
      <IconButton
        icon="close"
        size={13}
        className="quiet"
        label="Cancel"
        title="Cancel (Esc)"
        onClick={() => arm(null)}
      />
    </div>
  )
}

/** For the keyboard, the first offer takes the focus, and gives it back at the end. A pointer leaves Space to the player. */
function useBarFocus(step: Step) {
  const bar = useRef<HTMLDivElement>(null)
  const [opener] = useState(() => document.activeElement as HTMLElement)
  const [byKey] = useState(() => opener === document.body || opener.matches(':focus-visible'))
  useEffect(() => {
    if (byKey || step !== 'start')
      bar.current?.querySelector<HTMLElement>('select, button:not([aria-disabled])')?.focus()
  }, [byKey, step])
  useEffect(() => () => void (byKey && document.activeElement === document.body && opener.focus()), [byKey, opener])
  return bar
}

function moveFocus(event: KeyboardEvent<HTMLDivElement>): void {
  if (event.key === 'Escape') return arm(null)
  const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key]
  if (by === undefined) return
  event.preventDefault()
  const all = [...event.currentTarget.querySelectorAll<HTMLElement>('button, select')]
  all.at((all.indexOf(event.target as HTMLElement) + by) % all.length)?.focus()
}

interface OfferProps {
  label?: string
  disabled?: string | null
  /** The links that it would cut, to preview the sides. */
  pairs?: readonly Link[] | undefined
  onUse(): void
  children: ReactNode
}

function Offer({ pairs, onUse, ...rest }: OfferProps) {
  const show = () => preview(pairs ?? null)
  const hide = () => preview(null)
  const use = () => {
    arm(null)
    onUse()
  }
  return (
    <span onPointerEnter={show} onPointerLeave={hide} onFocus={show} onBlur={hide}>
      <Tool {...rest} onClick={use} />
    </span>
  )
}

/** The lab's own offers for this tool, without those whose label is `taken`. */
function LabOffers({ shown, place, taken }: { shown: Shown; place: 'crash' | 'cut'; taken?: readonly string[] }) {
  const begins = useStore(mayBegin)
  const all = pressablesOf(pageControls(shown).filter((one) => one.place === place))
  const offers = all.filter(({ label }) => !taken?.includes(label))
  return offers.map((one) => (
    <Offer
      key={one.id}
      disabled={whyDisabled(one, begins)}
      pairs={one.commands?.find((command) => command.type === 'cut')?.links}
      onUse={() => perform(one)}
    >
      {one.label}
    </Offer>
  ))
}

const PRESS = matchMedia('(pointer: coarse)').matches ? 'Tap' : 'Click'

function Crashes({ shown }: { shown: Shown }) {
  const { world } = shown.frame
  const ids = useOffered(world.processes.flatMap(({ id, role }) => (role === 'client' ? [] : id)))
  const buttons = ids.length <= MOST_BUTTONS ? ids.map((id) => processCommands(world, id).power) : []
  const restarts = buttons.flatMap(({ id, label }) => (id === 'restart' ? label : []))
  const offer = (id: ProcessId, isNamed: boolean) => {
    const { power } = processCommands(world, id)
    return (
      <Offer
        key={id}
        label={power.label}
        disabled={whyDisabled({ commands: [power.command] }, true)}
        onUse={() => attempt(power)}
      >
        {power.id === 'restart' ? (isNamed ? power.label : 'Restart') : isNamed ? who(id) : 'Crash'}
      </Offer>
    )
  }
  return (
    <>
      <p>
        {PRESS} a {shown.lab.view.page?.noun?.one ?? 'server'} to crash it, or:
      </p>
      <LabOffers shown={shown} place="crash" taken={restarts} />
      <Servers ids={ids} offer={offer} />
    </>
  )
}

/** With more servers than this, they are in a list. */
const MOST_BUTTONS = 15

const useOffered = (ids: readonly ProcessId[]): readonly ProcessId[] =>
  useStore((s) => s.lab?.view.page?.offersOnlyDrawn) ? ids.filter((id) => markOf(id) !== null) : ids

function Servers({ ids, offer }: { ids: readonly ProcessId[]; offer(id: ProcessId, isNamed: boolean): ReactNode }) {
  const [chosen, choose] = useState(() => ids.find((id) => id === useStore.getState().selected) ?? ids[0] ?? '')
  if (ids.length <= MOST_BUTTONS) return ids.map((id) => offer(id, true))
  return (
    <>
      <Select label="Server" options={optionsOf(ids)} value={chosen} onChange={choose} />
      {offer(chosen, false)}
    </>
  )
}

const optionsOf = (ids: readonly ProcessId[]) => ids.map((value) => ({ value, label: who(value) }))

type CutOfferProps = Pick<OfferProps, 'label' | 'children'> & { world: WorldView; pairs: readonly Link[] | null }

/** An offer that adds a cut to those in force. Null stands for more links than can be cut. */
function CutOffer({ world, pairs, ...rest }: CutOfferProps) {
  const command = { type: 'cut', links: linksToCut(world, pairs ?? []) } as const
  const none = command.links.length === 0 ? 'nothing is left to cut there' : null
  const disabled = pairs === null ? `at most ${MOST_CUT_LINKS.toLocaleString('en')} links can be cut at once` : none
  return (
    <Offer
      {...rest}
      pairs={pairs ?? undefined}
      disabled={whyDisabled({ commands: [command], disabled }, true)}
      onUse={() => actions.dispatch(command)}
    />
  )
}

/** The clients that the ready-made cuts treat like servers. */
const looseOf = ({ processes }: WorldView): ProcessId[] =>
  useStore.getState().lab?.view.page?.cutsClients
    ? processes.flatMap(({ id, role, beside }) => (role === 'client' && beside === null ? id : []))
    : []

/** The links between the left and the right half of the largest side, as the stage shows it. */
function halvesOf(world: WorldView): Link[] | null {
  const { groups } = divide(serversOf(world.processes), world.cuts, looseOf(world))
  const side = groups.reduce((a, b) => (b.length > a.length ? b : a), [])
  if (side.length ** 2 / 2 > MOST_CUT_LINKS) return null
  const placeOf = (id: ProcessId) =>
    (markOf(id) ?? markOf(world.processes.find(({ beside }) => beside === id)?.id ?? id))
      ?.querySelector('.server-hit')
      ?.getBoundingClientRect().x
  const places = new Map(side.map((id) => [id, placeOf(id)]))
  const ids = side.toSorted((a, b) => Math.round((places.get(a) ?? 0) - (places.get(b) ?? 0)))
  const drawn = looseOf(world).length > 0 ? ids.filter((id) => places.get(id) !== undefined).length : 0
  const middle = ids.length - Math.ceil((drawn > 1 ? drawn : ids.length) / 2)
  return pairsAcross([ids.slice(0, middle), ids.slice(middle)])
}

function Cuts({ shown, onStep }: { shown: Shown; onStep(step: Step): void }) {
  const { world } = shown.frame
  const has = (selector: string) => document.querySelector(`.stage-slot ${selector}`) !== null
  const many = shown.lab.view.page?.noun?.many ?? 'servers'
  const how = has('.scissors') ? `${PRESS} the scissors or draw a line, or:` : `Draw a line between ${many}, or:`
  return (
    <>
      <p>{has('[data-strokes]') ? how : 'Cut the network:'}</p>
      <LabOffers shown={shown} place="cut" />
      <CutOffer world={world} pairs={halvesOf(world)}>
        In halves
      </CutOffer>
      <Tool uses="cut" onClick={() => onStep('one')}>
        Cut one off
      </Tool>
      <Tool uses="cut" onClick={() => onStep('way')}>
        One way …
      </Tool>
      <Tool popup="dialog" onClick={() => actions.openDialog('cut')}>
        Link by link …
      </Tool>
    </>
  )
}

function CutOneOff({ world }: { world: WorldView }) {
  const ids = [...looseOf(world), ...serversOf(world.processes)]
  const offered = useOffered(ids)
  const offer = (id: ProcessId, isNamed: boolean) => (
    <CutOffer
      key={id}
      label={`Cut ${who(id)} off`}
      world={world}
      pairs={pairsAcross([[id], ids.filter((one) => one !== id)])}
    >
      {isNamed ? who(id) : 'Cut it off'}
    </CutOffer>
  )
  return (
    <>
      <p>{PRESS} the one to cut off, or:</p>
      <Servers ids={offered} offer={offer} />
    </>
  )
}

/** Cuts one direction. A cut between two sides can also be opened in one direction. */
function OneWay({ world }: { world: WorldView }) {
  const ids = serversOf(world.processes)
  const [from, setFrom] = useState(ids[0] ?? '')
  const [to, setTo] = useState('')
  // Presses on the stage name the sender and the receiver in turn.
  useEffect(() => {
    let presses = 0
    question.answer = (id) => (presses++ % 2 === 0 ? setFrom(id) : setTo(id))
    return () => void (question.answer = undefined)
  }, [])
  const [a = [], b = [], ...more] = sidesOf(world)
  const isSplit = b.length > 0 && more.length === 0 && linksToCut(world, pairsAcross([a, b])).length === 0
  const open = (these: ProcessId[], those: ProcessId[]) => (
    <Offer onUse={() => actions.dispatch({ type: 'mend', links: linksToMend(world, pairsFrom(these, those)) })}>
      Let {sideNames(these)} reach the rest
    </Offer>
  )
  const choices = (none: string) => [{ value: '', label: none }, ...optionsOf(ids)]
  return (
    <>
      <p>Lose messages from</p>
      <Select label="From" options={choices('all others')} value={from} onChange={setFrom} />
      <p>to</p>
      <Select label="To" options={choices(from === '' ? 'choose' : 'all others')} value={to} onChange={setTo} />
      <CutOffer world={world} pairs={from === to ? [] : pairsFrom(from === '' ? ids : [from], to === '' ? ids : [to])}>
        Cut one way
      </CutOffer>
      {isSplit && open(a, b)}
      {isSplit && open(b, a)}
    </>
  )
}
