import { useCallback } from 'react'
import { hueInk } from '../../../../ui/hue.ts'
import type { LabProps } from '../../../../ui/lab-view.ts'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import type { LookOf } from '../../../../ui/stage/scene/message-marks.ts'
import { useScene } from '../../../../ui/stage/scene/scene-context.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { short } from '../../narration/labels.ts'
import type { GeneralsView, LogView, PersonView } from '../../view-model/view-types.ts'
import { clientName, describe, personOf } from '../describe.ts'
import { Book, Clerk, Counter, Windows } from './Counter.tsx'
import { Column, Headings, Proposals, Sheets } from './Phases.tsx'
import { figureX, lookOf, type Office, planReplicas, ROW_OF } from './plan.ts'
import { focusOf, phaseOf, type Progress, progressOf, type Remark, remarksOf } from './progress.ts'

const least = (narrow: boolean) => (narrow ? { width: 350, height: 420 } : { width: 880, height: 370 })
const noIsland = () => null

/** One request on its way through PBFT's phases, and what each replica has executed. */
export function ReplicasStage(props: LabProps<GeneralsView> & { log: LogView }) {
  const { view, log, world, at } = props
  const { quorum } = log
  const focus = focusOf(view, log)
  const all = progressOf(view, log, focus?.cells ?? [])
  const landing = world.flights
    .filter(({ sentAt, from }) => sentAt <= at && (personOf(view, from)?.traitor ?? null) === null)
    .map(({ type }) => ROW_OF[type] ?? -1)
  const phase = Math.max(phaseOf(all), ...landing)
  const primary = log.replicas.find(({ leads }) => leads)
  const line = focus?.number ?? 1
  const look = useLook(line, props.playing ? 2 : Math.max(0, phase), props.playing ? Infinity : at)
  const remarks = remarksOf(all, log, line, phase).filter(({ id }) => personOf(view, id)?.status === 'up')
  return (
    <Scene
      {...props}
      label="Clients, replicas and the phases of PBFT"
      className="generals generals-amber"
      plan={planReplicas}
      least={least}
      message={look}
      island={noIsland}
      under={({ office }) => (
        <>
          <Sheets office={office} phase={phase} />
          <Windows office={office} />
          <Counter office={office} />
          <Headings office={office} phase={phase} quorum={quorum} number={line} />
          {phase === 0 && primary !== undefined && <Proposals office={office} from={primary.id} to={all} />}
        </>
      )}
    >
      {({ office }) => (
        <>
          <Replicas {...{ office, view, log, all, line }} />
          {all.map((of) => (
            <Column
              key={of.id}
              {...{ office, of, phase, quorum }}
              isSplit={log.split !== null}
              isTwoFaced={of.id === primary?.id && all.some(({ isFooled }) => isFooled)}
            />
          ))}
          <Clients office={office} clients={log.clients} />
          <Remarks office={office} remarks={remarks} />
        </>
      )}
    </Scene>
  )
}

/**
 * A still picture hides a traitor's early votes, for rows after `lastRow`, and the replies and commits that leave `now`,
 * which would lie on their senders' marks.
 */
function useLook(line: number, lastRow: number, now: number): LookOf {
  return useCallback(
    (flight, plan) =>
      (ROW_OF[flight.type] ?? 0) > lastRow || (['Reply', 'Commit'].includes(flight.type) && flight.sentAt === now)
        ? null
        : lookOf(flight, plan, line),
    [line, lastRow, now],
  )
}

function Replicas(props: { office: Office; view: GeneralsView; log: LogView; all: readonly Progress[]; line: number }) {
  const { office, view, log, all, line } = props
  const { split, quorum } = log
  return log.replicas.map(({ id, leads, active, view: number }, i) => {
    const { status, traitor } = personOf(view, id) as PersonView
    const role = status !== 'up' ? status : !active ? `wants view ${number}` : leads ? 'primary' : 'backup'
    const isSplit = split?.ids.includes(id) === true
    const mood = isSplit ? 'worried' : moodOf(all[i], quorum)
    return (
      <g key={id}>
        <Book {...{ office, id, line }} lines={linesOf(log, i, line)} split={isSplit ? split.number : null} />
        <Clerk {...{ office, id, status, traitor, role, mood }} label={describe(view, id)} />
      </g>
    )
  })
}

