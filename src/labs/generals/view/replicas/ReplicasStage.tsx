import { type Flying, sidesOf } from '../../../../kit/index.ts'
import { type LabProps, Scene, useIsFreePlay, useLayout, usePicture, useShows } from '../../../../ui/index.ts'
import type { GeneralsView, LogView, PersonView, Split } from '../../view-model/view-types.ts'
import { describe, personOf } from '../../view-model/describe.ts'
import { followedLine } from '../../view-model/followed.ts'
import { Book } from './Book.tsx'
import { Clients } from './Clients.tsx'
import { Awning, Counter, Replica, Signs } from './Counter.tsx'
import { lookOf, numberOf, PHASE_OF, storyLookOf } from './looks.ts'
import { type Office, layOutLogs, layOutStory, type ReplicasLayout } from './layout.ts'
import { Plaque } from './Plaque.tsx'
import { focusOf, phaseOf, type Progress, progressOf, talliesOf, type Tally } from '../../view-model/progress.ts'
import { hasRemarks, Proposals, Remarks } from './Remarks.tsx'
import { hasTrays, Trays } from './Trays.tsx'
import { Votes } from './Votes.tsx'
import { Waits } from './Waits.tsx'
import { sellsTicket } from '../../view-model/tickets.ts'
import { primaryIn, voteRows } from './vote-rows.ts'
import { VoteTable } from './VoteTable.tsx'

const least = (narrow: boolean) => (narrow ? { width: 350, height: 460 } : { width: 880, height: 370 })

/** One sequence number on its way through PBFT's phases, and what each replica has executed. */
export function ReplicasStage(props: LabProps<GeneralsView> & { log: LogView }) {
  const { view, log, world, at, playing } = props
  const { quorum } = log
  const picture = usePicture()
  const isStory = picture !== 'logs' && sellsTicket(log, picture === 'pbft')
  const hasTable = useIsFreePlay() && !isStory
  const followed = hasTable && log.split === null ? followedLine(log) : undefined
  const focus = isStory ? log.numbers[0] : (followed ?? focusOf(view, log))
  const split = isStory ? null : log.split
  const line = split?.number ?? focus?.number ?? 1
  const all = progressOf(view, log, (focus ?? log.numbers[0])?.cells ?? [])
  const hasConfirms = useShows('confirms')
  const tallies = (split ? quorumsOf(split) : talliesOf(all)).map((one) =>
    hasConfirms ? one : { ...one, confirmers: [] },
  )
  const liars = all.flatMap(({ id, isLoyal }) => (isLoyal ? [] : id))
  const flying = world.flights
    .filter((one) => one.sentAt < at && !liars.includes(one.from) && numberOf(one) === line)
    .map(({ type }) => PHASE_OF[type] ?? -1)
  const phase = Math.min(hasConfirms ? 2 : 1, Math.max(phaseOf(all, tallies), ...flying))
  const hasRows = hasTable || phase > 0 || tallies.some((one) => one.view !== tallies[0]?.view)
  const layout = useLayout(isStory ? layOutStory : layOutLogs, sidesOf(world))
  const winners = all.flatMap(({ isLoyal, executed }) => (isLoyal && executed?.split(':')[0]) || [])
  return (
    <Scene
      {...props}
      label="Clients, replicas and the phases of PBFT"
      className="generals generals-office"
      layout={layout}
      least={least}
      message={lookIn(line, liars, playing ? 2 : Math.max(0, phase), playing ? Infinity : at)}
      island="none"
      under={({ office }) => (
        <>
          <Counter office={office} />
          {!hasTable && <Signs office={office} phase={phase} line={isStory ? null : line} />}
          <Awning width={office.width} scale={office.scale} />
          {hasTable ? (
            <VoteTable
              {...{ office, liars, quorum }}
              title={`Votes for line ${line} · View ${log.view}, primary ${primaryIn(log, log.view)}`}
              rows={voteRows(log, tallies)}
              cuts={world.cuts}
            />
          ) : (
            <Rows {...{ office, all, phase, hasRows, tallies, quorum, liars, line }} />
          )}
        </>
      )}
    >
      {({ office }) => (
        <>
          <Replicas {...{ office, view, log, all, line, phase, hasTable }} />
          <Clients office={office} winners={[...new Set(winners)]} hasRows={hasRows} />
          {!isStory && <Waits {...props} office={office} />}
          {hasRemarks(office) && !playing && !flying.includes(1) && (
            <Remarks {...{ office, all, tallies, phase, quorum }} isCounted={phase === 2 && hasTrays(office)} />
          )}
        </>
      )}
    </Scene>
  )
}

