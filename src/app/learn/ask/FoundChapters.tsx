import { ChapterLink } from '../../frame/catalogue/ChapterLink.tsx'
import type { Item } from './search/item.ts'

/** Links to the chapters that a search of *Lessons* has found. */
export function FoundChapters({ items }: { items: readonly Item[] }) {
  return items.map(({ id, title, line }) => {
    const [name = '', anchor] = id.split('#')
    return (
      <p key={id} className="row course-reading found-chapter">
        <ChapterLink name={name} anchor={anchor}>
          Read: {title}
        </ChapterLink>{' '}
        <span>{line}</span>
      </p>
    )
  })
}
