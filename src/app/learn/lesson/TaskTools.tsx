import { nameIds } from '../../../base/names.ts'
import { useRef } from 'react'
import { Button } from '../../../ui/controls/buttons.tsx'
import { useMark } from '../../../ui/use-mark.ts'
import type { Task, WrongMove } from '../../../files/scenario/steps.ts'
import { actions } from '../../core/actions.ts'
import { RequestSlot } from '../../frame/dock/LabControls.tsx'
import { PlayButton } from '../../frame/dock/DockView.tsx'
import { useStore } from '../../core/store.ts'
import { pageLesson, playWrong } from '../../core/lesson/page-lesson.ts'
import { willOpen } from '../../core/open/pending.ts'
import { dockOf } from '../../core/time/playback-now.ts'

/** The moves or controls that a task names, and *Play* if the task lets time pass. */
export function TaskTools({ task }: { task: Task }) {
  const { label, waits, wrong = [] } = task
  const playing = useStore((s) => s.playing)
  const docked = useStore(dockOf) !== 'none'
  if (label !== undefined) return <Moves {...{ label, wrong }} />
  const controls = [task, ...wrong].flatMap(({ control }) => control ?? [])
  if (docked || (controls.length === 0 && !waits)) return null
  return (
    <div className="dock-row beat-tools" role="group" aria-label="Tools">
      {waits && <PlayButton playing={playing} onToggle={actions.toggle} />}
      {controls.length > 0 && <RequestSlot only={controls} />}
    </div>
  )
}

/** A button for each move. They are sorted by label, so that their order gives nothing away. */
function Moves({ label, wrong }: { label: string; wrong: readonly WrongMove[] }) {
  const moves = wrong
    .flatMap((move) =>
      move.label === undefined ? [] : { name: move.label, make: (): void => willOpen(playWrong(move)) },
    )
    .concat({ name: label, make: pageLesson.playOn })
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
  const group = useRef<HTMLDivElement>(null)
  useMark(group, 'data-moves')
  return (
    <div ref={group} className="row beat-moves" role="group" aria-label="Moves">
      {moves.map(({ name, make }) => (
        <Button key={name} onClick={make}>
          {nameIds(name)}
        </Button>
      ))}
    </div>
  )
}
