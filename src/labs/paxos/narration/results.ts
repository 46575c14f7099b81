import {
  idsOf,
  type LabResults,
  listOf,
  type Played,
  resultsOf,
  type RunResult,
  type Subject,
  verb,
} from '../../../kit/index.ts'
import type { Paxos } from '../types.ts'
import { winnersOf } from '../view-model/ballots.ts'
import { tagOf } from '../view-model/claims.ts'
import { workingLeader } from './situation/log.ts'
import { type ClaimId, claim, isQuorate, type Now } from './situation/reach.ts'

type Run = Played<Paxos>

export const results: LabResults<Paxos> = (run) => {
  const now = { ...run.context, view: run.view }
  const own = {
    value: () => [chosen(run), learners(run)],
    log: () => [leader(run, now), executed(run)],
    keys: () => keys(run),
  }
  return [quorum(run, now), ...own[run.view.mode]()]
}

/** `n1 has`, `n1 and n2 have`. */
const each = (servers: readonly { id: string }[], one: string, many: string): string =>
  verb(idsOf(servers), one, many, { max: 3 })

const about = (id: ClaimId, ...servers: ({ id: string } | undefined)[]): Subject | null =>
  servers.every((one) => one !== undefined) ? claim(id, idsOf(servers)) : null

const WITHOUT_QUORUM = {
  value: 'no proposal can succeed',
  log: 'no command can be chosen',
  keys: 'no key can be read or written',
}

function quorum({ view: { servers, mode } }: Run, now: Now): RunResult {
  const result = resultsOf({ id: 'quorum', topic: 'who can reach a quorum', weight: 5 })
  const out = servers.filter(({ id, status }) => status !== 'up' || !isQuorate(now, id))
  if (out.length === 0) return result.fine('all', 'all servers can reach a quorum')
  const running = out.find(({ status }) => status === 'up')
  const subject = about('no quorum', running)
  // A leader with a smaller quorum for votes goes on although nobody could be elected.
  if (out.length === servers.length && !(mode === 'log' && workingLeader(now)))
    return result.stuck('none', `no server can reach a quorum, so ${WITHOUT_QUORUM[mode]}`, { weight: 50, subject })
  const proposers = mode === 'value' ? out.filter(({ status, attempt }) => status === 'up' && attempt !== null) : []
  if (proposers.length > 0) {
    const says = `${each(proposers, 'keeps', 'keep')} proposing, but cannot reach a quorum`
    return result.stuck('blocked', says, { weight: 45, subject: about('no quorum', proposers[0]) })
  }
  const able = servers.length - out.length
  const says = `${able} of ${servers.length} servers can reach a quorum`
  return result.setback(`${able} servers`, says, { weight: 15, subject })
}

function chosen({ view, situation }: Run): RunResult {
  const result = resultsOf({ id: 'chosen', topic: 'which value is chosen', weight: 55 })
  const winners = winnersOf(view).map(({ text }) => text)
  if (winners.length > 1) {
    const says = `${listOf(winners)} are ${winners.length === 2 ? 'both' : 'all'} chosen`
    return result.broken('several', says, {
      weight: 95,
      generally: 'two values are chosen',
      subject: claim('two values', [], '1'),
    })
  }
  if (view.chosen !== null) {
    const { text } = view.chosen
    return result.fine('one', `the value ${text} is chosen`, {
      which: text,
      subject: claim('chosen', [], text),
      generally: 'one value is chosen',
    })
  }
  // Only a duel is stuck while rounds go on. A missing quorum has its own result.
  if (situation.state === 'stuck' && situation.isRoutine) {
    const says = 'the proposers keep overtaking each other, so no value is chosen'
    return result.stuck('duel', says, { subject: claim('duel') })
  }
  return result.setback('none', 'no value is chosen', { weight: 40, subject: situation.subject })
}

function learners({ view }: Run): RunResult | false {
  if (view.chosen === null) return false
  const result = resultsOf({ id: 'learners', topic: 'who knows the chosen value', weight: 5 })
  const unaware = view.servers.filter(({ status, learned }) => status !== 'down' && learned === null)
  if (unaware.length === 0) return result.fine('all', 'every running server knows the chosen value')
  const says = `${each(unaware, 'does', 'do')} not know the chosen value`
  return result.setback(`${unaware.length} unaware`, says, { weight: 25, subject: about('unaware', unaware[0]) })
}

function leader({ view }: Run, now: Now): RunResult {
  const result = resultsOf({ id: 'leader', topic: 'who leads', weight: 36 })
  const able = workingLeader(now)
  const old = view.servers.filter((one) => one !== able && one.role === 'leader' && one.status === 'up')
  const unable = old.length > 0 && `${each(old, 'acts', 'act')} as leader, but can get nothing chosen`
  if (able === undefined)
    return result.setback('none', unable || 'there is no leader', { subject: about('no quorum', old[0]) })
  if (unable) {
    const says = `${able.id} leads, while ${each(old, 'still believes that it leads', 'still believe that they lead')}`
    const generally = 'a replaced leader still believes that it leads'
    return result.setback('two', says, { weight: 40, generally, subject: about('old leader', old[0], able) })
  }
  const isNew = able.round > 1
  return result.fine(
    isNew ? 'elected' : 'kept',
    isNew ? `${able.id} becomes the new leader` : `${able.id} stays leader`,
    {
      isSetback: isNew,
      weight: isNew ? 35 : 10,
      generally: isNew ? 'a new leader is elected' : 'the leader stays',
      subject: about('leads', able),
    },
  )
}

function executed({ view: { servers } }: Run): RunResult {
  const most = Math.max(...servers.map((one) => one.executed))
  const behind = servers.filter((one) => one.status !== 'down' && one.executed < most)
  const result = resultsOf({ id: 'executed', topic: 'which commands are executed', weight: 5 })
  if (behind.length === 0) return result.fine('alike', 'all running servers have executed the same commands')
  const says = `${each(behind, 'has', 'have')} not executed the latest commands`
  const generally = 'a server has not executed the latest commands'
  return result.setback('behind', says, { weight: 18, generally, subject: about('unaware', behind[0]) })
}

function keys({ view }: Run): RunResult[] {
  return view.keys.map(({ key }) => {
    const { state, says, kind } = tagOf(view, key)
    const result = resultsOf({ id: `key ${key}`, topic: 'what the keys hold', weight: 40 })
    if (state === 'clash') {
      const otherwise = `nobody owns “${key}”`
      return result.broken(state, `“${key}” has two owners`, {
        weight: 95,
        otherwise,
        subject: claim('two owners', [], key),
      })
    }
    if (state === 'reserved') return result.setback(state, `“${key}” is not saved yet, but ${says}`)
    const isTaken = state === 'taken'
    return result.fine(state, `“${key}” ${isTaken && kind === 'key' ? says : `is ${says}`}`, {
      which: says,
      subject: isTaken ? claim('owner', [], key) : null,
      ...(isTaken && { generally: `“${key}” has one value`, otherwise: `“${key}” is empty` }),
    })
  })
}
