import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import type { Server } from 'node:net'
import { json } from 'node:stream/consumers'
import { must } from '../../src/base/assert.ts'
import { freePort, LOOPBACK, type Sandbox } from '../suite.ts'
import { Servers, suiteOf } from '../trials/suite-of.ts'
import { until } from '../trials/trials.ts'
import { cases, lastLeader, type Members, type Plan, type Site } from './cases.ts'
import { startProxy } from './proxy.ts'
import { simulated } from './simulated.ts'

interface Member {
  name: string
  site: Site
  /** The others know only the port of its proxy. */
  ports: Record<'client' | 'peer' | 'proxy', number>
  proxy: Server
  /** Each wipe gives it another data directory. */
  wipes: number
}

/** An answer of etcd's JSON gateway. */
interface Answer {
  error?: string
  kvs?: { value: string }[]
  members?: { ID: string; name?: string; peerURLs: string[]; isLearner?: boolean }[]
}

const url = (port: number): string => `http://${LOOPBACK}:${port}`

function failureOf({ error }: Answer): string | undefined {
  if (/timed out|deadline exceeded|AbortError/.test(error ?? '')) return 'timed out'
  return /unhealthy cluster|not supported for learner/.test(error ?? '') ? 'refused' : error
}

class Etcd extends Servers implements Members {
  readonly #sandbox: Sandbox
  readonly #plan: Plan
  readonly #members: Member[] = []
  readonly #cuts = new Set<string>()

  constructor(sandbox: Sandbox, plan: Plan) {
    super(sandbox)
    this.#sandbox = sandbox
    this.#plan = plan
  }

