import type { ServerView, WorkbenchView } from '../view-model/view-types.ts'

/** A process in words, for its accessible name. */
export function describe(view: WorkbenchView, id: string): string {
  const server = view.servers.find((one) => one.id === id)
  if (server === undefined) return `${id}, client`
  if (server.status !== 'up') return `${id}, ${server.status}`
  const [first] = server.fields
  return [id, server.leads && 'leader', first && `${first.name} ${first.size ?? valueOf(first)}`]
    .filter(Boolean)
    .join(', ')
}

const valueOf = ({ text }: ServerView['fields'][number]): string => text.slice(0, 60).replaceAll('"', '')

/** A field of a server's state, from the longest wording to the shortest. */
export function wordingsOf(field: ServerView['fields'][number]): string[] {
  const value = field.size === 0 ? '[ ]' : valueOf(field)
  const count =
    field.size === null
      ? []
      : [`${field.name}: ${field.size} items`, `${field.size} item${field.size === 1 ? '' : 's'}`]
  // A number alone would mean nothing.
  return [`${field.name}: ${value}`, ...(/^-?\d+$/.test(value) ? [] : [value]), ...count]
}
