import { useState } from 'react'
import { who } from '../../../../kit/index.ts'
import { type Box, inset, Label, Mark, memoByValue, middleOf, textWidth } from '../../../../ui/index.ts'
import { valueAt } from '../../view-model/reach.ts'
import type { ServerView } from '../../view-model/view-types.ts'

interface Props {
  servers: readonly ServerView[]
  /** The number of keys that fit. With more, the last slot turns the page. */
  slots: number
  boxAt(server: string, slot: number): Box
}

/** All that each server has applied, with each key in the same slot. A value that is not the newest is dashed. */
export function Stores({ servers, slots, boxAt }: Props) {
  const [turns, setTurns] = useState(0)
  const [ahead] = servers.toSorted((a, b) => b.lastApplied - a.lastApplied)
  const keys = [...new Set(servers.flatMap(({ store }) => store.map(([key]) => key)))].toSorted()
  const size = keys.length > slots ? slots - 1 : slots
  const pages = Math.ceil(keys.length / size)
  const page = turns % Math.max(1, pages)
  const shown = keys.slice(page * size, (page + 1) * size)
  const paging = [`page ${page + 1} of ${pages} ›`, `${page + 1}/${pages} ›`]
  return servers.map((server) => {
    const { id, status } = server
    const first = boxAt(id, 0)
    const last = boxAt(id, size)
    const valuesOf = (name: string) => ({ value: valueAt(server, name), newest: valueAt(ahead, name) })
    const empty = status === 'down' ? ['memory lost', 'lost'] : pages === 0 && ['no data yet', '–']
    return (
      <g key={id} data-store={id} role="group" aria-label={`${who(id)}’s store`}>
        {empty ? (
          <Label className="note" text={empty} box={first} size={14} />
        ) : (
          shown.map((name, slot) => <Pair key={name} name={name} {...valuesOf(name)} box={boxAt(id, slot)} />)
        )}
        {pages > 1 && !empty && (
          <Mark id={id} label={`Keys, page ${page + 1} of ${pages}. Next page`} onPress={() => setTurns(page + 1)}>
            <rect {...last} fill="transparent" />
            <Label text={paging} box={last} size={14} weight={600} color="var(--accent)" />
          </Mark>
        )}
      </g>
    )
  })
}

const NEWEST = { fill: 'var(--grey-soft)' }
const OLD = { fill: 'var(--panel)', stroke: 'var(--notice)', strokeDasharray: '4 3' }

type PairProps = Record<'value' | 'newest', string | undefined> & { name: string; box: Box }

const Pair = memoByValue(function Pair({ name, value, newest, box }: PairProps) {
  const [key, held] = value === undefined ? [`${name}:`, 'none'] : [`${name} =`, value]
  const text = `${key} ${held}`
  const { x, y } = middleOf(box)
  const look = { x, width: box.width - 4, weight: 620, color: value === newest ? undefined : 'var(--notice)' }
  return (
    <g role="img">
      <title>{value === newest ? text : `${text}, not the newest`}</title>
      <rect {...inset(box, 2, 1)} rx={7} {...(value === newest ? NEWEST : OLD)} />
      {box.height < 28 || textWidth(text, 14) < look.width - 6 ? (
        <Label {...look} text={text} y={y} />
      ) : (
        <>
          <Label {...look} text={[key, name]} y={y - 7} size={13} weight={400} />
          <Label {...look} text={held} y={y + 7} size={13} />
        </>
      )}
    </g>
  )
})
