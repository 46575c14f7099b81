import { type Flying, ms, who } from '../../../../kit/index.ts'
import {
  Arrow,
  Bubble,
  Card,
  Cross,
  hueColor,
  Label,
  type LabProps,
  type Look,
  Machine,
  pathOf,
  Person,
  Pill,
  type Route,
  Scene,
  Server,
  Stroke,
  TimerArc,
} from '../../../../ui/index.ts'
import type { GeneralsConfig } from '../../protocol/config.ts'
import type { ArmiesView, Attempt, GeneralsView } from '../../view-model/view-types.ts'
import { type CallsLayout, legOf, layOutCalls } from './layout.ts'

const least = (narrow: boolean) => (narrow ? { width: 340, height: 420 } : { width: 800, height: 340 })
const PARTIES = [
  ['A1', 'Shop', 1],
  ['A2', 'Bank', 2],
] as const

/** A job as a remote call: a shop asks a bank to charge a card, and retries until it has an answer. */
export function CallsStage(props: LabProps<GeneralsView> & { armies: ArmiesView }) {
  const { world } = props
  const { call } = props.armies
  const { mistakes, callTimeout: timeout } = world.config as GeneralsConfig
  const { attempts = [], deed = '' } = call ?? {}
  const id = mistakes.actOnEveryCopy ? null : `id ${deed.split('-')[1]}`
  const request = id === null ? 'charge Ada' : `charge Ada, ${id}`
  const look = (flight: Flying, layout: CallsLayout) => lookOf(flight, layout, attempts.length - 1, request)
  const flying = world.flights.map(({ type }) => type)
  return (
    <Scene
      {...props}
      label="A shop calls a bank"
      className="generals"
      layout={layOutCalls}
      least={least}
      message={look}
    >
      {(layout) => (
        <>
          <path
            d={`M${layout.left} ${layout.top}V${layout.bottom}M${layout.right} ${layout.top}V${layout.bottom}`}
            stroke="var(--line-strong)"
            strokeWidth={4}
          />
          <Parties size={layout.size} timer={`repeat ${deed}`} timeout={timeout} />
          {attempts.map((attempt, row) => (
            <Exchange
              key={attempt.number}
              {...{ attempt, row, layout, request, timeout }}
              flying={row === attempts.length - 1 ? flying : null}
            />
          ))}
          <Account layout={layout} times={call?.times ?? 0} id={id} />
          <Customer layout={layout} call={call} />
        </>
      )}
    </Scene>
  )
}

const Parties = ({ size, timer, timeout }: { size: number; timer: string; timeout: number }) =>
  PARTIES.map(([party, name, hue]) => (
    <Server key={party} id={party} label={`${name}, ${who(party)}`}>
      {party === 'A1' && (
        <TimerArc process="A1" timer={timer} full={timeout} radius={size * 0.7} color="var(--notice)" />
      )}
      <Machine size={size} text={name} fontSize={Math.max(14, size * 0.22)} color={hueColor(hue)} />
    </Server>
  ))

function lookOf({ type, from, to }: Flying, layout: CallsLayout, row: number, request: string): Look | null {
  if (type !== 'Deed' && type !== 'Done') return null
  const leg = legOf(layout, Math.max(0, row), type === 'Done')
  // An enemy stands halfway.
  const [start, share] = from === 'B' ? [0.5, 0.5] : [0, to === 'B' ? 0.5 : 1]
  const route = (t: number) => leg(start + t * share)
  return type === 'Deed' ? { text: request, color: hueColor(1), route } : { text: 'done', color: hueColor(2), route }
}

