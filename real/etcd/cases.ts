import { type Case, type Cluster, type Report, stagger, timeUntil } from '../trials/trials.ts'

export type Site = 'Frankfurt' | 'Dublin' | 'Virginia'

/** The members are n1, n2 and so on, in the order of the sites. A site's client asks only the first member there. */
export interface Plan {
  sites: Partial<Record<Site, number>>
  roundTrips: Partial<Record<`${Site} - ${Site}`, number>>
  /** Whether the members sync their logs, so that a disk can be slowed. */
  syncs?: boolean
}

/** Its log has “leads” and “steps down”. Changes of members are asked of the leader. */
export interface Members extends Cluster {
  /** “saved”, “refused” or “timed out”. */
  write(from: Site, key: string, value: string): Promise<string>
  /** The value, “nothing”, “refused” or “timed out”. */
  read(from: Site, key: string, how?: 'serializable'): Promise<string>
  kill(members: readonly string[]): Promise<void>
  restart(members: readonly string[]): Promise<void>
  /** As SIGTERM does. */
  stop(member: string): Promise<void>
  /** Restarts members that are down with empty disks, all at once. */
  restartWiped(members: readonly string[]): Promise<void>
  /** From now on each sync takes this long. */
  slowDisk(member: string, time: number): Promise<void>
  cut(site: Site, from: readonly Site[]): Promise<void>
  heal(): Promise<void>
  /** Asks the leader to hand over. That may fail. */
  transfer(to: string): Promise<void>
  /** “done”, “refused” or “timed out”. */
  add(member: string, site: Site, as: 'voter' | 'learner'): Promise<string>
  remove(member: string): Promise<string>
  forceNewCluster(member: string): Promise<void>
  voters(knownTo: string): Promise<string[]>
  running(): string[]
}

const TRIALS = 21
/** Only so many trials wait for a write to time out. */
const TIMEOUTS = 5
/** The gateway and the proxy add a few milliseconds to each request. */
const REQUEST = { percent: 15 }
/** Timeouts are random, so this is about three standard errors of the median. */
const ELECTION = { percent: 25 }
/** etcd changes its members only if they have been connected for 5 s. */
const HEALTHY = 7000

const apart = (a: number, b: number, c: number) => ({
  'Frankfurt - Dublin': a,
  'Dublin - Virginia': b,
  'Frankfurt - Virginia': c,
})
const FIVE: Plan = { sites: { Frankfurt: 2, Dublin: 2, Virginia: 1 }, roundTrips: apart(40, 80, 100) }
const THREE: Plan = { ...FIVE, sites: { Frankfurt: 1, Dublin: 1, Virginia: 1 } }
const TWO_SITES: Plan = { sites: { Frankfurt: 3, Dublin: 2 }, roundTrips: { 'Frankfurt - Dublin': 40 } }
const MAJORITY = ['n1', 'n2', 'n3']

export const lastLeader = ({ log }: Cluster): string | undefined => log.findLast(({ what }) => what === 'leads')?.server

/** Makes n1, in Frankfurt, the leader of a quiet cluster. */
async function settle(cluster: Members, trial = 0): Promise<void> {
  for (let tries = 0; tries < 20; tries++) {
    await cluster.wait(1000)
    if (lastLeader(cluster) !== 'n1') await cluster.transfer('n1')
    await cluster.wait(1000 + stagger(trial))
    const last = cluster.log.findLast(
      ({ server, what }) => what === 'leads' || (what === 'steps down' && server === 'n1'),
    )
    if (last?.server === 'n1' && last.what === 'leads') return
  }
  throw new Error('n1 did not become the leader')
}

async function timed(cluster: Members, report: Report, question: string, request: () => Promise<string>) {
  const at = cluster.now()
  report.outcome(question, await request())
  report.time(question, cluster.now() - at, REQUEST)
}

type Play = (cluster: Members, report: Report) => Promise<void>

