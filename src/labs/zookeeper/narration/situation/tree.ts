import {
  asks,
  blockerOf,
  chainOf,
  crashOf,
  cutOff,
  type Headline,
  headlines,
  type Request,
  shorten,
  type Subject,
  subjects,
  type SuggestionContext,
  type Suggestions,
  timerOf,
  who,
} from '../../../../kit/index.ts'
import type { Operation, Outcome } from '../../protocol/client/state.ts'
import { epochOf, zxidText } from '../../protocol/data/zxid.ts'
import { draftOf } from '../../view-model/controls.ts'
import type { ServerView, ZooView } from '../../view-model/view-types.ts'
import { FACT } from '../facts.ts'
import { requestWords } from '../request-words.ts'
import { operationText, resultText } from '../words.ts'
import {
  askedBy,
  barrier,
  campOf,
  clientAt,
  isWith,
  names,
  silenceRule,
  they,
  triedServer,
  troubleOf,
  waysOut,
  writeAt,
} from './ensemble.ts'
import { isWrite, loggersOf } from './stalled.ts'

type Context = SuggestionContext

/** The request that a client still waits for, while a leader works. */
export function openRequest(view: ZooView, context: Context, leader: ServerView): Headline | null {
  const asking = view.clients.filter((one) => one.asks !== null)
  const client = asking.find(({ id }) => id === context.request?.client) ?? asking[0]
  if (client === undefined || (context.world.workload !== null && context.request?.verdict !== 'waiting')) return null
  const asked = askedBy(client)
  const trouble = troubleOf(view, context, client, leader)
  const suggestions = [...waysOut(context, [client.id]), { control: 'crash', label: 'Crash the leader now' }]
  if (trouble === null) {
    const step = client.phase === 'connected' ? `is under way, through ${client.server}` : 'waits for a connection'
    const why = `${who(client.id)} talks to ${client.server}, which answers reads itself. A write goes to the leader ${leader.id}, and is answered once ${view.quorum} logs have it.`
    return headlines.busy(`${asked} ${step}.`, why, { suggestions })
  }
  const isNew = leader.log.every(({ zxid, isSession }) => isSession || epochOf(zxid) < leader.epoch)
  const text = `${isNew ? `${leader.id} leads epoch ${leader.epoch}. ` : ''}${asked} waits: ${trouble.clause}.`
  const write = isNew && writeAt(view, context, campOf(view, leader), 'Write at the new leader')
  const timer = timerOf(context.world, client.id, 'serverSilent') ?? timerOf(context.world, client.id, 'reconnect')
  const why = `A client talks to one server, which passes writes and syncs on to the leader. ${who(client.id)} leaves a silent server after two thirds of the session timeout, and then cannot know what became of the request.`
  return timer === undefined
    ? headlines.stuck(text, why, { suggestions })
    : headlines.waiting(text, why, { waitsUntil: timer.dueAt, suggestions: [write, ...suggestions] })
}

/** With a working leader and no open request: the last result, and the servers that are left out. */
export function treeSituation(view: ZooView, context: Context, leader: ServerView): Headline {
  const { servers, quorum } = view
  const result = resultOf(view, context, leader)
  const out = servers.filter((one) => !isWith(one, leader))
  const unaware = out.find(({ patience, phase }) => patience !== null && phase === 'broadcast')
  const leads = `${leader.id} leads epoch ${leader.epoch}`
  const { request } = context
  const causes = chainOf(context, request && `${who(request.client)}: ${operationText(request.operation as Operation)}`)
  const common = { causes, suggestions: nextSteps(view, context, leader, out) }
  if (unaware?.patience)
    return {
      ...common,
      state: 'waiting',
      text: `${result?.text ?? `${leads}.`} ${unaware.role === 'leader' ? `${unaware.id} still believes that it leads` : `${unaware.id} hears no leader, but still answers reads`}.`,
      subject: result?.subject ?? null,
      why: `${barrier(context, leader.id, unaware.id) ?? `${unaware.id} follows an old leader`}. ${silenceRule(context)} Until then ${unaware.id} answers reads from its own tree, which may be old.`,
      waitsUntil: unaware.patience.dueAt,
    }
  const states = new Set(
    out.map(({ status, reaches }) =>
      status !== 'up' ? status : reaches.includes(leader.id) ? 'not back yet' : 'cut off',
    ),
  )
  const rest =
    out.length > 0
      ? `${they(out, 'is', 'are')} ${states.size === 1 ? [...states].join() : 'missing'}, but a quorum of ${quorum} is left.`
      : view.topic === 'zab'
        ? `A write commits once ${quorum} of ${servers.filter(({ votes }) => votes).length} logs have it.`
        : 'Each server answers reads from its own tree.'
  const isElected =
    leader.epoch > 1 && context.events.some(({ fact, at }) => fact === FACT.leading && at >= context.actedAt)
  const reasons = out.map(
    ({ id, promised }) =>
      `${barrier(context, leader.id, id) ?? (promised > leader.epoch ? `${id} has promised the higher epoch ${promised}, and waits for the next election` : `${id} must find the leader and catch up`)}.`,
  )
  return {
    ...common,
    state: 'calm',
    tone: result?.tone,
    text: result?.text ?? `${leads}. ${rest}`,
    subject: result ? (result.subject ?? null) : isElected ? subjects.headline('leader', { about: [leader.id] }) : null,
    why:
      result?.why ??
      `${leader.id} gives each write a zxid, and commits it once ${quorum} servers have it on disk. A read asks only one server. ${reasons.join(' ')}`.trim(),
  }
}

type Result = Pick<Headline, 'text' | 'tone' | 'why'> & { subject?: Subject | null }

