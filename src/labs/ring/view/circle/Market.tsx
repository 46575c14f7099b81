import type { WorldView } from '../../../../kit/index.ts'
import { Cloud, Label, onDemand, Outdoors, type Room, StagePart, useShows } from '../../../../ui/index.ts'
import { type Focus, isBusy } from '../../view-model/focus.ts'
import type { RingLabView } from '../../view-model/view-types.ts'
import { settingsText } from '../describe.ts'
import { Speaker } from '../stage/Speaker.tsx'
import { SharesList } from './lists.tsx'
import type { Moves } from '../../view-model/moves.ts'
import type { Market } from './layout.ts'

const CopiesList = onDemand(async () => (await import('./key-lists.tsx')).CopiesList)
const MovesList = onDemand(async () => (await import('./key-lists.tsx')).MovesList)
const RemainderList = onDemand(async () => (await import('./key-lists.tsx')).RemainderList)

export function Backdrop({ room: { width, height }, horizon }: { room: Room; horizon: number }) {
  return (
    <>
      <Outdoors {...{ width, height, horizon }} hills={70} ground="sand" />
      {width > 700 && <Cloud x={width * 0.09} y={height * 0.26} size={0.7} />}
    </>
  )
}

interface AroundProps {
  layout: Market
  view: RingLabView
  world: WorldView
  focus: Focus | null
  moves: Moves | null
}

/** The settings, the client and the board. The board lists the keys that moved, a key's copies, or the shares. */
export function Around({ layout, view, world, focus, moves }: AroundProps) {
  const { board, stand, settings, sharesBoard } = layout
  const hasClients = useShows('clients')
  const isQuiet = isBusy(world) || focus === null
  const takesBoard = sharesBoard && hasClients && !isQuiet
  const box = { x: board.x + 14, y: board.y + 10, width: board.width - 28, height: board.height - 20 }
  return (
    <>
      <StagePart name="settings" usually={view.n > 1}>
        <Label className="ring-settings" {...settings} text={settingsText(view)} anchor="start" weight={700} />
      </StagePart>
      {(!sharesBoard || takesBoard) && <Speaker {...{ view, stand }} isQuiet={isQuiet && view.search === null} />}
      <StagePart name="board">
        {!takesBoard && (
          <g className="ring-board">
            <rect className="ring-slate" {...board} rx={10} />
            <g data-theme="night">
              {moves !== null ? (
                <MovesList {...{ box, moves }} total={view.keys.length} />
              ) : focus !== null && view.n === 1 ? (
                <RemainderList {...{ box, view, focus }} />
              ) : focus !== null ? (
                <CopiesList {...{ box, view, focus }} />
              ) : (
                <SharesList {...{ box, view }} />
              )}
            </g>
          </g>
        )}
      </StagePart>
    </>
  )
}
