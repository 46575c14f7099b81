import { type FocusEvent, type PointerEvent, useCallback, useEffect, useState } from 'react'
import type { ProcessId } from '../../../../kit/index.ts'
import {
  NextPaint,
  onDemand,
  type Room,
  Scene,
  setInputs,
  StageControls,
  type Standing,
  useInputs,
} from '../../../../ui/index.ts'
import { FEW } from '../../scripting/topics.ts'
import { followedIn } from '../../view-model/words.ts'
import { Probes } from '../inquiry/Probes.tsx'
import { Dusk } from '../stage/Dusk.tsx'
import type { PictureProps } from '../picture-props.ts'
import { Clients } from './Clients.tsx'
import { type FieldLayout, fieldLayout } from './field-layout.ts'
import { fieldLook } from './field-looks.ts'
import { Islands, Seams } from './Islands.tsx'
import { Servers } from './Servers.tsx'
import { Strip } from './Strip.tsx'
import { Tree } from './Tree.tsx'
import './field.css'

const least = (narrow: boolean) => ({
  isRigid: true,
  ...(narrow ? { width: 330, height: 400 } : { width: 760, height: 350 }),
})

const FieldCrowd = onDemand(async () => (await import('./FieldCrowd.tsx')).FieldCrowd)

/** Free play: named servers with their news, Ada and Ben, and the sides of a cut as islands. */
export function Field(props: PictureProps) {
  const { view, world, at, playing, selected } = props
  const layoutOf = useLayout(view)
  const hasClient = useInputs(({ client }) => client !== undefined)
  // With the clients on the stage, the dock's requests are theirs.
  useEffect(() => void (hasClient || setInputs({ client: 'c1' })), [hasClient])
  const [hovered, pointing] = usePointed()
  const isCrowd = view.matrix === null
  const pointed = isCrowd ? selected : hovered
  const followed = followedIn(view)
  const isOver = followed !== null && ['dead', 'cleared', 'reached'].includes(followed.step)
  // A finished probe gives way to the pointed server, and its arrows to the tree.
  const inquiry = isOver && pointed !== null && pointed !== followed.target ? null : followed
  const showsTree = inquiry === null || (isOver && view.rumours.length > 0)
  const isFleeting = playing && (props.speed ?? 0) >= 2
  return (
    <div className="gossip-field" data-apart={view.sides.length > 0 || undefined} {...pointing}>
      <Scene<FieldLayout>
        {...props}
        label="The cluster"
        layout={layoutOf}
        least={least}
        cuts={isCrowd ? 'none' : 'drawn'}
        island="none"
        message={(flight) => (isFleeting || isCrowd ? null : fieldLook(flight, view, inquiry))}
        under={(layout, { width, height }) => (
          <>
            <Dusk {...{ width, height }} horizon={layout.narrow ? 84 : 62} />
            <Seams layout={layout} />
            <Islands layout={layout} />
            {showsTree ? <Tree {...{ view, layout, pointed }} now={at} /> : <Probes {...{ inquiry, world, layout }} />}
          </>
        )}
        over={(layout) => (
          <>
            {isCrowd && <FieldCrowd {...props} layout={layout} />}
            <Settings layout={layout} isFew={view.servers.length <= FEW} />
          </>
        )}
      >
        {(layout) => (
          <>
            <NextPaint defers={isFleeting}>{!isCrowd && <Servers {...{ view, layout, pointed, inquiry }} />}</NextPaint>
            <Strip {...props} {...{ layout, pointed, inquiry }} />
            <Clients {...{ view, layout }} now={at} />
          </>
        )}
      </Scene>
    </div>
  )
}

/** The servers move only when the sides change. */
function useLayout(view: PictureProps['view']) {
  const sides = view.sides.map(({ ids }) => ids.join()).join(' ')
  return useCallback(
    (room: Room, processes: readonly Standing[]) =>
      fieldLayout(
        room,
        processes.map(({ id }) => id),
        sides === '' ? [] : sides.split(' ').map((side) => side.split(',')),
      ),
    [sides],
  )
}

function Settings({ layout: { settings: box, isTall }, isFew }: { layout: FieldLayout; isFew: boolean }) {
  const style = { left: box?.x, top: box?.y, width: box?.width }
  const ids = isFew ? ['timeout', 'helpers', 'loss'] : ['fan-out', 'mode', 'loss', ...(isTall ? ['other-size'] : [])]
  return (
    <>
      {box && (isTall || !isFew) && (
        <StageControls {...{ ids, style }} direction="column" className="gossip-settings" />
      )}
      {/* A low stage has the sizes only among its suggestions. */}
      {!isTall && <StageControls ids={['other-size']} style={{ display: 'none' }} />}
    </>
  )
}

/** The server under the pointer, under the last touch, or with the keyboard's focus. */
function usePointed() {
  const [pointed, setPointed] = useState<ProcessId | null>(null)
  const serverAt = (target: EventTarget) => {
    const data = (target as Element).closest<SVGElement>('[data-server], [data-power]')?.dataset
    return data?.['server'] ?? data?.['power'] ?? null
  }
  const handlers = {
    onPointerOver: ({ target }: PointerEvent) => setPointed(serverAt(target)),
    onPointerLeave: ({ pointerType }: PointerEvent) => pointerType !== 'touch' && setPointed(null),
    onFocus: ({ target }: FocusEvent) => target.matches(':focus-visible') && setPointed(serverAt(target)),
    onBlur: ({ target }: FocusEvent) => target.matches(':hover') || setPointed(null),
  }
  return [pointed, handlers] as const
}
