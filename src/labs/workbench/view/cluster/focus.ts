import type { ProcessId } from '../../../../kernel/types.ts'
import type { Exchange, ServerView, WorkbenchView } from '../../view-model/view-types.ts'

/**
 * The server whose inside is shown: the selected one, or else one that is down. With it comes the request to show: the
 * last one that a crashed server answered, or else the latest.
 */
export function focusOf(
  { servers, clients }: WorkbenchView,
  selected: ProcessId | null,
): { server: ServerView | undefined; exchange: Exchange | undefined } {
  const server =
    servers.find(({ id }) => id === selected) ?? servers.find(({ status }) => status === 'down') ?? servers[0]
  const exchanges = clients.flatMap((client) => client.exchanges).toSorted((a, b) => a.at - b.at)
  const answered = exchanges.findLast((one) => one.server === server?.id && one.verdict === 'ok')
  return { server, exchange: (server?.status === 'down' && answered) || exchanges.at(-1) }
}