function moodOf(progress: Progress | undefined, quorum: number): 'calm' | 'happy' | 'worried' {
  if (progress === undefined) return 'calm'
  const { executed, isLoyal, matching, heard } = progress
  return executed !== null || !isLoyal ? 'happy' : matching < quorum && heard.length > matching ? 'worried' : 'calm'
}

const linesOf = ({ numbers }: LogView, replica: number, line: number) =>
  numbers
    .filter(({ number, cells }) => cells.some(({ state }) => state === 'executed') && number <= line)
    .slice(-3)
    .map(({ number, cells }) => ({
      number,
      digest: cells[replica]?.state === 'executed' ? cells[replica].digest : null,
    }))

const fontOf = ({ narrow, counterY, step }: Office): number => (narrow || counterY < 240 ? 14 : step > 240 ? 17 : 14)

/** The second client appears with its first request. A client speaks while it waits. */
const Clients = memoByValue(function Clients({ office, clients }: { office: Office; clients: LogView['clients'] }) {
  const { spots } = useScene().plan
  const { clientSize: size, narrow, left, width, height } = office
  return ['c1', ...clients.flatMap(({ id }) => (id === 'c1' ? [] : [id]))].map((id, i) => {
    const { x, y } = spots.get(id) ?? { x: 0, y: 0 }
    const waitsFor = clients.find((one) => one.id === id)?.waitsFor
    const side = i === 0 ? 'right' : 'left'
    return (
      <g key={id}>
        <title>client {id}</title>
        <Person x={x} y={y + size / 2} size={size} hue={i + 1} hair={1 - i} facing="right" />
        {size > 120 && (
          <text
            className="title mid"
            x={x}
            y={y + size * 0.11}
            style={{ fontSize: size > 170 ? 19 : 14, fill: hueInk(i + 1) }}
          >
            {clientName(id)}
          </text>
        )}
        {size <= 120 && (
          <text
            className="title mid"
            x={narrow ? x + (i === 0 ? 42 : -42) : x}
            y={narrow ? y + size * 0.42 : y + size / 2 + 12}
            style={{ fontSize: 14 }}
          >
            {clientName(id)}
          </text>
        )}
        {waitsFor && (
          <Bubble
            to={narrow ? { x: x + (i === 0 ? 18 : -18), y: y - size * 0.25 } : { x, y: y - size / 2 - 6 }}
            side={narrow ? side : 'above'}
            text={wishOf(id, short(waitsFor))}
            size={left > 240 ? 16 : 14}
            maxWidth={narrow ? width / 2 - 64 : left * 0.44}
            within={{ x: 8, y: 2, width: narrow ? width - 16 : left - 20, height }}
          />
        )}
      </g>
    )
  })
})

/** A client that writes its own name asks for a place in the order. */
const wishOf = (id: string, request: string): string =>
  request.endsWith(` = ${clientName(id)}`) ? 'Me next!' : `${request},\nplease!`

/** Without room for two bubbles, only the first is shown. */
const Remarks = memoByValue(function Remarks({ office, remarks }: { office: Office; remarks: readonly Remark[] }) {
  const { counterY, size, left, width, height, step, hasBooks, narrow } = office
  if (narrow && counterY < 240) return null
  return remarks
    .slice(0, step > 190 ? 2 : 1)
    .map(({ id, text, bad }) => (
      <Bubble
        key={id}
        to={{ x: figureX(office, id), y: counterY - size * (narrow ? 1.02 : 1.17) }}
        shift={hasBooks ? step * 0.22 : 0}
        size={fontOf(office)}
        within={{ x: left, y: 2, width: width - left - 8, height }}
        {...{ text, bad }}
      />
    ))
})
