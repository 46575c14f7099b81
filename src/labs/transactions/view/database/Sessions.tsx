import {
  Label,
  Move,
  Person,
  Server,
  type Speech,
  SpeechBubble,
  StatusBadge,
  Stroke,
  useShows,
} from '../../../../ui/index.ts'
import { describeSession } from '../describe.ts'
import { paint } from '../marks.tsx'
import { Clipboard } from './Clipboard.tsx'
import type { PartProps } from './props.ts'
import { colorOf, hueOf, type Seat } from './room-layout.ts'
import { hasLeft, nameIn, useSpeechOf } from './speech.ts'
import { additionOf } from './totals.ts'
import { CLOTH, Coat } from './Ward.tsx'
import type { SessionView } from '../../view-model/view-types.ts'

type SessionProps = PartProps & { seat: Seat; session: SessionView }

/** A session as a person, with what it says and the rows as it sees them. Its name is crossed out after an abort. */
export function Session({ seat, session, ...props }: SessionProps) {
  const { database, layout } = props
  const { id, tall, inward, copy, door } = seat
  const { narrow, isWard, size } = layout
  const said = useSpeechOf(database, session)
  const addition = useShows('sum', false) && !session.isDeadlocked && !said.isRefusal ? additionOf(database, id) : null
  const node = database.ring.nodes.findLast((one) => one.session === id)
  if (node === undefined) return null
  const speech = addition === null ? said : { ...said, title: [addition], text: said.color ? said.title : [] }
  const isGone = hasLeft(database, id)
  const name = nameIn(database, id)
  const x = isGone && isWard && !narrow ? door : seat.x
  const wearsCoat = name !== id && !isGone
  const facing = (inward === 1) === isGone ? 'left' : 'right'
  const look = { who: id, hue: hueOf(id), mood: speech.mood, sleeves: wearsCoat ? CLOTH : undefined, facing } as const
  const font = size(22, narrow ? 15 : 17)
  const nameY = -tall / 2 - size(10, 5) - font * 0.35
  return (
    <>
      <Move x={x} y={seat.y}>
        {copy && <Clipboard key={node.id} {...props} node={node} box={copy} />}
        <Server
          id={id}
          label={`${name === id ? '' : `${name}: `}${describeSession(session)}`}
          spot={{ x: 0, y: -tall / 2, width: tall / 2, height: tall }}
          data={{ 'data-session': id, 'data-state': node.state }}
        >
          <g opacity={session.status === 'down' ? 0.3 : 1}>
            <Person {...look} y={tall / 2} size={tall}>
              {wearsCoat && <Coat />}
            </Person>
          </g>
          <StatusBadge x={0} y={0} />
          {x === seat.x && <Label text={name} y={nameY} size={font} weight={700} color={colorOf(id)} />}
          {!isWard && node.state === 'aborted' && (
            <Stroke d={`M${-font},${nameY + 0.35 * font}l${2 * font},${-0.7 * font}`} color={paint('bad')} width={3} />
          )}
        </Server>
      </Move>
      <Words seat={{ ...seat, x }} layout={layout} speech={speech} />
    </>
  )
}

function Words({ seat, layout, speech }: Pick<SessionProps, 'seat' | 'layout'> & { speech: Speech }) {
  const { id, x, y, tall, inward, area, copy } = seat
  const { size, small } = layout
  const { title, text, color } = speech
  if (title.length + text.length === 0) return null
  const place = copy
    ? { to: { x, y: y - tall - size(36, 22) }, shift: 0 }
    : ({
        to: { x: x + inward * (tall * 0.25 + 4), y: y - tall * 0.7 },
        side: inward === 1 ? 'right' : 'left',
        maxWidth: area.width - tall / 2 - size(64, 20),
      } as const)
  // On a phone, an error's text would reach the clipboard.
  const shown = layout.narrow && color ? { ...speech, text: [] } : speech
  return <SpeechBubble speech={shown} {...place} within={area} hue={hueOf(id)} size={size(copy ? 19 : 16, small)} />
}
