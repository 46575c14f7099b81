import { who } from '../../../../kit/index.ts'
import { Label, Mark, Marks, memoByValue, onDemand, setInputs, useInputs } from '../../../../ui/index.ts'
import type { RaftView } from '../../view-model/view-types.ts'
import { valuesText } from '../describe.ts'
import type { Bands, SandboxLayout } from './layout.ts'
import { type DataWords, dataWords } from './rows.ts'

const Stores = onDemand(async () => (await import('../stage/Stores.tsx')).Stores)

type Props = { view: RaftView; layout: SandboxLayout; width: number; isOpen: boolean; isFast: boolean }

/** Below each log, the data that its server has applied. A click opens all stores in the place of the logs. */
export function Data({ view: { servers }, layout, width, isOpen, isFast }: Props) {
  const { logs, data } = layout.bands
  const docked = useInputs((inputs) => inputs['key'] ?? 'x')
  const dataOf = dataWords(servers, docked, !isFast)
  const xOf = (id: string) => layout.spots.get(id)?.x ?? 0
  const slots = Math.max(2, Math.floor(logs.height / (width < 110 ? 28 : 25)))
  const height = logs.height / slots
  return (
    <>
      {isOpen && (
        <Stores
          {...{ servers, slots }}
          boxAt={(id, slot) => ({ x: xOf(id) - width / 2 + 2, y: logs.y + slot * height, width: width - 4, height })}
        />
      )}
      <Marks label="Applied data" ids={servers.map(({ id }) => id)}>
        {servers.map((server) => (
          <g key={server.id} className="raft-column" style={{ translate: `${xOf(server.id)}px` }}>
            <Card
              id={server.id}
              said={server.status === 'down' ? null : valuesText(server.store) || 'none'}
              {...dataOf(server)}
              band={data}
              {...{ width, isOpen }}
            />
          </g>
        ))}
      </Marks>
    </>
  )
}

interface CardProps extends DataWords {
  id: string
  /** All its keys and values. Null while the server is down. */
  said: string | null
  band: Bands['data']
  width: number
  isOpen: boolean
}

const Card = memoByValue(function Card({ id, said, lines: all, lag, band, width, isOpen }: CardProps) {
  const label = `${said ?? 'lost with its memory'}${lag === null ? '' : `, ${lag}`}`
  const action = isOpen ? `Back to the log of ${who(id)}` : `Show all data of ${who(id)}`
  const toggle = () => setInputs({ record: isOpen ? 'logs' : 'data' })
  const box = { ...band, x: -width / 2, width, rx: 11 }
  const middle = band.y + band.height / 2
  const lines = isOpen ? [] : all
  const isLow = band.height < 40
  const empty = said === null ? ['memory lost', 'down'] : ['empty', '–']
  return (
    <>
      <g
        role="img"
        aria-label={`${who(id)}’s data: ${label}`}
        data-stage-part="applied"
        data-data={id}
        data-lag={lag ?? undefined}
      >
        <rect
          {...box}
          fill="var(--panel)"
          stroke={lag ? 'var(--notice)' : 'var(--line-strong)'}
          strokeWidth={lag ? 2 : 1.25}
        />
        {lines.length === 0 && (
          <Label
            className="note"
            text={isOpen ? ['back to the log ▾', 'log ▾'] : empty}
            y={middle}
            lines={said === null && !isOpen && !isLow ? 2 : 1}
            width={width - 6}
            size={14}
          />
        )}
        {lines.map((text, i) => (
          <Label
            key={text[0]}
            text={text}
            size={isLow && lines[1] ? 13 : i > 0 || isLow ? 14 : lines.length > 1 ? 16 : 18}
            className={i > 0 && lag === null ? 'note' : undefined}
            color={i > 0 && lag !== null ? 'var(--notice)' : undefined}
            y={middle + (i - (lines.length - 1) / 2) * (isLow ? 14.5 : 19)}
            width={width - 6}
            weight={i > 0 && lag === null ? 400 : 680}
          />
        ))}
      </g>
      <Mark id={id} className="raft-opener" label={action} onPress={toggle}>
        <title>{action}</title>
        <rect {...box} fill="transparent" />
      </Mark>
    </>
  )
})