/** One attempt, as far as it is over. `flying` has the types of the messages under way, or is null after a retry. */
function Exchange(props: {
  attempt: Attempt
  row: number
  timeout: number
  layout: CallsLayout
  request: string
  flying: readonly string[] | null
}) {
  const { attempt, row, layout, request, flying } = props
  const { number, result, isAnswered } = attempt
  const there = legOf(layout, row, false)
  const back = legOf(layout, row, true)
  const { narrow, font } = layout
  const title =
    number === 1 ? 'first try' : number === 2 ? `retry after ${props.timeout / ms(1)}\u00a0ms` : `try ${number}`
  return (
    <g aria-hidden="true">
      <Label
        text={title}
        x={layout.left + (narrow ? 8 : -14)}
        y={there(0).y - (narrow ? 14 : 0)}
        anchor={narrow ? 'start' : 'end'}
        width={narrow ? 130 : layout.left * 0.46}
        lines={narrow ? 1 : 2}
        size={font}
        weight={600}
        color={number === 1 ? 'var(--dim)' : 'var(--warn)'}
      />
      {(result !== null || !flying?.includes('Deed')) && (
        <Leg route={there} text={request} hue={1} isLost={result === null} font={font} />
      )}
      {result !== null && (isAnswered || !flying?.includes('Done')) && (
        <Leg route={back} text="done" hue={2} isLost={!isAnswered} font={font} />
      )}
      {result !== null && (
        <Label
          text={result === 'ran' ? 'charges' : narrow ? 'known' : 'knows the id'}
          x={layout.right + (narrow ? -6 : 12)}
          y={there(1).y + (narrow ? 20 : 0)}
          anchor={narrow ? 'end' : 'start'}
          width={narrow ? 70 : layout.ledger.x - layout.right - 16}
          lines={2}
          size={font}
          weight={700}
          color={result === 'ran' ? undefined : 'var(--ok)'}
        />
      )}
    </g>
  )
}

function Leg(props: { route: Route; text: string; hue: number; isLost: boolean; font: number }) {
  const { route, text, hue, isLost, font } = props
  const color = hueColor(hue)
  const { x, y } = route(isLost ? 0.72 : 1)
  const side =
    route(1).x > route(0).x ? ({ x: x + 16, anchor: 'start' } as const) : ({ x: x - 16, anchor: 'end' } as const)
  return (
    <g>
      {isLost ? (
        <>
          <Stroke d={pathOf(route, 0, 0.72, 1)} color={color} width={3} dash="6 8" />
          <Cross x={x} y={y} r={9} width={5} />
          <Label text="lost" {...side} y={y} size={font} weight={700} color="var(--bad)" />
        </>
      ) : (
        <Arrow from={route(0)} to={route(1)} color={color} width={3} />
      )}
      <Pill {...route(isLost ? 0.36 : 0.5)} text={text} color={color} hollow />
    </g>
  )
}

/** The bank's records. */
function Account({ layout: { ledger, font }, times, id }: { layout: CallsLayout; times: number; id: string | null }) {
  const text = { x: ledger.x + ledger.width / 2, width: ledger.width - 16 }
  const y = (share: number) => ledger.y + ledger.height * share
  const charged = ['not charged', '✓ charged once', '✕ charged twice'][times] ?? `✕ charged ${times} times`
  const color = ['var(--dim)', 'var(--ok)'][times] ?? 'var(--bad)'
  return (
    <g>
      <Card {...ledger} />
      <Label {...text} text="Ada’s account" y={y(0.18)} size={font} color="var(--dim)" />
      <Label {...text} text={charged} y={y(0.48)} size={font * 1.35} weight={700} color={color} />
      {id !== null && <Label {...text} text={`has seen ${times === 0 ? 'no id' : id}`} y={y(0.8)} size={font} />}
    </g>
  )
}

function Customer({ layout: { ada, font, narrow }, call }: { layout: CallsLayout; call: ArmiesView['call'] }) {
  const isPaid = call?.attempts.some(({ isAnswered }) => isAnswered) === true
  const isCheated = (call?.times ?? 0) > 1
  const text = isCheated ? 'Again?!' : isPaid ? 'Paid!' : 'Waiting…'
  const head = { x: ada.x, y: ada.y - ada.size - 2 }
  return (
    <g aria-hidden="true">
      <Person {...ada} who="c1" mood={isCheated ? 'worried' : isPaid ? 'happy' : 'calm'} />
      {call && <Bubble to={head} tail={narrow ? 6 : 12} text={text} size={narrow ? 13 : font} bad={isCheated} />}
    </g>
  )
}
