import { memoByValue, StagePart, useShows } from '../../../../../ui/index.ts'
import type { PaxosView, ServerView } from '../../../view-model/view-types.ts'
import { invoke } from '../../../view-model/controls.ts'
import { Assembly, type SceneProps } from '../Assembly.tsx'
import { Petitioner, useIsSwapped } from '../Petitioner.tsx'
import { ownerIn } from '../../../view-model/ballots.ts'
import { type Frame } from '../frame.ts'
import { RowHeadings } from '../RowHeadings.tsx'
import { Wall } from '../scenery/Terrace.tsx'
import { Home } from './Home.tsx'
import { Ledger, type Line } from './Ledger.tsx'
import { isContested, OPEN_HUE, type Slot, slotsOf, speechOf, verdictOf } from './slots.ts'

/** Multi-Paxos: below each server hangs its own copy of the log, and equal slots line up. */
export function LogScene({ view, world, dispatch, frame, isFast }: SceneProps) {
  const { servers } = view
  const isLeft = useIsSwapped(view, world, frame)
  const showsCosts = useShows('costs')
  const showsPromises = useShows('promises')
  const { groundY, isTight, margin } = frame
  const top = groundY + (isTight ? 9 : 14)
  const roll = isTight ? 20 : 30
  const height = frame.height - margin - roll - top - 4
  const slots = slotsOf(view, 3, Math.max(3, Math.min(6, Math.floor(height / (isTight ? 28 : 34)))))
  const pitch = Math.min(100, height / slots.length)
  const { data = [] } = servers.toSorted((a, b) => b.executed - a.executed)[0] ?? {}
  const held = (name: string) => data.find(({ key }) => key === name)?.value
  const write = (key: string, value: string) => {
    const command = invoke(view, view.leader, { type: 'write', key, value })
    if (command !== null) dispatch(command)
  }
  const leaders = servers.map((server) => leaderOf(view, server))
  return (
    <>
      <Wall frame={frame} />
      <Petitioner view={view} world={world} frame={frame} />
      <StagePart name="home">
        <Home {...{ frame, isLeft }} isLit={held('lamp') === 'on'} isOpen={held('door') === 'open'} onWrite={write} />
      </StagePart>
      <Assembly
        {...{ view, world, frame }}
        poses={servers.map(({ role }, column) => ({
          isCrowned: role === 'leader',
          face: role === 'leader' ? 'happy' : role === 'candidate' ? 'calling' : 'calm',
          hue: role === 'follower' ? null : (leaders[column]?.hue ?? null),
        }))}
        speeches={!isFast && servers.map((server, i) => speechOf(view, server, i, slots))}
      />
      <g role="group" aria-label="Log">
        {servers.map(({ id, status }, column) => (
          <Ledger
            key={id}
            {...{ frame, column, top, pitch, roll }}
            leader={(showsPromises && leaders[column]) || null}
            isDown={status === 'down'}
            lines={slots.map((slot) => lineOf(slot, column, status === 'down'))}
          />
        ))}
        {slots.map((slot, i) => (
          <SlotRow
            key={slot.slot}
            {...{ frame, pitch, slot }}
            {...verdictOf(view, slot, showsCosts)}
            y={top + (i + 0.5) * pitch}
          />
        ))}
      </g>
    </>
  )
}

/** Successive rounds take turns with these colours, which no entry has. */
const ROUND_HUES = [6, 7, 4]
const hueOfRound = (round: number): number => ROUND_HUES[round % ROUND_HUES.length] ?? 0

function leaderOf({ servers }: PaxosView, { promised, round }: ServerView) {
  const id = promised === null ? undefined : servers[ownerIn(promised)]?.id
  const isOld = servers.some((other) => other.round > round)
  return id === undefined ? null : { id, round, hue: isOld ? null : hueOfRound(round) }
}

function lineOf(all: Slot, column: number, isDown: boolean): Line {
  const { slot, copies, text: agreed, isRecovered } = all
  const { kind = 'empty', text = '', round = null } = copies[column] ?? {}
  const isExecuted = copies.some((copy) => copy.kind === 'executed')
  // A crash erases what a server knew. An executed entry keeps the tick, unless a later leader had to finish it.
  const isTicked = isDown ? isExecuted && text === agreed && !isRecovered : kind !== 'voted'
  if (isContested(all) && kind !== 'empty' && kind !== 'voted') return { slot, kind, text, round, mark: 'cross' }
  return { slot, kind, text, round, mark: kind === 'empty' ? null : isTicked ? 'tick' : 'vote' }
}

interface SlotRowProps extends ReturnType<typeof verdictOf> {
  slot: Slot
  frame: Frame
  y: number
  pitch: number
}

const SlotRow = memoByValue(function SlotRow(props: SlotRowProps) {
  const { frame, y, pitch, state, verdict, count, trips } = props
  const { slot, text, round } = props.slot
  const steps = [
    { text: 'promises', hue: hueOfRound(round) },
    { text: 'votes', hue: OPEN_HUE },
  ].slice(2 - trips)
  const outcome = useShows('verdicts') ? { verdict, count } : { verdict: '', count: '' }
  const title = `Slot ${slot}`
  const label = `${title}: ${text || 'empty'} ${state === 'chosen' ? `✓ chosen. ${verdict}` : verdict}`
  return (
    <g transform={`translate(0 ${y})`} data-row={title} data-state={state} role="img" aria-label={label}>
      {frame.style.slotNameIn === 'heading' && <RowHeadings {...{ frame, pitch, title, steps }} {...outcome} />}
    </g>
  )
})
