import { Thumbnail } from '../../frame/catalogue/Thumbnail.tsx'
import type { Item } from './current.ts'
import './item-picture.css'

const MOST_LINES = 3
const NONE_DONE = [false, false, false]
const WIDTHS = [46, 34, 40]

/** The stage of a lesson or challenge. An assignment is a sheet with a line for each of its first tasks. */
export function ItemPicture({ item, done = NONE_DONE }: { item: Item; done?: readonly boolean[] | undefined }) {
  if (item.kind !== 'assignment') return <Thumbnail id={item.picture} />
  return (
    <svg className="assignment-picture" viewBox="0 0 160 110" aria-hidden="true">
      <rect x={32} y={10} width={96} height={90} rx={9} />
      {[...done.slice(0, MOST_LINES).entries()].map(([i, isDone]) => (
        <g key={i} transform={`translate(52 ${30 + 25 * i})`} data-done={isDone || undefined}>
          <circle r={8} />
          {isDone && <path className="assignment-tick" d="m-4 0 3 3 5-6" />}
          <path d={`M17 0h${WIDTHS[i]}`} />
        </g>
      ))}
      {[...WIDTHS.entries()].slice(done.length).map(([i, width]) => (
        <path key={i} d={`M46 ${30 + 25 * i}h${width + 22}`} opacity={0.35} />
      ))}
    </svg>
  )
}
