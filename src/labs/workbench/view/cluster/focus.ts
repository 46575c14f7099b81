import type { ProcessId } from '../../../../kernel/types.ts'
import type { Exchange, ServerView, WorkbenchView } from '../../view-model/view-types.ts'

/**
 * The server whose inside is shown: the selected one, or one that is down, or in a test's run the one that was asked
 * last. With it comes its request to show: the last one that it answered before a crash, or else the latest.
 */
export function focusOf(
  { servers, clients }: WorkbenchView,
  selected: ProcessId | null,
  isReplay: boolean,
): { server: ServerView | undefined; exchange: Exchange | undefined } {
  const exchanges = clients.flatMap((client) => client.exchanges).toSorted((a, b) => a.at - b.at)
  const server =
    servers.find(({ id }) => id === selected) ??
    servers.find(({ status }) => status === 'down') ??
    servers.find(({ id }) => isReplay && id === exchanges.at(-1)?.server) ??
    servers[0]
  const own = exchanges.filter((one) => one.server === server?.id)
  const answered = own.findLast(({ verdict }) => verdict === 'ok')
  return { server, exchange: (server?.status === 'down' && answered) || own.at(-1) }
}
