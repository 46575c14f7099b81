import type { LabProps } from '../../../../ui/lab-view.ts'
import { Bubble } from '../../../../ui/stage/figures/Bubble.tsx'
import { Person } from '../../../../ui/stage/figures/Person.tsx'
import { memoByValue } from '../../../../ui/stage/memo-by-value.ts'
import { useScene } from '../../../../ui/stage/scene/scene-context.ts'
import { Scene } from '../../../../ui/stage/scene/Scene.tsx'
import { short } from '../../narration/labels.ts'
import type { GeneralsView, LogView, PersonView } from '../../view-model/view-types.ts'
import { clientName, describe, personOf } from '../describe.ts'
import { Book, Clerk, Counter } from './Counter.tsx'
import { Column, Headings, Proposals } from './Phases.tsx'
import { figureX, lookOf, type Office, planReplicas, ROW_OF } from './plan.ts'
import { focusOf, phaseOf, type Progress, progressOf, type Remark, remarksOf } from './progress.ts'

const least = (narrow: boolean) => (narrow ? { width: 350, height: 420 } : { width: 880, height: 370 })
const noIsland = () => null

/** One request on its way through PBFT's phases, and what each replica has executed. */
export function ReplicasStage(props: LabProps<GeneralsView> & { log: LogView }) {
  const { view, log, world, at } = props
  const { quorum, split } = log
  const focus = focusOf(view, log)
  const all = progressOf(view, log, focus?.cells ?? [])
  const landing = world.flights.filter(({ sentAt }) => sentAt <= at).map(({ type }) => ROW_OF[type] ?? -1)
  const phase = Math.max(phaseOf(all), ...landing)
  const primary = log.replicas.find(({ leads }) => leads)
  const remarks = remarksOf(all, log, focus?.number ?? 1, phase).filter(({ id }) => personOf(view, id)?.status === 'up')
  return (
    <Scene
      {...props}
      label="Clients, replicas and the phases of PBFT"
      className="generals generals-amber"
      plan={planReplicas}
      least={least}
      message={lookOf}
      island={noIsland}
      under={({ office }) => (
        <>
          <Counter office={office} />
          <Headings office={office} phase={phase} quorum={quorum} />
          {phase === 0 && primary !== undefined && <Proposals office={office} from={primary.id} to={all} />}
        </>
      )}
    >
      {({ office }) => (
        <>
          {log.replicas.map(({ id, leads, active, view: number }, i) => {
            const { status, traitor } = personOf(view, id) as PersonView
            const role = status !== 'up' ? status : !active ? `wants view ${number}` : leads ? 'primary' : 'backup'
            const isSplit = split?.ids.includes(id) === true
            const mood = isSplit ? 'worried' : moodOf(all[i], quorum)
            return (
              <g key={id}>
                <Book {...{ office, id }} lines={linesOf(log, i)} split={isSplit ? split.number : null} />
                <Clerk {...{ office, id, status, traitor, role, mood }} label={describe(view, id)} />
              </g>
            )
          })}
          {all.map((of) => (
            <Column key={of.id} {...{ office, of, phase, quorum }} />
          ))}
          <Clients office={office} clients={log.clients} />
          <Remarks office={office} remarks={remarks} />
        </>
      )}
    </Scene>
  )
}

function moodOf(progress: Progress | undefined, quorum: number): 'calm' | 'happy' | 'worried' {
  if (progress === undefined) return 'calm'
  const { executed, isLoyal, matching, heard } = progress
  return executed !== null || !isLoyal ? 'happy' : matching < quorum && heard.length > matching ? 'worried' : 'calm'
}

const linesOf = ({ numbers, split }: LogView, replica: number) =>
  numbers
    .filter(
      ({ number, cells }) => cells.some(({ state }) => state === 'executed') && number <= (split?.number ?? number),
    )
    .slice(-3)
    .map(({ number, cells }) => ({
      number,
      digest: cells[replica]?.state === 'executed' ? cells[replica].digest : null,
    }))

const fontOf = ({ narrow, counterY, step }: Office): number => (narrow || counterY < 240 ? 14 : step > 240 ? 18 : 16)

/** The second client appears with its first request. */
const Clients = memoByValue(function Clients({ office, clients }: { office: Office; clients: LogView['clients'] }) {
  const { spots } = useScene().plan
  const { clientSize: size, narrow, left, width, height } = office
  const speaker = clients.find(({ waitsFor }) => waitsFor !== null) ?? clients[0]
  const { x = 0, y = 0 } = spots.get(speaker?.id ?? '') ?? {}
  return (
    <>
      {['c1', ...clients.flatMap(({ id }) => (id === 'c1' ? [] : [id]))].map((id, i) => {
        const spot = spots.get(id) ?? { x: 0, y: 0 }
        const mood = clients.find((one) => one.id === id)?.waitsFor === null ? 'happy' : 'calm'
        return (
          <g key={id} transform={`translate(${spot.x} ${spot.y + size / 2})`}>
            <title>client {id}</title>
            <Person size={size} hue={6} hair={1 - i} facing="right" mood={mood} />
            {size > 100 && (
              <text className="title mid" y={-size * 0.35} style={{ fontSize: size > 150 ? 19 : 14 }}>
                {clientName(id)}
              </text>
            )}
          </g>
        )
      })}
      {speaker !== undefined && (
        <Bubble
          to={narrow ? { x: x + (x < width / 2 ? 22 : -22), y: y - size * 0.2 } : { x, y: y - size / 2 - 4 }}
          side={narrow ? (x < width / 2 ? 'right' : 'left') : 'above'}
          text={`${size > 100 ? '' : `${clientName(speaker.id)}: `}${wishOf(speaker.waitsFor, narrow ? ' ' : '\n')}`}
          size={fontOf(office)}
          within={{ x: narrow ? 4 : 24, y: 2, width: narrow ? width - 8 : left - 28, height }}
        />
      )}
    </>
  )
})

function wishOf(digest: string | null, space: string): string {
  if (digest === null) return 'Done. Thank you!'
  return digest.includes(' = ') ? `Please record:${space}${short(digest)}` : `Please ${short(digest)}`
}

/** Without room for two bubbles, only the first is shown. */
const Remarks = memoByValue(function Remarks({ office, remarks }: { office: Office; remarks: readonly Remark[] }) {
  const { counterY, size, left, width, height, step, hasBooks, narrow } = office
  if (narrow && counterY < 240) return null
  return remarks
    .slice(0, hasBooks ? 2 : 1)
    .map(({ id, text, bad }) => (
      <Bubble
        key={id}
        to={{ x: figureX(office, id), y: counterY - size * (narrow ? 1.02 : 1.16) }}
        shift={hasBooks ? step * 0.25 : 0}
        size={fontOf(office)}
        within={{ x: left, y: 2, width: width - left - 8, height }}
        {...{ text, bad }}
      />
    ))
})