/** A still picture hides a traitor's early votes, for phases after `lastPhase`, and the votes and replies that leave `now`. In the story, it hides all commits. */
const lookIn =
  (line: number, liars: readonly string[], lastPhase: number, now: number) =>
  (flight: Flying, layout: ReplicasLayout) => {
    const phase = PHASE_OF[flight.type] ?? 0
    if (phase > lastPhase || (['Reply', 'Commit'].includes(flight.type) && flight.sentAt === now)) return null
    if (phase === 2 && now !== Infinity && layout.office.isStory) return null
    return layout.office.isStory ? storyLookOf(flight, layout, liars) : lookOf(flight, layout, line)
  }

interface Counted {
  office: Office
  all: readonly Progress[]
  line: number
  phase: number
}

function Rows(props: Counted & { tallies: readonly Tally[]; liars: string[]; hasRows: boolean; quorum: number }) {
  const { tallies, all, phase, hasRows, ...common } = props
  const { office, quorum } = common
  if (phase === 2 && hasTrays(office)) return <Trays {...{ office, all, quorum }} />
  if (!hasRows) return <Proposals {...{ office, all }} />
  return tallies.map((of, i) => {
    const other = tallies[1 - i]?.view ?? of.view
    const row = office.isStory ? Number(of.digest.startsWith('c2:')) : tallies.length > 1 ? i : 0.5
    const round = other === of.view ? null : other > of.view ? 'old' : 'new'
    return <Votes key={of.digest} {...common} {...{ of, row, round }} />
  })
}

function Replicas(props: Counted & { view: GeneralsView; log: LogView; hasTable: boolean }) {
  const { office, view, log, all, line, phase } = props
  const inRow = props.hasTable ? log.viewChange?.view : undefined
  return all.map((of, i) => {
    const { id, executed, isLoyal } = of
    const { leads, active, view: number, executed: done = 0 } = log.replicas[i] ?? {}
    const { status, traitor } = personOf(view, id) as PersonView
    const wanted = status === 'up' && !active && number !== inRow ? (number ?? null) : null
    const post = !leads ? 'backup' : (number ?? 0) < log.view ? 'old primary' : 'primary'
    const role = status !== 'up' ? status : !active ? `wants view ${number}` : post
    const differs = differenceOf(log, id)
    const gap = done + 1 < line && log.replicas.some((one) => one.executed > done) ? done + 1 : null
    const face = differs ? 'worried' : executed !== null || !isLoyal ? 'happy' : 'calm'
    return (
      <g key={id}>
        <Plaque {...{ office, of, phase, role, differs, gap }} hasLiars={all.some((one) => !one.isLoyal)} />
        {office.book && <Book {...{ office, id }} lines={linesOf(log, i, line)} split={differs?.number ?? null} />}
        <Replica {...{ office, id, traitor, role, wanted, face }} label={describe(view, id)} />
      </g>
    )
  })
}

/** The two quorums of a split, as they were when the requests were executed. */
const quorumsOf = ({ sides }: Split): Tally[] =>
  sides.flatMap(({ digest, voters }) => (voters.length > 0 ? { digest, voters, view: 0, confirmers: [] } : []))

function differenceOf({ split }: LogView, id: string) {
  const side = split?.sides.find((one) => one.id === id)
  return split && side ? { number: split.number, digest: side.digest } : null
}

/** The last three numbers up to `line`. After a split, its number and the latest ones. */
function linesOf(log: LogView, replica: number, line: number) {
  const { id = '', written = [], stable = 0 } = log.replicas[replica] ?? {}
  const differs = differenceOf(log, id)
  const last = Math.max(3, line, ...(log.split ? log.replicas.map(({ executed }) => executed) : []))
  return [Math.min(last - 2, log.split?.number ?? last), last - 1, last].map((number) => {
    const entry = number === differs?.number ? differs : written.find((one) => one.number === number)
    return { number, digest: entry?.digest ?? (number <= stable ? 'stable' : null) }
  })
}