/** The answer to the last action, or the fate of a write that got no answer. */
function resultOf(view: ZooView, context: Context, leader: ServerView): Result | undefined {
  const { request, requests, last } = context
  const unknown = requests.findLast((one) => one.verdict === 'open' && isWrite(one))
  const isAsked = last?.type === 'invoke' && request !== undefined && request.verdict !== 'waiting'
  if (
    unknown !== undefined &&
    (isAsked ? unknown === request : isNews(unknown, context) && unknown.cause.at > (leader.log[0]?.time ?? 0))
  )
    return fateOf(view, unknown, leader)
  if (!isAsked) return undefined
  const operation = request.operation as Operation
  const outcome = request.outcome as Outcome
  const name = who(request.client)
  const asked = shorten(operationText(operation), 26)
  const named = `${name}’s ${shorten(requestWords(operation, outcome).request, 36).replace(/“[^”]*$/, '$&”')}`
  if (outcome.type === 'unknown') return { text: `${named} got no answer.`, tone: 'allowed' }
  if (outcome.type === 'failed')
    return {
      text: `${named} failed: ${attemptText(context, request) ?? resultText(outcome)}.`,
      tone: 'allowed',
      why:
        outcome.error === 'ConnectionLoss'
          ? `${name} had no connection, so the request was never sent. A client tries one server at a time, and a failed attempt fails its waiting requests. Only a server with a leader accepts clients.`
          : `The server checked the request against its tree, and answered ${outcome.error}.`,
    }
  if (operation.type === 'getData')
    return {
      text: `${name} read ${shorten(operation.path, 20)} = ${resultText(outcome)}.`,
      subject: subjects.request(request),
      why: `The server answered from its own tree, at zxid ${zxidText(outcome.zxid)}. ${operation.syncFirst ? 'The sync made it catch up with its leader first.' : 'It asked no other server, so a read can be stale.'}`,
    }
  if (!isWrite(request)) return { text: `${named} succeeded.`, tone: 'good' }
  const loggers = loggersOf(view, request)
  return {
    text: `${name}’s ${asked.replace(/^\w+ /, '')} is committed as ${zxidText(outcome.zxid)}.`,
    tone: 'good',
    why:
      loggers.length < view.quorum
        ? undefined
        : `It is in the logs of ${names(loggers)}, and a quorum is ${view.quorum}. Any two quorums share a server, so every later leader has it too.`,
  }
}

function attemptText(context: Context, { client }: Request): string | undefined {
  const server = triedServer(context)
  if (server === undefined) return undefined
  const blocker = blockerOf(context.world, client, server)
  const state = blocker?.id === server && (blocker.state === 'cut off' ? 'unreachable' : blocker.state)
  return `${who(client)} tried ${server}, which ${state ? `is ${state}` : 'did not accept the connection'}`
}

/** Whether, since the last action, the client gave up, the next leader took over, or a log first lost its end. */
function isNews({ cause, answeredAt }: Request, { events, actedAt }: Context): boolean {
  const later = events.filter(({ seq }) => seq > cause.seq)
  const elected = later.find(({ fact }) => fact === FACT.leading)
  const dropped = later.find(({ fact, details }) => fact === FACT.following && details?.type !== 'DIFF')
  return [answeredAt, elected?.at, dropped?.at].some((at = -1) => at >= actedAt)
}

function fateOf(view: ZooView, request: Request, leader: ServerView): Result {
  const name = who(request.client)
  const holders = loggersOf(view, request)
  const fate = holders.includes(leader)
    ? 'but it is committed'
    : holders.length > 0
      ? `and only ${holders.length > 1 ? 'a minority' : names(holders)} logged it`
      : 'and no log has it'
  const verdict = holders.includes(leader) ? 'has it, so it counts' : 'lacks it, so it never takes effect'
  return {
    text: `${name}’s write got no answer, ${fate}.`,
    tone: 'allowed',
    why: `The connection broke before an answer came, so ${name} cannot know the outcome. The leader’s log decides, and ${leader.id}’s ${verdict}. Nothing was confirmed, so no promise is broken.`,
  }
}

function nextSteps(view: ZooView, context: Context, leader: ServerView, out: readonly ServerView[]): Suggestions {
  const { world, last, broken, done } = context
  const { read, problem } = draftOf(view, context)
  const isDelayed = last?.type === 'link' && last.settings?.hold === true
  const behind = out.filter(({ zxid }) => zxid < leader.zxid)
  const reader = problem === null ? clientAt(view, behind)?.id : undefined
  const writes = writeAt(view, context, campOf(view, leader), 'Write a new value')
  const cut = view.servers.length > 1 && cutOff([leader.id], world, 'Cut the leader off')
  if (broken.length > 0 && view.electsById) return [{ control: 'election=log', label: 'Replay with the newest log' }]
  if (reader !== undefined && view.clients.some(({ id, last: own }) => id === reader && own?.old))
    return [{ label: 'Sync, then read', ...asks(reader, { ...read, syncFirst: true }) }, ...waysOut(context)]
  if (out.length > 0 || isDelayed)
    return [
      reader !== undefined && { label: 'Read at the slow server', ...asks(reader, read) },
      !behind.some(({ log }) =>
        leader.log.some(({ isSession, zxid }) => !isSession && zxid > (log.at(-1)?.zxid ?? 0)),
      ) && writes,
      ...waysOut(context),
      { control: 'kill' },
    ]
  if (view.topic === 'znodes')
    return [view.clients.some(({ watches }) => watches.length > 0) && writes, { control: 'delay' }, writes, cut]
  const follower = view.servers.findLast(({ role }) => role === 'follower')
  const faults = [cut, { control: 'kill' }, follower && crashOf(follower.id)]
  return [
    done.length === 0 && writes,
    ...(done.some(({ type }) => type === 'cut') ? faults.toReversed() : faults),
    writes,
  ]
}