const requests =
  (down: string[], sites: Site[]): Play =>
  async (cluster, report) => {
    if (down.length > 0) await cluster.kill(down)
    for (let i = 0; i < TRIALS; i++)
      for (const site of sites) {
        await cluster.wait(stagger(i) / 5)
        await timed(cluster, report, `write from ${site}`, () => cluster.write(site, 'x', '1'))
        if (down.length === 0) await timed(cluster, report, `read from ${site}`, () => cluster.read(site, 'x'))
      }
  }

const leaderLost =
  (frankfurt: string[]): Play =>
  async (cluster, report) => {
    for (let i = 0; i < TRIALS; i++) {
      const at = cluster.now()
      const exited = cluster.kill(frankfurt)
      if (i < TIMEOUTS)
        await timed(cluster, report, 'write sent at the outage', () => cluster.write('Dublin', 'x', '1'))
      report.time('new leader', await timeUntil(cluster, at, 'leads'), ELECTION)
      await cluster.wait(500)
      report.outcome('next write', await cluster.write('Dublin', 'x', '2'))
      await exited
      await cluster.restart(frankfurt)
      await settle(cluster, i)
    }
  }

const eachSiteLost: Play = async (cluster, { outcome }) => {
  await cluster.kill(['n4', 'n5'])
  outcome('write without Dublin', await cluster.write('Frankfurt', 'x', '1'))
  await cluster.restart(['n4', 'n5'])
  await cluster.wait(5000)
  await cluster.kill(MAJORITY)
  outcome('write without Frankfurt', await cluster.write('Dublin', 'y', '1'))
  outcome('read without Frankfurt', await cluster.read('Dublin', 'x'))
  outcome('serializable read without Frankfurt', await cluster.read('Dublin', 'x', 'serializable'))
  await cluster.restart(MAJORITY)
  await cluster.wait(8000)
  outcome('read after its return', await cluster.read('Frankfurt', 'x'))
  outcome('write after its return', await cluster.write('Dublin', 'x', '2'))
}

const cableCut: Play = async (cluster, { outcome }) => {
  const before = cluster.log.length
  await cluster.cut('Frankfurt', ['Dublin'])
  for (const value of ['1', '2'])
    for (const site of ['Dublin', 'Frankfurt', 'Virginia'] as const) {
      outcome(`write ${value} from ${site}`, await cluster.write(site, 'x', value))
      outcome(`read ${value} from ${site}`, await cluster.read(site, 'x'))
    }
  await cluster.heal()
  await cluster.wait(5000)
  outcome('the leader', cluster.log.length === before ? 'stays' : 'changes')
}

const leaderIsolated: Play = async (cluster, { outcome, time }) => {
  const isolate = () => cluster.cut('Frankfurt', ['Dublin', 'Virginia'])
  await cluster.write('Frankfurt', 'x', 'old')
  await isolate()
  outcome('its write', await cluster.write('Frankfurt', 'y', '1'))
  outcome('the others’ write', await cluster.write('Dublin', 'x', 'new'))
  outcome('its serializable read', await cluster.read('Frankfurt', 'x', 'serializable'))
  outcome('its read', await cluster.read('Frankfurt', 'x'))
  await cluster.heal()
  await cluster.wait(7000)
  outcome('its read after the cut', await cluster.read('Frankfurt', 'x'))
  outcome('left of its write', await cluster.read('Frankfurt', 'y'))
  for (let i = 0; i < TRIALS; i++) {
    await settle(cluster, i)
    const at = cluster.now()
    await isolate()
    time('it steps down', await timeUntil(cluster, at, 'steps down', 'n1'), ELECTION)
    time('new leader', await timeUntil(cluster, at, 'leads'), ELECTION)
    await cluster.heal()
  }
}

const replaceMember: Play = async (cluster, { outcome }) => {
  await cluster.kill(['n3'])
  await cluster.wait(HEALTHY)
  outcome('add a voter', await cluster.add('n4', 'Dublin', 'voter'))
  outcome('add a learner', await cluster.add('n4', 'Dublin', 'learner'))
  outcome('remove a live member', await cluster.remove('n2'))
  outcome('write', await cluster.write('Frankfurt', 'x', '1'))
  outcome('remove the dead member', await cluster.remove('n3'))
  outcome('then add a voter', await cluster.add('n4', 'Dublin', 'voter'))
  await cluster.wait(HEALTHY)
  await cluster.kill(['n2'])
  outcome('write after another crash', await cluster.write('Frankfurt', 'x', '2'))
  outcome('voters', (await cluster.voters('n1')).join(' '))
}

