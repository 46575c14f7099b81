import { capitalize } from '../../../../kit/text.ts'
import { Appear } from '../../../../ui/motion/Appear.tsx'
import { Mark, Marks } from '../../../../ui/stage/Mark.tsx'
import { Label, paint, Sign } from '../Label.tsx'
import { type PartProps, replayAt } from './props.ts'

/** The result of the same statements at each level, weakest first. Pressing a level replays them there. */
export function Ladder(props: PartProps) {
  const { database, space } = props
  const { ladder } = database.ring
  const { size, small, width, cards, isNarrow } = space
  const room = isNarrow ? width : width - 2 * ((cards.left[0] ?? 0) + cards.width)
  const pitch = Math.min(size(196, 150), room / ladder.length)
  const reach = (pitch * (ladder.length - 1)) / 2
  const [r, font] = [size(13, 10), size(17, small)]
  return (
    <Appear x={width / 2} y={space.ladder.top + size(24, 14)}>
      <path d={`M${-reach},0H${reach}`} stroke={paint('line-strong')} strokeWidth={2} />
      <Marks label="The same statements at each level" ids={ladder.map(({ level }) => level)}>
        {ladder.map(({ level, anomaly }, i) => {
          const isNow = level === database.level
          const verdict = anomaly === null ? 'prevents it' : 'allows it'
          const lines =
            pitch < font * 8.8
              ? capitalize(level).split(' ')
              : [capitalize(level), isNow && pitch > font * 9.6 ? `${verdict} (this run)` : verdict]
          return (
            <Mark
              key={level}
              id={level}
              label={`${level} ${verdict}; replay at this level`}
              at={{ x: i * pitch - reach, y: 0 }}
              selected={isNow}
              onPress={() => replayAt(level, props)}
            >
              <rect x={-pitch / 2} y={-r - 4} width={pitch} height={space.ladder.height - 10} fill="transparent" />
              {isNow && (
                <circle
                  r={r + 3.5}
                  fill={paint('stage')}
                  stroke={paint(anomaly === null ? 'ok' : 'bad')}
                  strokeWidth={1.5}
                />
              )}
              <circle r={r} fill={paint(anomaly === null ? 'ok' : isNow ? 'bad' : 'bad-soft')} />
              <Sign
                name={anomaly === null ? 'tick' : 'cross'}
                tone={anomaly === null || isNow ? 'on-strong' : 'bad'}
                scale={r / 17}
              />
              <Label y={r + font + 5} size={font} weight={isNow ? 700 : 480}>
                {lines[0]}
              </Label>
              <Label y={r + font * 2.2 + 5} size={size(15, small)} tone="dim">
                {lines[1]}
              </Label>
            </Mark>
          )
        })}
      </Marks>
    </Appear>
  )
}
