import { who } from '../../../../kit/index.ts'
import { Arrow, bent, type Box, Card, hueColor, Label, polar, Tag } from '../../../../ui/index.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { campaigns } from '../../view-model/reach.ts'

const ROLES = [
  { name: 'Follower', has: ({ role }: ServerView) => role === 'follower', onward: ['timer runs out', 'timeout'] },
  { name: 'Candidate', has: campaigns, onward: ['majority of votes', 'majority'] },
  { name: 'Leader', has: ({ role }: ServerView) => role === 'leader' },
]

/** The loop of a candidate that starts another election. */
function Retry({ x, y, width, font }: Record<'x' | 'y' | 'width' | 'font', number>) {
  return (
    <>
      <Arrow head={7} route={(share) => polar({ x, y }, share * Math.PI, 13, 17)} />
      <Label text={['timer runs out again', 'timeout']} x={x + 19} y={y + 9} anchor="start" size={font} width={width} />
    </>
  )
}

/** The three roles and the changes between them (Figure 4 of the paper), with each server in its role. */
export function Roles({ servers, box, font }: { servers: readonly ServerView[]; box: Box; font: number }) {
  const margin = box.width > 520 ? 12 : 2
  const width = Math.min(200, box.width * 0.215)
  const perLine = Math.floor(width / 36)
  const lines = Math.ceil(servers.length / perLine)
  const height = Math.min(box.height - 44, 44 + lines * 28)
  const pitch = (box.width - width) / 2 - margin
  const drop = Math.min(30, (box.height - height - 12) / 2)
  const top = box.y + (box.height - height - 2 * drop - 12) / 2
  const between = { x: width + 6, y: height * 0.6 - 16, width: pitch - width - 12, height: 0 }
  const back = (place: number, text: readonly string[]) => {
    const from = box.x + margin + place * pitch + width * (place * 0.5 - 0.25)
    const to = box.x + margin + width * (1.5 - place * 0.7)
    const y = top + height + 3
    const sag = place * drop - (place === 1 ? 8 : 2)
    const middle = { x: (from + to) / 2, y: y + sag }
    return (
      <>
        <Arrow route={bent({ x: from, y }, { x: to, y }, sag / (from - to))} />
        <Tag hollow color="var(--dim)" {...{ text, ...middle }} size={font} width={(from - to) * 0.9} />
      </>
    )
  }
  return (
    <>
      <Card {...box} rx={12} />
      {back(1, ['sees a leader or higher term', 'loses'])}
      {back(2, ['sees a higher term'])}
      <Retry x={box.x + margin + pitch + width * 0.72} y={top + height + 2} width={pitch * 0.6} font={font} />
      {ROLES.map(({ name, has, onward }, place) => (
        <g key={name} data-role-card={name} transform={`translate(${box.x + margin + place * pitch} ${top})`}>
          <rect {...{ width, height }} rx={12} style={{ fill: 'var(--track)' }} />
          <Label text={name} x={width / 2} y={16} size={font + 4} width={width - 4} weight={700} />
          {servers.filter(has).map(({ id, hue }, i, all) => (
            <Tag
              key={id}
              text={who(id)}
              color={hueColor(hue)}
              x={width / 2 + ((i % perLine) - (Math.min(perLine, all.length) - 1) / 2) * 36}
              y={30 + ((Math.floor(i / perLine) + 0.5) * (height - 34)) / lines}
            />
          ))}
          {onward && (
            <>
              <Arrow from={{ x: width + 4, y: height * 0.6 }} to={{ x: pitch - 4, y: height * 0.6 }} />
              <Label text={onward} box={between} size={font} />
            </>
          )}
        </g>
      ))}
    </>
  )
}
