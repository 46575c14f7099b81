import { memo, useMemo } from 'react'
import { formatInstant } from '../../base/units.ts'
import type { Frame } from '../../engine/messages.ts'
import type { LabProps } from '../../ui/lab-view.ts'
import { Part } from '../frame/controls/Part.tsx'
import { useScale } from '../frame/controls/use-shown.ts'
import type { PageState } from '../core/state.ts'
import { useStore } from '../core/store.ts'
import { compareCursor } from './compare-controller.ts'
import { type CompareSide, SIDES, useCompare } from './compare-state.ts'
import { openSide } from './open-side.ts'
import { Tool } from '../../ui/Tool.tsx'

/** Both clusters at one instant, read-only. To act on a run, the user opens it. */
export function CompareStages() {
  const sides = useCompare((s) => s.sides)
  const lab = useStore((s) => s.lab)
  if (sides === null || lab === null) return null
  return (
    <div className="compare-stages">
      {SIDES.map((i) => (
        <Side key={i} index={i} side={sides[i]} lab={lab} />
      ))}
    </div>
  )
}

type Lab = NonNullable<PageState['lab']>

function Side({ index, side, lab }: { index: 0 | 1; side: CompareSide; lab: Lab }) {
  const { name, frame } = side
  return (
    <section className="compare-side" aria-label={name}>
      <header>
        <h3>{name}</h3>
        <Tool
          className="button small"
          label={`Open ${name}`}
          disabled={frame === null ? 'it is still being played' : null}
          onClick={() => openSide(index)}
        >
          Open this one
        </Tool>
      </header>
      {frame === null ? (
        <p className="dim">It is being played…</p>
      ) : (
        <>
          <div className="compare-stage" inert>
            <Part name="This stage">
              <LabStage frame={frame} lab={lab} />
            </Part>
          </div>
          <InWords frame={frame} lab={lab} />
        </>
      )}
    </section>
  )
}

const nothing = (): void => undefined
/** The stage is inert, so these handlers are never called. */
const idle: Pick<LabProps<unknown>, 'onSelect' | 'onOpenMenu' | 'dispatch' | 'setWindow' | 'study'> = {
  onSelect: nothing,
  onOpenMenu: nothing,
  dispatch: nothing,
  setWindow: nothing,
  study: () => nothing,
}

const LabStage = memo(function LabStage({ frame, lab }: { frame: Frame; lab: Lab }) {
  const playing = useCompare((s) => s.playing)
  const selected = useStore((s) => s.selected)
  const speed = useStore((s) => s.speed)
  const scale = useScale()
  const props = useMemo(
    () => ({
      view: frame.view,
      world: frame.world,
      at: frame.moment.at,
      cursor: compareCursor,
      playing,
      speed,
      scale,
      selected,
      ...idle,
    }),
    [frame, playing, speed, scale, selected],
  )
  return <lab.view.Stage {...props} />
})

/** Describes the stage for screen readers. */
function InWords({ frame, lab }: { frame: Frame; lab: Lab }) {
  const servers = frame.world.processes.filter(({ beside }) => beside === null).slice(0, MOST_NAMED)
  return (
    <ul className="visually-hidden" aria-label={`At ${formatInstant(frame.moment.at)}`}>
      {servers.map(({ id }) => (
        <li key={id}>{lab.view.describe(frame.view, frame.world, id)}</li>
      ))}
    </ul>
  )
}

const MOST_NAMED = 12
