import { valueAt } from '../../view-model/reach.ts'
import { valuesText } from '../describe.ts'
import type { RaftView, ServerView } from '../../view-model/view-types.ts'

/** The indexes that the logs show: the last ones, and before them the first at which the logs differ. */
export function rowsOf({ lastIndex, fork }: Pick<RaftView, 'lastIndex' | 'fork'>, most: number): number[] {
  const first = Math.max(1, lastIndex - most + 1)
  const rows = Array.from({ length: most }, (_, i) => first + i)
  return fork !== null && fork < first && most > 1 ? rows.with(0, fork) : rows
}

/** What a server's data box says. Its lines are in ever shorter wordings. */
export interface DataWords {
  lines: string[][]
  /** How it differs from the server that has applied the most. */
  lag: 'behind' | 'differs' | null
}

/**
 * All boxes begin with the same key: one on which the servers differ, and if possible the one in the dock.
 * @param compares False while the run is too fast for differences to be read.
 */
export function dataWords(servers: readonly ServerView[], docked: string, compares: boolean) {
  const running = servers.filter(({ status }) => status !== 'down')
  const [ahead] = running.toSorted((a, b) => b.lastApplied - a.lastApplied)
  const keys = [...new Set(running.flatMap(({ store }) => store.map(([name]) => name)))]
  const differs = (server: ServerView, name: string) => compares && valueAt(server, name) !== valueAt(ahead, name)
  const disputed = keys.filter((name) => running.some((server) => differs(server, name)))
  const choices = disputed.length > 0 ? disputed : keys
  const key = choices.includes(docked) ? docked : choices.at(-1)
  return (server: ServerView): DataWords => {
    if (key === undefined || server.status === 'down') return { lines: [], lag: null }
    const value = valueAt(server, key)
    const first = value === undefined ? [`${key}: none`, 'none'] : [`${key} = ${value}`, `${key}=${value}`]
    if (disputed.some((name) => differs(server, name))) {
      const lag = server.lastApplied < (ahead?.lastApplied ?? 0) ? 'behind' : 'differs'
      return { lines: [first, [lag, lag === 'behind' ? 'old' : '≠']], lag }
    }
    const rest = server.store.filter(([name]) => name !== key)
    const others = [valuesText(rest), `+${rest.length} more`, `+${rest.length}`]
    return { lines: rest.length > 0 ? [first, others] : [first], lag: null }
  }
}

/** An entry's command in ever shorter wordings. The last is cut off at its end, and keeps the key if there is room. */
export function cellWords(text: string, isRead: boolean, width: number): string[] {
  const last = text.split(' ').at(-1) ?? ''
  const [key = '', value] = text.split(' = ')
  if (value === undefined) {
    if (isRead) return [text, `${last}?`]
    const [, server, remark] = /(\S+) \((\S+)\)$/.exec(text) ?? []
    return remark === undefined ? [text] : [text, `${remark} ${server}`, remark]
  }
  const letters = width >= 104 ? 6 : width >= 60 ? 3 : 0
  const short = key.length <= letters ? text : letters > 3 ? `${key.slice(0, letters - 2)}… = ${value}` : last
  return [text, text.replaceAll(' ', ''), short]
}
