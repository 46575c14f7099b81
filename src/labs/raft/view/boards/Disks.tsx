import { who } from '../../../../kit/index.ts'
import { hueColor, Label, type Size, Tag } from '../../../../ui/index.ts'
import { plainText } from '../../narration/labels.ts'
import type { ServerView } from '../../view-model/view-types.ts'
import { Strip } from './Strip.tsx'
import type { BridgeProps } from '../part-props.ts'

const MISSING = { text: 'not yet', color: 'var(--warn)', dashed: true }

/** Each server's term, vote and last two entries, in memory and on disk. */
export function Disks({ view: { servers }, sizes }: BridgeProps) {
  const width = sizes.step - 8
  return (
    <>
      <Strip title="In memory" row={0} {...{ servers, sizes }}>
        {(server, height) =>
          server.status === 'down' ? (
            <Label text="✕ erased" size={20} width={width} weight={660} color="var(--bad)" />
          ) : (
            <State {...server} {...{ width, height }} />
          )
        }
      </Strip>
      <Strip title="On disk" row={1} {...{ servers, sizes }}>
        {({ disk, recent }, height) => <State {...disk} recent={recent} isDisk {...{ width, height }} />}
      </Strip>
    </>
  )
}

/** A drum for a disk, or a chip with pins for memory. */
function Casing({ width, height, isDisk }: { width: number; height: number; isDisk: boolean }) {
  const x = -width / 2
  const y = 4 - height / 2
  const tall = height - 8
  const arc = (way: number) => `a${width / 2} 4 0 0 0 ${way * width} 0`
  return isDisk ? (
    <path d={`M${x} ${y}v${tall}${arc(1)}v${-tall}${arc(-1)}${arc(1)}`} fill="var(--gold-soft)" stroke="var(--gold)" />
  ) : (
    <g stroke="var(--line-strong)">
      <path d={`M${x + 10} 0h${width - 20}`} strokeWidth={height} strokeDasharray="5 9" />
      <rect {...{ x, y, width }} height={tall} rx={4} fill="var(--panel)" strokeWidth={2} />
    </g>
  )
}

type StateProps = Pick<ServerView, 'term' | 'votedFor' | 'recent'> & Size & { isDisk?: boolean }

function State({ term, votedFor, recent, width, height, isDisk = false }: StateProps) {
  const votes = votedFor === null ? ['no vote'] : [`voted for ${who(votedFor)}`, `vote ${who(votedFor)}`]
  const heads = votes.map((vote) => `term ${term}, ${vote}`)
  // A low strip has room for one line: the entries, or else the vote.
  const isLow = height < 46
  const size = Math.min(19, height * 0.21, width * 0.1)
  const y = isLow ? 0 : height * 0.17
  const pitch = Math.min(78, width / 2 - 4)
  return (
    <>
      <Casing width={Math.min(width, 230)} height={height - 6} isDisk={isDisk} />
      {!(isLow && recent[0]) && <Label text={heads} y={isLow ? 0 : -height * 0.19} weight={620} {...{ size, width }} />}
      {recent.length === 0 && !isLow && <Label text="empty log" color="var(--dim)" {...{ y, size }} />}
      {recent.slice(-2).map(({ index, text, hue, synced }, i) => (
        <Tag
          key={index}
          hollow
          text={plainText(text)}
          x={(i - 0.5) * pitch}
          width={pitch - 3}
          color={hueColor(hue)}
          {...(isDisk && !synced && MISSING)}
          {...{ y, size }}
        />
      ))}
    </>
  )
}