const removeOneOfTwo: Play = async (cluster, { outcome }) => {
  await cluster.wait(HEALTHY)
  await cluster.kill(['n2'])
  await cluster.wait(500)
  await cluster.remove('n2')
  outcome('voters after trying to remove it', (await cluster.voters('n1')).join(' '))
}

/** Frankfurt acknowledges 30 writes and is lost. The cable may break after the first 10. */
async function recover(cluster: Members, { outcome }: Report, cableBreaks: boolean): Promise<void> {
  const keys = Array.from({ length: 30 }, (_, i) => `k${i}`)
  for (const key of keys) {
    if (cableBreaks && key === 'k10') await cluster.wait(1000).then(() => cluster.cut('Frankfurt', ['Dublin']))
    outcome('30 writes', await cluster.write('Frankfurt', key, '1'))
  }
  await cluster.wait(1000)
  await cluster.kill([...MAJORITY, 'n5'])
  await cluster.wait(3000)
  await cluster.forceNewCluster('n4')
  await cluster.wait(5000)
  outcome('voters', (await cluster.voters('n4')).join(' '))
  outcome('the survivor’s write', await cluster.write('Dublin', 'x', 'Dublin'))
  let kept = 0
  for (const key of keys) if ((await cluster.read('Dublin', key)) === '1') kept++
  outcome('writes kept', String(kept))
  await cluster.restart(MAJORITY)
  await cluster.wait(10_000)
  outcome('running after Frankfurt’s return', cluster.running().join(' '))
}

const forced: Play = async (cluster, report) => {
  await recover(cluster, report, false)
  report.outcome('add a voter', await cluster.add('n6', 'Dublin', 'voter'))
  await cluster.wait(10_000)
  report.outcome('write with two voters', await cluster.write('Dublin', 'y', '1'))
}

const forcedBehindCut: Play = async (cluster, report) => {
  await recover(cluster, report, true)
  report.outcome('the old majority’s write', await cluster.write('Frankfurt', 'x', 'Frankfurt'))
  for (const site of ['Frankfurt', 'Dublin'] as const)
    report.outcome(`read from ${site}`, await cluster.read(site, 'x'))
  await cluster.heal()
  await cluster.wait(15_000)
  report.outcome('running after the cut', cluster.running().join(' '))
  report.outcome('read after the cut', await cluster.read('Dublin', 'x'))
}

const leaderStopped: Play = async (cluster, { outcome }) => {
  const at = cluster.now()
  await cluster.stop('n1')
  const time = await timeUntil(cluster, at, 'leads')
  outcome('new leader', time < 900 ? 'before any election timeout' : 'after an election timeout')
  await cluster.wait(500)
  outcome('next write', await cluster.write('Dublin', 'x', '1'))
}

const slowDisk: Play = async (cluster, { outcome }) => {
  const leader = () => (lastLeader(cluster) === 'n1' ? 'stays' : 'is replaced')
  await cluster.slowDisk('n1', 3000)
  await cluster.wait(5000)
  outcome('the idle leader', leader())
  const at = cluster.now()
  outcome('write', await cluster.write('Dublin', 'x', '1'))
  outcome('its time', cluster.now() - at < 900 ? 'before any election timeout' : 'after an election timeout')
  await cluster.wait(5000)
  outcome('the leader after the write', leader())
  outcome('next write', await cluster.write('Dublin', 'x', '2'))
}

const memberWiped: Play = async (cluster, { outcome }) => {
  await cluster.write('Frankfurt', 'x', '1')
  await cluster.wait(1000)
  await cluster.kill(['n3'])
  await cluster.restartWiped(['n3'])
  await cluster.wait(HEALTHY)
  outcome('running after its restart', cluster.running().join(' '))
  outcome('remove it', await cluster.remove('n3'))
  outcome('add it again', await cluster.add('n3', 'Virginia', 'voter'))
  await cluster.wait(3000)
  outcome('its read', await cluster.read('Virginia', 'x'))
}

