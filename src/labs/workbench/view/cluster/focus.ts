import type { ProcessId } from '../../../../kit/index.ts'
import type { Exchange, ServerView, WorkbenchView } from '../../view-model/view-types.ts'

/**
 * The server whose inside is shown: the selected one, or one that is down, or in a test or script the one asked
 * last. With it comes its request to show: the last one that it answered before a crash, or else its latest.
 * If no server stands out, the request is the latest of all, which is the one that the caption tells.
 */
export function focusOf(
  { servers, clients }: WorkbenchView,
  selected: ProcessId | null,
  isReplay: boolean,
): { server: ServerView | undefined; exchange: Exchange | undefined } {
  const exchanges = clients.flatMap((client) => client.exchanges).toSorted((a, b) => a.at - b.at)
  const chosen =
    servers.find(({ id }) => id === selected) ??
    servers.find(({ status }) => status === 'down') ??
    servers.find(({ id }) => isReplay && id === exchanges.at(-1)?.server)
  if (chosen === undefined) return { server: servers[0], exchange: exchanges.at(-1) }
  const own = exchanges.filter((one) => one.server === chosen.id)
  const answered = own.findLast(({ verdict }) => verdict === 'ok')
  return { server: chosen, exchange: (chosen.status === 'down' && answered) || own.at(-1) }
}
