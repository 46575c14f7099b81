import { must } from '../../src/base/assert.ts'
import { lab } from '../../src/labs/raft/lab.ts'
import type { Raft } from '../../src/labs/raft/types.ts'
import { serverState } from '../../src/labs/raft/view-model/observe.ts'
import { LabRun, simulate } from '../trials/lab-run.ts'
import { cases, type Members, type Site } from './cases.ts'

class RaftRun extends LabRun<Raft> implements Members {
  protected lineOf(note: Raft['note']): string | null {
    if (note.type === 'becameLeader') return 'leads'
    if (note.type === 'configCommitted') return 'changes members'
    return note.type === 'steppedDown' && note.was === 'leader' ? 'steps down' : null
  }

  async #request(said: Record<string, string>): Promise<string> {
    await this.do(said)
    while (this.outcomes.length === 0) if (!this.world.step()) break
    const outcome = must(this.outcomes.pop(), 'an outcome')
    if (outcome.type === 'failed' && outcome.byLearner) return 'refused'
    if (outcome.type !== 'ok') return 'timed out'
    return outcome.result.type === 'value' ? (outcome.result.value ?? 'nothing') : 'saved'
  }

  async #change(said: Record<string, string>, starts?: string): Promise<string> {
    const before = this.log.length
    if (this.attempt(said) !== undefined) return 'refused'
    if (starts) await this.restart([starts])
    await this.wait(10_000)
    return this.log.slice(before).some(({ what }) => what === 'changes members') ? 'done' : 'timed out'
  }

  async add(member: string, site: Site, as: 'voter' | 'learner'): Promise<string> {
    if (!this.world.has(member)) await this.do({ join: member, site })
    const isDown = this.world.status(member) === 'down'
    if (isDown) await this.do({ wipe: member })
    return this.#change({ [as === 'voter' ? 'addServer' : 'addLearner']: member }, isDown ? member : undefined)
  }

  async restartWiped(members: readonly string[]): Promise<void> {
    for (const member of members) await this.do({ wipe: member })
    await this.restart(members)
  }

  slowDisk = (member: string, time: number) => this.do({ sync: `${member} ${time}ms` })
  stop = (member: string) => this.do({ stop: member })
  remove = (member: string) => this.#change({ removeServer: member })
  write = (client: Site, key: string, value: string) => this.#request({ write: `${key} = ${value}`, client })
  read = (client: Site, key: string, how?: 'serializable') =>
    this.#request({ read: key, client, ...(how && { mode: 'dirty' }) })
  kill = (members: readonly string[]) => this.do({ kill: members.join(' ') })
  restart = (members: readonly string[]) => this.do({ restart: members.join(' ') })
  cut = (site: Site, from: readonly Site[]) => this.do({ cut: `${site} | ${from.join(' ')}` })
  heal = () => this.do({ heal: 'all' })
  transfer = async (to: string) => void this.attempt({ transfer: to })
  forceNewCluster = async (member: string) => void this.attempt({ forceNewCluster: member })
  voters = async (knownTo: string) => must(serverState(this.world, knownTo), knownTo).config.voters.toSorted()
  running = () => this.world.ids('server').filter((id) => this.world.status(id) === 'up')
}

export const simulated = () =>
  simulate(cases, ({ sites, roundTrips: times }, seed) => {
    const roundTrips = Object.fromEntries(Object.entries(times).map(([cable, time]) => [cable, `${time}ms`]))
    return new RaftRun(lab, { seed, setup: { preset: 'etcd', sites, roundTrips } })
  })