  async open(): Promise<void> {
    for (const [site, count] of Object.entries(this.#plan.sites))
      for (let i = 0; i < count; i++) await this.#place(`n${this.#members.length + 1}`, site as Site)
    await this.#bootstrap(this.#members.map(({ name }) => name))
  }

  #bootstrap(members: readonly string[]): Promise<void> {
    const peers = this.#members.map(({ name, ports }) => `${name}=${url(ports.proxy)}`)
    return this.restart(members, `--initial-cluster=${peers.join(',')}`)
  }

  restartWiped(members: readonly string[]): Promise<void> {
    for (const member of members) this.#find(member).wipes++
    return this.#bootstrap(members)
  }

  stop = (member: string) => this.kill([member], 'SIGTERM')

  async slowDisk(member: string, time: number): Promise<void> {
    const { pid } = must(this.processes.get(member), `the process of ${member}`)
    const delay = ['-e', 'trace=fdatasync', '-e', `inject=fdatasync:delay_exit=${time * 1000}`]
    const { output } = this.#sandbox.start('strace', ['-f', ...delay, '-p', String(pid)], { stopWith: 'SIGKILL' })
    await until(this, 'strace to start', () => output() !== '')
    if (!output().includes('attached')) throw new Error(`strace cannot slow the disk of ${member}: ${output()}`)
  }

  override async close(): Promise<void> {
    await super.close()
    for (const { proxy } of this.#members) proxy.close()
  }

  protected lineOf(text: string): string | null {
    if (text.includes('became leader at term')) return 'leads'
    if (text.includes('stepped down to follower')) return 'steps down'
    return text.includes('serving client traffic') ? 'serves' : null
  }

  async #place(name: string, site: Site): Promise<Member> {
    const ports = { client: await freePort(), peer: await freePort(), proxy: await freePort() }
    const proxy = startProxy(ports.proxy, ports.peer, (sender) => {
      const other = this.#members.find((one) => one.ports.proxy === sender)?.site ?? site
      const cables = [`${site} - ${other}`, `${other} - ${site}`] as const
      return {
        delay: Math.max(...cables.map((cable) => this.#plan.roundTrips[cable] ?? 0)) / 2,
        isCut: () => cables.some((cable) => this.#cuts.has(cable)),
      }
    })
    this.#members.push({ name, site, ports, proxy, wipes: 0 })
    return this.#find(name)
  }

  /** A member by its name, or the first at a site. */
  #find(which: string | undefined): Member {
    return must(
      this.#members.find(({ name, site }) => which === name || which === site),
      `the member ${which}`,
    )
  }

  async #post(to: string | undefined, path: string, body: object = {}): Promise<Answer> {
    // etcd itself ends a read or write after 7 s, but never a change of members.
    const options = { method: 'POST', signal: AbortSignal.timeout(10_000) }
    return once(
      request(`${url(this.#find(to).ports.client)}/v3/${path}`, options).end(JSON.stringify(body)),
      'response',
    )
      .then(([response]) => json(response as IncomingMessage) as Promise<Answer>)
      .catch((error: unknown) => ({ error: String(error) }))
  }

  #list = async (at: string | undefined) => (await this.#post(at, 'cluster/member/list')).members ?? []
  #idOf = async (member: string) => (await this.#list(lastLeader(this))).find(({ name }) => name === member)?.ID

  /** Returns when each serves clients, or has exited. */
  async restart(members: readonly string[], ...flags: string[]): Promise<void> {
    const before = this.log.length
    for (const { name, ports, wipes } of members.map((member) => this.#find(member)))
      this.spawn(name, 'etcd', [
        `--name=${name}`,
        `--data-dir=${ports.peer}-${wipes}`,
        `--listen-client-urls=${url(ports.client)}`,
        `--advertise-client-urls=${url(ports.client)}`,
        `--listen-peer-urls=${url(ports.peer)}`,
        `--initial-advertise-peer-urls=${url(ports.proxy)}`,
        '--logger=zap',
        // The default from 3.5 on.
        '--pre-vote',
        // All members share one disk, and no case cuts its power.
        ...(this.#plan.syncs ? [] : ['--unsafe-no-fsync']),
        ...flags,
      ])
    const serves = (name: string) =>
      this.log.slice(before).some(({ server, what }) => server === name && what === 'serves')
    for (const name of members) await until(this, `${name} to start`, () => serves(name) || !this.processes.has(name))
  }

  async write(from: Site, key: string, value: string): Promise<string> {
    return failureOf(await this.#post(from, 'kv/put', { key: btoa(key), value: btoa(value) })) ?? 'saved'
  }

  async read(from: Site, key: string, how?: 'serializable'): Promise<string> {
    const answer = await this.#post(from, 'kv/range', { key: btoa(key), serializable: how !== undefined })
    return failureOf(answer) ?? (answer.kvs?.[0] ? atob(answer.kvs[0].value) : 'nothing')
  }

  async cut(site: Site, from: readonly Site[]): Promise<void> {
    for (const other of from) this.#cuts.add(`${site} - ${other}`)
  }

  heal = async () => this.#cuts.clear()

  async transfer(to: string): Promise<void> {
    await this.#post(lastLeader(this), 'maintenance/transfer-leadership', { targetID: await this.#idOf(to) })
  }

  async add(member: string, site: Site, as: 'voter' | 'learner'): Promise<string> {
    const { ports } = this.#members.find(({ name }) => name === member) ?? (await this.#place(member, site))
    const change = { peerURLs: [url(ports.proxy)], isLearner: as === 'learner' }
    const answer = await this.#post(lastLeader(this), 'cluster/member/add', change)
    const peers = answer.members?.map(({ name = member, peerURLs }) => `${name}=${peerURLs[0]}`)
    if (peers) {
      this.#find(member).wipes++
      // A newcomer exits if the member that it asks has not applied the change yet.
      await this.wait(500)
      await this.restart([member], `--initial-cluster=${peers.join(',')}`, '--initial-cluster-state=existing')
    }
    return failureOf(answer) ?? 'done'
  }

  async remove(member: string): Promise<string> {
    return (
      failureOf(await this.#post(lastLeader(this), 'cluster/member/remove', { ID: await this.#idOf(member) })) ?? 'done'
    )
  }

  async forceNewCluster(member: string): Promise<void> {
    // SIGKILL could lose the latest commit index, which etcd does not flush at once.
    await this.kill([member], 'SIGTERM')
    await this.restart([member], '--force-new-cluster')
  }

  async voters(knownTo: string): Promise<string[]> {
    return (await this.#list(knownTo))
      .flatMap(({ name = 'unstarted', isLearner }) => (isLearner ? [] : name))
      .toSorted()
  }
}

export const suite = suiteOf<Plan, Members>({
  program: 'etcd',
  install: 'Debian: apt-get install etcd-server strace',
  recording: new URL('recording.json', import.meta.url),
  cases,
  servers: (sandbox, plan) => new Etcd(sandbox, plan),
  simulated,
})
