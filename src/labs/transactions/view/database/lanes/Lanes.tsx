import { boxAround, headPath, Label, Marks, pathThrough, Stroke } from '../../../../../ui/index.ts'
import type { DatabaseView } from '../../../view-model/view-types.ts'
import { paint, Play } from '../../marks.tsx'
import { shownEdges } from '../Arrows.tsx'
import { type Step, wardStepsOf, wordingsOf } from '../entries.ts'
import { type Grid, gridOf, SLOTS } from './lane-grid.ts'
import { LockBars } from './LockBars.tsx'
import type { DatabaseProps, PartProps } from '../props.ts'
import { colorOf, sideOf, toneOf } from '../room-layout.ts'
import { scheduleOf } from './schedule.ts'
import { nameIn } from '../speech.ts'
import { Statement } from '../Statements.tsx'

/** Two sessions' statements in plain words, on two lines along the floor that share one order of time. */
export function Lanes({ database, layout, dispatch }: PartProps & Pick<DatabaseProps, 'dispatch'>) {
  const all = layout.isWard ? wardStepsOf(database) : scheduleOf(database)
  const grid = gridOf(layout, layout.isWard || all.length > 6 ? SLOTS : 6)
  const ran = all.filter(({ number }) => number !== null).length
  const first = Math.max(0, Math.min(all.length - SLOTS, ran - (layout.isWard ? 1 : SLOTS - 2)))
  const steps = all.slice(first, first + SLOTS)
  const ids = steps.flatMap(({ state, session }) => (state === 'next' ? `next ${session}` : []))
  return (
    <>
      {layout.seats.map(({ id }) => (
        <Lane key={id} id={id} name={nameIn(database, id)} grid={grid} />
      ))}
      {layout.hasLockBars && <LockBars {...{ database, first, grid }} steps={all} />}
      <Conflicts {...{ database, steps, grid }} small={layout.size(16, layout.small)} />
      <Marks label="Statements" ids={ids}>
        {[...steps.entries()].map(([slot, step]) => {
          const { session: id, state, isLost } = step
          const latest = steps.findLastIndex((one) => one.session === id && one.number !== null)
          return (
            <Statement
              key={state === 'next' ? `next ${id}` : slot}
              {...{ database, dispatch, step }}
              at={grid.at(slot, id)}
              outcome={isLost ? 'Lost in the crash' : step.says}
            >
              <Station {...{ step, grid }} isLatest={!isLost && !step.isSkipped && slot === latest} />
            </Statement>
          )
        })}
      </Marks>
    </>
  )
}

function Lane({ id, name, grid: { at, left, end, high, font } }: { id: string; name: string; grid: Grid }) {
  const start = at(-0.5, id)
  const tip = { ...start, x: end - 4 }
  const line = pathThrough([start, tip]) + headPath(start, tip, high / 4, high / 4)
  const text = name === id ? `Steps of ${id}` : `${name}’s transaction`
  return (
    <>
      <Stroke d={line} color={colorOf(id)} width={high / 7} opacity={0.4} />
      <Label text={text} x={left} y={start.y} size={font} weight={680} anchor="start" />
    </>
  )
}

/** A session's latest statement is solid, and planned ones are dashed. */
function Station({ step, grid: { wide, high, font }, isLatest }: { step: Step; grid: Grid; isLatest: boolean }) {
  const { session, state } = step
  const isVoid = step.isLost ?? step.isSkipped
  const hasPlay = state === 'next' && wide - high * 0.8 > font * 3.6
  const tone = isVoid ? 'grey' : ['failed', 'waits', 'unknown'].includes(state) ? 'warn' : toneOf(session)
  const isPlanned = state === 'next' || state === 'later'
  const soft = `${tone === 'warn' ? 'gold' : tone}-soft`
  const fill = state === 'later' ? 'scene-wall' : isPlanned || isVoid ? 'panel' : isLatest ? tone : soft
  const box = boxAround({ x: 0, y: 0 }, wide / 2, high / 2)
  const outline = {
    stroke: paint(tone),
    strokeOpacity: state === 'next' ? 1 : 0.35,
    strokeWidth: 1.5,
    strokeDasharray: isPlanned ? '5 5' : undefined,
  }
  const place = hasPlay ? { x: high / 4, width: wide - high * 0.8 } : { width: wide - 6 }
  const color = paint(isLatest ? 'on-strong' : isPlanned || isVoid ? 'dim' : 'ink')
  return (
    <>
      <rect className="tx-fades" {...box} rx={high / 2} fill={paint(fill)} {...outline} />
      {hasPlay && <Play tone={tone} x={box.x + high * 0.5} scale={high / 42} />}
      <g textDecoration={isVoid && step.verb !== 'rollback' && !step.isRolledBack ? 'line-through' : undefined}>
        <Label text={wordingsOf(step)} {...place} size={font} weight={isLatest ? 640 : 480} color={color} />
      </g>
    </>
  )
}

interface ConflictsProps {
  database: DatabaseView
  steps: readonly Step[]
  grid: Grid
  small: number
}

/** An arrow from each count to the other doctor's update that it has missed. */
function Conflicts({ database, steps, grid: { at, high, wide }, small }: ConflictsProps) {
  const edges = shownEdges(database).filter(({ types }) => types.includes('rw'))
  const place = (id: string, duty: Step['duty']) => {
    const slot = steps.findIndex(
      (step) => id.startsWith(step.session) && step.duty === duty && step.number !== null && !step.isLost,
    )
    const { x, y } = at(slot, id)
    return slot < 0
      ? null
      : { x: x + wide * (duty === 'count' ? 0.34 : -0.34), y: y + (sideOf(id) === 0 ? 1 : -1) * (high / 2 + 4) }
  }
  const middle = (at(0, 'T1').y + at(0, 'T2').y) / 2
  return (
    <g role="img" aria-label={`Dependencies: ${edges.flatMap(({ says }) => says).join('; ') || 'none'}`}>
      {edges.map(({ from, to, says, inCycle, closes }) => {
        const a = place(from, 'count')
        const b = place(to, 'sign off')
        if (a === null || b === null) return null
        const text = `${nameIn(database, from)} did not see ${nameIn(database, to)} sign off`
        const right = Math.max(
          b.x + wide * (edges.length > 1 ? 1.1 : 0.1),
          (place(from, 'sign off')?.x ?? 0) - wide * 0.3,
        )
        const side =
          sideOf(from) === 0
            ? ({ x: a.x - small * 0.3, anchor: 'end' } as const)
            : ({ x: right, anchor: 'start' } as const)
        return (
          <g key={from} className="tx-edge" data-in-cycle={inCycle || undefined} data-closes={closes || undefined}>
            <title>{says.join('; ')}</title>
            <Stroke d={pathThrough([a, b]) + headPath(a, b, 10, 5)} color={colorOf(from)} width={3} />
            <Label text={text} {...side} y={middle} size={small} weight={640} color={colorOf(from)} />
          </g>
        )
      })}
    </g>
  )
}
