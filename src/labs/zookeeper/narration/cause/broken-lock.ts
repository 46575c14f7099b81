// Diagrams for a lock that fails although the store checks its tokens.
import { castOf, type Inquiry, type Noted, who } from '../../../../kit/index.ts'
import { sequenceOf } from '../../protocol/data/paths.ts'
import type { Zoo } from '../../types.ts'
import { clientState } from '../../view-model/states.ts'
import { holding } from './expiry.ts'

/** An accepted write whose token is not above that of another client's earlier write, because a disk was wiped. */
export function drawForgottenToken({ trace, sketch }: Inquiry<Zoo>, write: Noted<Zoo, 'stored'>): void {
  const { by, lock, token, number, verdict } = write.note
  const other = trace
    .notes('stored', { before: write, note: { lock } })
    .findLast(({ note }) => note.by !== by && note.token >= token)
  if (verdict !== 'accepted' || other === undefined) return
  const isShared = other.note.token === token
  const wipes = trace
    .events('commanded', { before: write })
    .filter(({ command }) => command.type === 'wipe' && isShared !== (command.process === 'store'))
  if (wipes.length === 0) return
  const rival = who(other.note.by)
  sketch.ask(
    isShared
      ? `Why do ${rival} and ${who(by)} have the same token?`
      : `Why does the file take ${who(by)}’s late write?`,
  )
  sketch.bars(holding)
  for (const one of [other, write])
    sketch.arrow(trace.broughtBy(one), `write, token ${one.note.number}`, { hue: castOf(one.note.by).hue })
  sketch.mark(other, '', { tell: `${rival} writes with token ${other.note.number}.` })
  sketch.fault(wipes, { tell: isShared ? 'ZooKeeper counts from the start again.' : 'Its highest token is gone.' })
  sketch.mark(write, isShared ? `token ${number} again` : `taken: token ${number}`, {
    verdict: 'broken',
    tell: isShared
      ? `${who(by)} has that token too, so the file cannot tell the two apart.`
      : `The file accepts the lower token ${number}, so ${who(by)} overwrites ${rival}’s work.`,
  })
}

/** A client that waits for a znode of its own, whose create got no answer. */
export function drawGhost({ trace, sketch }: Inquiry<Zoo>, queued: Noted<Zoo, 'queued'>): void {
  const { process: id, note } = queued
  const session = clientState(trace.worldAfter(queued), id)?.session
  const creates = trace.notes('committed').flatMap((commit) => {
    const { change, session: owner } = commit.note.txn
    const isOwn = commit.seq < queued.seq && owner === session && change.type === 'create'
    return isOwn && change.path.startsWith(`${note.path}/`) ? { commit, path: change.path } : []
  })
  const ghost = creates.find(({ path }) => path.endsWith(`/${note.behind}`))
  const second = creates.at(-1)
  const left = trace.lastNote('disconnected', { process: id, before: queued })
  if (ghost === undefined || second === undefined || left === undefined) return
  const name = who(id)
  sketch.ask(`Why does ${name} not get the lock?`)
  sketch.show(id)
  for (const { commit, path } of [ghost, second]) {
    const request = trace.lastTrip('Request', {
      from: id,
      sentBefore: commit,
      message: { request: { type: 'create' } },
    })
    const tell = `${name}’s ${commit === ghost.commit ? 'first' : 'second'} create makes znode ${sequenceOf(path)}.`
    const forwarded = trace.lastTrip('REQUEST', {
      sentBefore: commit,
      message: { origin: { call: commit.note.txn.call } },
    })
    sketch.arrow(request, commit === ghost.commit ? 'create' : 'create again')
    sketch.arrow(forwarded, commit === ghost.commit ? 'forwards it' : 'forwards that')
    sketch.cast(commit.process, { role: 'leader' })
    sketch.mark(commit, `znode ${sequenceOf(path)}`, { tell })
  }
  sketch.mark(left, 'no answer', { tell: `The connection breaks before ${name} has the answer.` })
  sketch.mark(queued, `waits for znode ${sequenceOf(ghost.path)}`, {
    verdict: 'broken',
    tell: `${name} waits for the first znode, which stays as long as ${name}’s own session.`,
  })
}
