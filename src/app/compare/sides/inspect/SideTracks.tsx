import type { Interval } from '../../../../base/space-time/time-scale.ts'
import { personAt, useSituation } from '../use-situation.ts'
import { useMemo } from 'react'
import { requestText } from '../../../../files/comparison/compared-answers.ts'
import type { Pair } from '../../../../files/comparison/comparison.ts'
import { faultSpans } from '../../../inspect/client/diagram/faults.ts'
import { HistoryAxis, HistoryCursor, HistoryFaults } from '../../../inspect/client/diagram/HistoryAxis.tsx'
import type { Mark } from '../../../inspect/client/diagram/HistoryBar.tsx'
import { toldByRun, tracks } from '../../../inspect/client/diagram/track.ts'
import { TrackRow } from '../../../inspect/client/diagram/TrackRow.tsx'
import { SIDES } from '../../compare-state.ts'
import { seekSides, sidesCursor } from '../sides-controller.ts'
import { momentOf, recordsAt, type SideShown, useSides } from '../sides-state.ts'
import { useKept } from '../use-kept.ts'
import '../../../inspect/client/client-panel.css'

/** The client histories of both clusters on one time axis. */
export function SideTracks({ sides }: { sides: Pair<SideShown> }) {
  const until = useSides((s) => s.until)
  const at = sides[0].frame?.moment.at ?? 0
  const span = useMemo(() => ({ from: 0, to: until }), [until])
  const { run } = sides[0]
  const faults = useMemo(() => faultSpans(run, at), [run, at])
  const { apart } = useSituation(sides)
  return (
    <div className="sides-tracks history-plot" role="group" aria-label="Operations by client, on both sides">
      <HistoryAxis span={span} timed onSeek={seekSides} />
      {faults.length > 0 && <HistoryFaults faults={faults} span={span} end={at} />}
      {SIDES.map((i) => (
        <Side key={i} side={sides[i]} at={at} span={span} apart={apart} />
      ))}
      <HistoryCursor cursor={sidesCursor} span={span} />
    </div>
  )
}

const NONE: readonly string[] = []
const nothing = (): void => undefined

function Side({ side, at, span, apart }: { side: SideShown; at: number; span: Interval; apart: readonly string[] }) {
  const { name, lab, operations } = side
  const moment = momentOf(operations, at)
  const { stuck } = useKept(side, at)
  const { all, marks } = useMemo(() => {
    const records = recordsAt(operations, at)
    const told = toldByRun(lab.engine, records, at)
    const marked = told.bars.find(({ id }) => id === stuck?.id)?.place ?? null
    const found = new Map<number, Mark>(marked === null ? [] : [[marked, { point: null, rank: null, stuck: true }]])
    const bars = told.bars.map((bar, i) => ({
      ...bar,
      client: personAt(side.run.setup.processes.find(({ id }) => id === records[i]?.client)?.beside, apart),
      text: requestText(lab.engine, records[i]?.what),
    }))
    return { all: tracks(bars, NONE).toSorted((x, y) => (x.client < y.client ? -1 : 1)), marks: found }
    // Between two answers nothing changes, however much time passes.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [lab, operations, moment, stuck, apart])
  return (
    <section aria-label={`Clients of ${name}`}>
      <h3>{name}</h3>
      {all.map((track) => (
        <TrackRow
          key={track.client}
          {...{ track, at, span, marks }}
          pointed={NONE}
          waits={false}
          timed
          onChoose={nothing}
          onWalk={() => null}
          onOpen={({ first }) => seekSides(first.call)}
          onSeek={seekSides}
        />
      ))}
      {all.length === 0 && <p className="dim">Nobody has asked yet.</p>}
    </section>
  )
}
