import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Command } from '../../kernel/command.ts'
import type { LabTypes } from '../../kernel/types.ts'
import type { LiveNews } from '../../features/run/live.ts'
import { givenCommandProblem } from '../../files/saved-runs/commands/new-command.ts'
import type { Also } from '../page-server.ts'
import { expectMethod, HttpError, readJson, respond } from './http.ts'
import type { LiveRun } from './live-run.ts'

const NEWS_EVERY_MS = 100

/** The page's routes: `/live/news` streams the run, `/live/commands` takes commands, and `/live/run.json` saves it. */
export function pageRoutes(run: LiveRun): Also {
  return (path, response, request) => {
    if (!path.startsWith('/live/')) return false
    void respond(request, response, async () => {
      if (path === '/live/commands') return await takeCommands(run, request)
      expectMethod(request, 'GET')
      if (path === '/live/run.json') return run.file()
      if (path === '/live/news') return streamNews(run, response)
      throw new HttpError(404, 'not found')
    })
    return true
  }
}

function streamNews(run: LiveRun, response: ServerResponse): void {
  let sent = 0
  const send = (first: Pick<LiveNews, 'start'> = {}): void => {
    // A page that does not read gets everything at once later.
    if (response.writableNeedDrain) return
    const news: LiveNews = { ...first, commands: run.commands.slice(sent), now: run.world.now }
    sent = run.commands.length
    response.write(`data: ${JSON.stringify(news)}\n\n`)
  }
  response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' })
  send({ start: run.start })
  const timer = setInterval(send, NEWS_EVERY_MS)
  response.on('close', () => clearInterval(timer))
}

async function takeCommands(run: LiveRun, request: IncomingMessage): Promise<void> {
  expectMethod(request, 'POST')
  const example = '[{"type": "crash", "process": "n1"}]'
  const given = await readJson(request, example)
  if (!Array.isArray(given)) throw new HttpError(400, `body: expected a list of commands, such as ${example}`)
  for (const [i, command] of given.entries()) {
    const problem = givenCommandProblem(run.lab, command, run.world)
    if (problem !== null) throw new HttpError(400, `command ${i + 1}${problem}`)
    if (forges(command as Command<LabTypes>))
      throw new HttpError(400, 'Messages cannot be duplicated or changed here, because HTTP delivers a request once.')
  }
  for (const command of given as Command<LabTypes>[]) {
    if (run.isFull) throw new HttpError(503, 'This run has reached the size limit of a saved run.')
    run.act(command)
  }
}

/** A second copy of a request could commit after the first was answered “not leader”. */
function forges(command: Command<LabTypes>): boolean {
  if (command.type === 'link' || command.type === 'network') return (command.settings.duplication ?? 0) > 0
  if (command.type !== 'message') return command.type === 'inject'
  return command.do === 'duplicate' || (typeof command.do === 'object' && 'replace' in command.do)
}