const twoWiped: Play = async (cluster, { outcome }) => {
  await cluster.write('Frankfurt', 'x', '1')
  await cluster.wait(1000)
  await cluster.kill(['n1', 'n2'])
  await cluster.restartWiped(['n1', 'n2'])
  await cluster.wait(5000)
  outcome('running after their restart', cluster.running().join(' '))
  outcome('the survivor’s serializable read', await cluster.read('Dublin', 'x', 'serializable'))
}

const allWiped: Play = async (cluster, { outcome }) => {
  await cluster.write('Frankfurt', 'x', '1')
  await cluster.wait(1000)
  await cluster.kill(MAJORITY)
  await cluster.restartWiped(['n1', 'n2'])
  await cluster.wait(5000)
  await cluster.restartWiped(['n3'])
  await cluster.wait(5000)
  outcome('running after their restarts', cluster.running().join(' '))
  outcome('read', await cluster.read('Virginia', 'x'))
}

const learner: Play = async (cluster, { outcome }) => {
  await cluster.write('Frankfurt', 'x', '1')
  await cluster.wait(HEALTHY)
  outcome('remove n4', await cluster.remove('n4'))
  await cluster.kill(['n4'])
  await cluster.wait(1000)
  outcome('add it as a learner', await cluster.add('n4', 'Dublin', 'learner'))
  await cluster.wait(3000)
  outcome('its write', await cluster.write('Dublin', 'x', '2'))
  outcome('its read', await cluster.read('Dublin', 'x'))
  outcome('its serializable read', await cluster.read('Dublin', 'x', 'serializable'))
  await cluster.kill(MAJORITY)
  await cluster.forceNewCluster('n4')
  await cluster.wait(5000)
  outcome('forced into a new cluster', lastLeader(cluster) === 'n4' ? 'leads' : 'does not lead')
}

/** Twice as far, so that the requests' own cost matters less. */
const FAR: Plan = { ...FIVE, roundTrips: apart(80, 160, 200) }

const caseOf = (name: string, plan: Plan, play: Play): Case<Plan, Members> => ({
  name,
  plan,
  play: (cluster, report) => settle(cluster).then(() => play(cluster, report)),
})

/** The longest come first. */
export const cases = [
  caseOf('leader’s site lost, 5 members', FIVE, leaderLost(['n1', 'n2'])),
  caseOf('leader’s site lost, 3 members', THREE, leaderLost(['n1'])),
  caseOf('leader’s site lost, 3 zones', { ...THREE, roundTrips: apart(2, 2, 2) }, leaderLost(['n1'])),
  caseOf('leader’s site isolated', FIVE, leaderIsolated),
  caseOf('forced recovery', TWO_SITES, forced),
  caseOf('forced recovery behind a cut', TWO_SITES, forcedBehindCut),
  caseOf('3 + 2', TWO_SITES, eachSiteLost),
  caseOf('cable cut', FIVE, cableCut),
  caseOf('one of three down', THREE, replaceMember),
  caseOf('learner', { sites: { Frankfurt: 3, Dublin: 1 }, roundTrips: TWO_SITES.roundTrips }, learner),
  caseOf('leader’s disk slow', { ...THREE, syncs: true }, slowDisk),
  caseOf('wiped member', THREE, memberWiped),
  caseOf(
    'two of three wiped',
    { sites: { Frankfurt: 2, Dublin: 1 }, roundTrips: { 'Frankfurt - Dublin': 80 } },
    twoWiped,
  ),
  caseOf('all wiped', THREE, allWiped),
  caseOf('leader stopped', THREE, leaderStopped),
  caseOf('one of two down', { ...TWO_SITES, sites: { Frankfurt: 1, Dublin: 1 } }, removeOneOfTwo),
  caseOf('all up', FAR, requests([], ['Frankfurt', 'Dublin', 'Virginia'])),
  caseOf('Dublin down', FAR, requests(['n3', 'n4'], ['Frankfurt', 'Virginia'])),
  caseOf('Virginia down', FAR, requests(['n5'], ['Frankfurt', 'Dublin'])),
]
