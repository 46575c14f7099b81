import { Move } from '../../../../ui/motion/Move.tsx'
import { Mark, Marks } from '../../../../ui/stage/Mark.tsx'
import type { NodeView } from '../../view-model/view-types.ts'
import { describeSession } from '../describe.ts'
import { Label, paint, Sign } from '../Label.tsx'
import { opensMenu, type PartProps } from './props.ts'
import { pointAt, type Space, toneOf } from './space.ts'

/** The transactions on the ring. Pressing one opens the menu of its session. */
export function Nodes(props: PartProps) {
  const { database, space, selected } = props
  const { nodes } = database.ring
  return (
    <Marks label="Sessions" ids={nodes.map(({ name }) => name)}>
      {nodes.map((node, i) => {
        const session = database.sessions.find(({ id }) => id === node.session)
        return session === undefined ? null : (
          <Move key={node.name} {...pointAt(space, (i / nodes.length) * 2 * Math.PI)}>
            <Mark
              id={node.name}
              label={describeSession(session)}
              selected={selected === session.id}
              data={{ 'data-session': session.id, 'data-status': session.status, 'data-state': node.state }}
              onPress={opensMenu(session.id, props)}
            >
              <Node node={node} isUp={session.status === 'up'} space={space} />
            </Mark>
          </Move>
        )
      })}
    </Marks>
  )
}

function Node({ node: { id, name, state }, isUp, space }: { node: NodeView; isUp: boolean; space: Space }) {
  const { radius } = space.ring
  const tone = isUp ? toneOf(id) : 'grey'
  const font = name.length > 2 ? space.size(22, 15) : space.size(28, 20)
  const isSolid = state === 'committed'
  return (
    <>
      <circle
        className="tx-fades"
        r={radius - 1.5}
        fill={paint(isSolid ? tone : state === 'aborted' ? 'bad-soft' : `${tone}-soft`)}
        stroke={state === 'idle' ? 'none' : paint(state === 'aborted' ? 'bad' : tone)}
        strokeWidth={3}
        strokeDasharray={state === 'running' ? '7 5' : undefined}
      />
      <Label y={font * 0.36} size={font} weight={700} tone={isSolid ? 'on-strong' : tone}>
        {name}
      </Label>
      {(state === 'aborted' || !isUp) && (
        <g transform={`translate(${radius * 0.62} ${-radius * 0.72}) scale(${radius / 36})`}>
          <circle r={15} fill={paint('bad')} stroke={paint('stage')} strokeWidth={3} />
          <Sign name="cross" tone="on-strong" scale={0.85} />
        </g>
      )}
    </>
  )
}
