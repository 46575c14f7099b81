import { type CSSProperties, memo } from 'react'
import { capitalize, type Status, type WorldView } from '../../../../kit/index.ts'
import { Label, Person, Server } from '../../../../ui/index.ts'
import { versionsOf } from '../../protocol/conflicts.ts'
import type { ClocksView } from '../../view-model/view-types.ts'
import type { ClockName } from '../../view-model/selection.ts'
import { describeFriend, keyOf, planColor, shortPlan, troubleOf } from '../../view-model/words.ts'
import type { DiagramSheet } from './sheet.ts'

/** A clock that is closer than this to the true time gets no label. */
const NOTICEABLE = 1000

/** Each friend's name and plan. Its clock's error is shown while a clock that depends on it labels the events. */
export function Friends(props: { view: ClocksView; world: WorldView; sheet: DiagramSheet; clock: ClockName }) {
  const { view, world, sheet, clock } = props
  const key = keyOf(view)
  return view.friends.map((friend) => {
    const { id, status, ahead, notes } = friend
    const isOff = (clock === 'wall' || clock === 'hybrid') && Math.abs(ahead) >= NOTICEABLE
    const trouble = troubleOf(friend, world)
    const plans = versionsOf(notes, key).map(({ value }) => value)
    return (
      <Friend
        key={id}
        {...{ id, status, sheet, trouble }}
        label={describeFriend(friend, world)}
        plans={plans.join(' ')}
        error={isOff ? sheet.look.errorText(ahead, view.dial) : null}
      />
    )
  })
}

interface FriendProps {
  id: string
  status: Status
  label: string
  sheet: DiagramSheet
  /** Separated by spaces. */
  plans: string
  trouble: string | null
  error: string | null
}

const Friend = memo(function Friend({ id, status, label, sheet, plans, trouble, error }: FriendProps) {
  const warning = trouble ?? error
  const fill = trouble === null ? 'var(--notice)' : 'var(--fault)'
  if (sheet.across === 'x')
    return (
      <Server id={id} label={label}>
        <Label text={capitalize(id)} y={warning === null ? 5 : -8} size={19} weight={700} />
        <Label text={warning ?? ''} y={12} size={14} color={fill} />
      </Server>
    )
  const hasFigure = sheet.frame.x > 200
  const x = (hasFigure ? 74 : 18) - sheet.frame.x / 2
  const height = Math.min(104, sheet.pitch * 0.8)
  const isRoomy = sheet.pitch >= 92
  const all = plans === '' ? [] : plans.split(' ')
  const mood = trouble !== null || all.length > 1 ? 'worried' : 'calm'
  const note = trouble ?? (error !== null && sheet.frame.x > 160 ? `clock ${error}` : error)
  return (
    <Server id={id} label={label}>
      {hasFigure && (
        <g style={{ '--term-1': planColor(status === 'up' ? all[0] : undefined) } as CSSProperties}>
          <Person x={x - 36} y={height / 2} size={height} hue={1} who={id} facing="right" mood={mood} />
        </g>
      )}
      <Label text={capitalize(id)} x={x} y={isRoomy ? -6 : -8} size={isRoomy ? 26 : 20} weight={700} anchor="start" />
      {(isRoomy || warning === null) && (
        <text className="clocks-plan" x={x} y={isRoomy ? 24 : 17}>
          {all.length === 0 ? 'no plan' : all.length === 1 && sheet.frame.x > 160 && 'plans '}
          {all.slice(0, 3).map((plan, i) => (
            <tspan key={`${plan} ${i.toString()}`} fill={planColor(plan)}>
              {all.length === 1 ? plan.slice(0, 10) : `${i > 0 ? ' + ' : ''}${shortPlan(plan)}`}
            </tspan>
          ))}
        </text>
      )}
      <Label text={note ?? ''} x={x} y={isRoomy ? 39 : 11} weight={600} color={fill} anchor="start" />
    </Server>
  )
})
