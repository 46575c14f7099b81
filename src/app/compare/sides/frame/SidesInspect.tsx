import { Tool } from '../../../../ui/Tool.tsx'
import { SIDES } from '../../compare-state.ts'
import { AnswerTable } from '../inspect/AnswerTable.tsx'
import { openAlone } from '../open-alone.ts'
import { SideBill } from '../inspect/SideBill.tsx'
import { SideLevels } from '../inspect/SideLevels.tsx'
import { strideSides } from '../sides-controller.ts'
import { type SideShown, useSides } from '../sides-state.ts'
import { SideTracks } from '../inspect/SideTracks.tsx'
import { canSharePicture } from '../stage/SidesStage.tsx'
import { useKept } from '../use-kept.ts'
import { READING_MS, useThrottled } from '../../../frame/controls/use-throttled.ts'

/** Each side's record, all answers, the consistency levels and the client histories. */
export function SidesInspect() {
  const sides = useThrottled(
    useSides((s) => s.sides),
    useSides((s) => (s.playing ? READING_MS : 0)),
  )
  const ownStages = useSides((s) => s.ownStages)
  if (!sides) return null
  return (
    <div className="sides-inspect">
      {SIDES.map((i) => (
        <Record key={i} index={i} side={sides[i]} />
      ))}
      <AnswerTable sides={sides} />
      <div className="row">
        <Tool title="To the previous request or answer (←)" onClick={() => strideSides(-1)}>
          Previous answer
        </Tool>
        <Tool title="To the next request or answer (→)" onClick={() => strideSides(1)}>
          Next answer
        </Tool>
        {canSharePicture(sides) && (
          <Tool pressed={ownStages} onClick={() => useSides.setState({ ownStages: !ownStages })}>
            Each lab’s own stage
          </Tool>
        )}
      </div>
      <SideLevels sides={sides} />
      <SideTracks sides={sides} />
    </div>
  )
}

function Record({ index, side }: { index: 0 | 1; side: SideShown }) {
  const { stuck } = useKept(side, side.frame?.moment.at ?? 0)
  return (
    <section className="sides-record row">
      <h2>{side.name}</h2>
      <Tool
        className="button small"
        title={`Continue with this cluster alone, with all tools of the ${side.lab.engine.about.title} lab`}
        label={`Open alone: ${side.name}`}
        onClick={() => openAlone(index)}
      >
        Open alone
      </Tool>
      <SideBill side={side} />
      {stuck?.despite != null && <p>The write {stuck.despite} was confirmed, but a later read missed it.</p>}
    </section>
  )
}
