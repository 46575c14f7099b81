import { Icon } from '../../../ui/icons.tsx'
import { labTitle } from '../../frame/catalogue/entries.ts'
import { lessonById } from '../../frame/catalogue/lessons.ts'
import { Thumbnail } from '../../frame/catalogue/Thumbnail.tsx'
import { destinationOf } from './destination.ts'
import type { Idea } from './ideas.ts'
import { type Item, KINDS } from './search/item.ts'
import { onPlainClick } from '../../frame/catalogue/plain-click.ts'

interface ResultsProps {
  label: string
  ideas: readonly Idea[]
  /** Only the questions, for a list to browse. */
  isBrief?: boolean
  onOpen(item: Item): void
}

/** A list of links. */
export function Results({ label, ideas, isBrief = false, onOpen }: ResultsProps) {
  return (
    <ul className="plain-list ask-results" aria-label={label} data-brief={isBrief || undefined}>
      {ideas.map(({ item, also }) => (
        <li key={`${item.kind} ${item.id}`}>
          <a href={destinationOf(item).href} onClick={onPlainClick(() => onOpen(item))}>
            <Picture item={item} />
            <span className="ask-words">
              <strong>{item.title}</strong>
              {(!isBrief || !item.title.endsWith('?')) && <span>{item.line}</span>}
              {!isBrief && <small>{factsOf(item)}</small>}
            </span>
          </a>
          {also && (
            <a className="ask-also" href={destinationOf(also).href} onClick={onPlainClick(() => onOpen(also))}>
              {linkText(also)}
            </a>
          )}
        </li>
      ))}
    </ul>
  )
}

function linkText({ id, title }: Item): string {
  const lesson = lessonById(id)
  return lesson === undefined ? `In the lab: ${title}` : `Lesson ${lesson.number}: ${lesson.title}`
}

function Picture({ item: { kind, id, lab, lesson, isOwn } }: { item: Item }) {
  const isText = ['term', 'manual', 'chapter', 'section', 'assignment'].includes(kind)
  const icon = kind === 'setting' ? 'sliders' : isText ? 'book' : undefined
  return (
    <span className="ask-picture">
      {icon ? <Icon name={icon} size={24} /> : <Thumbnail id={isOwn ? lab : (lesson ?? id)} />}
    </span>
  )
}

const factsOf = ({ kind, lab, minutes, isOwn }: Item): string =>
  [isOwn && 'Your course', labTitle(lab), KINDS[kind].label, minutes && `${minutes} min`].filter(Boolean).join(' · ')
