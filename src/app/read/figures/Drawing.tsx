import { type TouchEvent, use, useRef, useState } from 'react'
import { loadStart, readStart, serverIds, writeStart } from '../../../features/start/read-start.ts'
import type { StartFile } from '../../../features/start/start-model.ts'
import { startOf } from '../../../features/start/start-of.ts'
import { serverCount } from '../../../features/definition/setup.ts'
import { Button } from '../../../ui/controls/buttons.tsx'
import { distance, type Point } from '../../../ui/stage/geometry.ts'
import { usePrinting } from '../text/use-printing.ts'
import type { DrawingFigure } from './figure.ts'
import { LabsContext, labOf } from './labs.ts'

/** The picture of *Start from your own state*, in which the reader changes a run's given state. */
export function Drawing({ figure: { clip } }: { figure: DrawingFigure }) {
  const { engine, view } = labOf(use(LabsContext), clip.run.lab)
  const first: object = clip.run.setup.config
  const count = serverCount(clip.run.setup.processes)
  const [changed, setConfig] = useState(first)
  const config = usePrinting() ? first : changed
  const restore = () => setConfig(first)
  const change = async (fields: StartFile) => {
    await loadStart(engine)
    const read = readStart(engine, { ...writeStart(engine, config), ...fields }, count, config)
    if (read.type !== 'unreadable') setConfig(read.config)
  }
  return (
    <div className="clip">
      <div className="clip-stage clip-drawing" {...useScrollFirst()}>
        {view.StartPicture && (
          <view.StartPicture
            state={startOf(config)}
            servers={serverIds(engine, count, config)}
            onChange={(fields) => void change(fields)}
          />
        )}
      </div>
      <div className="clip-controls">
        <Button onClick={restore}>Start again</Button>
      </div>
    </div>
  )
}

/** After this many pixels, a finger has a direction. */
const SLOP = 6

/** Keeps a finger that moves up or down from the picture, so that it scrolls the page. */
function useScrollFirst() {
  const touch = useRef<{ from: Point; scrolls?: boolean }>({ from: { x: 0, y: 0 } })
  const placeOf = ({ touches }: TouchEvent): Point => ({ x: touches[0]?.clientX ?? 0, y: touches[0]?.clientY ?? 0 })
  return {
    onTouchStartCapture(event: TouchEvent) {
      touch.current = { from: placeOf(event) }
    },
    onTouchMoveCapture(event: TouchEvent) {
      const { from } = touch.current
      const to = placeOf(event)
      if (distance(from, to) > SLOP) touch.current.scrolls ??= Math.abs(to.y - from.y) > Math.abs(to.x - from.x)
      if (touch.current.scrolls !== false) event.stopPropagation()
    },
    onTouchEndCapture(event: TouchEvent) {
      if (touch.current.scrolls) event.stopPropagation()
    },
  }
}
