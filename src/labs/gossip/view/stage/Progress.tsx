import type { Micros } from '../../../../kit/index.ts'
import { Label, StagePart, textWidth } from '../../../../ui/index.ts'
import type { GossipView } from '../../view-model/view-types.ts'
import { countText } from '../../view-model/words.ts'
import type { Subject } from '../subject.ts'
import { Curve } from './Curve.tsx'
import type { Areas } from './layout.ts'
import { useCrash } from './use-crash.ts'

interface ProgressProps {
  view: GossipView
  subject: Subject | null
  now: Micros
  areas: Areas
  /** The number of cut links, if the stage cannot draw them. */
  cuts?: number
}

/** How many servers have heard the latest rumour or news, now and over time. */
export function Progress({ view, subject, now, areas: { tally, chart }, cuts = 0 }: ProgressProps) {
  const running = view.servers.filter(({ status }) => status !== 'down').length
  const spread = subject?.spread ?? { text: '', at: [], of: running }
  const crash = useCrash(view, spread, now)
  const [heard, of] = subject === null ? [running, view.servers.length] : [spread.at.length, spread.of]
  const size = Math.round(Math.min(tally.height * 0.46, tally.width / (textWidth(countText(of), 1.55) + 1.3)))
  const small = tally.width > 260 ? 20 : 14
  const remark = cuts > 0 ? `${countText(cuts)} one-way links are cut` : beliefsText(view)
  const who = of < view.servers.length ? 'running servers' : 'servers'
  const lines =
    subject === null
      ? ['servers are running']
      : [subject.news === null ? `${who} know` : 'others believe', `“${subject.words.slice(0, 20)}”`]
  const all = [...(small > 14 && lines.join().length < 32 ? [lines.join(' ')] : lines), ...(remark ? [remark] : [])]
  const top = tally.y + tally.height - 6 - all.length * small * 1.35
  return (
    <StagePart name="count">
      <g className="gossip-tally" style={{ color: `var(${subject?.colour ?? '--ink'})` }}>
        <text
          className="name"
          x={tally.x}
          y={top - 4}
          style={{ fontSize: Math.max(20, size * 0.52), fontFamily: 'var(--font-display)' }}
        >
          <tspan className="gossip-count" style={{ fontSize: size }}>
            {countText(heard)}
          </tspan>{' '}
          of {countText(of)}
        </text>
        {all.map((text, i) => (
          <Label
            key={text}
            text={text}
            className={text === remark ? 'note' : undefined}
            anchor="start"
            x={tally.x}
            y={top + (i * 1.35 + 1) * small}
            size={small}
            width={chart.x - tally.x - 8}
          />
        ))}
        {subject !== null && view.inquiry === null && (
          <StagePart name="curve">
            <Curve
              {...{ spread, now, crash }}
              earlier={subject.earlier}
              ghost={subject.news === null ? view.rumours[1] : undefined}
              pace={view.rumours[0]?.pace ?? view.settings.pace}
              box={chart}
            />
          </StagePart>
        )}
      </g>
    </StagePart>
  )
}

function beliefsText({ viewpoint, servers }: GossipView): string {
  const alive = servers.filter(({ believed }) => believed === 'alive').length
  return viewpoint === null ? '' : `${viewpoint} sees ${countText(alive)} alive`
}
